/** The Docker of Debian's `forky`, for hosts of the lab. That suite moves, so tests print the version. */
import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "../../agent/src/model/error-message";
import { run } from "../command";
import { debianMirror } from "../debian-mirror";
import { cacheDir } from "../paths";
import { inScratch } from "../setup-steps/debian-package";

const suite = "forky";
/** Without `runc`, which needs a newer glibc than Debian 12 has. */
const packages = ["docker.io", "containerd", "docker-cli", "docker-buildx"];

/** Unpacks the packages into the cache, from the mirror of this machine's apt. Returns their `usr`. */
export async function ensureNewDocker(): Promise<string> {
  const target = join(cacheDir, `docker-${suite}`);
  if (existsSync(target)) return target;
  await inScratch("docker", async (cwd) => {
    await download(cwd);
    for (const archive of readdirSync(cwd).filter((file) => file.endsWith(".deb")))
      await run("dpkg-deb", ["-x", archive, "unpacked"], { cwd, deadlineMs: 300_000 });
    // A build that needs newer libraries fails here, and stays out of the cache.
    for (const program of ["sbin/dockerd", "bin/containerd"])
      await run(join(cwd, "unpacked/usr", program), ["--version"]);
    // A test beside this one may have been faster.
    if (!existsSync(target)) renameSync(join(cwd, "unpacked/usr"), target);
  });
  return target;
}

/**
 * The lab's option `docker` for a test that also runs on laptops, which may have no mirror of Debian.
 * @throws Error if the download fails and `CI` is set
 */
export async function currentDockerIfThere(): Promise<"current" | undefined> {
  try {
    await ensureNewDocker();
    return "current";
  } catch (cause) {
    const missing = `the Docker of Debian's ${suite} is missing: ${errorMessage(cause)}`;
    if ((process.env["CI"] ?? "") !== "") throw new Error(missing, { cause });
    process.stderr.write(`The lab runs this machine's Docker, because ${missing}\n`);
    return undefined;
  }
}

async function download(cwd: string): Promise<void> {
  writeFileSync(join(cwd, "sources.list"), `deb ${await debianMirror()} ${suite} main\n`);
  mkdirSync(join(cwd, "lists/partial"), { recursive: true });
  const settings = [
    `Dir::Etc::sourcelist=${cwd}/sources.list`,
    "Dir::Etc::sourceparts=-",
    `Dir::State::lists=${cwd}/lists`,
    `Dir::Cache=${cwd}`,
    "Acquire::Languages=none",
    "APT::Sandbox::User=root",
  ].flatMap((setting) => ["-o", setting]);
  for (const words of [["update"], ["download", ...packages]])
    await run("apt-get", ["-q", ...settings, ...words], { cwd, deadlineMs: 300_000 });
}

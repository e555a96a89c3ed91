import { chmodSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { attempt, run } from "../command";
import { cacheDir } from "../paths";
import { findProgram } from "../programs";
import { say } from "./say";

const downloadWithinMs = 180_000;
const installWithinMs = 600_000;

/**
 * Creates a folder in the cache for `work` and removes it afterwards, even if the process is ended.
 */
export async function inScratch(
  name: string,
  work: (folder: string) => Promise<void>,
): Promise<void> {
  mkdirSync(cacheDir, { recursive: true });
  const folder = mkdtempSync(join(cacheDir, `${name}-`));
  const leave = (): void => {
    rmSync(folder, { recursive: true, force: true });
  };
  process.once("exit", leave);
  try {
    await work(folder);
  } finally {
    leave();
    process.removeListener("exit", leave);
  }
}

/** Whether this process may install Debian's packages. */
export function mayInstall(): boolean {
  return process.getuid?.() === 0 && findProgram("apt-get") !== undefined;
}

/**
 * Installs Debian packages from the system's sources.
 * @throws Error with the command for the user, if this process may not
 */
export async function installPackages(names: readonly string[], tell = say): Promise<void> {
  const list = names.join(" ");
  if (!mayInstall())
    throw new Error(`this machine lacks ${list} (Debian: apt-get install ${list})`);
  tell(`installing ${list} (apt-get)`);
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const options = { env, deadlineMs: installWithinMs };
  const install = ["install", "-y", "--no-install-recommends", "-o", "DPkg::Lock::Timeout=300"];
  if ((await attempt("apt-get", [...install, ...names], options)).code === 0) return;
  await run("apt-get", ["update"], options);
  await run("apt-get", [...install, ...names], options);
}

/** Downloads a Debian package from the system's sources into `folder`. */
export async function downloadPackage(folder: string, name: string): Promise<void> {
  // As root, apt downloads as the user `_apt`, who may not write to the folder.
  const download = ["-q", "-o", "APT::Sandbox::User=root", "download", name];
  const options = { cwd: folder, deadlineMs: downloadWithinMs };
  if ((await attempt("apt-get", download, options)).code === 0) return;
  await run("apt-get", ["-q", "update"], options);
  await run("apt-get", download, options);
}

/**
 * Moves one program to `target` out of the only package in `folder`, without installing the
 * package. Runs the program first if `tried` has its argument.
 * @throws Error if there is no package or the program does not run
 */
export async function takeProgram(
  folder: string,
  {
    path,
    tried,
    target,
  }: { readonly path: string; readonly tried?: string; readonly target: string },
): Promise<void> {
  const archive = readdirSync(folder).find((name) => name.endsWith(".deb"));
  if (archive === undefined) throw new Error(`apt-get download left no package with ${path}`);
  await run("dpkg-deb", ["-x", join(folder, archive), join(folder, "unpacked")]);
  const program = join(folder, "unpacked", path);
  chmodSync(program, 0o755);
  if (tried !== undefined) await run(program, [tried]);
  mkdirSync(dirname(target), { recursive: true });
  renameSync(program, target);
}

import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { realpathSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { garageVersion } from "../../constructs/src/systems/default-images";
import { run } from "../command";
import { installFromCondaForge } from "../conda-forge";
import { hashOf } from "../hash";
import { cacheDir, dockerSocket, repository } from "../paths";
import { findProgram } from "../programs";
import { inScratch } from "../setup-steps/debian-package";
import { ensureSystemImage, slimDebian } from "./system-image";

type Say = (line: string) => void;

const recipe = join(repository, "constructs/src/systems/garage/program/garage");

/**
 * Replaces the base of Covey's own image. Its apt, micromamba and pip read the recipe's packages from a folder,
 * so that a lab's host can build without a network.
 */
export async function ensureGarageBase(say: Say): Promise<string> {
  const packages = await ensurePackages();
  const micromamba = realpathSync(findProgram("micromamba") ?? "micromamba");
  return ensureSystemImage(
    {
      name: "covey-garage-base:1",
      describedIn: [__filename],
      base: slimDebian,
      users: [],
      debianPackages: ["ca-certificates"],
      files: {
        [packages]: "/packages",
        [micromamba]: "/usr/bin/micromamba",
        [join(__dirname, "offline-apt")]: "/sources",
      },
      instructions: [
        "RUN sh /sources/gather.sh gcc libc6-dev && cp /sources/apt.conf /etc/apt/apt.conf.d/99stand-in",
        "RUN echo 'mirrored_channels: {conda-forge: [\"file:///packages/conda-forge\"]}' >/root/.mambarc",
        "ENV MAMBA_ROOT_PREFIX=/opt/conda",
        "ENV PIP_NO_INDEX=1 PIP_FIND_LINKS=/packages/wheels",
      ],
    },
    say,
  );
}

/** Covey's own image, as a node would build it. */
export async function ensureGarageImage(say: Say): Promise<string> {
  const name = "covey-garage:1";
  const args = [`BASE=${await ensureGarageBase(say)}`, `GARAGE_VERSION=${garageVersion}`];
  const options = ["--force-rm", "--network=none", ...args.map((one) => `--build-arg=${one}`)];
  // Docker's cache knows whether the recipe or its base has changed.
  await run("docker", ["-H", `unix://${dockerSocket}`, "build", ...options, "-t", name, recipe], {
    deadlineMs: 900_000,
  });
  return name;
}

/** A folder of the user's cache with a channel `conda-forge` and `wheels`, which have what the recipe names. */
async function ensurePackages(): Promise<string> {
  const folder = join(cacheDir, `garage-${garageVersion}-${hashOf([recipe]).slice(0, 12)}`);
  const pinned = (name: string): string =>
    new RegExp(`${name}=+[\\d.]+`).exec(readFileSync(join(recipe, "Dockerfile"), "utf8"))?.[0] ??
    name;
  if (!existsSync(folder))
    await inScratch("garage", async (work) => {
      const [prefix, scratch, made] = [
        join(work, "prefix"),
        join(work, "mamba"),
        join(work, "out"),
      ];
      const packages = [`garage==${garageVersion}`, pinned("python"), "pip"];
      await installFromCondaForge({ packages, prefix, scratch });
      writeChannel(join(scratch, "pkgs"), join(made, "conda-forge"));
      const download = ["download", "--dest", join(made, "wheels"), pinned("msgpack")];
      await run(join(prefix, "bin/pip"), download, { deadlineMs: 300_000 });
      renameSync(made, folder);
    });
  return folder;
}

/** Makes a channel of the archives in micromamba's cache. */
function writeChannel(cache: string, channel: string): void {
  const records = new Map<string, Record<string, object>>([["noarch", {}]]);
  const files = readdirSync(cache, { recursive: true, encoding: "utf8" });
  for (const file of files.filter((one) => one.endsWith("/info/repodata_record.json"))) {
    const text = readFileSync(join(cache, file), "utf8");
    const { url: _url, channel: _from, ...record } = JSON.parse(text) as Record<string, string>;
    const { fn = "", subdir = "" } = record;
    records.set(subdir, { ...records.get(subdir), [fn]: record });
    mkdirSync(join(channel, subdir), { recursive: true });
    linkSync(join(cache, file, "../../..", fn), join(channel, subdir, fn));
  }
  for (const [subdir, packages] of records) {
    mkdirSync(join(channel, subdir), { recursive: true });
    const index = { info: { subdir }, "packages.conda": packages };
    writeFileSync(join(channel, subdir, "repodata.json"), JSON.stringify(index));
  }
}

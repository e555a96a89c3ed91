/** Finds the tools that check programs, and installs those that are missing. */
import { existsSync, mkdirSync, renameSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { installFromCondaForge } from "../conda-forge";
import { cacheDir } from "../paths";
import { findProgram } from "../programs";
import { inScratch, installPackages, mayInstall } from "../setup-steps/debian-package";
import { say } from "../setup-steps/say";

/**
 * Returns the path of a linter that is a single file. The version is pinned, because each release
 * has new rules. A machine without micromamba uses the version on its PATH.
 */
export async function fromCondaForge(
  name: string,
  version: string,
  condaPackage = name,
): Promise<string> {
  const cached = join(cacheDir, `bin/${name}-${version}`);
  if (existsSync(cached)) return cached;
  if (findProgram("micromamba") === undefined) {
    const own = findProgram(name);
    if (own !== undefined) return own;
    throw new Error(
      `${name} is missing: put ${name} ${version} on PATH, or micromamba (https://mamba.readthedocs.io), with which the check fetches it`,
    );
  }
  say(`fetching ${name} ${version} (conda-forge's build) into ${dirname(cached)}`);
  await inScratch(name, async (scratch) => {
    const prefix = join(scratch, name);
    const packages = [`${condaPackage}=${version}`];
    await installFromCondaForge({ packages, prefix, scratch, options: ["--no-deps"] });
    mkdirSync(dirname(cached), { recursive: true });
    renameSync(join(prefix, "bin", name), cached);
  });
  return cached;
}

export function shellCheck(): Promise<string> {
  return fromCondaForge("shellcheck", "0.11.0");
}

/** Returns the path of a program or file, after it has installed the package if that is missing. */
export async function fromDebian(name: string, debianPackage: string): Promise<string> {
  const find = (): string | undefined =>
    isAbsolute(name) ? [name].find(existsSync) : findProgram(name);
  if (find() === undefined && mayInstall()) await installPackages([debianPackage]);
  const path = find();
  if (path !== undefined) return path;
  throw new Error(`${name} is missing: install it (Debian: apt-get install ${debianPackage})`);
}

/** The releases of both applications, as folders for `Image.build`. */
import { cpSync, existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { cacheDir } from "../../../scripts/paths";
import { inScratch } from "../../../scripts/setup-steps/debian-package";

export interface Release {
  readonly app: "wagtail" | "unleash";
  readonly version: string;
}

const patiently = { deadlineMs: 900_000 };
const besideWagtail = [
  "django==5.2.20",
  "dj-database-url==3.2.0",
  "gunicorn==27.0.1",
  "psycopg2-binary==2.9.13",
  "whitenoise==6.9.0",
];

async function downloadWheels(packages: readonly string[], folder: string): Promise<void> {
  const forDebian = ["--python-version", "3.11", "--only-binary", ":all:"];
  const words = ["-m", "pip", "download", "--dest", folder, ...forDebian, ...packages];
  await run("python3", words, patiently);
}

const downloads = {
  wagtail: (version: string, folder: string): Promise<void> =>
    downloadWheels([`wagtail==${version}`, ...besideWagtail], folder),

  async unleash(version: string, folder: string): Promise<void> {
    const options = ["--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund"];
    await run("npm", ["install", ...options, `unleash-server@${version}`], patiently);
    // Each plan reads the folder, and one archive is read faster than its many files.
    const words = ["--create", "--remove-files", "--file", "node_modules.tar", "node_modules"];
    await run("tar", words, { ...patiently, cwd: folder });
  },
};

/**
 * Returns a folder of the cache with the release's packages. They are downloaded outside the build,
 * because a container lacks this machine's settings for mirrors.
 */
export function ensurePackages({ app, version }: Release): Promise<string> {
  return cached(`${app}-${version}`, (folder) => downloads[app](version, folder));
}

/** The same for further packages of PyPI, each as `NAME==VERSION`. */
export function ensureWheels(packages: readonly string[]): Promise<string> {
  const name = packages.join("_").replaceAll("==", "-");
  return cached(name, (folder) => downloadWheels(packages, folder));
}

async function cached(name: string, download: (folder: string) => Promise<void>): Promise<string> {
  const kept = join(cacheDir, name);
  if (!existsSync(kept))
    await inScratch(name, async (scratch) => {
      const folder = join(scratch, "packages");
      mkdirSync(folder);
      await download(folder);
      // Another test may have made it meanwhile.
      if (!existsSync(kept)) renameSync(folder, kept);
    });
  return kept;
}

/** Replaces the folder's content with the release's Dockerfile, settings and packages. */
export async function checkOut(release: Release, folder: string): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  cpSync(join(__dirname, release.app), folder, { recursive: true });
  cpSync(await ensurePackages(release), join(folder, "packages"), { recursive: true });
}

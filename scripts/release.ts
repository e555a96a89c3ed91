/**
 * `npm run release -- [--version V]` writes the provider's archives for the Terraform registry, and
 * the package for npm, to `dist/release/`.
 */
import { statSync } from "node:fs";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { build } from "./build";
import { attempt } from "./command";
import { providerVersion, repository } from "./paths";
import { allPlatforms } from "./release/platform";
import { packForNpm } from "./release/npm-package";
import { release } from "./release/release";
import { checkReviews, reviews } from "./release/reviews";
import { runScript } from "./script";

const semanticVersion = /^\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?$/u;

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: { version: { type: "string", default: providerVersion } },
  });
  const { version } = values;
  if (!semanticVersion.test(version))
    throw new Error(`--version '${version}' is no version such as 1.2.3 or 1.2.3-rc1, without a v`);
  checkReviews(reviews, await dayOfCommit());
  const fingerprint = process.env["GPG_FINGERPRINT"];
  await build({ force: true });
  const directory = join(repository, "dist/release");
  const archives = await release({
    version,
    platforms: allPlatforms,
    directory,
    fingerprint: fingerprint === "" ? undefined : fingerprint,
    say: (line) => console.log(line),
  });
  for (const file of [...archives, await packForNpm(directory)]) {
    const megabytes = (statSync(file).size / 1e6).toFixed(2);
    console.log(`${megabytes.padStart(7)} MB  ${relative(repository, file)}`);
  }
}

/** Today, if the sources came without their history. */
async function dayOfCommit(): Promise<string> {
  const { stdout } = await attempt("git", ["log", "-1", "--format=%cs"], { cwd: repository });
  return stdout.trim() || new Date().toISOString().slice(0, 10);
}

runScript("release", main);

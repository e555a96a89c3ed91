import { copyFileSync, existsSync, mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { run } from "../command";
import { hashOf } from "../hash";
import { cacheDir } from "../paths";
import { inScratch } from "./debian-package";
import { say } from "./say";

const manifest = join(__dirname, "cdktn");
const fetchWithinMs = 600_000;

/**
 * The program behind `cdktf`. cdktf-cli has a native part that exists for no Node.js from 24 on.
 * Its successor cdktn-cli has none and runs the same projects. It is installed outside this
 * repository, because as a dependency it would add 200 MB to each install from a git URL,
 * and need other versions of shared packages.
 */
export async function ensureCdktf(): Promise<string> {
  const folder = join(cacheDir, `cdktn-cli-${hashOf([manifest]).slice(0, 12)}`);
  if (!existsSync(folder)) {
    say(`installing cdktn-cli, which is cdktf for this Node.js, into ${folder} (npm ci)`);
    await inScratch("cdktn-cli", (scratch) => install(scratch, folder));
  }
  return join(folder, "node_modules/.bin/cdktn");
}

async function install(scratch: string, target: string): Promise<void> {
  const made = join(scratch, "made");
  mkdirSync(made);
  for (const name of ["package.json", "package-lock.json"])
    copyFileSync(join(manifest, name), join(made, name));
  await run("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"], {
    cwd: made,
    deadlineMs: fetchWithinMs,
  });
  // The setup of another clone may have installed it meanwhile.
  if (!existsSync(target)) renameSync(made, target);
}

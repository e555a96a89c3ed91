import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { cacheDir } from "../../../scripts/paths";
import { inScratch } from "../../../scripts/setup-steps/debian-package";

/** Resolves to a folder of the cache that can serve as `node_modules`. */
export async function ensureNpmPackages(packages: readonly string[]): Promise<string> {
  const modules = join(cacheDir, packages.join("-").replaceAll("/", "-"));
  if (!existsSync(modules))
    await inScratch("npm-packages", async (scratch) => {
      const options = ["--prefix", scratch, "--ignore-scripts", "--no-audit", "--no-fund"];
      await run("npm", ["install", ...options, ...packages], { deadlineMs: 600_000 });
      renameSync(join(scratch, "node_modules"), modules);
    });
  return modules;
}

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { run } from "./command";
import { cacheDir } from "./paths";
import { inScratch } from "./setup-steps/debian-package";

const installWithinMs = 600_000;

/**
 * Returns the path of a Python interpreter that has these packages from PyPI, such as
 * `marathon==0.13.0`. The environment is kept for later runs. Start its programs with `-m`, because
 * their scripts name the folder in which it was made.
 * @throws Error if `python3`, its module `venv` or a package is missing
 */
export async function pythonWith(...requirements: readonly string[]): Promise<string> {
  const release = await run("python3", ["--version"]);
  const key = createHash("sha256").update(JSON.stringify([release, requirements]));
  const kept = join(cacheDir, "python", key.digest("hex").slice(0, 16));
  if (!existsSync(kept))
    await inScratch("python", async (scratch) => {
      const made = join(scratch, "environment");
      const limit = { deadlineMs: installWithinMs };
      await run("python3", ["-m", "venv", made], limit);
      await run(interpreterIn(made), ["-m", "pip", "install", "--quiet", ...requirements], limit);
      mkdirSync(dirname(kept), { recursive: true });
      // Another test may have made it meanwhile.
      if (!existsSync(kept)) renameSync(made, kept);
    });
  return interpreterIn(kept);
}

function interpreterIn(environment: string): string {
  return join(environment, "bin", "python");
}

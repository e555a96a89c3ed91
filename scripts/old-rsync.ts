import { existsSync } from "node:fs";
import { join } from "node:path";
import { cacheDir } from "./paths";
import { downloadPackage, inScratch, takeProgram } from "./setup-steps/debian-package";

/**
 * Returns the path of Debian 12's rsync 3.2.7, which many servers still run. The program is alone in
 * its folder, so that the folder can lead PATH. The package is unpacked into the cache, not installed.
 */
export async function ensureOldRsync(): Promise<string> {
  const target = join(cacheDir, "rsync-3.2.7/rsync");
  if (!existsSync(target))
    await inScratch("rsync", async (folder) => {
      await downloadPackage(folder, "rsync=3.2.7*");
      await takeProgram(folder, { path: "usr/bin/rsync", tried: "--version", target });
    });
  return target;
}

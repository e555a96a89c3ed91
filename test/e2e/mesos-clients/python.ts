import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { installFromCondaForge } from "../../../scripts/conda-forge";
import { cacheDir } from "../../../scripts/paths";
import { inScratch } from "../../../scripts/setup-steps/debian-package";

/** pymesos needs http-parser, which does not compile with Python 3.11 or later. */
const python = "python=3.10";
const clients = ["pymesos==0.3.15", "chronos-python==1.2.1"];
const needed = ["http-parser==0.9.0", "addict==2.4.0", "kazoo==2.11.0", "six==1.17.0"];

/** Returns the path of a Python interpreter that has both clients. It is kept for later runs. */
export async function clientsPython(): Promise<string> {
  const kept = join(cacheDir, [python, ...clients].join("-").replaceAll(/=+/g, "-"));
  if (!existsSync(kept))
    await inScratch("mesos-clients", async (scratch) => {
      const prefix = join(scratch, "python");
      await installFromCondaForge({ packages: [python, "pip"], prefix, scratch });
      const install = ["-m", "pip", "install", "--quiet", ...clients, ...needed];
      await run(join(prefix, "bin/python"), install, { deadlineMs: 600_000 });
      renameSync(prefix, kept);
    });
  return join(kept, "bin/python");
}

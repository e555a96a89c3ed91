/** Puts the shell scripts of backups into one JSON file, which the bundler, jest and tsx all load. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { repository } from "./paths";

const folder = join(repository, "agent/src/frameworks/volumes/restic");

/** By name, without comments, because every task carries its script. */
export function resticScripts(): Record<string, string> {
  const files = readdirSync(folder).filter((file) => file.endsWith(".sh"));
  return Object.fromEntries(
    files.map((file) => [
      basename(file, ".sh"),
      readFileSync(join(folder, file), "utf8").replace(/^ *#.*\n/gm, ""),
    ]),
  );
}

if (require.main === module)
  writeFileSync(join(folder, "generated.json"), `${JSON.stringify(resticScripts(), null, 2)}\n`);

import { chmodSync, existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { StatePlace } from "@covey/agent/files";

/**
 * Gives a local state and its backups mode 0600. Terraform creates the file before it configures a
 * provider, and later writes into the files that exist, so they keep that mode.
 * @throws the file system's error
 */
export function protectState({ folder, file }: StatePlace): void {
  if (file === undefined || !existsSync(file)) return;
  if (statSync(file).size > 0) writeFileSync(`${file}.backup`, "", { flag: "a", mode: 0o600 });
  const backups = readdirSync(folder).filter(
    (name) => name.startsWith(`${basename(file)}.`) && name.endsWith(".backup"),
  );
  for (const path of [file, ...backups.map((name) => join(folder, name))]) chmodSync(path, 0o600);
}

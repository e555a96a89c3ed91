/**
 * `tsx scripts/check-programs.ts [PATH...]`: checks the repository's programs in other languages,
 * or only those below the paths.
 */
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { checkPrograms } from "./program-checks/languages";

async function main(paths: readonly string[]): Promise<void> {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", ...paths];
  const files = execFileSync("git", list, { encoding: "utf8", maxBuffer: 64 * 1024 * 1024 })
    .split("\0")
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  const findings =
    files.length === 0 ? [`git knows no file in ${paths.join(", ")}`] : await checkPrograms(files);
  for (const finding of findings) console.error(finding);
  if (findings.length > 0) process.exitCode = 1;
}

void main(process.argv.slice(2));

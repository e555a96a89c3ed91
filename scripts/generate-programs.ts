/**
 * Puts the shell scripts of each folder of the agent and the provider into a `generated.json` beside
 * them, which esbuild, jest and tsx all load without a plugin.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, parse } from "node:path";
import { withoutComments } from "../constructs/src/program-text";
import { quoted } from "../provider/src/connection/shell/quoting";
import { repository } from "./paths";

/** The texts that each `generated.json` below `root` should have, by the scripts' names. */
export function programsBelow(root: string): Map<string, Record<string, string>> {
  const programs = new Map<string, Record<string, string>>();
  for (const file of readdirSync(root, { recursive: true, encoding: "utf8" }).sort()) {
    if (!/\.(sh|zsh|fish)$/.test(file)) continue;
    const json = join(root, dirname(file), "generated.json");
    programs.set(json, { ...programs.get(json), [parse(file).name]: whole(join(root, file)) });
  }
  return programs;
}

/** A script travels alone, so `. ./F.sh` and `"$(cat ./F.awk)"`, `.pl`, `.lua` or `.sh` become that file's text. */
function whole(path: string): string {
  const included = (file: string): string => whole(join(dirname(path), file)).trimEnd();
  return withoutComments(path, readFileSync(path, "utf8"))
    .replace(/^ *\. (\.\.?\/\S+)$/gm, (_, file: string) => included(file))
    .replace(/"\$\(cat (\.\/\S+\.(?:awk|pl|lua|sh))\)"/g, (_, file: string) =>
      quoted(included(file)),
    );
}

export const roots = ["agent/src", "provider/src"].map((root) => join(repository, root));

if (require.main === module)
  for (const [json, programs] of roots.flatMap((root) => [...programsBelow(root)]))
    writeFileSync(json, `${JSON.stringify(programs, null, 2)}\n`);

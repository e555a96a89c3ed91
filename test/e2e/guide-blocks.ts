import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "../../scripts/paths";

/** The first block of code that contains this text, in a page whose path begins at the guides. */
export function blockOf(guide: string, text: string): string {
  const page = readFileSync(join(repository, "docs/guides", guide), "utf8");
  const blocks = Array.from(page.matchAll(/^```\w+\n([^]+?)^```$/gm), ([, code = ""]) => code);
  const found = blocks.find((code) => code.includes(text));
  if (found === undefined) throw new Error(`${guide} has no block with '${text}'`);
  return found;
}

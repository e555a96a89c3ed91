/** Reads what a page tells its reader to do. */

export type PageStep =
  | { readonly kind: "write"; readonly file: string; readonly text: string }
  | { readonly kind: "edit"; readonly file: string; readonly from: string; readonly to: string }
  | { readonly kind: "run"; readonly command: string; readonly shows: readonly string[] };

/**
 * Blocks of `sh` and `console` are commands. Each other block is the text of the file that the
 * sentence before it names last, or a `diff` of that file.
 * @throws Error for a block that is neither
 */
export function stepsOf(page: string): PageStep[] {
  const blocks = page.matchAll(/(?:`([^`\s]+)`:\n\n)?^```(\w*)\n(.*?)^```$/gms);
  return [...blocks].flatMap<PageStep>(([, file, language, text = ""]) => {
    if (language === "sh") return linesOf(text).map((line) => commandOf(line));
    if (language === "console") return text.split(/^\$ /m).slice(1).map(commandOf);
    if (file === undefined) throw new Error(`the page names no file for this block:\n${text}`);
    if (language !== "diff") return { kind: "write", file, text };
    return { kind: "edit", file, from: sideOf(text, "+"), to: sideOf(text, "-") };
  });
}

const linesOf = (text: string): string[] => text.trimEnd().split("\n");

/** Three dots stand for the part of a line that varies. */
function commandOf(text: string): PageStep {
  const [command = "", ...shown] = linesOf(text);
  return {
    kind: "run",
    command,
    shows: shown.map((line) => line.replace(/^\.\.\. | \.\.\.$/g, "")),
  };
}

function sideOf(diff: string, without: "+" | "-"): string {
  return linesOf(diff)
    .filter((line) => !line.startsWith(without))
    .map((line) => `${line.slice(1)}\n`)
    .join("");
}

/**
 * The part of a page below a heading of the second level.
 * @throws Error if no heading ends with this title
 */
export function sectionOf(page: string, title: string): string {
  const found = page.split(/^## /m).find((part) => linesOf(part)[0]?.endsWith(title));
  if (found === undefined) throw new Error(`the page has no section '${title}'`);
  return found;
}

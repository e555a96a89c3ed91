/** Programs travel without their comments, so that editing a comment restarts nothing. */

const hash = /^\s*(#|$)/;
/** `%%!` gives escript its options. */
const percent = /^\s*(%(?!%!)|$)/;

/** By the extension of a file: matches the lines that are empty or hold only a comment. */
const commentLines: Readonly<Record<string, RegExp>> = {
  sh: hash,
  py: hash,
  pl: hash,
  awk: hash,
  lua: /^\s*(--|$)/,
  erl: percent,
  hrl: percent,
  java: /^\s*(\/\/|$)/,
  ts: /^\s*(\/\/|\/\*\*((?!\*\/).)*\*\/$|$)/,
};

/** A file without a known extension stays as it is, unless it begins with a shell's `#!`. */
export function withoutComments(fileName: string, text: string): string {
  const extension = /^#!.*\b(ba)?sh\b/.test(text) ? "sh" : /\.(\w+)$/.exec(fileName)?.[1];
  const comment = Object.entries(commentLines).find(([known]) => known === extension)?.[1];
  if (!comment) return text;
  // Git for Windows checks out lines with CR, which a shell would take for a part of the command.
  const lines = text.split(/\r?\n/);
  const isKept = (line: string, index: number): boolean =>
    !comment.test(line) || (index === 0 && line.startsWith("#!"));
  return `${lines.filter(isKept).join("\n")}\n`;
}

export function isPartOfProgram(fileName: string): boolean {
  return !/_test\.py$|^__pycache__$|^\.ruff_cache$/.test(fileName);
}

/**
 * The codes that set a terminal's colours, cursor or modes (ECMA-48): a control sequence, the choice
 * of a character set, and the short ones for keypad and cursor. Programs mix them: gcc and grep follow
 * each colour with `ESC [ K`, and `tput sgr0` begins with `ESC ( B`. A title or a link has text, and stays.
 */
const codes = new RegExp(
  ["\\[[0-?]*[ -/]*[@-~]", "[()][0-~]", "[=>78]"].map((rest) => `\\u001b${rest}`).join("|"),
  "g",
);

/** Keeps all lines, and takes a time that depends only on the text's length. */
export function withoutTerminalCodes(text: string): string {
  return text.includes("\x1b") ? text.replaceAll(codes, "") : text;
}

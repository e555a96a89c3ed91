/**
 * Lines of aligned columns under a header, with two spaces between columns and none at the end of a
 * line.
 */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [head, ...rows];
  const widths = head.map((_, column) =>
    Math.max(...lines.map((line) => (line[column] ?? "").length)),
  );
  return lines
    .map((line) =>
      widths
        .map((width, column) => (line[column] ?? "").padEnd(width))
        .join("  ")
        .trimEnd(),
    )
    .map((line) => `${line}\n`)
    .join("");
}

/** `-` for an absent text; any other text on one line. */
export function cell(text: string | undefined): string {
  return text === undefined || text === "" ? "-" : text.replaceAll(/\s+/g, " ");
}

/** Text from outside could otherwise forge a line, or send codes to the terminal. */
export function printable(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "\uFFFD");
}

import * as fc from "fast-check";
import { FileText } from "./file-text";

const head = "2026-01-01T00:00:00.000000000Z stdout F ";
const signs = fc.constantFrom("a", "B", "[", "{", "ü", "Ü", "\x1b[31m");
const textOf = (most: number) => fc.array(signs, { maxLength: most }).map((all) => all.join(""));
/** The padding lets lines lie across the ends of pieces. */
const line = fc
  .tuple(textOf(6), fc.constantFrom(0, 3, 9000, 40_000), textOf(6))
  .map(([begin, padding, end]) => begin + "-".repeat(padding) + end);

it("finds the same lines as a search of each line alone", async () => {
  const greps = textOf(3).filter((grep) => !grep.includes("\x1b"));
  await fc.assert(
    fc.property(
      fc.array(line, { maxLength: 20 }),
      greps,
      fc.boolean(),
      (lines, grep, ignoreCase) => {
        const data = Buffer.from(lines.map((one) => `${head}${one}\n`).join(""));
        const text = new FileText(data, { grep, ignoreCase, since: "0", until: "9" });
        const fold = (one: string) => (ignoreCase ? one.toLowerCase() : one);
        expect([...text.matches].map((offset) => text.lineAt(offset).text)).toEqual(
          lines.filter((one) => fold(one.replaceAll("\x1b[31m", "")).includes(fold(grep))),
        );
      },
    ),
  );
});

import type { LogLine } from "../../contract";
import { filterLines, linesKept, LogBook, patternOf, resumedPath } from "./log-book";

function line(task: string, atMs: number, text: string): LogLine {
  return { task, node: "n1", stream: "stdout", atMs, text };
}

const textsOf = ({ lines }: LogBook): string[] => lines.map(({ text }) => text);

it("merges tasks by time, and keeps the order within one millisecond", () => {
  const book = new LogBook();
  book.add([line("a", 1, "z"), line("a", 1, "y"), line("a", 5, "last")]);
  book.add([line("b", 3, "between")]);
  expect(textsOf(book)).toEqual(["z", "y", "between", "last"]);
});

it("leaves out what a new connection repeats, but not a line that a task wrote twice", () => {
  const book = new LogBook();
  book.add([line("a", 1, "same"), line("a", 1, "same")]);
  book.expectRepeats();
  book.add([1, 1, 1].map((atMs) => line("a", atMs, "same")));
  book.add([line("b", 1, "same")]);
  expect(book.lines).toHaveLength(4);
});

it("keeps only the newest lines, without colours, and cuts endless ones", () => {
  const book = new LogBook();
  book.addText(Array.from({ length: linesKept }, (_, index) => `${index}`));
  book.addText(["\u001b[31mred\u001b[0m\r", "x".repeat(1_000_000)]);
  const texts = textsOf(book);
  expect([texts.length, texts[0], texts.at(-2)]).toEqual([linesKept, "2", "red"]);
  expect(texts.at(-1)).toHaveLength(4001);
});

it.each([
  ["\u001b]0;title\u0007a", "a"],
  ["\u001b]8;;https://example.com\u001b\\link\u001b]8;;\u001b\\", "link"],
  ["\u001b[38:5:1m\u001b[2 qa\u001b(B\u001b7b", "ab"],
  ["report\u202efdp.exe\u2066", "reportfdp.exe"],
  ["a\t[b] c", "a\t[b] c"],
])("leaves no rest of a terminal's sequences in %j", (raw, shown) => {
  const book = new LogBook();
  book.addText([raw]);
  expect(textsOf(book)).toEqual([shown]);
});

it("filters by one exact text in any case, as the search does, by task and by stream", () => {
  const book = new LogBook();
  book.add([line("a", 1, "GET /cart 500"), line("b", 2, "GET /cart 500"), line("a", 3, "GET /")]);
  const count = (filter: object): number =>
    filterLines(book.lines, { text: "", task: "", stream: "", ...filter }).length;
  expect([{ text: "CART 500" }, { text: "500 get" }].map(count)).toEqual([2, 0]);
  expect([{ task: "b" }, { stream: "stderr" }].map(count)).toEqual([1, 0]);
});

it("takes the text of a filter literally", () => {
  expect("(A.B) (axb)".split(patternOf("(a.b", "i"))).toEqual(["", "(A.B", ") (axb)"]);
});

it("asks for the lines since its last one after a break", () => {
  const book = new LogBook();
  expect(resumedPath("/lines?tail=100", book)).toBe("/lines?tail=100");
  book.add([line("a", 70_000, "last")]);
  expect(decodeURIComponent(resumedPath("/lines?tail=100", book))).toBe(
    "/lines?tail=1000&since=1970-01-01T00:01:00.000Z",
  );
});

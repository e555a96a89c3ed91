import { missingTests, writePage } from "./page";
import { makeTables } from "./tables";
import { kinds, readTestFile, type Kind } from "./test-file";

const none = Object.fromEntries(kinds.map((kind) => [kind, []])) as unknown as Record<Kind, []>;
const names = { ...none, call: ["REVIVE", "KILL"] };

function tablesOf(...texts: string[]) {
  const files = new Map(
    texts.map((text, at) => [`a/t${at}.test.ts`, readTestFile(`t${at}`, text)]),
  );
  const declarations = [...files].flatMap(([path, file]) =>
    file.declarations.map((one) => ({ ...one, path })),
  );
  return { files, ...makeTables(declarations, names) };
}

const test = (...said: string[]): string =>
  `/**\n${said.map((one) => ` * @mesos ${one}\n`).join("")} */\nit("x", () => {});\n`;

it("a table has the rows in Mesos' order, each with its sentences and tests", () => {
  const { texts, problems } = tablesOf(
    test("call KILL also: a day at most"),
    test("call KILL differs: a|b", "call REVIVE works"),
  );
  expect(problems).toEqual([]);
  expect(texts.get("call")?.split("\n")).toEqual([
    "<!-- prettier-ignore -->",
    "| call   | here    | tests     | how it differs |",
    "| ------ | ------- | --------- | --- |",
    "| REVIVE | works   | [t1]      |  |",
    "| KILL   | differs | [t1] [t0] | a\\|b; a day at most |",
  ]);
});

it.each([
  [[test("call REVIVE works")], "call KILL has no row: say '@mesos call KILL VERDICT: SENTENCE'"],
  [
    [test("call REVIVE works"), test("call KILL works").replace("it(", "it.skip(")],
    "call KILL has no row: the test that declares it is skipped (t1:2)",
  ],
  [
    [test("call REVIVE works", "call KILL works"), test("call KILL differs: so")],
    "call KILL has two rows, t0:3 and t1:2: let one of them say 'also'",
  ],
  [
    [test("call REVIVE works", "call KILL differs")],
    "call KILL is said to be 'differs' (t0:3), and nowhere how",
  ],
  [[test("call REVIVE works", "call KILL works", "call NO works")], "t0:4: Mesos has no call 'NO'"],
])("what is missing, twice or unknown is told: %#", (texts, problem) => {
  expect(tablesOf(...texts).problems).toEqual([expect.stringContaining(problem) as string]);
});

const marked = [...kinds, "links"]
  .map((what) => `<!-- conformance: ${what} -->\nold\n<!-- /conformance -->\n`)
  .join("by hand\n");

it("the page has them between its markers, and is the same when written again", () => {
  const { files, ...tables } = tablesOf(test("call REVIVE works", "call KILL works"));
  const page = writePage(marked, tables, files);
  expect(page).toContain("| REVIVE | works | [t0]  |  |");
  expect(page).toContain("\n[t0]: ../../a/t0.test.ts\n");
  expect(page).not.toContain("old");
  expect(page.match(/by hand/g)).toHaveLength(kinds.length);
  expect(writePage(page, tables, files)).toBe(page);
  expect(() => writePage("nothing", tables, files)).toThrow("lacks '<!-- conformance: call -->'");
});

it("tests that the prose names must be there", () => {
  const files = new Map([["a/t.test.ts", readTestFile("t", 'it("is %s", () => {});')]]);
  expect(missingTests("`t: is\n%s`, `t: was`, `Location: /x`", files)).toEqual([
    "the page names a test that is not there, or is skipped: 't: was'",
  ]);
});

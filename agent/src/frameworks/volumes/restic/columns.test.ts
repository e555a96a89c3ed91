/** Awk takes an unknown name for 0, so a misspelt column would be the whole row. */
import scripts from "./generated.json";

const text = Object.values(scripts).join("\n");
const prelude = /^COLUMN_NAMES='([^']*)'/m.exec(text)?.[1] ?? "";
const defined = Array.from(prelude.matchAll(/^ *(\w+) = \d+$/gm), ([, name]) => name);
/** Each awk program of the scripts, without its strings. */
const programs = Array.from(
  text.matchAll(/\bawk\b[^']*?("\$COLUMN_NAMES")?'([^']*)'/g),
  ([, names, program = ""]) => ({
    hasNames: names !== undefined,
    code: program.replaceAll(/"(\\.|[^"\\\n])*"/g, ""),
  }),
);
const ofAwk = ["BEGIN", "END", "NR", "RSTART", "RLENGTH"];
const namesIn = (code: string): string[] =>
  (code.match(/\b[A-Z]\w+/g) ?? []).filter((name) => !ofAwk.includes(name));

it("the programs that begin with columns.awk use all its names, and no others", () => {
  const used = programs.flatMap(({ code, hasNames }) => (hasNames ? namesIn(code) : []));
  expect(used).toContain("FILES");
  expect(new Set(used)).toEqual(new Set(defined));
});

it("no program uses a name without columns.awk", () => {
  expect(programs.flatMap(({ code, hasNames }) => (hasNames ? [] : namesIn(code)))).toEqual([]);
});

it("no program that has the names takes a column or a part by its number", () => {
  const numbered = programs.filter(({ code, hasNames }) => hasNames && /[$[][1-9]/.test(code));
  expect(numbered).toEqual([]);
});

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const example = join(__dirname, "../../examples/own-system");
const programs = readdirSync(join(example, "program")).map((name) => `program/${name}`);
const source = ["nats.ts", ...programs]
  .map((path) => readFileSync(join(example, path), "utf8"))
  .join("");
const unindented = (text: string): string => text.replace(/^ +/gm, "");

it("has at most 70 lines of at most 100 columns, with comments and empty lines", () => {
  const lines = source.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(70);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});

it("imports only the public API", () => {
  const imported = new Set(source.match(/(?<=from ").*(?=")/g));
  expect([...imported]).toEqual(["node:path", "@covey/constructs"]);
});

it("has all the code that its page shows", () => {
  const page = readFileSync(join(__dirname, "../../docs/systems/own-system.md"), "utf8");
  const excerpts = [...page.matchAll(/^```\w+\n([^]*?)^```$/gm)].flatMap(([, code = ""]) =>
    unindented(code).split(/^(?:\/\/|#) \.\.\.\n/m),
  );
  expect(excerpts.length).toBeGreaterThan(5);
  expect(excerpts.filter((code) => !unindented(source).includes(code))).toEqual([]);
});

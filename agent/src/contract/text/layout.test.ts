import { execFileSync } from "node:child_process";
import { runInNewContext } from "node:vm";
import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { call, named, noted, template, type Value, verbatim } from "./expression";
import { code, comment, statement } from "./layout";

const seed = 37;
const signs = [
  ...Array.from("$%{}\"'`\\\n\r\t\0 äa1\u2028\u202e\u0301漢😀"),
  "*/",
  "//",
  "${",
  "\ud800",
];
const text = fc.oneof(
  fc.string({ unit: fc.constantFrom(...signs), maxLength: 12 }),
  fc.nat(110).map((length) => "x".repeat(length)),
  fc.nat(55).map((length) => "漢".repeat(length)),
);
const key = fc.oneof(fc.constantFrom("a", "path", "image", "1", "a-b", "__proto__"), text);
const fieldsOf = (value: fc.Arbitrary<Value>) =>
  fc.array(fc.tuple(key, value), { maxLength: 4 }).map((all) => Object.fromEntries(all));

const { value } = fc.letrec<{ value: Value; entry: Value }>((tie) => ({
  entry: fc.oneof(
    { weight: 8, arbitrary: tie("value") },
    { weight: 1, arbitrary: fc.tuple(tie("value"), text).map(([one, note]) => noted(one, note)) },
    { weight: 1, arbitrary: text.map((note) => noted(undefined, `a ${note}`)) },
  ),
  value: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(text, fc.nat(), fc.boolean()),
    fc.nat(70).map((length) => named(`v${"x".repeat(length)}`)),
    fc.tuple(text, text).map(([before, after]) => template(before, named("secret"), after)),
    fc.array(fc.nat(), { maxLength: 30, size: "max" }),
    fc.array(tie("entry"), { maxLength: 3 }),
    fieldsOf(tie("entry")),
    fc.array(tie("value"), { maxLength: 3 }).map((values) => call("Health.http", ...values)),
  ),
}));

it("lays out any value so that Prettier changes nothing", async () => {
  const values = await fc.sample(value, { seed, numRuns: someOf(3000) });
  const all = values.map((one) => statement(call("cluster.add", "a", { one }), "", "made"));
  const options = ["--stdin-filepath=a.ts", "--no-config", "--print-width=100"];
  const formatted = execFileSync(
    process.execPath,
    [require.resolve("prettier/bin/prettier.cjs"), ...options],
    { input: all.join(""), encoding: "utf8", maxBuffer: 1 << 26 },
  ).split(/^(?=const made)/m);
  for (const [index, one] of all.entries()) expect(one).toBe(formatted[index]);
}, 120_000);

it("keeps every text and key, and lets no comment become code", async () => {
  await fc.assert(
    fc.property(key, text, text, (name, one, note) => {
      const fields = Object.fromEntries([[name, noted(template(one, named("v"), one), note)]]);
      const printed = statement(call("Object.entries", verbatim(fields)), "");
      expect(runInNewContext(printed, { v: "V" })).toEqual([[name, `${one}V${one}`]]);
    }),
    { seed, numRuns: someOf(1500) },
  );
});

it.each<[Value, string]>([
  ["$HOME", '"$HOME"'],
  ["${HOME}", 'literal("${HOME}")'],
  [{ "%{a}": 1 }, '{ [literal("%{a}")]: 1 }'],
  [template("a$", named("v")), "literal(`a$${v}`)"],
  [verbatim(["${HOME}"]), '["${HOME}"]'],
])("keeps Terraform from reading %j as a template", (one, printed) => {
  expect(code(one)).toBe(printed);
});

it("writes no comment that instructs the compiler, or that reorders a line on the screen", () => {
  expect(comment("@ts-nocheck \u202e*/", "")).toBe("// '@ts-nocheck' \\u202e*/\n");
});

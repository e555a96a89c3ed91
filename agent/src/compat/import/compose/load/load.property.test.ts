import * as fc from "fast-check";
import { stringify } from "yaml";
import { someOf } from "../../../../../test/share";
import { loadProject } from "./load";
import { memoryFiles } from "./memory-files";
import type { Service } from "./model";

const runs = { seed: 37, numRuns: someOf(1000) };
const madeOf = (...pieces: string[]) =>
  fc.array(fc.constantFrom(...pieces), { maxLength: 12 }).map((chosen) => chosen.join(""));
const anyText = fc.oneof(
  madeOf(
    "$",
    "${",
    "}",
    ":-",
    "A",
    "'",
    '"',
    "\\",
    "n",
    " ",
    "\n",
    "#",
    "=",
    ": ",
    "&",
    "(",
    "`",
    "0",
    "é",
    "🐦",
  ),
  fc.string({ unit: "grapheme" }),
);
const escaped = (text: string) => text.split("$").join("$$");

function load(
  texts: Record<string, string>,
  env: Record<string, string> = {},
): Service | undefined {
  return loadProject({ cwd: "/p", files: [], env }, memoryFiles(texts)).services.get("app");
}

/** JSON is YAML. */
const fileOf = (keys: object) => JSON.stringify({ services: { app: { image: "app", ...keys } } });

test("text with doubled dollar signs arrives unchanged, as a mapping and as a list", async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      for (const environment of [{ A: escaped(text) }, [`A=${escaped(text)}`]]) {
        expect(
          load({ "/p/compose.yaml": fileOf({ environment }) })?.environment.get("A")?.text,
        ).toBe(text);
      }
    }),
    runs,
  );
});

test("the value of a variable is never interpolated again, and stays a part of its own", async () => {
  await fc.assert(
    fc.property(anyText, anyText, (around, value) => {
      const environment = [`A=${escaped(around)}\${V}${escaped(around)}`];
      const found = load(
        { "/p/compose.yaml": fileOf({ environment }) },
        { V: value },
      )?.environment.get("A");
      expect(found?.text).toBe(around + value + around);
      expect(found?.parts.filter(({ variable }) => variable).map(({ text }) => text)).toEqual([
        value,
      ]);
    }),
    runs,
  );
});

test("words that are quoted as for a shell come back", async () => {
  await fc.assert(
    fc.property(fc.array(anyText), (words) => {
      const command = escaped(words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(" "));
      expect(
        load({ "/p/compose.yaml": fileOf({ command }) })?.command?.map(({ text }) => text),
      ).toEqual(words);
    }),
    runs,
  );
});

test("values in double quotes come back from an env file", async () => {
  await fc.assert(
    fc.property(fc.array(anyText), (values) => {
      const lines = values.map(
        (value, n) => `V${n}="${value.replace(/["$\\]/g, "\\$&")}" # comment\n`,
      );
      const service = load({
        "/p/compose.yaml": fileOf({ env_file: "e" }),
        "/p/e": lines.join(""),
      });
      expect([...(service?.environment.values() ?? [])].map((value) => value?.text)).toEqual(
        values,
      );
    }),
    runs,
  );
});

test("an override and extends both let the later variable win, whatever its name", async () => {
  const variables = fc.array(
    fc.tuple(
      fc.constantFrom("A", "a", "B/C", "__proto__", "constructor"),
      fc.stringMatching(/^[a-z]*$/),
    ),
  );
  await fc.assert(
    fc.property(variables, variables, (first, second) => {
      const base = fileOf({ environment: first.map((pair) => pair.join("=")) });
      const environment = Object.fromEntries(second);
      for (const texts of [
        { "/p/compose.yaml": base, "/p/compose.override.yaml": fileOf({ environment }) },
        {
          "/p/b": base,
          "/p/compose.yaml": fileOf({ environment, extends: { file: "b", service: "app" } }),
        },
      ]) {
        const found = [...(load(texts)?.environment ?? [])].map(([name, value]) => [
          name,
          value?.text,
        ]);
        expect(found).toEqual([...new Map([...first, ...second])]);
      }
    }),
    runs,
  );
});

function expectModelOrPlace(text: string): void {
  try {
    load({ "/p/compose.yaml": text });
  } catch (error) {
    expect(String(error)).toMatch(/^UsageError: [^\n]*:\d+: /);
  }
}

test("any value at any key gives a model, or a refusal with its line", async () => {
  const key = fc.constantFrom(
    ..."build command depends_on deploy env_file environment expose extends extra_hosts healthcheck labels links logging networks ports profiles secrets tmpfs ulimits volumes volumes_from".split(
      " ",
    ),
  );
  const inner = fc.constantFrom(
    ..."args file path resources service source target test type soft".split(" "),
  );
  const leaf = fc.oneof(anyText, fc.constantFrom(null, true, 80, "app", "bind", "$U"));
  const nest = (value: fc.Arbitrary<unknown>) =>
    fc.oneof(leaf, fc.array(value, { maxLength: 2 }), fc.dictionary(inner, value, { maxKeys: 3 }));
  await fc.assert(
    fc.property(key, nest(nest(leaf)), (name, value) => {
      expectModelOrPlace(fileOf({ [name]: value }));
    }),
    runs,
  );
});

test("a damaged file gives a model, or a refusal with its line", async () => {
  const whole = stringify({
    services: { app: { image: "app", ports: ["80:80"], environment: { A: "b" } } },
  });
  const damage = madeOf(
    "\t",
    "\n",
    " ",
    "- ",
    "? ",
    ": ",
    "[",
    "]",
    "{",
    "}",
    ",",
    "&a ",
    "*a",
    "!reset ",
    "<<: ",
    "---\n",
    "|",
    '"',
    "%",
  );
  await fc.assert(
    fc.property(fc.nat(whole.length), fc.nat(5), damage, (at, cut, added) => {
      expectModelOrPlace(whole.slice(0, at) + added + whole.slice(at + cut));
    }),
    runs,
  );
});

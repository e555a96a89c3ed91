import * as fc from "fast-check";
import { addMembers } from "./json-members";

const packageName = fc.stringMatching(/^[a-z@/"\\{}[\]:,-]{1,12}$/);
const versions = fc.dictionary(packageName, fc.string(), { maxKeys: 5, noNullPrototype: true });
const manifest = fc.record(
  {
    name: fc.string(),
    files: fc.array(fc.string(), { maxLength: 3 }),
    dependencies: versions,
    nested: fc.jsonValue({ maxDepth: 2 }),
    devDependencies: versions,
  },
  { requiredKeys: [], noNullPrototype: true },
);
const indent = fc.constantFrom("", " ", "  ", "    ", "\t");

test("what is added is there, all else means what it did, and no line of the user's is lost", async () => {
  await fc.assert(
    fc.property(manifest, indent, fc.boolean(), versions, (before, space, isDos, added) => {
      const newline = isDos ? "\r\n" : "\n";
      const text = `${JSON.stringify(before, undefined, space)}\n`.replaceAll("\n", newline);
      const fresh = Object.fromEntries(
        Object.entries(added).filter(([name]) => !(name in (before.dependencies ?? {}))),
      );
      const edited = addMembers(text, "dependencies", fresh);
      const dependencies = { ...before.dependencies, ...fresh };
      expect(JSON.parse(edited)).toEqual(JSON.parse(JSON.stringify({ ...before, dependencies })));
      expect(edited.endsWith(newline)).toBe(true);
      expect(edited.replaceAll(newline, "")).not.toContain("\n");
      const shown = edited.split(newline).map((line) => line.replace(/,$/, ""));
      const lines = text.split(newline).map((line) => line.replace(/,$/, ""));
      // An object that was empty is opened.
      const kept = lines.filter((line) => !line.endsWith("{}") && !/^\{.*\}$/.test(line));
      expect(shown).toEqual(expect.arrayContaining(kept));
    }),
  );
});

test.each([
  [
    "a file as npm writes it, sorted",
    '{\n  "name": "shop",\n  "files": ["dist"],\n  "dependencies": {\n    "a": "1",\n    "z": "2"\n  }\n}\n',
    '{\n  "name": "shop",\n  "files": ["dist"],\n  "dependencies": {\n    "a": "1",\n    "tsx": "^4",\n    "z": "2"\n  }\n}\n',
  ],
  [
    "tabs, and no such member yet",
    '{\n\t"name": "shop"\n}',
    '{\n\t"name": "shop",\n\t"dependencies": {\n\t\t"tsx": "^4"\n\t}\n}',
  ],
  ["an empty file", "{}\n", '{\n  "dependencies": {\n    "tsx": "^4"\n  }\n}\n'],
  ["one line", '{"name": "shop"}', '{"name": "shop","dependencies": {"tsx": "^4"}}'],
])("%s", (_what, text, expected) => {
  expect(addMembers(text, "dependencies", { tsx: "^4" })).toBe(expected);
});

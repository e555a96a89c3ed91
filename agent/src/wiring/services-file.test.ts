import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ServicesFile } from "./services-file";

const folder = mkdtempSync(join(tmpdir(), "covey-services-"));
const path = join(folder, "services.json");
const text = '[\n{"name": "web", "image": "web:1", "env": {"A": "Café"}}\n]';

afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  ["a byte order mark", `\uFEFF${text}`],
  ["UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["a comment", `// The shop.\n${text}`],
  ["a trailing comma", text.replace("}\n]", "},\n]")],
])("reads a file with %s", (_, content) => {
  writeFileSync(path, content);
  const services = new ServicesFile(path, "token", { warn: jest.fn() }).read();
  expect(services["web"]?.env).toEqual({ A: "Café" });
});

it.each([
  [Buffer.from(text, "latin1"), "services.json:2: is not text in UTF-8 or UTF-16"],
  [text.replace('"image"', "?"), "services.json is not JSON: invalid character '?' at 2:"],
])("warns once of a faulty file by its line, and reads the corrected one (%#)", (content, why) => {
  const warn = jest.fn();
  const file = new ServicesFile(path, "token", { warn });
  writeFileSync(path, content);
  expect([file.changed(), file.changed()]).toEqual([undefined, undefined]);
  expect(warn.mock.calls).toEqual([
    [expect.any(String), { reason: expect.stringContaining(why) as string }],
  ]);
  writeFileSync(path, text);
  expect(Object.keys(file.changed() ?? {})).toEqual(["web"]);
});

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { diskFiles } from "./disk-files";
import { loadProject } from "./load";

let cwd: string;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "covey-compose-"));
});
afterEach(() => {
  rmSync(cwd, { recursive: true });
});

const compose =
  "services:\n  app:\n    image: app:$TAG\n    env_file: .env\n    command:\n      - |\n        grüß\n        dich\n";
const load = () => loadProject({ cwd, files: [], env: {} }, diskFiles);

function saved(encode: (text: string) => Buffer | string) {
  writeFileSync(join(cwd, "compose.yaml"), encode(compose));
  writeFileSync(join(cwd, ".env"), encode('TAG=1\nLINES="a\nb"\n'));
  return load();
}

test.each<[string, (text: string) => Buffer | string]>([
  ["CRLF", (text) => text.replaceAll("\n", "\r\n")],
  ["CR", (text) => text.replaceAll("\n", "\r")],
  ["a BOM", (text) => `\uFEFF${text}`],
  ["UTF-16", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["big-endian UTF-16", (text) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
])("files with %s give the same project", (_, encode) => {
  const plain = saved((text) => text);
  expect(plain.services.get("app")?.image?.text).toBe("app:1");
  expect(saved(encode)).toEqual(plain);
});

test("a folder named .env is no env file", () => {
  writeFileSync(join(cwd, "compose.yaml"), "services: { app: { image: app } }");
  mkdirSync(join(cwd, ".env"));
  expect(load().services.size).toBe(1);
});

test("a huge file is refused", () => {
  writeFileSync(join(cwd, "compose.yaml"), "#".repeat(2 ** 20 + 1));
  expect(load).toThrow(/compose\.yaml is larger than 1 MiB/);
});

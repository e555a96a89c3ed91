/**
 * Writes the tables of docs/reference/mesos.md from the declarations in tests (`@mesos`, see
 * conformance/test-file.ts). With `--check` it writes nothing, and fails where the page is not
 * current. In both cases it fails where a call, event, state or status code has no test.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rowNames } from "./conformance/lists";
import { missingTests, writePage } from "./conformance/page";
import { makeTables } from "./conformance/tables";
import { readTestFile } from "./conformance/test-file";
import { repository } from "./paths";
import { runScript } from "./script";

const pagePath = "docs/reference/mesos.md";
const folders = ["agent/src", "agent/test", "test/e2e"];
const read = (path: string): string => readFileSync(join(repository, path), "utf8");

function testPaths(): string[] {
  return folders.flatMap((folder) =>
    readdirSync(join(repository, folder), { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith(".test.ts"))
      .map((path) => `${folder}/${path}`)
      .sort(),
  );
}

function main(): void {
  const files = new Map(testPaths().map((path) => [path, readTestFile(path, read(path))]));
  const said = [...files.values()];
  const tables = makeTables(
    said.flatMap(({ declarations }) => declarations),
    rowNames(),
  );
  const page = read(pagePath);
  const problems = [
    ...said.flatMap((file) => file.problems),
    ...tables.problems,
    ...missingTests(page, files),
  ];
  if (problems.length > 0) throw new Error(problems.join("\n"));
  const written = writePage(page, tables, files);
  if (written === page) return;
  if (process.argv.includes("--check"))
    throw new Error(`${pagePath} is not current: run 'npx tsx scripts/generate-conformance.ts'`);
  writeFileSync(join(repository, pagePath), written);
}

runScript("conformance", main);

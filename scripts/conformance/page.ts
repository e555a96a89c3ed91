/**
 * Writes docs/reference/mesos.md. Its text is written by hand; its tables and links to tests
 * come from declarations in the tests.
 */
import { referenceOf, type Tables } from "./tables";
import type { TestFile } from "./test-file";

/** Test files by path. */
export type TestFiles = ReadonlyMap<string, TestFile>;

const end = "<!-- /conformance -->";

/** Returns the page with `tables` between their markers, which must all exist. */
export function writePage(page: string, { texts }: Tables, files: TestFiles): string {
  return [...texts, ["links", linksTo(files)] as const].reduce((text, [what, table]) => {
    const begin = `<!-- conformance: ${what} -->`;
    const from = text.indexOf(begin);
    const to = text.indexOf(end, from);
    if (from < 0 || to < 0) throw new Error(`the page lacks '${begin}', or '${end}' after it`);
    return `${text.slice(0, from)}${begin}\n\n${table}\n\n${text.slice(to)}`;
  }, page);
}

function linksTo(files: TestFiles): string {
  const paths = new Map<string, string>();
  for (const [path, { declarations }] of files) {
    if (declarations.every(({ skipped }) => skipped)) continue;
    const name = referenceOf(path);
    const other = paths.get(name);
    if (other !== undefined)
      throw new Error(`${other} and ${path} both declare rows: the page needs two names for them`);
    paths.set(name, path);
  }
  return [...paths]
    .sort()
    .map(([name, path]) => `[${name}]: ../../${path}`)
    .join("\n");
}

/** Tests that the text names as `FILE: TITLE` and that do not exist. */
export function missingTests(page: string, files: TestFiles): string[] {
  const there = new Set(
    [...files].flatMap(([path, { titles }]) =>
      [...titles].map((title) => `${referenceOf(path)}: ${title}`),
    ),
  );
  return [...page.matchAll(/`([a-z][a-z-]*:\s[^`]+)`/g)]
    .map(([, named = ""]) => named.replace(/\s+/g, " "))
    .filter((named) => !there.has(named))
    .map((named) => `the page names a test that is not there, or is skipped: '${named}'`);
}

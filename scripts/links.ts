/**
 * `tsx scripts/links.ts`: checks that the links in the repository's pages lead somewhere, that the
 * files that pages and sources name exist, and that the manual keeps its rules.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { version } from "../agent/src/contract/version";
import { manualProblems, manualRules } from "./docs/manual";
import { brokenReferences, missingPages } from "./docs/references";

const listed = execFileSync("git", ["ls-files", "--cached", "--others", "--exclude-standard"], {
  encoding: "utf8",
  maxBuffer: 64 * 1024 * 1024,
});
const paths = listed.split("\n").filter((path) => path !== "" && existsSync(path));
const read = (wanted: (path: string) => boolean): Map<string, string> =>
  new Map(paths.filter(wanted).map((path) => [path, readFileSync(path, "utf8")]));
const pages = read((path) => path.endsWith(".md") && !path.startsWith(".changeset/"));
// The tests of these checks name pages that do not exist, and a recording those of its release.
const exempt = /^(?:scripts\/docs\/.*\.test|constructs\/test\/released\/manual)\.ts$/;
const sources = read((path) => /\.(?:tsx?|[cm]js|sh|py|java|tf)$/.test(path) && !exempt.test(path));
const broken = [
  ...brokenReferences({ paths, pages }),
  ...missingPages(sources, paths),
  ...manualProblems(pages, version, manualRules),
];
for (const problem of broken) console.error(problem);
if (broken.length > 0) process.exitCode = 1;

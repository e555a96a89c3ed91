/** The npm package has the manual, for people and coding agents without the repository. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../scripts/command";
import { brokenReferences, linksIn } from "../scripts/docs/references";
import { repository } from "../scripts/paths";

let paths: string[];
const read = (path: string): string => readFileSync(join(repository, path), "utf8");

beforeAll(async () => {
  const args = ["pack", "--dry-run", "--json", "--ignore-scripts"];
  const packed = JSON.parse(await run("npm", args, { cwd: repository })) as object;
  const [{ files }] = Object.values(packed) as [{ files: { path: string }[] }];
  paths = files.map(({ path }) => path);
}, 120_000);

it("has the whole manual, and each link in it leads to a file of the package", async () => {
  const tracked = await run("git", ["ls-files", "docs"], { cwd: repository });
  expect(paths).toEqual(expect.arrayContaining(tracked.trim().split("\n")));
  const texts = paths.filter((path) => path.endsWith(".md") || path === "llms.txt");
  const pages = new Map(texts.map((path) => [path, read(path)]));
  // The pages on internals also name source files, which are no links.
  const broken = brokenReferences({ paths, pages }).filter((one) => one.includes("the link"));
  // The table of Mesos' calls cites a test for each, and says that the package lacks them.
  expect(broken.filter((one) => !/^docs\/reference\/mesos\.md: .*\.test\.ts'/.test(one))).toEqual(
    [],
  );
});

it("has an llms.txt with each page of the manual's index on a line of its own", () => {
  expect(paths).toContain("llms.txt");
  const text = read("llms.txt");
  expect(text).toMatch(/^# Covey\n\n> .+\n/);
  expect(text).toContain("\n- [Jobs](docs/guides/jobs.md): cron schedules");
  const listed = Array.from(text.matchAll(/^- \[[^\]]+\]\(([^)]+)\)/gm), ([, path]) => path);
  const indexed = linksIn(read("docs/README.md")).map((link) => join("docs", link));
  expect(new Set(listed)).toEqual(new Set(indexed));
});

it("has nothing of the examples that git does not track, such as a state with keys", async () => {
  const tracked = await run("git", ["ls-files", "examples"], { cwd: repository });
  const shipped = paths.filter((path) => path.startsWith("examples/"));
  expect(tracked.split("\n")).toEqual(expect.arrayContaining(shipped));
});

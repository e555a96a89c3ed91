import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { repository } from "../paths";
import { longTests } from "./long-tests";
import { namesIn, subjects, testsAffectedBy, testsChangedSince } from "./subjects";

const all = longTests();
const affected = (changed: string[], related: string[] = []): string[] =>
  testsAffectedBy(all, changed, related).map(({ name }) => name);

it("gives each long test a subject, and names no other test", () => {
  expect(new Set(subjects.flatMap(namesIn))).toEqual(new Set(all.map(({ name }) => name)));
});

it("names only sources that exist", () => {
  const files = execFileSync("git", ["ls-files"], { cwd: repository, encoding: "utf8" });
  const starts = subjects.flatMap(({ sources }) => sources);
  expect(starts.filter((start) => !`\n${files}`.includes(`\n${start}`))).toEqual([]);
});

it("chooses the tests of a changed system, and not those of the others", () => {
  expect(affected(["constructs/src/systems/zookeeper/settings.ts"])).toEqual([
    "data-platform",
    "zookeeper",
    "properties",
  ]);
});

it("chooses none for docs and unit tests", () => {
  const changed = [
    "docs/guides/jobs.md",
    "examples/hello/README.md",
    "agent/src/model/job.test.ts",
  ];
  expect(affected(changed)).toEqual([]);
});

it("chooses a test that imports a changed file", () => {
  const related = [join(repository, "test/e2e/keys.long.test.ts")];
  expect(affected(["test/e2e/one-node.ts"], related)).toEqual(["keys"]);
});

it("refuses a revision that git does not know", async () => {
  await expect(testsChangedSince(all, "--no-such")).rejects.toThrow("'--no-such' is no commit");
});

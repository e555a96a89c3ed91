import { join } from "node:path";
import { run } from "../command";
import { repository } from "../paths";
import { longTests, officialTestFile } from "./long-tests";
import { integrationRounds, quickRounds, roundsMatching, testFiles } from "./rounds";

it("each test file belongs to exactly one command", async () => {
  const words = [
    "ls-files",
    "--cached",
    "--others",
    "--exclude-standard",
    "*.test.ts",
    "*.test.tsx",
  ];
  const inGit = (await run("git", words, { cwd: repository })).trim().split("\n");
  const rounds = [...quickRounds, ...integrationRounds];
  const inRounds = await Promise.all(rounds.map(({ projects }) => testFiles(projects)));
  const long = longTests().flatMap(({ args }) => args.filter((word) => word.endsWith(".ts")));
  expect([...inRounds.flat(), ...long, officialTestFile].sort()).toEqual(
    inGit.map((path) => join(repository, path)).sort(),
  );
});

it("a pattern that matches no file is an error, even beside one that matches", async () => {
  await expect(roundsMatching(["e2e/shop", "e2e/shpo"])).rejects.toThrow(
    "no test file matches 'e2e/shpo'",
  );
});

/**
 * The real cluster of `npm test` is the README's demo, which checks each of its own steps:
 * `cdktf deploy`, DNS, the failover of the master, and `cdktf destroy`.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { exampleDir } from "../../scripts/demo/example";
import { findRemains } from "../../scripts/demo/remains";
import { repository } from "../../scripts/paths";
import { Demo } from "./demo-process";
import { sectionOf } from "./page-steps";

/** The first code block in this language of the README's section on the demo. */
function readmeBlock(language: string): string {
  const readme = sectionOf(readFileSync(join(repository, "README.md"), "utf8"), "The demo");
  const [, text] = new RegExp(`^\`\`\`${language}\n([^]+?)^\`\`\`$`, "m").exec(readme) ?? [];
  if (text === undefined) throw new Error(`README.md has no code block of ${language}`);
  return text;
}

/** The lines without what differs between runs: numbers, ids, and the stack's name, which cdktf puts before some. */
function steadyLines(text: string): string[] {
  return text
    .split("\n")
    .map((line) => line.replace(/^\s*(hello {2})?/, "").replace(/web\.\w+\.\w+|\w*\d\w*/g, "N"))
    .filter((line) => line !== "" && line !== "...");
}

it("the README shows the demo's program", () => {
  expect(readmeBlock("ts")).toBe(readFileSync(join(exampleDir, "main.ts"), "utf8"));
});

describeWith("docker", dockerProbe, "npm run demo", () => {
  let demo: Demo | undefined;

  // After Ctrl-C or a timeout the demo still runs, and only it removes its cluster.
  afterAll(async () => {
    demo?.interrupt();
    await demo?.end();
  });

  it("succeeds, prints what the README shows, and leaves nothing behind", async () => {
    demo = new Demo();
    const code = await demo.end();
    expect(code === 0 ? "ok" : demo.text).toBe("ok");
    expect(demo.text).toMatch(/demo: ok in \d+ s/);
    expect(steadyLines(demo.text)).toEqual(
      expect.arrayContaining(steadyLines(readmeBlock("console"))),
    );
    expect(await findRemains()).toEqual([]);
  }, 300_000);
});

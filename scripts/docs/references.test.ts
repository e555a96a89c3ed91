import { brokenReferences, missingPages } from "./references";

function check(text: string, page = "docs/page.md"): string[] {
  return brokenReferences({
    paths: ["README.md", page, "docs/other.md", "agent/src/worker/options.ts"],
    pages: new Map([
      [page, text],
      [
        "docs/other.md",
        '# Other\n\n## What `it` costs\n\n## Twice\n\n## Twice\n\n<a id="own"></a>\n',
      ],
    ]),
  });
}

describe("references in pages", () => {
  test.each([
    "[a](other.md)",
    "[a](../README.md)",
    "[a](other.md#what-it-costs)",
    "[a](other.md#twice-1)",
    "[a](other.md#own)",
    "[a](../agent/src/worker)",
    "## Here\n\n[a](#here)",
    "[a](https://example.com/nothing.md)",
    "[a]\n\n[a]: other.md",
    "`agent/src/worker/options.ts`, `worker/options.ts`, `agent/src/worker`",
    "`npx tsx none.ts`, `agent.json`, `DATA_DIR/covey.js`, `.long.test.ts`, `agent/src/NAME/index.ts`",
    "```ts\n// agent/src/none.ts\n[a](none.md)\n```",
  ])("are fine in %j", (text) => {
    expect(check(text)).toEqual([]);
  });

  test.each([
    ["[a](none.md)", "docs/page.md: the link 'none.md' leads nowhere"],
    ["[a](other.md#none)", "docs/page.md: the link 'other.md#none' leads nowhere"],
    ["[a]\n\n[a]: none.md", "docs/page.md: the link 'none.md' leads nowhere"],
    ["`agent/src/none`", "docs/page.md: there is no 'agent/src/none'"],
    ["`options/none.ts`", "docs/page.md: there is no 'options/none.ts'"],
  ])("are broken in %j", (text, problem) => {
    expect(check(text)).toEqual([problem]);
  });

  test("of a decision may name files that are gone, but not link to them", () => {
    const page = "docs/decisions/0001-a.md";
    expect(check("`agent/src/none.ts` [a](none.md)", page)).toEqual([
      `${page}: the link 'none.md' leads nowhere`,
    ]);
  });
});

describe("pages that source files name", () => {
  const missing = (text: string): string[] =>
    missingPages(new Map([["a.ts", text]]), ["docs/guides/jobs.md"]);

  test.each([
    "See docs/guides/jobs.md.",
    "Mesos' docs/quota.md",
    "https://example.org/docs/other.md",
    "docs/guides/NAME.md",
  ])("accepts %s", (text) => {
    expect(missing(text)).toEqual([]);
  });

  test.each(["(docs/jobs.md)", '"../../docs/jobs.md"'])("reports %s", (text) => {
    expect(missing(text)).toEqual(["a.ts: there is no 'docs/jobs.md'"]);
  });
});

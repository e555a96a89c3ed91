import type { LogPage } from "../../contract";
import { LogSearch, noFindings } from "./search";

const question = { query: {}, matchesAtOnce: 2 };
const line = { time: "1", stream: "stdout", text: "", task: "web.1", node: "n1" } as const;
const gap = { node: "n2", cause: "silent", message: "n2 did not answer" } as const;

function searchIn(...pages: (Partial<LogPage> | Error)[]): { search: LogSearch; asked: string[] } {
  const asked: string[] = [];
  const read = (query: URLSearchParams, signal: AbortSignal): Promise<LogPage> => {
    signal.throwIfAborted();
    const page = pages[asked.push(query.toString()) - 1];
    if (page instanceof Error) return Promise.reject(page);
    return Promise.resolve({ lines: [], gaps: [], tasks: [], ...page });
  };
  return { search: new LogSearch(question, read, { value: noFindings }), asked };
}

it("reads past empty pages until it has enough, and names each gap once", async () => {
  const { search, asked } = searchIn(
    { next: "a", gaps: [gap] },
    { next: "b", gaps: [gap], lines: [line] },
    { next: "c", lines: [line] },
    { lines: [line] },
  );
  await search.findOlder();
  expect(search.findings.value).toMatchObject({ state: "paused", gaps: [gap.message] });
  await search.findOlder();
  expect(search.findings.value).toMatchObject({ state: "complete", matches: [line, line, line] });
  expect(asked).toEqual(["limit=2", "limit=2&cursor=a", "limit=1&cursor=b", "limit=2&cursor=c"]);
});

it("keeps its matches after a failure, and goes on where it was", async () => {
  const { search, asked } = searchIn({ next: "a", lines: [line] }, new Error("too busy"), {});
  await search.findOlder();
  expect(search.findings.value).toMatchObject({ problem: "too busy", matches: [line] });
  await search.findOlder();
  expect(search.findings.value).toMatchObject({ state: "complete", problem: undefined });
  expect(asked.at(-1)).toBe("limit=2&cursor=a");
});

it("asks for no further page once it is stopped", async () => {
  const { search, asked } = searchIn({ next: "a" }, {});
  const searching = search.findOlder();
  search.stop();
  await searching;
  expect(search.findings.value).toMatchObject({ state: "paused", problem: undefined });
  expect(asked).toHaveLength(1);
});

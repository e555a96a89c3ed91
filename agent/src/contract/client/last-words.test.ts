import { Readable } from "node:stream";
import type { LogsQuery } from "../task";
import { lastWords } from "./last-words";

type Line = readonly [stream: "stdout" | "stderr", text: string];

/** As Docker does it: `tail` counts the lines of both streams, and `stream` chooses among those. */
async function saidLast(log: readonly Line[]): Promise<string[] | undefined> {
  const logs = (_task: string, { tail = Infinity, stream = "both" }: LogsQuery = {}) => {
    const lines = log.slice(-tail).filter(([one]) => stream === "both" || one === stream);
    return Promise.resolve(Readable.from(lines.map(([, text]) => Buffer.from(`${text}\n`))));
  };
  const failure = { taskId: "migrate.1", node: "n1", message: "exit code 1", atMs: 1 };
  return (await lastWords([failure], { logs }))?.said.split("\n");
}

const lines = (stream: Line[0], word: string, count: number): Line[] =>
  Array.from({ length: count }, (_, index) => [stream, `${word} ${index}`]);
const texts = (log: readonly Line[]): string[] => log.map(([, text]) => text);

it("shows an error that buffered progress has pushed out of the last lines", async () => {
  const progress = lines("stdout", "migrated", 500);
  expect(await saidLast([["stderr", "PG::UndefinedTable"], ...progress])).toEqual([
    ...texts(progress.slice(-10)),
    "--- standard error:",
    "PG::UndefinedTable",
  ]);
});

it("keeps the order of the streams if the last lines have all errors", async () => {
  const log: Line[] = [...lines("stdout", "step", 2), ["stderr", "failed"], ["stdout", "bye"]];
  expect(await saidLast(log)).toEqual(texts(log));
});

it("shows the cause above a stack trace, and no line twice", async () => {
  const log: Line[] = [["stderr", "rake aborted!"], ...lines("stderr", "at", 15)];
  expect(await saidLast(log)).toEqual(texts(log));
});

it("has nothing to show without output", async () => {
  expect(await saidLast([])).toBeUndefined();
});

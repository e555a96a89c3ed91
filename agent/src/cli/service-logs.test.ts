import { Readable } from "node:stream";
import { sampleTask } from "../../test/samples/views";
import type { LogsQuery } from "../contract/index";
import { instancesOf, ServiceLogs } from "./service-logs";

const at = (second: number): string => `2026-01-01T00:00:0${second}.000000000Z`;

/** Shows the logs of `web`, whose tasks are named anew at each look. */
async function shown(
  looks: string[][],
  query: LogsQuery,
  logOf: (task: string, asked: LogsQuery) => string,
): Promise<string[]> {
  const client = {
    tasks: () => Promise.resolve((looks.shift() ?? []).map((id) => sampleTask(id, "web"))),
    why: () => Promise.reject(new Error("no such service")),
    logs: async (task: string, asked: LogsQuery) =>
      Promise.resolve(
        Readable.from([...Buffer.from(logOf(task, asked))].map((byte) => Uint8Array.of(byte))),
      ),
  };
  const logs = new ServiceLogs(
    client,
    () => instancesOf(client, "web", {}),
    query,
    (sentence) => {
      throw new Error(sentence);
    },
  );
  const chunks: Uint8Array[] = [];
  for await (const chunk of logs.of(await instancesOf(client, "web", {}))) chunks.push(chunk);
  return Buffer.concat(chunks).toString().trimEnd().split("\n");
}

it("follows without repeating the past, and a new instance joins", async () => {
  const lines = await shown([["web.a"], ["web.b"]], { follow: true, tail: 1 }, (task, asked) => {
    if (task === "web.b") return asked.tail === undefined ? `${at(3)} hellö\n` : "";
    return `${at(1)} past\n${asked.since === at(1) ? `${at(2)} new` : ""}`;
  });
  expect(lines).toEqual(["a n1 | past", "a n1 | new", "b n1 | hellö"]);
});

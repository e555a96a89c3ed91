import { PassThrough, Readable } from "node:stream";
import { readNewest, withoutHangingTails } from "./hanging-tails";
import { type EngineLog, readNews } from "./read-log";

const lineAt = (time: string) =>
  ({ time, stream: "stdout", text: Buffer.from("x"), isEnd: true, number: 1 }) as const;

it.each([
  ["all news", readNews, { last: lineAt("1") }, ["2"]],
  ["the newest news", readNewest, { last: lineAt("1"), most: 200 }, ["2"]],
  ["the last lines", readNewest, { last: undefined, most: 200 }, ["1", "2"]],
])(
  "reads %s from the whole log once a tail has hung, and asks for no further tail",
  async (_, read, query, times) => {
    let tails = 0;
    const open: EngineLog["open"] = ({ tail }, signal) => {
      if (tail === undefined) return Promise.resolve(Readable.from([[lineAt("1"), lineAt("2")]]));
      tails++;
      return Promise.resolve(new PassThrough({ signal }));
    };
    const afterSilence: EngineLog["afterSilence"] = (then) => {
      const soon = setImmediate(then);
      return () => clearImmediate(soon);
    };
    const log = withoutHangingTails({ open, afterSilence, fullBytes: Infinity } as EngineLog);
    for (let round = 0; round < 2; round++) {
      const all: unknown[] = [];
      for await (const news of read(log, { ...query, created: "0" }, new AbortController().signal))
        all.push(...("lines" in news ? news.lines : [news]));
      expect(all).toEqual(times.map(lineAt));
    }
    expect(tails).toBe(1);
  },
);

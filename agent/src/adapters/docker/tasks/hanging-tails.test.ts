import { PassThrough, Readable } from "node:stream";
import { withoutHangingTails } from "./hanging-tails";
import { type EngineLog, readNews } from "./read-log";

const lineAt = (time: string) =>
  ({ time, stream: "stdout", text: Buffer.from("x"), isEnd: true, number: 1 }) as const;

it("reads the whole log once a tail has hung, and asks for no further tail", async () => {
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
  for (let read = 0; read < 2; read++) {
    const news = readNews(log, { last: lineAt("1"), created: "0" }, new AbortController().signal);
    expect((await news.next()).value).toEqual({ lines: [lineAt("2")] });
  }
  expect(tails).toBe(1);
});

import * as fc from "fast-check";
import type { OutputLine } from "../../../ports/task-output";
import { fullTime, readTimedFrames } from "./timed-frames";

function frame(stream: 1 | 2 | 3, entry: string): Buffer {
  const header = Buffer.from([stream, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(Buffer.byteLength(entry), 4);
  return Buffer.concat([header, Buffer.from(entry)]);
}

async function read(...chunks: Buffer[]): Promise<object[]> {
  // eslint-disable-next-line @typescript-eslint/require-await -- the chunks are there already
  async function* given(): AsyncGenerator<Buffer> {
    yield* chunks;
  }
  const lines: OutputLine[] = [];
  for await (const some of readTimedFrames(given())) lines.push(...some);
  return lines.map((line) => ({ ...line, text: Buffer.from(line.text).toString() }));
}

const time = "2026-12-23T07:06:38.433107162Z";

describe("the engine's log with times", () => {
  it("is read line by line, wherever its bytes are divided", async () => {
    const log = Buffer.concat([
      frame(1, `${time} one\n`),
      frame(2, `${time} part of a `),
      frame(2, `${time} grüß dich\n`),
      frame(1, `${time} \n`),
    ]);
    await fc.assert(
      fc.property(fc.nat(log.length), async (cut) => {
        expect(await read(log.subarray(0, cut), log.subarray(cut))).toEqual([
          { time, stream: "stdout", text: "one", isEnd: true },
          { time, stream: "stderr", text: "part of a ", isEnd: false },
          { time, stream: "stderr", text: "grüß dich", isEnd: true },
          { time, stream: "stdout", text: "", isEnd: true },
        ]);
      }),
    );
  });

  it.each([
    ["2026-12-23T07:06:38Z", "2026-12-23T07:06:38.000000000Z"],
    ["2026-12-23T07:06:38.5Z", "2026-12-23T07:06:38.500000000Z"],
    ["2026-12-23T08:06:38.000000007+01:00", "2026-12-23T07:06:38.000000007Z"],
  ])("has times of one form: %s", async (given, expected) => {
    expect(fullTime(given)).toBe(expected);
    expect(await read(frame(1, `${given} x\n`))).toMatchObject([{ time: expected, text: "x" }]);
  });

  it("ends with the engine's own words when the engine cannot read it", async () => {
    const failure = frame(3, "Error grabbing logs: unexpected EOF\n");
    await expect(read(frame(1, `${time} one\n`), failure)).rejects.toThrow(
      "Docker cannot read the log: Error grabbing logs: unexpected EOF",
    );
  });
});

import * as fc from "fast-check";
import { outputTimeOf } from "../../ports/output-copies";
import { type CopyLine, decodeLines, encodeLines, endAt, gapAt } from "./copy-lines";

async function decode(...chunks: readonly Uint8Array[]): Promise<CopyLine[]> {
  const lines: CopyLine[] = [];
  // eslint-disable-next-line @typescript-eslint/require-await -- the chunks are there already
  async function* given(): AsyncGenerator<Uint8Array> {
    yield* chunks;
  }
  for await (const some of decodeLines(given())) lines.push(...some);
  return lines.map((line) => ({ ...line, text: Buffer.from(line.text) }));
}

const line = fc
  .record({
    time: fc.integer({ min: 0, max: 4e12 }).map(outputTimeOf),
    kind: fc.constantFrom("stdout" as const, "stderr" as const),
    text: fc.uint8Array({ maxLength: 50 }),
    isEnd: fc.boolean(),
  })
  .map((one): CopyLine => ({ ...one, text: Buffer.from(one.text.filter((byte) => byte !== 10)) }));

describe("the lines of a copy", () => {
  test("come back as they were written, wherever their bytes are divided", async () => {
    await fc.assert(
      fc.property(fc.array(line), fc.nat(), async (lines, cut) => {
        const bytes = encodeLines(lines);
        const at = cut % (bytes.length + 1);
        expect(await decode(bytes.subarray(0, at), bytes.subarray(at))).toEqual(lines);
      }),
    );
  });

  test("can be read by people", () => {
    const time = outputTimeOf(Date.UTC(2026, 0, 1));
    const said = { time, kind: "stdout", text: Buffer.from("grüß dich"), isEnd: true } as const;
    expect(Buffer.from(encodeLines([said, gapAt(time), endAt(time, 137)])).toString()).toBe(
      `2026-01-01T00:00:00.000000000Z stdout F grüß dich
2026-01-01T00:00:00.000000000Z gap F 
2026-01-01T00:00:00.000000000Z end F 137
`,
    );
  });

  test("that are damaged are left out, and the others are read", async () => {
    await fc.assert(
      fc.property(line, fc.uint8Array({ maxLength: 80 }), async (good, noise) => {
        const bytes = Buffer.concat([noise, Buffer.from("\n"), encodeLines([good])]);
        expect((await decode(bytes)).at(-1)).toEqual(good);
        // A crash cuts the last line off.
        const torn = encodeLines([good, good]).subarray(0, -1);
        expect(await decode(torn)).toEqual([good]);
      }),
    );
  });
});

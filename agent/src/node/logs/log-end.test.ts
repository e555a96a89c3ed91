import { Readable } from "node:stream";
import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import type { PlacedLine } from "../../ports/log-search";
import { outputTimeOf } from "../../ports/output-copies";
import { encodeLines, gapAt, ofTask } from "./copy-lines";
import { cutEnd } from "./log-end";

const lineOf = (length: number, at: number): PlacedLine => {
  const text = Buffer.alloc(length, "x");
  return { time: outputTimeOf(at), stream: "stdout", text, isEnd: true, number: 1 };
};

it("cuts as many last lines as fit, after a gap if there were more, however they arrive", () => {
  const sizes = fc.record({ lines: fc.nat(20), bytes: fc.nat(600), hasHeads: fc.boolean() });
  const reads = fc.array(fc.array(fc.nat(100)));
  return fc.assert(
    fc.property(sizes, reads, async (size, lengths) => {
      let count = 0;
      const news = lengths.map((some) => ({ lines: some.map((one) => lineOf(one, count++)) }));
      const all = news.flatMap(({ lines }) => lines.map(ofTask));
      const bytesOf = (lines: typeof all) =>
        size.hasHeads ? encodeLines(lines) : Buffer.concat(lines.map(({ text }) => text));
      const cut = all.findLast(
        (_, at) => count - at > size.lines || bytesOf(all.slice(at)).length > size.bytes,
      );
      const kept = cut ? [gapAt(cut.time), ...all.slice(all.indexOf(cut) + 1)] : all;
      const { data, last } = await cutEnd(Readable.from(news), size);
      expect(data.toString()).toBe(Buffer.from(encodeLines(kept)).toString());
      expect(last?.time).toBe(all.at(-1)?.time);
    }),
    { numRuns: someOf(500) },
  );
});

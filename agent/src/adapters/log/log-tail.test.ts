import * as fc from "fast-check";
import { LogTail } from "./log-tail";

it("has the last that was written, by its place in all of it", async () => {
  const story = fc.record({
    kept: fc.integer({ min: 1, max: 12 }),
    lines: fc.array(fc.string({ maxLength: 20, unit: fc.constantFrom("a", "b", "ü", "\n") })),
    offset: fc.nat(60),
    length: fc.nat(60),
  });
  await fc.assert(
    fc.property(story, ({ kept, lines, offset, length }) => {
      const tail = new LogTail(kept);
      for (const line of lines) tail.add(line);
      const all = Buffer.from(lines.join(""));
      const begin = Math.max(0, all.length - kept);
      expect(tail.read(offset, length)).toEqual({
        begin,
        size: all.length,
        data: all.subarray(Math.max(begin, offset), Math.max(begin, offset, offset + length)),
      });
    }),
  );
});

import * as fc from "fast-check";
import {
  isFilled,
  limitOf,
  runsBeyond,
  segmentName,
  segmentsIn,
  spentRuns,
  spentSegments,
} from "./retention";

const place = { node: "n3", container: "0123456789ab" };
const segment = (offset: number, bytes: number) => {
  const name = segmentName({ offset, ...place });
  return { name, offset, bytes, ...place };
};

describe("what is kept of a copy", () => {
  it("is its end, whatever the sizes of the pieces: enough, and little more", async () => {
    const sizes = fc.array(fc.integer({ min: 1, max: 300_000 }), { minLength: 1, maxLength: 60 });
    const keep = fc.integer({ min: 1024, max: 4_000_000 });
    await fc.assert(
      fc.property(sizes, keep, (pieces, keepBytes) => {
        let kept: ReturnType<typeof segment>[] = [];
        let end = 0;
        for (const bytes of pieces) {
          const last = kept.at(-1);
          if (last && !isFilled(last, keepBytes)) last.bytes += bytes;
          else kept.push(segment(end, bytes));
          end += bytes;
          const spent = spentSegments(kept, keepBytes);
          kept = kept.filter((one) => !spent.includes(one));
        }
        const held = kept.reduce((sum, { bytes }) => sum + bytes, 0);
        expect(held).toBeGreaterThanOrEqual(Math.min(end, keepBytes));
        expect(held).toBeLessThanOrEqual(keepBytes * 1.25 + 300_000 + 64 * 1024);
        expect((kept[0]?.offset ?? 0) + held).toBe(end);
      }),
    );
  });

  it("is found again by the names of its files, and others are passed over", () => {
    const files = [segment(70_000, 5), segment(0, 70_000)];
    const others = ["notes", "1.n1.x", "000000000000001.n1"].map((name) => ({ name, bytes: 1 }));
    const listed = [...files, ...others].map((one) => ({ ...one, changedMs: 0 }));
    expect(segmentsIn(listed)).toEqual([segment(0, 70_000), segment(70_000, 5)]);
  });
});

describe("what is kept of many runs", () => {
  const run = fc.record({
    folder: fc.string(),
    bytes: fc.integer({ min: 4096, max: 2_000_000 }),
    changedMs: fc.nat(),
  });

  it("is the newest of a job", () => {
    const runs = [3, 1, 2].map((changedMs) => ({ name: `r${changedMs}`, bytes: 0, changedMs }));
    expect(spentRuns(runs, 2).map(({ name }) => name)).toEqual(["r1"]);
    expect(spentRuns(runs, 5)).toEqual([]);
  });

  it("is what fits, and the oldest go first", async () => {
    await fc.assert(
      fc.property(fc.array(run), fc.nat(20_000_000), (runs, limit) => {
        const gone = new Set(runsBeyond(runs, limit));
        const left = runs.filter((one) => !gone.has(one));
        const sum = (list: typeof runs) => list.reduce((all, { bytes }) => all + bytes, 0);
        expect(sum(left)).toBeLessThanOrEqual(limit);
        const newestGone = Math.max(...[...gone].map(({ changedMs }) => changedMs));
        expect(left.every(({ changedMs }) => changedMs >= newestGone)).toBe(true);
        if (sum(runs) <= limit) expect(gone.size).toBe(0);
      }),
    );
  });

  it("takes a gibibyte, and less on a disk with little room", () => {
    expect(limitOf({ heldBytes: 0, freeBytes: 1e12 })).toBe(1024 ** 3);
    expect(limitOf({ heldBytes: 1e9, freeBytes: 1e9 })).toBe(1e8);
  });
});

import * as fc from "fast-check";
import { EventHeap } from "../fakes/event-heap";

/** A time to insert; undefined: remove the first. */
const steps = fc.array(fc.option(fc.integer({ min: 0, max: 20 }), { nil: undefined }));

test("what comes out of the heap is what a sorted list would give", async () => {
  await fc.assert(
    fc.property(steps, (wanted) => {
      const heap = new EventHeap<number>();
      const list: { readonly atMs: number; readonly event: number }[] = [];
      for (const [event, atMs] of wanted.entries()) {
        if (atMs === undefined) expect(heap.pop()).toBe(list.shift()?.event);
        else {
          heap.push(atMs, event);
          list.push({ atMs, event });
          // Events with the same time leave in the order in which they came.
          list.sort((a, b) => a.atMs - b.atMs);
        }
        expect(heap.nextAtMs).toBe(list[0]?.atMs ?? Infinity);
      }
    }),
  );
});

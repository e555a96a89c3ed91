import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { Sweep } from "./sweep";

const lineOf = (length: number) => Array.from({ length }, (_, index) => `w${index}`);

test("a node is offered again until every workload has tried it, whichever others come and go", async () => {
  const others = fc.iterator(fc.subarray(["b", "c"]), { minLength: Infinity });
  await fc.assert(
    fc.property(fc.nat(700), fc.nat(9), others, (length, earlier, offered) => {
      const [sweep, line] = [new Sweep(100), lineOf(length)];
      const pass = (...more: string[]) => {
        const nodes = [...more, ...(offered.next().value as string[])];
        return sweep.next(
          line,
          String,
          nodes.map((node) => ({ node })),
        );
      };
      for (let count = 0; count < earlier; count++) pass();
      const passes = [pass("a")];
      while (sweep.needs("a") && passes.length < 20) passes.push(pass("a"));
      expect(sweep.needs("a")).toBe(false);
      expect(new Set(passes.flat()).size).toBe(length);
      for (const tried of passes) {
        expect(tried.length).toBeLessThanOrEqual(100);
        expect(tried.slice(0, 50)).toEqual(line.slice(0, 50));
      }
    }),
    { numRuns: someOf(200) },
  );
});

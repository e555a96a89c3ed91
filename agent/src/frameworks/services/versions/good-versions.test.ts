import { VirtualClock } from "../../../../test/fakes/virtual-clock";
import { GoodVersions } from "./good-versions";

it.each(["good", "promoted"])(
  "retries do not multiply while the store refuses %s versions",
  async (kind) => {
    const clock = new VirtualClock();
    let writes = 0;
    const records = {
      read: () => Promise.resolve(new Map()),
      write: () => Promise.reject(new Error(`write ${++writes} fails`)),
    };
    const judgeAgain = (): void => {
      if (writes > 1000) return;
      for (const name of ["a", "b", "c"])
        versions.take({ spec: { name }, version: "1", verdict: { kind } } as never);
    };
    const versions = new GoodVersions({ clock, records } as never, { judgeAgain } as never);
    await clock.advanceSettled(60_000);
    expect(writes).toBeGreaterThan(3);
    expect(writes).toBeLessThan(200);
  },
);

import { VirtualClock } from "../../test/fakes/virtual-clock";
import { DependencyHealth } from "./dependency-health";

/** Lets pending promises settle. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe("the health of a dependency", () => {
  it("is checked every five seconds, and every second during a fault", async () => {
    const clock = new VirtualClock();
    const answers: (string | undefined)[] = ["starting", "starting", undefined];
    let asked = 0;
    const health = new DependencyHealth(clock, () => Promise.resolve(answers[asked++]));
    expect(health.fault).toBe("not asked yet");
    health.start();
    await settle();
    expect(health.fault).toBe("starting");
    clock.advance(1000);
    await settle();
    clock.advance(1000);
    await settle();
    expect([asked, health.fault]).toEqual([3, undefined]);
    // Probes run at whole multiples of the interval, so this one comes two seconds early.
    clock.advance(2999);
    await settle();
    expect(asked).toBe(3);
    clock.advance(1);
    await settle();
    expect(asked).toBe(4);
    clock.advance(4999);
    await settle();
    expect(asked).toBe(4);
    clock.advance(1);
    await settle();
    expect(asked).toBe(5);
    health.stop();
  });

  it("is the error that a check throws, and is not checked after the stop", async () => {
    const clock = new VirtualClock();
    let asked = 0;
    const health = new DependencyHealth(clock, () => {
      asked++;
      return Promise.reject(new Error("no way"));
    });
    health.start();
    await settle();
    expect(health.fault).toBe("Error: no way");
    health.stop();
    clock.advance(10_000);
    await settle();
    expect(asked).toBe(1);
  });
});

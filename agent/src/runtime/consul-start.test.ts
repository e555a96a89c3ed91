import { silentLog } from "../../test/fakes/silent-log";
import { VirtualClock } from "../../test/fakes/virtual-clock";
import { ConsulStart } from "./consul-start";

describe("the start of a node's Consul", () => {
  function startedBy(start: () => Promise<void>) {
    const clock = new VirtualClock();
    const heard: (string | undefined)[] = [];
    const consul = new ConsulStart(
      { clock, log: silentLog },
      { start },
      (why) => void heard.push(why),
    );
    return { clock, heard, consul };
  }

  it("is repeated until it works, and reports the reason meanwhile", async () => {
    let left = 3;
    const { clock, heard, consul } = startedBy(() =>
      left-- > 0 ? Promise.reject(new Error("ENOSPC")) : Promise.resolve(),
    );
    await consul.begin();
    const why = "Consul could not be started: ENOSPC";
    expect(heard).toEqual([why]);
    await clock.advanceSettled(60_000);
    expect(heard).toEqual([why, why, why, undefined]);
    expect(left).toBe(-1);
  });

  it("delays the node for 10 s at most, and reports nothing if it works then", async () => {
    let answer = (): void => undefined;
    const { clock, heard, consul } = startedBy(() => new Promise((resolve) => (answer = resolve)));
    const begun = consul.begin();
    await clock.advanceSettled(10_000);
    await begun;
    answer();
    await clock.advanceSettled(60_000);
    expect(heard).toEqual([]);
  });

  it("is not repeated once the node stops", async () => {
    let tried = 0;
    const { clock, consul } = startedBy(() => Promise.reject(new Error(`${++tried}`)));
    await consul.begin();
    consul.stop();
    await clock.advanceSettled(60_000);
    expect(tried).toBe(1);
  });
});

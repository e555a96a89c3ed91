import { frameworkInfo } from "../../test/benches/kernel-bench";
import { MasterBench } from "../../test/benches/master-bench";
import { Allocator } from "./allocation/index";
import { offerIntervalMs } from "./term/offer-rounds";

it("a framework that revives without a pause causes one cycle for each interval, not for each call", async () => {
  const bench = new MasterBench("n1", "n2");
  const master = bench.master("n1");
  master.start(1);
  bench.attachAll("n1");
  await bench.clock.advanceSettled(100);
  const { control } = master;
  const request = { frameworkId: undefined, info: frameworkInfo({}), suppressedRoles: [] };
  const listener = { event: () => undefined, ended: () => undefined };
  const subscription = await bench.settled(control.subscribe(request, listener));
  const looks = jest.spyOn(Allocator.prototype, "allocate");
  const intervals = 10;
  for (let ms = 0; ms < intervals * offerIntervalMs; ms += 1) {
    for (let call = 0; call < 100; call += 1) subscription.call({ kind: "revive" });
    await bench.clock.advanceSettled(1);
  }
  expect(looks.mock.calls.length).toBeGreaterThanOrEqual(intervals);
  expect(looks.mock.calls.length).toBeLessThanOrEqual(intervals + 1);
  looks.mockRestore();
});

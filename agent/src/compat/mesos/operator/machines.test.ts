import { MasterBench } from "../../../../test/benches/master-bench";
import type { MasterControl } from "../../../ports/control";
import { reactivate } from "./machines";

const nowMs = 2e12;

/**
 * Plans a window for n1, calls `prepare`, and reactivates n1. Returns the number of remaining
 * windows.
 */
async function windowsLeft(
  startMs: number,
  prepare: (master: MasterControl) => Promise<unknown> = () => Promise.resolve(),
): Promise<number> {
  const bench = new MasterBench("n1", "n2");
  const master = bench.master("n1");
  master.start(1);
  bench.attachAll("n1");
  await bench.clock.advanceSettled(100);
  const { control } = master;
  await bench.settled(control.scheduleMaintenance([{ nodes: ["n1"], startMs, endMs: undefined }]));
  await bench.settled(prepare(control));
  await bench.settled(reactivate(control, "n1", nowMs));
  return control.maintenance().windows.length;
}

describe("a node that is reactivated", () => {
  it("keeps what is planned for it, begun or not", async () => {
    expect(await windowsLeft(nowMs + 1)).toBe(1);
    expect(await windowsLeft(nowMs - 1, (master) => master.deactivate("n1"))).toBe(1);
    expect(await windowsLeft(nowMs - 1, (master) => master.drain("n1", 1000))).toBe(1);
  });

  it("is so too where an older master had deactivated it by a window without an end", async () => {
    expect(await windowsLeft(nowMs - 1)).toBe(0);
  });

  it("is refused while it is in maintenance", async () => {
    const down = windowsLeft(nowMs - 1, (master) => master.startMaintenance(["n1"]));
    await expect(down).rejects.toThrow("is in maintenance: call STOP_MAINTENANCE");
  });
});

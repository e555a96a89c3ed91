import { evenRank } from "../../../model/sharing/rank";
import { KernelBench } from "../../../../test/benches/kernel-bench";
import { noResources } from "../../../model/sharing/resources";
import type { RoomWant, Tier } from "../../../model/sharing/room-want";

const need = { ...noResources, cpus: 0.1, memMiB: 16 };

function idleNode(): KernelBench {
  return new KernelBench(["n1"], { n1: "alive" }).call({ kind: "suppress" }).attach("n1");
}

test.each<Tier>(["declared", "extra", "yielding"])(
  "no plan tries thousands of %s wants, and the one behind them gets room",
  (tier) => {
    const { kernel } = idleNode();
    let tried = 0;
    const wants = Array.from({ length: 2000 }, (_, index): RoomWant => ({
      ...{ workload: `w${index}`, part: "", need, count: 1, tier },
      ranker: () => {
        tried++;
        return () => (index === 1999 ? evenRank : undefined);
      },
    }));
    const members = new Map([["services", { wants: () => wants }]]);
    for (let nowMs = 0; nowMs < 4000; nowMs = kernel.offersDueMs() ?? Infinity) {
      tried = 0;
      kernel.offer({ nowMs, wallMs: 0 }, members);
      expect(tried).toBeLessThanOrEqual(125);
    }
    expect(kernel.holds()).toMatchObject([{ workload: "w1999" }]);
  },
);

test("questions about coming room share one survey until the next event", () => {
  const { kernel } = idleNode();
  const at = { nowMs: 0, wallMs: 0 };
  const keptRooms = jest.fn(() => []);
  kernel.offer(at, new Map([["services", { wants: () => [], keptRooms }]]));
  keptRooms.mockClear();
  const want: RoomWant = {
    workload: "w",
    part: "",
    need,
    count: 1,
    tier: "yielding",
    ranker: () => () => evenRank,
  };
  for (let count = 0; count < 10; count++)
    expect(kernel.isRoomComing("services", want, at)).toBe(true);
  expect(keptRooms).toHaveBeenCalledTimes(1);
  kernel.handle({ kind: "detached", node: "n1" }, at);
  expect(kernel.isRoomComing("services", want, at)).toBe(false);
});

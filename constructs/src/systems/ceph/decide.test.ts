import { SeededRandom } from "../../../../agent/test/fakes/seeded-random";
import { seeds } from "../../../../agent/test/simulation/seeds";
import { SimulatedCeph } from "../../../test/simulated-ceph";
import { decide, markDown } from "./program/coordinator/decide";
import type { Disk, Monitor } from "./program/coordinator/facts";

const wanted = { monitors: ["m0", "m1", "m2"], slots: ["a:1"] };
const empty = wanted.monitors.map((name): Monitor => ({ name, state: "empty" }));

function settled(seed: number): SimulatedCeph {
  const ceph = new SimulatedCeph(new SeededRandom(`ceph ${seed}`));
  ceph.settle();
  return ceph;
}

describe("Ceph's coordinator", () => {
  it("founds a Ceph only when all monitors answer and are empty", () => {
    const ordersFor = (monitors: Monitor[]) =>
      decide({ cluster: undefined, monitors, disks: [] }, wanted).orders;
    expect(ordersFor(empty)).toEqual([{ kind: "found", name: "m0" }]);
    expect(ordersFor(empty.slice(0, 2))).toEqual([]);
    expect(ordersFor(empty.with(2, { name: "m2", state: "member", fsid: "f" }))).toEqual([]);
  });

  it.each(["osd", "busy", "refused"] as const)("founds none beside a disk that is %s", (state) => {
    const disks: Disk[] = [{ slot: "a:1", address: "a", state }];
    expect(decide({ cluster: undefined, monitors: empty, disks }, wanted)).toEqual({
      orders: [],
      obstacles: [expect.stringContaining("no new Ceph is founded")],
    });
  });

  it("marks down only the daemons that are dead and count as up", () => {
    const { cluster } = settled(1).observe();
    const [first, second] = cluster!.osds;
    const servers = [{ kind: "mds", name: "7", endpoint: "x:1" } as const];
    const osds = cluster!.osds.with(1, { ...second!, isUp: false });
    const dead = new Set([first!.endpoint, second!.endpoint, "x:1"]);
    expect(markDown({ ...cluster!, osds, servers }, dead)).toEqual([
      { kind: "down", osd: first },
      { kind: "fail", server: servers[0] },
    ]);
  });

  it("keeps disks whose data would have too few nodes, or too little room, and says why", () => {
    const observed = settled(2).observe();
    const without = (...hosts: string[]) => ({
      ...wanted,
      slots: observed.disks.map(({ slot }) => slot).filter((slot) => !hosts.includes(slot[0]!)),
    });
    expect(decide(observed, without("a", "b", "c"))).toEqual({
      orders: [],
      obstacles: [expect.stringContaining("only 2 other nodes have disks")],
    });
    const full = { ...observed, cluster: { ...observed.cluster!, usedBytes: 3500 } };
    expect(decide(full, without("a"))).toEqual({
      orders: [],
      obstacles: [expect.stringContaining("more than 70 % full")],
    });
  });

  it.each(seeds(100))("keeps its rules through changes and faults, seed %i", (seed) => {
    const ceph = settled(seed);
    for (let change = 0; change < 25; change++) ceph.disturb();
    ceph.settle();
    expect(ceph.broken).toEqual([]);
    expect(ceph.describe()).toEqual(ceph.describeWanted());
  });
});

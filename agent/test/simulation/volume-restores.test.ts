import type { VolumeInput } from "../../src/contract/index";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

const backup = { repository: "/backups", password: "p", memMiB: 64 };
const latest = { action: "restore-backup", id: "latest" } as const;

let cluster: VolumeCluster;
let world: VolumeCluster["world"];
let rules: VolumeCluster["rules"];

beforeEach(async () => {
  cluster = await new VolumeCluster("restores", 4).start();
  ({ world, rules } = cluster);
});

async function deploy(more: Partial<VolumeInput> = {}): Promise<void> {
  await cluster.declare("data", { backup, ...more });
  await world.put(mounting("db", ["data"], { instances: more.members ?? 1 }));
  await cluster.settled();
  await cluster.pass(3000);
}

const instances = () => rules.uses().filter(({ job }) => job === undefined);
const sources = () =>
  instances()
    .map(({ source }) => source)
    .sort();
const tasks = () => instances().map(({ task }) => task);
const restoreIds = () => [...new Set(instances().map(({ env }) => env["COVEY_RESTORE_ID"]))];
const rows = (): number => rules.confirmed.get("data/0")?.rows ?? 0;
const oldCopy = (member = 0): string => cluster.member("data", member).oldCopies.at(-1)?.id ?? "";

describe.each([1, 3])("a restore of a volume with %d members", (members) => {
  it("ends no task if it fails, and leaves no copy behind", async () => {
    await deploy({ members });
    const before = tasks();
    await cluster.act("data", latest);
    await cluster.settled();
    expect(cluster.member("data").givenUp).toContain("its restore failed");
    expect([tasks(), cluster.member("data").oldCopies]).toEqual([before, []]);
  });

  it("tells all instances of it, stays on the node, and can be undone and done again", async () => {
    await deploy({ members });
    const [before, { node }] = [sources(), cluster.member("data")];
    rules.backups.set("data", 5000);
    await cluster.act("data", latest);
    await cluster.settled();
    const [restored, ids] = [sources(), restoreIds()];
    expect(ids).toEqual([expect.stringMatching(/^[0-9a-f]{16}$/)]);
    expect(restored.filter((one) => !before.includes(one))).toHaveLength(members);
    expect([rows() >= 5000, cluster.member("data").node]).toEqual([true, node]);
    rules.givenUp.add("data");
    await cluster.act("data", { action: "restore-copy", id: oldCopy(members - 1) });
    await cluster.settled();
    expect([sources(), restoreIds(), rows() < 5000]).toEqual([before, [undefined], true]);
    await cluster.act("data", { action: "restore-copy", id: oldCopy() });
    await cluster.settled();
    expect([sources(), restoreIds()]).toEqual([restored, ids]);
  });

  it("is refused if the nodes have no room for the new copies", async () => {
    const [first] = world.masterControl().supplyOf("volumes").nodes;
    await deploy({ members, sizeMiB: Math.floor((first?.portions[0]?.diskMiB ?? 0) * 0.6) });
    await expect(cluster.act("data", latest)).rejects.toThrow(/needs \d+ MiB more on node n/);
  });

  it("starts a new volume, and no member starts while it fails", async () => {
    await cluster.declare("data", { members, restoreFrom: backup });
    await world.put(mounting("db", ["data"], { instances: members }));
    await cluster.pass(30_000);
    expect(cluster.member("data").problem).toContain("its restore failed");
    expect(tasks()).toEqual([]);
    rules.backups.set("data", 5000);
    await cluster.settled();
    expect([instances().length, restoreIds().length, rows() >= 5000]).toEqual([members, 1, true]);
  });
});

describe("a restore", () => {
  it("ends no task if the node's disk is fuller than its account says", async () => {
    await deploy();
    const [before, { node = "" }] = [tasks(), cluster.member("data")];
    rules.backups.set("data", 5000);
    await cluster.act("data", latest);
    world.machine(node).disk.failing = true;
    await cluster.until("the end", () => cluster.member("data").givenUp !== undefined);
    world.machine(node).disk.failing = false;
    expect(cluster.member("data").givenUp).toContain("no space left");
    await cluster.settled();
    expect(tasks()).toEqual(before);
  });

  it("that fails while the node is away lets the service go on when it is back", async () => {
    await deploy();
    const [before, { node = "" }] = [sources(), cluster.member("data")];
    world.powerOff(node);
    await cluster.until("the loss", () => cluster.member("data").state === "unreachable");
    await cluster.act("data", latest);
    await cluster.until("the end", () => cluster.member("data").givenUp !== undefined);
    world.powerOn(node);
    await cluster.settled();
    expect(sources()).toEqual(before);
  });

  it("whose node loses power is given up, and the service goes on with its data", async () => {
    await deploy();
    const [before, { node = "" }] = [sources(), cluster.member("data")];
    rules.backups.set("data", 5000);
    await cluster.act("data", latest);
    await cluster.until("the job", () => rules.uses().some(({ job }) => job === "restore-data"));
    world.powerOff(node);
    await cluster.until("the end", () => cluster.member("data").givenUp !== undefined);
    world.powerOn(node);
    await cluster.settled();
    expect(sources()).toEqual(before);
  });

  it("of a new volume goes on elsewhere if its node loses power", async () => {
    rules.backups.set("data", 5000);
    await cluster.declare("data", { restoreFrom: backup });
    await world.put(mounting("db", ["data"]));
    await cluster.until("the job", () => rules.uses().some(({ job }) => job === "seed-data"));
    world.powerOff(cluster.member("data").node ?? "");
    await cluster.until("the service", () => instances().length === 1);
    expect(rows()).toBeGreaterThanOrEqual(5000);
  });

  it("keeps the other members waiting for as long as the restored one is not ready", async () => {
    await deploy({ members: 3 });
    rules.backups.set("data", 5000);
    await cluster.act("data", latest);
    await world.until(() => !cluster.member("data").staging, 60_000, 5);
    const { node = "" } = cluster.member("data");
    world.powerOff(node);
    await cluster.pass(40_000);
    expect(tasks()).toEqual([]);
    expect(cluster.member("data", 1).summary).toContain("when member 0 is ready");
    const remove = { action: "delete-copy", id: oldCopy(1) } as const;
    await expect(cluster.act("data", remove)).rejects.toThrow("may be the last");
    world.powerOn(node);
    await cluster.settled();
    rules.restores.dismissed.add(remove.id);
    await cluster.act("data", remove);
    await cluster.settled();
    expect([instances().length, oldCopy(1)]).toEqual([3, ""]);
  });
});

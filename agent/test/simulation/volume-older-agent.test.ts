import type * as Options from "./cluster-options";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);
// The agent of n4 says that it is a released one.
jest.mock("./cluster-options", () => {
  const actual = jest.requireActual<typeof Options>("./cluster-options");
  const nodeOptions: typeof actual.nodeOptions = (...given) => {
    const options = actual.nodeOptions(...given);
    const { record } = options;
    return record.name === "n4" ? { ...options, record: { ...record, version: "0.2.0" } } : options;
  };
  return { ...actual, nodeOptions };
});

const backup = { repository: "/backups", password: "p", memMiB: 64 };
const latest = { action: "restore-backup", id: "latest" } as const;

async function deployed(members: number): Promise<VolumeCluster> {
  const cluster = await new VolumeCluster("older").start();
  await cluster.declare("data", { backup, members });
  await cluster.world.put(mounting("db", ["data"], { instances: members }));
  await cluster.settled();
  return cluster;
}

describe("while an agent of 0.2.0 is in the cluster", () => {
  it("a volume is restored as that version does it, and a failure names the way back", async () => {
    const cluster = await deployed(1);
    const { rules } = cluster;
    rules.givenUp.add("data");
    await cluster.act("data", latest);
    await cluster.until("the failure", () => cluster.member("data").problem !== undefined);
    const { problem, oldCopies } = cluster.member("data");
    expect(problem).toContain(`restore data --copy ${oldCopies[0]?.id ?? "none"}`);
    rules.backups.set("data", 5000);
    await cluster.settled();
    expect(rules.confirmed.get("data/0")?.rows).toBeGreaterThanOrEqual(5000);
  });

  it("no volume is filled or takes an import", async () => {
    const { world, volumes } = await deployed(1);
    const spec = { ...volumes.volume("data").spec, name: "new" };
    const upgrade = "upgrade first the agents of n4";
    await expect(world.settled(volumes.beginImport("data"))).rejects.toThrow(upgrade);
    await expect(world.settled(volumes.putVolume(spec, [], "offered"))).rejects.toThrow(upgrade);
  });

  it("no volume has a drill or a log, and none is restored to a time", async () => {
    const cluster = await deployed(1);
    const upgrade = "upgrade first the agents of n4";
    await cluster.world.settled(cluster.jobs.startRun("backup-data", { args: [], env: {} }));
    await cluster.until("the backup", () => cluster.jobs.job("backup-data").open === 0);
    const toTime = { action: "restore-time", time: "2027-01-05T14:03:00Z" } as const;
    for (const action of [toTime, { action: "drill" } as const])
      await expect(cluster.act("data", action)).rejects.toThrow(upgrade);
    for (const more of [{ drill: { command: ["true"] } }, { pointInTime: true }])
      await expect(cluster.declare("data", { backup: { ...backup, ...more } })).rejects.toThrow(
        upgrade,
      );
    await cluster.settled(0);
  });

  it("members are not restored, and no volume is renamed", async () => {
    const cluster = await deployed(3);
    const upgrade = "upgrade first the agents of n4";
    await expect(cluster.act("data", latest)).rejects.toThrow(upgrade);
    await expect(cluster.declare("orders", { renamedFrom: "data" })).rejects.toThrow(upgrade);
    await cluster.settled(0);
  });
});

/** Each test puts one fault into the cluster, and expects a rule for users' data to notice it. */
import type { VolumeInput } from "../../src/contract/index";
import { Finder } from "../../src/frameworks/volumes/finder";
import { Pass } from "../../src/frameworks/volumes/pass";
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import { Registry } from "../../src/frameworks/volumes/registry";
import { requestRestore, restoredInPlace } from "../../src/frameworks/volumes/restore";
import type * as Restores from "../../src/frameworks/volumes/restore";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);
jest.mock("../../src/frameworks/volumes/restore", () => {
  const actual = jest.requireActual<typeof Restores>("../../src/frameworks/volumes/restore");
  return { ...actual, requestRestore: jest.fn() };
});

const backup = { repository: "/backups", password: "p", memMiB: 64 };

let cluster: VolumeCluster;
let world: VolumeCluster["world"];
let rules: VolumeCluster["rules"];

beforeEach(() => {
  const actual = jest.requireActual<typeof Restores>("../../src/frameworks/volumes/restore");
  jest.mocked(requestRestore).mockImplementation(actual.requestRestore);
});
afterEach(() => jest.restoreAllMocks());

/** Resolves to the machine of member 0. */
async function deploy(more: Partial<VolumeInput> = {}) {
  cluster = await new VolumeCluster("broken", 4).start();
  ({ world, rules } = cluster);
  await cluster.declare("data", { backup, ...more });
  await world.put(mounting("db", ["data"], { instances: more.members ?? 1 }));
  await cluster.settled();
  await cluster.pass(3000);
  rules.backups.set("data", 5000);
  return world.machine(cluster.member("data").node ?? "");
}

/** Resolves at the moment of the switch. */
async function restore(): Promise<void> {
  await cluster.act("data", { action: "restore-backup", id: "latest" });
  await world.until(() => !cluster.member("data").staging, 60_000, 1);
}

describe("the simulation notices", () => {
  it("a service that stops before its replacement is proven", async () => {
    await deploy();
    // Each restore gives up the present data at once.
    jest
      .mocked(requestRestore)
      .mockImplementation((registry, _account, volume, source) =>
        restoredInPlace(registry, volume, source),
      );
    await restore();
    await expect(cluster.pass(20_000)).rejects.toThrow(/data rule 1: .* is stopped before/);
  });

  it("a member that starts empty before the restored one", async () => {
    const { name } = await deploy({ members: 3 });
    jest.spyOn(Registry.prototype, "isServed").mockReturnValue(true);
    await restore();
    world.powerOff(name);
    await expect(cluster.pass(60_000)).rejects.toThrow(/data rule 1: .* starts empty before/);
  });

  it("the removal of replaced data that nobody has given up", async () => {
    await deploy();
    await restore();
    await cluster.settled();
    const { id = "" } = cluster.member("data").oldCopies[0] ?? {};
    await cluster.act("data", { action: "delete-copy", id });
    await expect(cluster.pass(5000)).rejects.toThrow(/data rule 1: .* cannot be undone/);
  });

  it("an empty backup of a volume with data", async () => {
    const { volumes } = await deploy();
    await world.settled(cluster.jobs.startRun("backup-data", { args: [], env: {} }));
    const snapshot = () => rules.uses().find((use) => use.snapshot)?.source;
    await cluster.until("the backup", () => snapshot() !== undefined);
    volumes.data.set(snapshot() ?? "", 0);
    await expect(cluster.pass(5000)).rejects.toThrow("data rule 2");
  });

  it("restored data that differs from its backup", async () => {
    const { volumes } = await deploy();
    await restore();
    for (const [id, rows] of volumes.data) if (rows >= 5000) volumes.data.set(id, 4999);
    await expect(cluster.pass(20_000)).rejects.toThrow("data rule 4");
  });

  it("data on a node that no record and no problem names", async () => {
    const { name, volumes } = await deploy();
    jest.spyOn(Finder.prototype, "search").mockResolvedValue(true);
    for (const one of [...volumes.records.values()])
      volumes.records.set("stray", { ...one, id: "stray", uid: "other", claims: [] });
    world.killAgent(name);
    world.startAgent(name);
    await expect(cluster.settled(30_000)).rejects.toThrow("the unknown copy stray");
  });
});

it("the master refuses a step that would delete the last copy, shows that, and goes on", async () => {
  const { volumes } = await deploy();
  const bug = jest
    .spyOn(Pass.prototype, "hasLasted")
    .mockImplementation((name) => name === "deleted");
  await world.settled(world.services().deleteService("db"));
  await cluster.pass(20_000);
  expect(volumeProblems(cluster.volumes.volume("data"))).toMatchObject([
    { cause: "stuck", message: expect.stringContaining("would delete the last copy") as string },
  ]);
  expect(volumes.data.size).toBe(1);
  bug.mockRestore();
  await world.put(mounting("db", ["data"]));
  await cluster.settled();
});

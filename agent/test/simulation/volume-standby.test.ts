import type { VolumeInput } from "../../src/contract/index";
import { volumeMetrics } from "../../src/frameworks/volumes/metrics";
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import type { Registry } from "../../src/frameworks/volumes/registry";
import { Standbys } from "../../src/frameworks/volumes/standbys";
import { someOf } from "../share";
import type { ClusterWorld } from "./cluster-world";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(240_000);

const backup = { repository: "/backups", password: "p", memMiB: 64 };

let cluster: VolumeCluster;
let world: ClusterWorld;
let home: string;
let second: string;

const standby = (name = "data") => cluster.member(name).standby;
const ageMs = (name = "data") => world.clock.wallMs() - (standby(name)?.copy?.atMs ?? NaN);
const diskOf = (node: string) => world.machine(node).volumes;
const problems = () => cluster.volumes.volumes().flatMap(volumeProblems);
const writers = () => cluster.rules.uses().filter(({ volume }) => volume === "data");
const rows = () => cluster.rules.confirmed.get("data/0")?.rows ?? NaN;
const standbyCopies = () =>
  world.names.flatMap((node) => [...diskOf(node).records.values()].filter((one) => one.standby));
const once = (what: string, look: () => unknown, withinMs?: number) =>
  cluster.until(what, () => Boolean(look()), withinMs);
const forget = (node: string) => world.settled(world.masterControl().forget(node));

async function start(seed: number | string, nodes = 4): Promise<void> {
  cluster = await new VolumeCluster(`standby ${seed}`, nodes).start();
  ({ world } = cluster);
}

async function deploy(more: Partial<VolumeInput> = {}, names = ["data"]): Promise<void> {
  for (const name of names) await cluster.declare(name, more);
  await world.put(mounting("db", names));
  await cluster.settled();
  home = cluster.member("data").node ?? "";
}

async function protect(more: Partial<VolumeInput> = {}, names = ["data"]): Promise<void> {
  await deploy(more, names);
  await once("the copies", () => names.every((name) => standby(name)?.copy));
  second = standby()?.copy?.node ?? "";
}

async function kill(node: string): Promise<void> {
  world.powerOff(node);
  await once("a master that misses the node", () =>
    world
      .masterControl()
      .nodes()
      .some(({ name, attached }) => name === node && !attached),
  );
  await once("the volumes", () => cluster.volumes.volumes());
}

const runsOn = (node: string) => () => writers().some(({ machine }) => machine.name === node);

afterEach(() => jest.restoreAllMocks());

describe("a standby copy", () => {
  beforeEach(() => start("usual"));

  it("is under a minute old by default, and its rounds write nothing to the store", async () => {
    await protect();
    await cluster.settled();
    const { items } = world.store.state;
    for (let look = 0; look < 100; look++) {
      await cluster.pass(2900);
      expect(ageMs()).toBeLessThan(35_000);
    }
    expect([second === home, world.store.state.items === items, problems()]).toEqual([
      false,
      true,
      [],
    ]);
    expect([...volumeMetrics.samples(cluster.volumes)]).toContainEqual({
      name: "covey_volume_standby_timestamp_seconds",
      labels: { volume: "data", member: "0" },
      value: Math.floor((standby()?.copy?.atMs ?? 0) / 1000),
    });
  });

  it("stays current without a pause while the volume does not change", async () => {
    await protect({ standbyEveryMs: 5000 });
    cluster.rules.hasOwnPrograms = true;
    await cluster.pass(10_000);
    const pause = jest.spyOn(world.machine(home).engine, "pause");
    await cluster.pass(120_000);
    expect(pause).not.toHaveBeenCalled();
    expect(ageMs()).toBeLessThan(6000);
  });

  it.each([
    ["cutMs", 600, "an update pauses its tasks for 0.6 s", 90_000],
    ["scanMs", 2000, "a search for its changes takes 2.0 s of processor time", 250_000],
  ] as const)("is updated less often while %s is long", async (what, ms, slowed, leastMs) => {
    await protect();
    diskOf(home)[what] = ms;
    await once("the longer interval", () => standby()?.slowed, 100_000);
    expect(standby()?.slowed).toBe(slowed);
    diskOf(home)[what] = 10;
    await cluster.pass(leastMs - 10_000);
    expect([ageMs() > leastMs - 10_000, problems()]).toEqual([true, []]);
    await once("the usual interval", () => standby()?.everyMs === 30_000);
  });

  it("is missing without noise where it is not wanted or not possible", async () => {
    await cluster.declare("off", { standby: false });
    await cluster.declare("trio", { members: 3 });
    await cluster.declare("site", { storage: "store" });
    await cluster.declare("unused");
    await cluster.declare("whole-osd", { essential: false });
    await world.put(mounting("rest", ["off", "site"]));
    for (const node of world.names) diskOf(node).lack = "it lacks the package rsync";
    await deploy();
    await cluster.pass(300_000);
    expect(cluster.volumes.volumes().map(({ members }) => members[0]?.standby?.reason)).toEqual([
      `node ${home} cannot send one: it lacks the package rsync`,
      "it has 'standby: false'",
      "its storage 'store' keeps copies itself",
      "its members replicate each other",
      "it has no data yet",
      "its members replicate each other",
    ]);
    expect([standbyCopies(), problems().filter(({ name }) => name !== "site")]).toEqual([[], []]);
    for (const node of world.names) diskOf(node).lack = undefined;
    await once("a copy", () => standby()?.copy, 700_000);
  });

  it("waits while its node takes part in two other first copies", async () => {
    const constraints = [{ attribute: "node", operator: "LIKE", value: "n[34]" }] as const;
    const names = ["a", "b", "c", "d", "e"];
    for (const name of names) await cluster.declare(name, { constraints });
    await Promise.all(names.map((name) => world.put(mounting(name, [name]))));
    let most = 0;
    await once("all copies", () => {
      const rows = ["n3", "n4"].flatMap((node) => [...diskOf(node).data.values()]);
      most = Math.max(most, rows.filter(Number.isNaN).length);
      return names.every((name) => standby(name)?.copy);
    });
    expect(most).toBe(2);
  });

  it("is not made while an agent of 0.5.0 is left", async () => {
    const wake = jest.spyOn(Standbys.prototype, "wake");
    await cluster.declare("data");
    const { host } = Reflect.get(wake.mock.contexts[0] as Standbys, "registry") as Registry;
    const agents = jest.spyOn(host, "agents").mockReturnValue(new Map([["n4", "0.5.0"]]));
    await deploy();
    await cluster.pass(300_000);
    expect(standby()?.reason).toContain("upgrade first the agents of n4 (0.5.0)");
    expect([JSON.stringify(world.store.state.items).includes("standby"), problems()]).toEqual([
      false,
      [],
    ]);
    agents.mockRestore();
    await once("a copy", () => standby()?.copy, 30_000);
  });

  it("keeps its state when the source is emptied, until a person decides", async () => {
    await protect();
    await cluster.pass(31_000);
    const { id = "" } = standby()?.copy ?? {};
    const source = writers()[0]?.source ?? "";
    cluster.rules.hasOwnPrograms = true;
    await cluster.pass(31_000);
    const before = rows();
    diskOf(home).data.set(source, 0);
    await once("the problem", () => problems().length > 0, 200_000);
    expect(problems()).toMatchObject([{ cause: "standby-old" }]);
    expect(problems()[0]?.message).toContain(`'covey volumes restore data --copy ${id}'`);
    cluster.rules.standbys.mayRun = true;
    await cluster.act("data", { action: "restore-copy", id });
    await once("the service", runsOn(second));
    expect(diskOf(second).data.get(id)).toBe(before);
  });

  it("follows an emptied source after a person has accepted the loss", async () => {
    await protect();
    await cluster.pass(31_000);
    const { id = "" } = standby()?.copy ?? {};
    cluster.rules.hasOwnPrograms = true;
    diskOf(home).data.set(writers()[0]?.source ?? "", 0);
    await once("the refusal", () => standby()?.failure);
    await cluster.act("data", { action: "delete-copy", id });
    await once("another copy", () => (standby()?.copy?.id ?? id) !== id);
    await cluster.settled();
    expect([problems(), cluster.member("data").oldCopies]).toEqual([[], []]);
  });

  it("follows a volume whose companion is emptied, and follows that one when it has files again", async () => {
    await protect({}, ["data", "spool"]);
    cluster.rules.hasOwnPrograms = true;
    const sourceOf = (name: string) =>
      cluster.rules.uses().find(({ volume }) => volume === name)?.source ?? "";
    diskOf(home).data.set(sourceOf("spool"), 1);
    await cluster.pass(62_000);
    const copyOf = (name: string) => diskOf(second).data.get(standby(name)?.copy?.id ?? "");
    diskOf(home).data.set(sourceOf("spool"), 0).set(sourceOf("data"), 5000);
    await cluster.pass(300_000);
    expect([copyOf("data"), copyOf("spool")]).toEqual([5000, 1]);
    expect(ageMs()).toBeLessThan(35_000);
    expect(problems()).toMatchObject([{ name: "spool", cause: "standby-old" }]);
    diskOf(home).data.set(sourceOf("spool"), 2);
    await once("the end of the problem", () => problems().length === 0);
    expect(copyOf("spool")).toBe(2);
  });

  it("leaves a node that has no room for its service, if another has", async () => {
    await protect();
    const room = world
      .masterControl()
      .nodes()
      .find(({ name }) => name === second);
    const constraints = [{ attribute: "node", operator: "LIKE", value: second }] as const;
    await world.put({
      ...mounting("large", []),
      volumes: undefined,
      constraints,
      memMiB: room?.total?.memMiB ?? NaN,
    });
    await cluster.pass(300_000);
    expect(standby()?.copy?.node).toBe(second);
    await once("a copy elsewhere", () => (standby()?.copy?.node ?? second) !== second, 400_000);
  });

  it("outlasts a source that was reinstalled, and the problem says how to use it", async () => {
    await protect();
    const { id = "" } = standby()?.copy ?? {};
    await kill(home);
    cluster.reinstall(home);
    await once("the advice", () => cluster.member("data").problem?.includes(`--copy ${id}`));
    await cluster.pass(700_000);
    await cluster.act("data", { action: "restore-copy", id });
    await once("the service", runsOn(second));
    expect(cluster.rules.standbys.takeovers).toBe(1);
  });

  it("reserves no disk, and yields to a declared volume", async () => {
    await protect({ sizeMiB: 6000 });
    expect(world.store.state.reserved?.[second]).toBeUndefined();
    const constraints = [{ attribute: "node", operator: "LIKE", value: second }] as const;
    await cluster.declare("other", { sizeMiB: 6000, constraints, standby: false });
    await world.put(mounting("other", ["other"]));
    await once("a copy elsewhere", () => (standby()?.copy?.node ?? second) !== second);
    await cluster.settled();
    expect([cluster.member("other").node, diskOf(second).records.size]).toEqual([second, 1]);
  });

  it("gives up its room on a disk that is really full, unless it may be the last", async () => {
    await protect();
    await kill(home);
    diskOf(second).roomForCopies = 1;
    const constraints = [{ attribute: "node", operator: "LIKE", value: second }] as const;
    await cluster.declare("other", { constraints });
    await world.put(mounting("other", ["other"]));
    await once("the refusal", () => cluster.member("other").problem?.includes("no room"));
    expect(standby()?.copy?.node).toBe(second);
    world.powerOn(home);
    await once("the other volume", () => cluster.member("other").state === "claimed");
    await once("a copy elsewhere", () => (standby()?.copy?.node ?? second) !== second);
  });

  it("leaves a disk that is nearly full, and a node that stays away", async () => {
    await protect();
    diskOf(second).isCramped = true;
    await once("a copy elsewhere", () => (standby()?.copy?.node ?? second) !== second);
    const { node: third = "" } = standby()?.copy ?? {};
    await kill(third);
    await cluster.pass(500_000);
    expect(standby()?.reason).toBe(`its copy is on node ${third}, which is unavailable`);
    await once("the next copy", () => standby()?.copy, 200_000);
    world.powerOn(third);
    await cluster.settled();
    expect(standbyCopies()).toHaveLength(1);
  });

  it("is the target of a move, which makes no other copy", async () => {
    await protect({}, ["data", "log"]);
    const ids = ["data", "log"].map((name) => standby(name)?.copy?.id);
    await cluster.act("data", { action: "move" });
    await once("the move", runsOn(second));
    expect(cluster.rules.uses().map(({ source }) => source)).toEqual(ids);
    await cluster.settled();
    await once("the next copy", () => standby()?.copy);
  });

  it.each(["copying", "finishing"])(
    "takes over if the source dies while a move is %s",
    async (phase) => {
      await protect({}, ["data", "log"]);
      await cluster.act("data", { action: "move" });
      await once("the phase", () => cluster.member("data").move === phase);
      await kill(home);
      await forget(home);
      await once("the service", runsOn(second));
      expect(cluster.rules.standbys.takeovers).toBe(2);
    },
  );

  it("follows growth, a restore and a rename, and goes with its volume", async () => {
    await protect({ backup });
    const first = standby()?.copy?.id;
    await cluster.declare("data", { backup, sizeMiB: 200 });
    await once("its growth", () => standbyCopies()[0]?.sizeMiB === 200);
    cluster.rules.backups.set("data", 5000);
    await cluster.act("data", { action: "restore-backup", id: "latest" });
    await once("a copy of the restored data", () => {
      const { id = first, node = "" } = standby()?.copy ?? {};
      return id !== first && (diskOf(node).data.get(id ?? "") ?? 0) >= 5000;
    });
    const { id } = standby()?.copy ?? {};
    await cluster.declare("files", { sizeMiB: 200, renamedFrom: "data" });
    await world.put(mounting("db", ["files"]));
    await cluster.settled();
    await cluster.pass(60_000);
    expect([standby("files")?.copy?.id, ageMs("files") < 35_000]).toEqual([id, true]);
    await world.settled(world.services().deleteService("db"));
    await world.settled(cluster.volumes.deleteVolume("files"));
    await once("the end", () => cluster.member("files").state === "kept");
    expect(standbyCopies()).toEqual([]);
  });

  it("stays as an old copy if a restore replaces a volume whose node is dead", async () => {
    await protect({ backup });
    const { id } = standby()?.copy ?? {};
    await kill(home);
    cluster.rules.backups.set("data", 5000);
    await cluster.act("data", { action: "restore-backup", id: "latest" });
    await once("the restored data", () => rows() >= 5000);
    await cluster.settled();
    expect(cluster.member("data").oldCopies.map((one) => one.id)).toContain(id);
  });
});

describe.each([
  ["a nearly full disk", () => Promise.resolve((diskOf(second).isCramped = true))],
  ["a drain", () => world.settled(world.masterControl().drain(second, 600_000))],
  [
    "a new constraint",
    () =>
      cluster.declare("data", {
        constraints: [{ attribute: "node", operator: "UNLIKE", value: second }],
      }),
  ],
])("a standby copy that leaves its node for %s", (_, sendAway) => {
  const isCopying = () => standby()?.reason?.includes(`node ${second} keeps the former one`);
  const completeCopies = () => standbyCopies().filter((one) => one.standby?.state);

  beforeEach(async () => {
    await start("leaving", 5);
    await protect({ backup, onNodeGone: "restore" });
    await cluster.pass(31_000);
    await sendAway();
  });

  it("stays until its successor is complete", async () => {
    let least = Infinity;
    await once(
      "a copy elsewhere",
      () => {
        least = Math.min(least, completeCopies().length);
        return (standby()?.copy?.node ?? second) !== second;
      },
      700_000,
    );
    await cluster.settled();
    expect([least, diskOf(second).records.size, standbyCopies().length]).toEqual([1, 0, 1]);
  });

  it("takes over if the source dies before that", async () => {
    const [{ id } = { id: "" }] = completeCopies();
    await once("the next copy", isCopying, 700_000);
    await kill(home);
    await forget(home);
    await once("the takeover", () => cluster.member("data").takeover);
    expect([cluster.member("data").node, diskOf(second).data.get(id)]).toEqual([
      second,
      expect.any(Number),
    ]);
  });

  it("stays as an old copy if the source is emptied before that", async () => {
    const [{ id } = { id: "" }] = completeCopies();
    await once("the next copy", isCopying, 700_000);
    cluster.rules.hasOwnPrograms = true;
    diskOf(home).data.set(writers()[0]?.source ?? "", 0);
    await once("a copy elsewhere", () => standby()?.copy);
    await cluster.settled();
    expect(cluster.member("data").oldCopies).toMatchObject([{ id }]);
    expect(diskOf(second).data.get(id)).toBeGreaterThan(0);
  });
});

describe("a takeover", () => {
  beforeEach(() => start("takeover"));

  it("runs the service within 30 s, and the returning node keeps its newer data", async () => {
    await protect({ backup, onNodeGone: "restore" }, ["data", "log"]);
    await cluster.pass(45_000);
    const source = writers()[0]?.source ?? "";
    await kill(home);
    const before = rows();
    await cluster.pass(600_000);
    expect(cluster.member("data").summary).toContain(`'covey forget ${home}'`);
    await forget(home);
    await once("the service", runsOn(second), 30_000);
    expect(before - rows()).toBeLessThan(35_000 / 1400);
    expect(cluster.rules.standbys.takeovers).toBe(2);
    expect(cluster.member("data").takeover).toMatchObject({ from: home });
    world.powerOn(home);
    await once("the advice", () => problems().length === 2);
    expect(problems()[0]?.message).toContain(`/volumes/${source}/image`);
    expect([problems()[0]?.cause, diskOf(home).data.get(source)]).toEqual(["newer-data", before]);
    await cluster.settled();
    cluster.rules.restores.dismissed.add(source);
    await cluster.act("data", { action: "delete-copy", id: source });
    expect(problems().map(({ name }) => name)).toEqual(["log"]);
  });

  it("is undone for all volumes of a service by the advice for one", async () => {
    await protect({}, ["data", "log"]);
    await kill(home);
    await forget(home);
    await once("the service", runsOn(second), 30_000);
    world.powerOn(home);
    await once("the advice", () => problems().length === 2);
    cluster.rules.givenUp.add("data").add("log");
    const advice = problems()[0]?.message.matchAll(/volumes restore (\w+) --copy (\w+)/g) ?? [];
    for (const [, name = "", id = ""] of advice)
      await cluster.act(name, { action: "restore-copy", id });
    await once("the service on its former node", runsOn(home));
    expect(["data", "log"].map((name) => cluster.member(name).node)).toEqual([home, home]);
  });

  it("begins a new turn of the backups, and they come from the new node", async () => {
    await protect({ backup: { ...backup, pointInTime: true } });
    await kill(home);
    await forget(home);
    await once("a backup", () => cluster.rules.backups.has("data"));
    expect(cluster.member("data").oldCopies).toMatchObject([
      { node: home, replacedMs: expect.any(Number) as number },
    ]);
    expect(writers()[0]?.env["COVEY_RESTORE_ID"]).toBeDefined();
  });

  it("does not happen when a person forgets a node that runs", async () => {
    await protect();
    await forget(home);
    await cluster.pass(60_000);
    await cluster.settled();
    expect(cluster.member("data")).toMatchObject({ node: home, takeover: undefined });
  });

  it("is found again after the store was set back, and its copy is not deleted", async () => {
    await protect();
    const earlier = world.store.state;
    await kill(home);
    await forget(home);
    await once("the service", runsOn(second));
    world.powerOn(home);
    await cluster.settled();
    for (const name of world.names) world.killAgent(name);
    world.store.state = { ...earlier, term: world.store.state.term };
    for (const name of world.names) world.startAgent(name);
    await once("the newer copy", () => cluster.member("data").node === second);
    await cluster.settled();
    await once("the next copy", () => standby()?.copy);
    expect(writers().map(({ machine }) => machine.name)).toEqual([second]);
  });

  it("waits for the copy's node, and restores only when that is gone too", async () => {
    await start("five", 5);
    const constraints = [{ attribute: "node", operator: "LIKE", value: "n[45]" }] as const;
    await protect({ backup, onNodeGone: "restore", constraints });
    cluster.rules.backups.set("data", 5000);
    await kill(second);
    await kill(home);
    await cluster.declare("data", { backup, onNodeGone: "restore" });
    await forget(home);
    await cluster.pass(100_000);
    expect(cluster.member("data").summary).toContain(`its standby copy on node ${second}`);
    await forget(second);
    await once("the restored data", () => rows() >= 5000);
  });
});

it("a single node keeps no copy, and says so", async () => {
  await start("alone", 1);
  await deploy();
  await cluster.pass(300_000);
  expect([standby()?.reason, problems()]).toEqual(["no other node takes tasks", []]);
});

/** A round of two volumes takes 1.4 s, and a takeover 4 s. The rules judge each result. */
describe.each(["source", "standby"])("after a power cut of the %s's node", (side) => {
  const seeds = Array.from({ length: someOf(60) }, (_, seed) => seed);

  it.each(seeds)(
    "in a round and in the takeover, both volumes are of one moment, seed %d",
    async (seed) => {
      await start(`${side} ${seed}`, 5);
      const constraints = [{ attribute: "node", operator: "LIKE", value: "n[45]" }] as const;
      await protect({ constraints }, ["data", "log"]);
      const cutPower = async (node: string): Promise<void> => {
        world.powerOff(node);
        await cluster.pass(world.random.between(0, 5000));
        world.powerOn(node);
      };
      await cluster.pass(30_000 - ageMs() - 500 + (2000 * seed) / seeds.length);
      if (side === "standby") await cutPower(second);
      await kill(home);
      await forget(home);
      await cluster.pass(world.random.between(2500, 5000));
      await cutPower(second);
      await once("the service", runsOn(second));
      expect(cluster.rules.standbys.takeovers).toBe(2);
    },
  );
});

/** Each of the two copies notes the round, commits it, and notes that it is applied. */
it.each([1, 2, 3, 4, 5, 6])(
  "both volumes are of one moment if the power fails after record %d of a round",
  async (count) => {
    await start("records", 5);
    const constraints = [{ attribute: "node", operator: "LIKE", value: "n[45]" }] as const;
    await protect({ constraints }, ["data", "log"]);
    await cluster.pass(10_000);
    const { records } = diskOf(second);
    const set = jest.spyOn(records, "set").mockImplementation((...entry) => {
      if (set.mock.calls.length === count) world.clock.after(0, () => world.powerOff(second));
      return Map.prototype.set.apply(records, entry) as typeof records;
    });
    await once("the power cut", () => !world.machine(second).up);
    await kill(home);
    world.powerOn(second);
    await forget(home);
    await once("the service", runsOn(second));
    expect(cluster.rules.standbys.takeovers).toBe(2);
  },
);

/** Restores of the cluster's own backup. Files, Consul and restic have tests of their own. */
import { clusterBackupSchema, type RestoreWish } from "../../src/contract/backup";
import { backupsFramework } from "../../src/frameworks/backups/backups";
import { isRestoring } from "../../src/model/backup/backup";
import { MemoryBackups } from "../fakes/memory-backups";
import { serviceSpec } from "../samples/specs";
import { seeds } from "./seeds";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(240_000);

const repository = { repository: "/backups", password: "p", memMiB: 64 };
let disks: MemoryBackups;
let cluster: VolumeCluster;

beforeEach(() => {
  disks = new MemoryBackups();
});

async function newCluster(seed: number | string, afterMs = 0): Promise<void> {
  cluster = new VolumeCluster(seed, 3);
  const { world } = cluster;
  const { equip } = world;
  world.equip = (name, ...rest) => ({ ...equip?.(name, ...rest), backups: disks.worldOf(name) });
  disks.store = world.store;
  await world.advance(afterMs);
  await cluster.start();
}

const backups = () => cluster.world.masterControl().commandsOf(backupsFramework);
const done = <T>(work: Promise<T>): Promise<T> => cluster.world.settled(work);
const backUp = async (): Promise<string> => (await done(backups().backUp())).id;
const causes = () =>
  backups()
    .backupProblems()
    .map(({ name, cause }) => `${name} ${cause}`);
const tasks = () =>
  [...cluster.world.machines.values()].flatMap((one) => one.running().map(({ spec }) => spec));
const wishFor = (backup: string): RestoreWish => ({ backup, resumeJobs: false, startEmpty: [] });

/** Resolves to the plan's rows. `meanwhile` runs after the restore is decided. */
async function restore(
  backup: string,
  more: Partial<RestoreWish> = {},
  meanwhile?: () => Promise<void>,
): Promise<string[]> {
  const wish = { ...wishFor(backup), ...more };
  const { mark, changes } = await done(backups().planRestore(wish));
  const key = cluster.world.random.hex(4);
  await done(backups().restore({ ...wish, mark, key }));
  await meanwhile?.();
  await cluster.until(
    "the restore",
    () =>
      backups().backup().restored === key && [
        cluster.world.masterControl().tasks(),
        [...cluster.jobs.jobs()],
      ],
  );
  return changes.map(({ action, kind, name }) => `${action} ${kind} ${name}`);
}

it.each(seeds(10))("finishes a restore that is interrupted half-way, seed %i", async (seed) => {
  await newCluster(seed);
  const { world } = cluster;
  const names = Array.from({ length: 130 }, (_, number) => `idle-${number}`);
  for (const name of names)
    await world.put(serviceSpec(name, { instances: 0, env: { A: "😀".repeat(200) } }));
  for (const name of ["same", "changed"]) await world.put(serviceSpec(name, { instances: 1 }));
  await cluster.settled();
  const saved = world.store.state.services;
  const id = await backUp();
  for (const name of names) await done(world.services().deleteService(name));
  for (const name of ["changed", "later"])
    await world.put(serviceSpec(name, { instances: 1, image: "new:2" }));
  await cluster.settled();
  const same = tasks().find(({ image }) => image === "same:1")?.id;

  await restore(id, {}, async () => {
    await world.until(() => "idle-0" in world.store.state.services, 60_000, 1);
    expect(isRestoring(world.store.state)).toBe(true);
    const master = world.master() ?? "";
    if (seed % 2) world.killAgent(master);
    else world.store.away = "no leader";
    await cluster.pass(world.random.between(500, 3000));
    if (seed % 2) world.startAgent(master);
    world.store.away = undefined;
  });
  await cluster.until("the old tasks to end", () =>
    expect(
      tasks()
        .map(({ image }) => image)
        .sort(),
    ).toEqual(["changed:1", "same:1"]),
  );
  expect(tasks().map((one) => one.id)).toContain(same);
  expect(Object.keys(world.store.state.services).sort()).toEqual(Object.keys(saved).sort());
  expect(world.store.state.services["idle-99"]?.env).toEqual(saved["idle-99"]?.env);
  expect((await done(backups().planRestore(wishFor(id)))).changes).toEqual([]);
});

it("revives no token, certificate or right, but gives a new cluster the principals that it lacks", async () => {
  const principal = (name: string, digest: string, read = ["/"]) => ({
    name,
    rights: { read },
    tokens: [digest.repeat(64)],
    certificates: [`${digest}0`.repeat(32)],
  });
  const control = () => cluster.world.masterControl();
  const put = async (...all: ReturnType<typeof principal>[]) => {
    for (const one of all) await done(control().putPrincipal(one));
  };
  const saved = [principal("gone", "a"), principal("leaked", "b"), principal("lowered", "c")];
  const present = [
    principal("later", "d"),
    principal("leaked", "e"),
    principal("lowered", "c", []),
  ];
  const stored = () =>
    control()
      .principals()
      .toSorted((a, b) => a.name.localeCompare(b.name));
  await newCluster("principals");
  await put(...saved);
  const id = await backUp();
  await done(control().deletePrincipal("gone"));
  await put(...present);
  expect(await restore(id)).toEqual(saved.map(({ name }) => `keep principal ${name}`));
  expect(stored()).toMatchObject(present);

  await newCluster("new principals");
  await put(present[1]!);
  await restore(id);
  expect(stored()).toMatchObject([saved[0], present[1], saved[2]]);
});

it("refuses a restore that would do more than its list said", async () => {
  await newCluster("mark");
  const wish = wishFor(await backUp());
  const { mark } = await done(backups().planRestore(wish));
  await cluster.world.put(serviceSpec("later"));
  await expect(done(backups().restore({ ...wish, mark, key: "k" }))).rejects.toThrow("has changed");
  expect(isRestoring(cluster.world.store.state)).toBe(false);
});

it.each([
  [{ cluster: "other" }, "is of cluster 'other'"],
  [{ version: "99.0.0" }, "upgrade the cluster first"],
])("refuses a backup with %j", async (header, why) => {
  await newCluster("header");
  const id = await backUp();
  Object.assign(disks.kept.get(id) ?? {}, header);
  await expect(restore(id)).rejects.toThrow(why);
});

it("keeps the live record of a volume that has moved, and declares a removed one again", async () => {
  await newCluster("moved");
  await cluster.declare("data", { backup: repository });
  await cluster.world.put(mounting("db", ["data"]));
  await cluster.settled();
  const id = await backUp();
  const to = cluster.world.names.find((name) => name !== cluster.member("data").node);
  await cluster.act("data", { action: "move", to });
  await cluster.settled();
  expect(await restore(id)).toEqual(["keep volume data"]);
  await done(cluster.world.services().deleteService("db"));
  await done(cluster.volumes.deleteVolume("data"));
  await cluster.settled();
  expect(await restore(id)).toEqual([
    "add service db",
    "add job backup-data",
    "add job restore-data",
    "add volume data",
  ]);
  await cluster.settled();
  expect(cluster.member("data")).toMatchObject({ state: "claimed", node: to });
});

it("leaves a service on its renamed volume", async () => {
  await newCluster("renamed");
  await cluster.declare("old");
  await cluster.world.put(mounting("db", ["old"]));
  await cluster.settled();
  const id = await backUp();
  await cluster.declare("new", { renamedFrom: "old" });
  await cluster.world.put(mounting("db", ["new"]));
  await cluster.settled();
  expect(await restore(id)).toEqual(["keep service db", "keep volume old", "keep volume new"]);
  expect(cluster.volumes.volumes().map(({ spec }) => spec.name)).toEqual(["new"]);
});

it("gives no task an empty volume in a new cluster, unless the user says so", async () => {
  await newCluster("old");
  await cluster.declare("cache");
  await cluster.world.put(mounting("db", ["cache"]));
  await cluster.settled();
  const id = await backUp();
  await newCluster("new");
  await restore(id);
  await cluster.pass(30_000);
  expect([cluster.member("cache").state, tasks()]).toEqual(["lost", []]);
  await restore(id, { startEmpty: ["cache"] });
  await cluster.settled();
  expect(await restore(id, { startEmpty: ["cache"] })).toEqual(["keep volume cache"]);
});

it.each([true, false])(
  "repeats no open, missed or following run, with resumeJobs %s",
  async (resumeJobs) => {
    await newCluster("old");
    await cluster.putJob({
      name: "bill",
      image: "bill:1",
      schedule: "* * * * *",
      missed: "all",
      mayRepeat: true,
      retries: 3,
    });
    await cluster.putJob({ name: "mail", image: "mail:1", after: ["bill"] });
    // The follower gets an open run, and a round that waits for it.
    for (let round = 0; round < 3; round++) {
      await cluster.until("a run", () => tasks().some(({ image }) => image === "bill:1"));
      for (const machine of round < 2 ? cluster.world.machines.values() : [])
        for (const { spec } of machine.running())
          if (spec.image === "bill:1") machine.engine.exit(spec.id, { exitCode: 0 });
      await cluster.pass(2000);
    }
    const id = await backUp();
    await newCluster("new", 600_000);
    const restoredMs = cluster.world.clock.wallMs();
    await restore(id, { resumeJobs });
    await cluster.pass(70_000);
    expect([causes(), tasks().length]).toEqual(resumeJobs ? [[], 1] : [["restore jobs-paused"], 0]);
    await done(backups().resumeJobs());
    await cluster.pass(70_000);
    expect(
      tasks().map(({ image, env }) => [
        image,
        Date.parse(env["COVEY_RUN_TIME"] ?? "") > restoredMs,
      ]),
    ).toEqual([["bill:1", true]]);
    expect((await done(cluster.jobs.runs("mail"))).map(({ state }) => state)).toEqual(["stopped"]);
  },
);

it("adds the audit log's old pages, and changes none", async () => {
  await newCluster("audit");
  const { records } = cluster.world.store;
  records.set("audit/pages/a", "[1]").set("audit/pages/b", "[2]");
  const id = await backUp();
  records.set("audit/pages/b", "[2,3]").set("audit/pages/c", "[4]").delete("audit/pages/a");
  await restore(id);
  expect(["a", "b", "c"].map((page) => records.get(`audit/pages/${page}`))).toEqual([
    "[1]",
    "[2,3]",
    "[4]",
  ]);
});

it("backs up by itself, and a failure stands until a later round succeeds", async () => {
  disks.fault = "the disk is full";
  await newCluster("rounds");
  await cluster.pass(610_000);
  expect(causes()).toEqual(["voters backup-fails"]);
  disks.fault = undefined;
  await cluster.pass(1_210_000);
  expect(causes()).toEqual([]);
  expect([...disks.kept.keys()]).toEqual([expect.stringMatching(/-scheduled$/)]);
  const value = Math.round(([...disks.kept.values()][0]?.atMs ?? 0) / 1000);
  expect([...(backupsFramework.metrics?.samples(backups()) ?? [])]).toMatchObject([
    { labels: { place: "voters" }, value },
  ]);
});

it("keeps the repository's secrets out of backups and answers, and reports old backups", async () => {
  await newCluster("repository");
  const asked = clusterBackupSchema.parse({
    ...repository,
    joinKey: "the-join-key",
    constraints: [{ attribute: "node", operator: "LIKE", value: "none" }],
  });
  await done(backups().putRepository(asked, () => "0123456789"));
  await done(cluster.jobs.stopRun("covey-backup", cluster.jobs.job("covey-backup").last?.id ?? ""));
  await done(cluster.jobs.pauseJob("covey-backup"));
  const id = await backUp();
  const { state = [], records = [] } = disks.kept.get(id) ?? {};
  expect(JSON.stringify([...state, ...records, backups().backup()])).not.toContain("the-join-key");
  expect(await restore(id)).toEqual([]);
  expect(causes()).toEqual([]);
  const { time } = cluster.world.machine(cluster.world.master() ?? "");
  jest.spyOn(time, "wallMs").mockReturnValue(time.wallMs() + 26 * 3_600_000);
  expect(causes()).toEqual(["voters backup-old", "repository backup-old"]);
  await cluster.pass(1000);
  expect(causes()).toEqual(["repository backup-old"]);
});

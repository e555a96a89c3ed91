/** A refresh of staging from production's backups. Real restic and PostgreSQL have a long test. */
import { type VolumeInput, volumeSchema } from "../../src/contract/index";
import { isInScopes } from "../../src/model/access/scopes";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(180_000);

const minutes = 60_000;
const place = (repository: string) => ({ repository, password: "p", memMiB: 64 });
const staged = ["staging-db", "staging-files"];
const sourceOf = (name: string) => ({
  ...place("/prod"),
  volume: name.replace("staging", "prod"),
  scrub: ["scrub", "--all"],
});

let cluster: VolumeCluster;
let world: VolumeCluster["world"];
let rules: VolumeCluster["rules"];
/** Copies that have production's data, and on which no scrub has ended well. */
let unscrubbed: Set<string>;
let faults: string[];

/** Judges by the containers, and by every state that the master shows meanwhile. */
function watch(): void {
  for (const machine of world.machines.values()) {
    const { engine } = machine;
    const { afterChange } = engine;
    engine.afterChange = (entry) => {
      afterChange?.(entry);
      for (const { task, job, env, source } of rules.uses()) {
        if (entry !== `start ${task}`) continue;
        if (!job?.startsWith("refresh-")) {
          if (unscrubbed.has(source.split("/")[0] ?? "")) faults.push(`${task} sees production`);
        } else if (!env["COVEY_CHECK"]) unscrubbed.add(source);
      }
    };
    const exit = engine.exit.bind(engine);
    engine.exit = (task, end) => {
      const use = rules.uses().find((one) => one.task === task && one.env["COVEY_CHECK"]);
      if (use && end.exitCode === 0) unscrubbed.delete(use.source);
      exit(task, end);
    };
  }
}

async function start(seed: string, more: Partial<VolumeInput> = {}, members = 1): Promise<void> {
  cluster = await new VolumeCluster(seed, 3).start();
  ({ world, rules } = cluster);
  [unscrubbed, faults] = [new Set(), []];
  watch();
  for (const name of staged) {
    const refreshFrom = sourceOf(name);
    const instances = name === "staging-db" ? members : 1;
    const common = { standby: false };
    await cluster.declare(refreshFrom.volume, { ...common, scope: "prod", backup: place("/prod") });
    await cluster.declare(name, {
      ...common,
      scope: "staging",
      refreshFrom,
      members: instances,
      ...more,
    });
    await world.put(mounting(refreshFrom.volume, [refreshFrom.volume]));
    await world.put(mounting(name, [name], { instances }));
  }
  await cluster.settled();
  await cluster.pass(3000);
  for (const job of ["backup-prod-db", "backup-prod-files"]) {
    await world.settled(cluster.jobs.startRun(job, { args: [], env: {} }));
    await cluster.until("the backup", () => cluster.jobs.job(job).lastSuccessMs !== undefined);
  }
}

const begin = () => cluster.act("staging-db", { action: "refresh" });
const refreshes = () => staged.map((name) => cluster.volumes.volume(name).refresh);
const causes = () => staged.map((name) => cluster.member(name).givenUp);
const oldCopies = () => staged.map((name) => cluster.member(name).oldCopies.length);
const tasksOf = (scope: string) =>
  rules
    .uses()
    .flatMap(({ task, job }) => (!job && task.startsWith(scope) ? task : []))
    .sort();
const runs = (check: string | undefined) =>
  rules.uses().find(({ job, env }) => job === "refresh-staging-db" && env["COVEY_CHECK"] === check);

async function end(): Promise<void> {
  await cluster.until(
    "the refresh to end",
    () => {
      const switched = refreshes().map((one) => (one?.phase === "staging" ? undefined : one?.id));
      const isFirst = oldCopies().some((count) => count === 0);
      if (isFirst && switched[0] !== switched[1]) faults.push("one volume has switched alone");
      return refreshes().every((one) => one === undefined || one.phase === "done");
    },
    10 * minutes,
  );
  await cluster.settled();
  const kept = [...world.machines.values()].flatMap(({ volumes }) => [...volumes.records.keys()]);
  expect([...faults, ...kept.filter((id) => unscrubbed.has(id))]).toEqual([]);
}

async function refresh(): Promise<void> {
  await begin();
  await end();
}

it.each([1, 3])(
  "gives all volumes of the scope scrubbed data, with %d members",
  async (members) => {
    await start("refresh", {}, members);
    const [production, before] = [tasksOf("prod"), tasksOf("staging")];
    await begin();
    await cluster.until("restic", () => runs(undefined) !== undefined);
    expect(cluster.jobs.job("refresh-staging-db").spec).toMatchObject({
      env: { VOLUME: "prod-db" },
      container: { volumes: [{ source: "/prod", readOnly: true }] },
    });
    await cluster.until("the scrub", () => runs("own") !== undefined);
    const scrub = runs("own")
      ?.machine.running()
      .find(({ spec }) => spec.id === runs("own")?.task);
    expect(scrub?.spec).toMatchObject({
      command: ["--all"],
      container: { entrypoint: ["scrub"], network: "none" },
    });
    expect(tasksOf("staging")).toEqual(before);
    const { id } = refreshes()[0] ?? {};
    await refresh();
    expect(refreshes()).toEqual(staged.map(() => ({ id, phase: "done" })));
    expect(tasksOf("staging").filter((task) => !before.includes(task))).toHaveLength(members + 1);
    expect(tasksOf("prod")).toEqual(production);
    expect(cluster.volumes.volume("staging-db").lastRestore).toBeUndefined();
  },
);

it("keeps only the data from before the first refresh, and the last for a while", async () => {
  await start("often", { deleteAfterMs: 5 * minutes });
  for (let round = 0; round < 4; round++) await refresh();
  expect([oldCopies(), causes()]).toEqual([
    [2, 2],
    [undefined, undefined],
  ]);
  await cluster.pass(6 * minutes);
  expect(oldCopies()).toEqual([1, 1]);
});

it("replaces nothing if a scrub fails, and works afterwards", async () => {
  await start("scrub");
  const before = tasksOf("staging");
  rules.failingChecks.add("own");
  await refresh();
  expect([tasksOf("staging"), oldCopies()]).toEqual([before, [0, 0]]);
  expect(causes().join()).toMatch(/its scrub failed .*'covey logs refresh-staging-/);
  rules.failingChecks.clear();
  await refresh();
  expect(oldCopies()).toEqual([1, 1]);
});

it("replaces nothing if one volume has no backup", async () => {
  await start("lacks");
  rules.backups.delete("prod-files");
  await refresh();
  expect(oldCopies()).toEqual([0, 0]);
  expect(causes()).toEqual([
    "its refresh was given up with that of volume 'staging-files'",
    expect.stringContaining("its refresh failed"),
  ]);
});

it("lets a scrubbed copy wait for the others, and discards it with them", async () => {
  await start("waits");
  const { volume, scrub: _scrub, ...source } = sourceOf("staging-files");
  const refreshFrom = { ...source, volume, withoutScrub: true };
  await cluster.declare("staging-files", { scope: "staging", standby: false, refreshFrom });
  rules.failingChecks.add("own");
  await begin();
  await cluster.until("the wait", () =>
    cluster.member("staging-files").summary.includes("waits for the other volumes"),
  );
  await end();
  expect(oldCopies()).toEqual([0, 0]);
});

it("gives up when a deploy removes refreshFrom before the scrub", async () => {
  await start("removed");
  await begin();
  await cluster.until("restic", () => runs(undefined) !== undefined);
  await cluster.declare("staging-db", { scope: "staging", standby: false });
  await end();
  expect(oldCopies()).toEqual([0, 0]);
});

it.each([0, 1500, 3000, 4500, 6000])("survives the master's death after %d ms", async (afterMs) => {
  await start(`master ${afterMs}`);
  await begin();
  await cluster.pass(afterMs);
  const name = world.master() ?? "";
  world.killAgent(name);
  await cluster.pass(1000);
  world.startAgent(name);
  await end();
  expect(oldCopies()).toEqual([1, 1]);
});

it("replaces nothing if a node is off during the scrub, and deletes its copy when it is back", async () => {
  await start("off");
  await begin();
  await cluster.until("the scrub", () => runs("own") !== undefined);
  const node = runs("own")?.machine.name ?? "";
  world.powerOff(node);
  await cluster.until("the end", () => causes().every(Boolean), 10 * minutes);
  world.powerOn(node);
  await end();
  expect(oldCopies()).toEqual([0, 0]);
});

it("never runs the wrong way", async () => {
  await start("way");
  const refused = (name: string) => cluster.act(name, { action: "refresh" });
  await expect(refused("prod-db")).rejects.toThrow("volume 'prod-db' has no 'refreshFrom'");
  const refreshFrom = { ...place("/staging"), volume: "staging-db", withoutScrub: true };
  await cluster.declare("prod-db", { scope: "prod", standby: false, refreshFrom });
  for (const name of ["prod-db", "staging-files"])
    await expect(refused(name)).rejects.toThrow("name each other in 'refreshFrom'");
  // A run by hand would fill the copy that the app has.
  await world.settled(cluster.jobs.startRun("refresh-staging-files", { args: [], env: {} }));
  await cluster.until("the run", () => cluster.jobs.job("refresh-staging-files").open === 0);
  expect([...unscrubbed]).toEqual([]);
});

it("refuses a source that is the volume's own repository, or that says nothing of a scrub", () => {
  const refusal = (more: object) =>
    volumeSchema.safeParse({ name: "db", sizeMiB: 100, ...more }).error?.message;
  const backup = { ...place("s3:host/prod"), subfolder: "volume-db" };
  const refreshFrom = place("s3:host/prod/volume-db/");
  expect(refusal({ backup, refreshFrom: { ...refreshFrom, scrub: ["s"] } })).toContain(
    "is the one into which this volume is backed up",
  );
  expect(refusal({ refreshFrom })).toContain("set exactly one of the two");
});

it("keeps the job with production's password from every key with scopes", () => {
  expect(isInScopes(["staging", "re*"], "jobs", "refresh-staging-db.1")).toBe(false);
});

/** Drills, and restores to a time: both run checks on a second copy. Real restic has a test of its own. */
import type { RunView, VolumeInput } from "../../src/contract/index";
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import type { ServiceSpec } from "../../src/model/service";
import type { TaskSpec } from "../../src/model/task/task";
import { serviceSpec } from "../samples/specs";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(180_000);

const backup = { repository: "/backups", password: "p", memMiB: 64 };
const drilled = { ...backup, drill: { schedule: "*/20 * * * *", command: ["query", "a b"] } };
const env = { COVEY_CHECK_COPY: '["open", "--all"]' };
const toTime = { action: "restore-time", time: "2027-01-05 15:03:00.25+01" } as const;
const minutes = 60_000;

let cluster: VolumeCluster;
let world: VolumeCluster["world"];
let rules: VolumeCluster["rules"];
/** The containers of the volume's jobs, in the order of their starts. */
let started: TaskSpec[];

beforeEach(async () => {
  cluster = await new VolumeCluster("drills", 3).start();
  ({ world, rules } = cluster);
  started = [];
  for (const machine of world.machines.values()) {
    const { afterChange } = machine.engine;
    machine.engine.afterChange = (entry) => {
      afterChange?.(entry);
      const task = machine.running().find(({ spec }) => entry === `start ${spec.id}`);
      if (task?.spec.env["COVEY_VOLUME"]) started.push(task.spec);
    };
  }
});

async function deploy(volume: Partial<VolumeInput>, service: Partial<ServiceSpec> = {}) {
  await cluster.declare("data", { backup, ...volume });
  await world.put(mounting("db", ["data"], { instances: volume.members ?? 1, env, ...service }));
  await cluster.settled();
  await cluster.pass(3000);
}

async function backUp(): Promise<RunView | undefined> {
  const { id } = await world.settled(cluster.jobs.startRun("backup-data", { args: [], env: {} }));
  const ended = () => cluster.jobs.job("backup-data").lastEnded;
  await cluster.until("the backup", () => ended()?.id === id, 10 * minutes);
  return ended();
}

async function drill(): Promise<void> {
  await cluster.act("data", { action: "drill" });
  await cluster.settled();
}

const view = () => cluster.volumes.volume("data");
const causes = () => volumeProblems(view()).map(({ cause }) => cause);
const instances = () => rules.uses().flatMap(({ job, task }) => (job ? [] : task));
const steps = () =>
  started.flatMap(({ id, env: own }) =>
    id.startsWith("backup") ? [] : (own["COVEY_CHECK"] ?? "restic"),
  );
const running = (check?: string) =>
  rules
    .uses()
    .find((one) => /^(restore|seed)-/.test(one.job ?? "") && one.env["COVEY_CHECK"] === check);

describe("a drill", () => {
  it.each([1, 3])(
    "with %d members follows the first backup, and touches no task",
    async (members) => {
      await deploy({ members, backup: drilled });
      const before = instances();
      await backUp();
      await cluster.until("the drill", () => view().lastRestore !== undefined, 2 * minutes);
      await cluster.settled();
      expect([steps(), instances(), causes()]).toEqual([["restic", "system", "own"], before, []]);
      expect(view().lastRestore).toMatchObject({ isDrill: true, isChecked: true });
      expect(view().lastRestore?.tookMs).toBeGreaterThan(6000);
      expect(cluster.member("data").oldCopies).toEqual([]);
      await cluster.pass(21 * minutes);
      expect(steps()).toHaveLength(6);
    },
  );

  it.each(["R//PT600S", "R/2020-01-01T00:00:00Z/PT10M"])(
    "runs once in each period of the schedule '%s'",
    async (schedule) => {
      await deploy({ backup: { ...backup, drill: { schedule } } }, { env: {} });
      await backUp();
      await cluster.pass(25 * minutes);
      expect([3, 4]).toContain(steps().length);
    },
  );

  it("runs only on request for a program that declares none", async () => {
    await deploy({}, { env: {} });
    await expect(drill()).rejects.toThrow("has no backup yet: run 'covey run backup-data' first");
    await backUp();
    await cluster.pass(2 * minutes);
    expect([steps(), view().drill]).toEqual([[], undefined]);
    await drill();
    expect([steps(), view().lastRestore?.isChecked]).toEqual([["restic"], undefined]);
  });

  it("keeps its copy off the nodes that the service may not use", async () => {
    const [value = ""] = world.machines.keys();
    const constraints = [{ attribute: "node", operator: "CLUSTER", value }] as const;
    await deploy({ backup: { ...backup, repository: "s3:example.org/backups" } }, { constraints });
    await backUp();
    await drill();
    const attempts = cluster.jobs.job("restore-data").lastEnded?.attempts;
    expect(attempts?.map(({ node }) => node)).toEqual([value]);
  });

  it("checks in the service's container, without anything that reaches production", async () => {
    await cluster.declare("log");
    const volumes = ["data", "log"].map((volume) => ({ volume, target: `/${volume}` }));
    const container = { user: "7", volumes: [{ source: "/srv", target: "/srv", readOnly: false }] };
    const memory = { memMiB: 300, memLimitMiB: 400 };
    await deploy({ backup: drilled }, { volumes, container, network: "host", ...memory });
    await backUp();
    await drill();
    const [system, own] = started.slice(-2);
    expect(system).toMatchObject({ command: ["--all"], memMiB: 256, memLimitMiB: 400 });
    expect(own).toMatchObject({
      image: world.store.state.services["db"]?.image,
      command: ["a b"],
      network: "bridge",
      container: { entrypoint: ["query"], user: "7", network: "none" },
      volumes: [{ volume: "data", target: "/data" }],
      labels: { "covey.yields": "0" },
    });
    expect(own?.container?.volumes).toBeUndefined();
  });

  it.each(["system", "own"])(
    "that the %s check fails is a problem until one passes",
    async (check) => {
      await deploy({ backup: drilled });
      rules.failingChecks.add(check);
      await backUp();
      await drill();
      expect([causes(), view().lastRestore, steps().at(-1)]).toEqual([
        ["drill-fails"],
        undefined,
        check,
      ]);
      expect(view().drill?.failure).toMatch(
        /failed on the restored copy .*'covey logs restore-data\/\w+-/,
      );
      expect(cluster.member("data")).toMatchObject({ state: "claimed", givenUp: undefined });
      rules.failingChecks.clear();
      await drill();
      expect([causes(), cluster.jobs.job("restore-data").problem]).toEqual([[], undefined]);
    },
  );

  it("that has failed keeps its record, is in the activity, and gives way to a new one", async () => {
    await deploy({});
    rules.failingChecks.add("system");
    await backUp();
    await drill();
    const failed = cluster.jobs.job("restore-data").lastEnded;
    await expect(
      world.settled(cluster.jobs.retryRun("restore-data", failed?.id ?? "")),
    ).rejects.toThrow("begin another drill by 'covey volumes drill data'");
    rules.failingChecks.clear();
    await drill();
    await drill();
    expect(await world.settled(cluster.jobs.run("restore-data", failed?.id ?? ""))).toEqual(failed);
    const texts = world
      .masterControl()
      .activity()
      .map(({ text }) => text);
    expect(texts.filter((text) => text.startsWith("a drill"))).toEqual([
      "a drill of volume 'data' passed again",
      "a drill of volume 'data' failed",
    ]);
  });

  it("that has failed is repeated with the first backup that is an hour newer", async () => {
    await deploy({ backup: { ...backup, drill: { schedule: "R//P7D" } } });
    rules.failingChecks.add("system");
    await backUp();
    await cluster.until("the failure", () => causes().length > 0, 2 * minutes);
    rules.failingChecks.clear();
    await backUp();
    await cluster.pass(60 * minutes);
    expect([causes(), steps().length]).toEqual([["drill-fails"], 2]);
    await backUp();
    await cluster.until("the problem's end", () => causes().length === 0, 2 * minutes);
  });

  it("on request is forgotten once the restore that has ended it succeeds", async () => {
    await deploy({});
    await backUp();
    await cluster.act("data", { action: "drill" });
    await cluster.act("data", { action: "restore-backup", id: "latest" });
    expect(view().drill?.postponed).toContain("given up for a restore");
    await cluster.settled();
    expect(view().drill?.postponed).toBeUndefined();
  });

  it("lets a backup run, which then prunes nothing", async () => {
    await deploy({ backup: drilled });
    await backUp();
    await cluster.until("the drill", () => running() !== undefined, minutes);
    expect((await backUp())?.state).toBe("succeeded");
    await cluster.settled();
    await backUp();
    const backups = started.filter(({ id }) => id.startsWith("backup"));
    expect(backups.map((one) => one.env["COVEY_NO_PRUNE"])).toEqual([undefined, "1", undefined]);
  });

  it("gives its copy to a restore, for which there would be no other room", async () => {
    const [first] = world.masterControl().supplyOf("volumes").nodes;
    await deploy({
      backup: drilled,
      sizeMiB: Math.floor((first?.portions[0]?.diskMiB ?? 0) * 0.4),
    });
    await backUp();
    await cluster.until("the check", () => running("system") !== undefined, minutes);
    await cluster.act("data", { action: "restore-backup", id: "latest" });
    await cluster.settled();
    expect(view().lastRestore?.isDrill).toBeUndefined();
    expect([view().drill?.failure, cluster.member("data").oldCopies.length]).toEqual([
      undefined,
      1,
    ]);
    const runs = await world.settled(cluster.jobs.runs("restore-data"));
    expect(runs.map(({ state }) => state).sort()).toEqual(["stopped", "succeeded", "succeeded"]);
  });

  it("gives way to a move, and is tried again", async () => {
    await deploy({ backup: drilled });
    await backUp();
    await cluster.until("the drill", () => running() !== undefined, minutes);
    await cluster.act("data", { action: "move" });
    await cluster.settled();
    expect([view().drill?.postponed, causes()]).toEqual(["its drill was given up for a move", []]);
    expect(cluster.jobs.job("restore-data").failures).toBe(0);
    await cluster.until("the next drill", () => view().lastRestore !== undefined, 12 * minutes);
  });

  it("without spare capacity preempts nothing, becomes overdue, and passes when there is some", async () => {
    await deploy({ backup: drilled });
    await backUp();
    const { node = "" } = cluster.member("data");
    const home = world
      .masterControl()
      .supplyOf("volumes")
      .nodes.find((one) => one.node === node);
    const memMiB = (home?.portions[0]?.memMiB ?? 0) - 10;
    const constraints = [{ attribute: "node", operator: "CLUSTER", value: node }] as const;
    await world.put(serviceSpec("large", { instances: 1, memMiB, constraints }));
    await cluster.pass(65 * minutes);
    expect([causes(), steps()]).toEqual([["drill-overdue"], []]);
    await world.settled(world.services().deleteService("large"));
    const tries = await world.settled(cluster.jobs.runs("restore-data"));
    expect(tries.map(({ state }) => state)).toEqual(Array(4).fill("stopped"));
    await drill();
    expect([causes(), view().lastRestore?.isDrill]).toEqual([[], true]);
  });

  it("fails without a download if its check could never run", async () => {
    await deploy({}, { env: { COVEY_CHECK_COPY: "open --all" } });
    await backUp();
    await drill();
    expect([view().drill?.failure, steps()]).toEqual([expect.stringContaining("no JSON list"), []]);
  });

  it("goes on after a change of master", async () => {
    await deploy({ backup: drilled });
    await backUp();
    await cluster.until("the check", () => running("system") !== undefined, minutes);
    const master = world.master() ?? "";
    world.killAgent(master);
    await cluster.pass(1000);
    world.startAgent(master);
    await cluster.until("the drill", () => view().lastRestore !== undefined, 12 * minutes);
    expect(causes()).toEqual([]);
  });
});

describe.each([1, 3])("a restore to a time with %d members", (members) => {
  const logged = { ...backup, pointInTime: true };

  it("switches after the replay, and then takes a backup", async () => {
    await deploy({ members, backup: logged });
    rules.backups.set("data", 5000);
    await cluster.act("data", toTime);
    await cluster.until("the backup", () => view().lastBackupMs !== undefined, 2 * minutes);
    expect([steps(), cluster.member("data").oldCopies.length]).toEqual([["restic", "system"], 1]);
    expect(started[1]?.env).toMatchObject({ COVEY_RESTORE_TIME: "2027-01-05T14:03:00.25Z" });
    expect(started[1]?.labels["covey.yields"]).toBeUndefined();
  });

  it("backs up only the last of several in quick succession", async () => {
    await deploy({ members, backup: logged });
    rules.backups.set("data", 5000);
    const runs = () => world.settled(cluster.jobs.runs("backup-data"));
    for (const count of [1, 2, 3]) {
      await cluster.act("data", toTime);
      await cluster.until("the switch", () => cluster.member("data").oldCopies.length === count);
    }
    await cluster.pass(5 * minutes);
    const states = (await runs()).map(({ state }) => state);
    expect([states.sort(), causes()]).toEqual([["stopped", "stopped", "succeeded"], []]);
  });

  it("backs up under the same host name, so that restic removes the lock of a killed backup", async () => {
    await deploy({ members, backup: logged });
    await backUp();
    await cluster.act("data", toTime);
    await cluster.pass(2 * minutes);
    const [first, ...later] = started
      .filter(({ id }) => id.startsWith("backup"))
      .map(({ container }) => container?.hostname ?? "");
    expect([first, later]).toEqual([expect.stringMatching(/^covey-\w+$/), [first]]);
  });

  it.each(["fails", "is killed"])("touches no task if the replay %s", async (how) => {
    await deploy({ members, backup: logged });
    const before = instances();
    rules.backups.set("data", 5000);
    if (how === "fails") rules.failingChecks.add("system");
    await cluster.act("data", toTime);
    await cluster.until("the replay", () => running("system") !== undefined);
    const { machine, task = "" } = running("system") ?? {};
    if (how === "is killed") machine?.engine.exit(task, { exitCode: 137 });
    await cluster.settled();
    expect(cluster.member("data").givenUp).toMatch(
      /^the replay up to .* failed on the restored copy/,
    );
    expect([instances(), cluster.member("data").oldCopies]).toEqual([before, []]);
  });

  it("starts a new volume only after the replay, which is tried again from the beginning", async () => {
    rules.backups.set("data", 5000);
    rules.failingChecks.add("system");
    await cluster.declare("data", { members, restoreFrom: { ...backup, time: toTime.time } });
    await world.put(mounting("db", ["data"], { instances: members, env }));
    await cluster.pass(30_000);
    expect([instances(), causes()]).toEqual([[], ["stuck"]]);
    rules.failingChecks.clear();
    await cluster.settled();
    expect(steps()).toEqual(["restic", "system", "restic", "system"]);
  });
});

it("a new volume whose time no backup covers names the volume that has the backups", async () => {
  await deploy({});
  await cluster.declare("copy", { restoreFrom: { ...backup, volume: "data", time: toTime.time } });
  await world.put(mounting("staging", ["copy"], { instances: 1, env }));
  await cluster.until("the seed", () => running() !== undefined);
  const { machine, task = "" } = running() ?? {};
  machine?.engine.exit(task, { exitCode: 79 });
  await cluster.pass(5000);
  expect(cluster.member("copy").problem).toContain("'covey volumes backups data' lists");
});

it("a restore to a time is given up if the service cannot replay", async () => {
  await deploy({}, { env: {} });
  rules.backups.set("data", 5000);
  await cluster.act("data", toTime);
  await cluster.settled();
  expect(cluster.member("data").givenUp).toContain("'db' cannot replay a log");
});

describe("a backup whose archive does not continue the last one", () => {
  /** Ends each container on these nodes as backup.sh does for a gap. */
  function lacksLog(nodes: readonly string[]): void {
    const look = (): void => {
      for (const { machine, task, env: own } of rules.uses())
        if (nodes.includes(machine.name) && own["COVEY_LOG"] === "whole")
          machine.engine.exit(task, { exitCode: 80 });
      world.clock.after(500, look);
    };
    look();
  }

  it("comes from another member", async () => {
    await deploy({ members: 3, backup: { ...backup, pointInTime: true } });
    lacksLog([0, 1].map((number) => cluster.member("data", number).node ?? ""));
    expect((await backUp())?.attempts.at(-1)?.node).toBe(cluster.member("data", 2).node);
    expect(causes()).toEqual([]);
  });

  it.each([1, 3])("is stored with a problem if all %d members have a gap", async (members) => {
    await deploy({ members, backup: { ...backup, pointInTime: true } });
    const nodes = [...world.names];
    lacksLog(nodes);
    expect([(await backUp())?.attempts.length, causes()]).toEqual([members + 1, ["log-gap"]]);
    nodes.length = 0;
    await backUp();
    expect(causes()).toEqual([]);
  });
});

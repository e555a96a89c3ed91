/** The promise to survive a server, and the lines that mend it, on a simulated cluster of three. */
import type { Effect } from "../../src/contract/what-if";
import { plannedChangesFields, type PlannedChangesInput } from "../../src/contract/what-if";
import { readStored } from "../../src/model/definition/read";
import type { ServiceSpec } from "../../src/model/service";
import { serviceSpec } from "../samples/specs";
import type { ClusterOptions } from "./cluster-world";
import { mounting, VolumeCluster } from "./volume-cluster";
import { whatIfOf } from "./what-if-cluster";

let cluster: VolumeCluster;

async function start(nodes = 3, more: Partial<ClusterOptions> = {}): Promise<void> {
  cluster = await new VolumeCluster("promise", nodes, { unchecked: true, ...more }).start();
}

async function deploy(...specs: ServiceSpec[]): Promise<void> {
  for (const spec of specs) await cluster.world.put(spec);
  await cluster.settled();
}

const judge = (changes: PlannedChangesInput = {}) =>
  cluster.world.settled(whatIfOf(cluster).judgeSurvival(readStored(plannedChangesFields, changes)));
const breaches = async (changes?: PlannedChangesInput) =>
  (await judge(changes)).breaches.map(({ kind, name }) => `${kind} ${name}`);
const problems = () => whatIfOf(cluster).problems();

async function effectsOn(name: string, kind = "service"): Promise<Effect[]> {
  const { scenarios } = await cluster.world.settled(whatIfOf(cluster).whatIf());
  return scenarios.flatMap(({ effects }) =>
    effects.filter((one) => one.name === name && one.kind === kind),
  );
}

/** Three of these fill the nodes too much for a second on any. */
const large = serviceSpec("large", { instances: 3, memMiB: 600 });
const uses = (name: string) => ({ env: { PEER: `${name}.service.consul` } });

describe("a cluster of three", () => {
  beforeEach(() => start());

  it("keeps the promise on defaults with a database, a migration and uploads", async () => {
    await cluster.declare("db", { members: 3 });
    await cluster.declare("uploads", { access: "shared" });
    await cluster.putJob({ name: "migrate", image: "web:1", ...uses("db") });
    await deploy(
      serviceSpec("front", { everywhere: true }),
      mounting("db", ["db"], { instances: 3 }),
      mounting("web", ["uploads"], { instances: 3, ...uses("db") }),
      serviceSpec("api", { instances: 2 }),
    );
    const afterCommand = (name: string): unknown =>
      expect.objectContaining({ name, recovery: "covey forget n1" });
    expect(await judge()).toEqual({ breaches: [], waiting: ["uploads", "web"].map(afterCommand) });
    await cluster.pass(120_000);
    expect(problems()).toEqual([]);
    expect((await effectsOn("api")).map(({ outcome }) => outcome)).toEqual([
      "stays-up",
      "stays-up",
    ]);
    const home = cluster.member("uploads").node ?? "";
    expect(await effectsOn("web")).toContainEqual(
      expect.objectContaining({
        outcome: "down",
        recovery: `covey forget ${home}`,
        loss: { kind: "since-standby", ageMs: 60_000 },
        cause: { kind: "volume", name: "uploads" },
      }),
    );
  });

  it("changes nothing by a question", async () => {
    await deploy(large);
    const [before, tasks] = [cluster.world.store.state, cluster.world.masterControl().tasks()];
    const first = await effectsOn("large");
    await judge({ removed: { services: ["large"] } });
    expect(await effectsOn("large")).toEqual(first);
    expect(cluster.world.store.state).toBe(before);
    expect(cluster.world.masterControl().tasks()).toEqual(tasks);
  });

  it("has a problem while it is too full, unless the service or the cluster is excused", async () => {
    const stands = (is: boolean) =>
      cluster.until(`a problem: ${is}`, () => problems().length === Number(is), 90_000);
    await deploy(large);
    await stands(true);
    expect(problems()[0]?.message).toBe(
      "service 'large' would not survive the death of n1 (or 2 more): 1 of 3 instances has no place: n2 is 200 MiB short. To mend it, add a node with 0.1 cpus and 600 MiB of memory. To accept it, set 'survives: false' on it",
    );
    await cluster.world.settled(whatIfOf(cluster).putSurvival(0));
    expect(problems()).toEqual([]);
    await cluster.world.settled(whatIfOf(cluster).putSurvival(undefined));
    await stands(true);
    const tasks = cluster.world.masterControl().tasks();
    await deploy({ ...large, survives: false });
    await stands(false);
    expect(cluster.world.masterControl().tasks()).toEqual(tasks);
    expect((await effectsOn("large"))[0]).toMatchObject({
      outcome: "does-not-fit",
      isExcused: true,
    });
  });

  it("raises no problem during a slow rollout, whose extra instances leave no room", async () => {
    const web = serviceSpec("web", { instances: 3, memMiB: 450 });
    await deploy(web);
    await cluster.world.put({ ...web, image: "web:2", update: { canary: 2, promote: "manual" } });
    await cluster.pass(120_000);
    expect(cluster.world.masterControl().tasks()).toHaveLength(5);
    expect([problems(), await breaches()]).toEqual([[], []]);
  });

  it("keeps its verdict while a server is off, and counts that server as dead", async () => {
    await deploy(serviceSpec("web", { instances: 3, memMiB: 300 }));
    const off = cluster.world.names.find((node) => node !== cluster.world.master()) ?? "";
    cluster.world.powerOff(off);
    await cluster.pass(120_000);
    expect([problems(), (await judge()).unjudged]).toEqual([
      [],
      `${off} takes no tasks at present`,
    ]);
    const { away, scenarios } = await cluster.world.settled(whatIfOf(cluster).whatIf());
    expect(away).toEqual([off]);
    expect(scenarios.map(({ effects }) => effects[0]?.outcome)).toEqual(["down", "down"]);
  });

  it("judges planned services, volumes, removals and voters before they exist", async () => {
    const { name, instances, memMiB } = large;
    expect(await breaches({ services: [{ name, instances, memMiB }] })).toEqual(["service large"]);
    await deploy(large);
    expect(await breaches({ services: [{ name, instances: 2, memMiB }] })).toEqual([]);
    const without = { removed: { services: [name] } };
    expect(await breaches({ ...without, voters: ["n1"] })).toEqual(["cluster master"]);
    const services = [{ name: "files", volumes: [{ volume: "data", target: "/data" }] }];
    const withVolume = (more: object) =>
      breaches({ ...without, services, volumes: [{ name: "data", sizeMiB: 100, ...more }] });
    expect(await withVolume({})).toEqual([]);
    expect(await withVolume({ standby: false })).toEqual(["volume data"]);
    expect(await withVolume({ standby: false, survives: false })).toEqual([]);
  });

  it("refuses an unknown node", async () => {
    await expect(whatIfOf(cluster).whatIf(["n9"])).rejects.toThrow("there is no node 'n9'");
  });
});

it("makes no promise with two servers", async () => {
  await start(2, { voters: 1 });
  await deploy(serviceSpec("large", { instances: 2, memMiB: 600 }));
  await cluster.pass(120_000);
  expect([problems(), await breaches()]).toEqual([[], []]);
});

it("judges the removal of a fourth node", async () => {
  await start(4);
  await deploy(large);
  expect(await breaches()).toEqual([]);
  expect(await breaches({ removed: { nodes: ["n4"] } })).toEqual(["service large"]);
});

describe("whoever follows the line", () => {
  const lineFor = async (name: string, kind = "service") =>
    (await effectsOn(name, kind)).find(({ mend }) => mend)?.mend ?? "";
  const outcomes = async (name: string, kind = "service") =>
    new Set((await effectsOn(name, kind)).map(({ outcome }) => outcome));

  /** The node with this name gets the resources that `sizes` has at its next start. */
  async function startResizable(
    nodes: number,
  ): Promise<(node: string, line: string) => Promise<void>> {
    const sizes = new Map([["n4", { cpus: 0.01, memMiB: 1 }]]);
    await start(nodes, {
      adjust: (options) => {
        const resources = { ...options.resources, ...sizes.get(options.record.name) };
        return { ...options, resources };
      },
    });
    return async (node, line) => {
      const [, cpus, memMiB] = /([\d.]+) cpus and (\d+) MiB/.exec(line) ?? [];
      const { total } =
        cluster.world
          .masterControl()
          .nodes()
          .find((one) => one.name === node) ?? {};
      sizes.set(node, {
        cpus: (total?.cpus ?? 0) + Number(cpus),
        memMiB: (total?.memMiB ?? 0) + Number(memMiB),
      });
      cluster.world.killAgent(node, "SIGTERM");
      cluster.world.startAgent(node);
      await cluster.pass(60_000);
    };
  }

  it("for a node gets room", async () => {
    const grow = await startResizable(4);
    await deploy(large, serviceSpec("other", { instances: 3, memMiB: 300 }));
    const line = await lineFor("large");
    expect(line).toMatch(/^add a node with/);
    await grow("n4", line);
    expect(await breaches()).toEqual([]);
  });

  it("for the node of a standby copy gets room there", async () => {
    const grow = await startResizable(3);
    await cluster.declare("data");
    await deploy(mounting("db", ["data"], { memMiB: 500 }));
    await deploy(serviceSpec("filler", { everywhere: true, memMiB: 450 }), {
      ...serviceSpec("more", { everywhere: true, memMiB: 300 }),
      constraints: [{ attribute: "node", operator: "UNLIKE", value: cluster.member("data").node }],
    });
    await cluster.until("the copy", () => cluster.member("data").standby?.copy !== undefined);
    const line = await lineFor("db");
    expect(await effectsOn("db")).toMatchObject([
      { outcome: "does-not-fit", loss: { kind: "since-standby" } },
    ]);
    const [, node = ""] = /^give node '(\w+)'/.exec(line) ?? [];
    await grow(node, line);
    expect(await breaches()).toEqual([]);
  });

  it("for a single instance stays up", async () => {
    await start();
    await deploy(serviceSpec("web"));
    expect(await lineFor("web")).toBe("set 'instances: 2' on service 'web'");
    await deploy(serviceSpec("web", { instances: 2 }));
    expect(await outcomes("web")).toEqual(new Set(["stays-up"]));
  });

  it("for a database's keeper does not exist", async () => {
    await start();
    await cluster.declare("data");
    await deploy(serviceSpec("keeper", { near: "data" }));
    const effects = await effectsOn("keeper");
    expect(new Set(effects.map(({ outcome }) => outcome))).toContain("pauses");
    expect(effects.flatMap(({ mend }) => mend ?? [])).toEqual([]);
  });

  it("for a constraint gets a place", async () => {
    await start();
    const constraints = [{ attribute: "rack", operator: "LIKE", value: "r1" } as const];
    await deploy(serviceSpec("web", { constraints }));
    expect(await lineFor("web")).toBe("remove the constraint 'rack LIKE r1' from service 'web'");
    await deploy(serviceSpec("web"));
    expect(await outcomes("web")).toEqual(new Set(["pauses"]));
  });

  it("for a volume without a standby copy loses a minute at most", async () => {
    await start();
    await cluster.declare("data", { standby: false });
    await deploy(mounting("db", ["data"]));
    expect(await effectsOn("db")).toMatchObject([{ loss: { kind: "everything" } }]);
    expect(await lineFor("db")).toBe("remove 'standby: false' from volume 'data'");
    await cluster.declare("data");
    await cluster.until("the copy", () => cluster.member("data").standby?.copy !== undefined);
    expect(await effectsOn("db")).toMatchObject([{ loss: { kind: "since-standby" } }]);
    expect(await breaches()).toEqual([]);
  });

  it("for a restore gets the backup's data back", async () => {
    await start();
    const backup = { repository: "/backups", password: "p", memMiB: 64 };
    await cluster.declare("data", { standby: false, backup });
    await deploy(mounting("db", ["data"]));
    await cluster.world.settled(cluster.jobs.startRun("backup-data", { args: [], env: {} }));
    await cluster.until(
      "the backup",
      () => cluster.volumes.volume("data").lastBackupMs !== undefined,
    );
    const home = cluster.member("data").node ?? "";
    expect(await effectsOn("db")).toMatchObject([
      {
        loss: { kind: "since-backup" },
        recovery: `covey forget ${home} && covey volumes restore data --backup latest`,
      },
    ]);
    cluster.world.powerOff(home);
    await cluster.pass(60_000);
    cluster.rules.givenUp.add("data");
    await cluster.world.settled(cluster.world.masterControl().forget(home));
    await cluster.act("data", { action: "restore-backup", id: "latest" });
    await cluster.until("db", () => cluster.world.services().service("db").phase === "running");
  });

  it("for one voter keeps a master", async () => {
    await start(3, { voters: 1 });
    expect(await lineFor("master", "cluster")).toBe("set 'voters: 3' on the cluster");
    await cluster.world.settled(cluster.world.masterControl().setVoters(cluster.world.names));
    await cluster.pass(120_000);
    expect(await outcomes("master", "cluster")).toEqual(new Set(["pauses"]));
  });

  it("for a Docker volume keeps its data", async () => {
    await start();
    const container = { volumes: [{ source: "files", target: "/files", readOnly: false }] };
    await deploy(serviceSpec("web", { container }));
    expect(await effectsOn("web")).toMatchObject([
      { outcome: "down", loss: { kind: "everything" } },
    ]);
    expect(await lineFor("web")).toContain("in a volume of 'addVolume'");
    await cluster.declare("files");
    await deploy(mounting("web", ["files"]));
    expect(await breaches()).toEqual([]);
  });

  it("for essential members keeps a majority", async () => {
    await start();
    await cluster.declare("db", { members: 2, essential: true });
    await deploy(mounting("db", ["db"], { instances: 2 }));
    expect(await outcomes("db", "system")).toEqual(new Set(["down"]));
    expect(await lineFor("db", "system")).toContain("three members");
    await cluster.declare("db", { members: 3 });
    await deploy(mounting("db", ["db"], { instances: 3 }));
    expect(await outcomes("db", "system")).toEqual(new Set(["pauses"]));
  });

  it("for a job's run lets it start anew", async () => {
    await start();
    const run = async (mayRepeat: boolean): Promise<string> => {
      await cluster.putJob({ name: "report", image: "report:1", mayRepeat, overlap: "replace" });
      await cluster.world.settled(cluster.jobs.startRun("report", { args: [], env: {} }));
      await cluster.pass(20_000);
      return [...(await outcomes("report", "job"))].join();
    };
    expect(await run(false)).toBe("down");
    expect(await lineFor("report", "job")).toContain("set 'mayRepeat: true'");
    expect(await run(true)).toBe("pauses");
  });
});

it("starts an exclusive service soon after the forget of a node that was the master", async () => {
  await start();
  const master = cluster.world.master() ?? "";
  const constraints = [{ attribute: "node", operator: "CLUSTER", value: master } as const];
  await deploy(serviceSpec("db", { exclusive: true, constraints }));
  await deploy(serviceSpec("db", { exclusive: true }));
  cluster.world.powerOff(master);
  await cluster.pass(300_000);
  await cluster.world.settled(cluster.world.masterControl().forget(master));
  await cluster.pass(10_000);
  expect(cluster.world.services().service("db").healthy).toBe(1);
});

import { JobsBench } from "../../../test/benches/jobs-bench";
import { member, nodeInfo } from "../../../test/samples/specs";
import { type OneOffView, serviceSchema, toServiceSpec } from "../../contract/index";
import { backupJob, backupVariable } from "../../model/backup/backup";
import { hasOwner } from "../../model/node/scope-table";
import type { TaskSpec } from "../../model/task/task";
import { networkFramework } from "../network/network";
import { servicesFramework } from "../services/services";

const hour = 3_600_000;
const migrate = {
  name: "migrate",
  image: "shop:1",
  command: ["./migrate"],
  env: { STAGE: "prod" },
  retries: 3,
};
const task = "migrate.one-off.k1";

let bench: JobsBench;
beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2", "n3");
});

async function start(key = "k1", job = "migrate"): Promise<OneOffView> {
  const request = { command: ["rails", "console"], env: { A: "1" }, tty: true, stdin: true, key };
  const view = await bench.settled(bench.jobs.startOneOff(job, request));
  await bench.pass(1000);
  return view;
}

/** Asks as a client that waits does. */
async function waitSeconds(seconds: number, key = "k1"): Promise<OneOffView> {
  for (let passed = 0; passed < seconds; passed++) {
    bench.jobs.oneOff("migrate", key);
    await bench.pass(1000);
  }
  return bench.jobs.oneOff("migrate", key);
}

function launched(id: string): TaskSpec | undefined {
  return bench.agent(bench.nodesOf(id)[0] ?? "n1").tasks.get(id)?.spec;
}

const oneOffs = (): string[] => bench.tasks().filter((id) => id.includes(".one-off."));

describe("a one-off", () => {
  it("has the job's definition with another command, and none of its ports", async () => {
    await bench.put({ ...migrate, parallel: 3, ports: [{ name: "web", containerPort: 80 }] });
    await start();
    expect(bench.tasks()).toEqual([task]);
    expect(launched(task)).toMatchObject({
      image: "shop:1",
      command: ["rails", "console"],
      env: { STAGE: "prod", A: "1", COVEY_JOB: "migrate" },
      ports: [],
    });
    expect(bench.jobs.oneOff("migrate", "k1")).toMatchObject({ task, state: "running" });
  });

  it("starts once for a request that is repeated", async () => {
    await bench.put(migrate);
    await start();
    await start();
    expect(bench.tasks()).toEqual([task]);
  });

  it.each(["TASK_FINISHED", "TASK_FAILED"] as const)(
    "that ends as %s is no run: nothing follows it, repeats it or reports it",
    async (state) => {
      await bench.put(migrate);
      await bench.put({ name: "report", image: "shop:1", after: ["migrate"] });
      await start();
      await bench.end(task, state);
      await bench.pass(hour);
      expect(bench.tasks()).toEqual([]);
      expect([await bench.runs("migrate"), await bench.runs("report")]).toEqual([[], []]);
      expect(bench.jobs.job("migrate")).toMatchObject({ failures: 0, lastSuccessMs: undefined });
      expect([...bench.jobs.troubles()]).toEqual([]);
      expect(() => bench.jobs.oneOff("migrate", "k1")).toThrow(/knows no one-off 'k1'/);
    },
  );

  it.each(["skip", "queue", "replace"] as const)(
    "and the schedule of a job with the overlap %s do not wait for each other",
    async (overlap) => {
      await bench.put({ ...migrate, schedule: "0 * * * *", overlap, timeoutMs: 2 * hour });
      await start();
      await bench.pass(hour);
      await start("k2");
      expect(await bench.runs("migrate")).toEqual(["20260101T010000Z running"]);
      await bench.pass(3 * hour);
      expect(oneOffs().sort()).toEqual([task, "migrate.one-off.k2"]);
    },
  );

  it("outlives a change of its job and of the master, and ends when its job is deleted", async () => {
    await bench.put(migrate);
    await start();
    await bench.put({ ...migrate, image: "shop:2" });
    await bench.changeMaster();
    await bench.pass(hour);
    expect(launched(task)?.image).toBe("shop:1");
    expect(await bench.runs("migrate")).toEqual([]);
    await bench.settled(bench.jobs.deleteJob("migrate"));
    await bench.pass(2000);
    expect(bench.tasks()).toEqual([]);
  });

  it("says why no node takes it, and is given up after a minute", async () => {
    await bench.put({ ...migrate, memMiB: 1_000_000 });
    await start();
    const message = expect.stringMatching(/n1: .*memory/) as string;
    expect(await waitSeconds(50)).toMatchObject({ state: "waiting", message });
    expect(await waitSeconds(15)).toMatchObject({ state: "ended", message });
  });

  describe("on a full cluster", () => {
    const { memMiB } = nodeInfo("n1").resources;
    const filler = { name: "filler", image: "x:1", parallel: 3, memMiB };

    async function fill(more: object = {}): Promise<void> {
      await bench.put(migrate);
      await bench.put({ ...filler, ...more });
      await bench.settled(bench.jobs.startRun("filler", { args: [], env: {} }));
      await bench.pass(10_000);
      expect(bench.tasks()).toHaveLength(3);
    }

    it("takes its room from work that yields", async () => {
      await fill({ yields: true, mayRepeat: true });
      await start();
      expect(await waitSeconds(20)).toMatchObject({ state: "running" });
    });

    it.each([
      ["starts when room comes while its client waits", () => waitSeconds(40), [task]],
      ["never starts after its client has left", () => bench.pass(40_000), []],
    ])("%s", async (_case, wait, started) => {
      await fill();
      await start();
      await wait();
      await bench.end(bench.tasks()[0] ?? "");
      await bench.pass(6000);
      expect(oneOffs()).toEqual(started);
    });
  });

  it("is refused for the job that gets the cluster's backup", async () => {
    await bench.put({ name: backupJob, image: "restic:1", env: { [backupVariable]: "1" } });
    await expect(start("k1", backupJob)).rejects.toThrow(
      /keeps job 'covey-backup' for its own work/,
    );
  });

  it("is refused for a job that does not exist", async () => {
    await expect(start()).rejects.toThrow(/there is no job 'migrate': 'covey jobs' lists/);
  });
});

describe("a one-off of a service", () => {
  const own = "prod-web.one-off.k1";
  const services = () => bench.control.commandsOf(servicesFramework);

  async function put(more: object = {}): Promise<void> {
    const given = { name: "prod-web", scope: "prod", image: "shop:1", instances: 0, ...more };
    const spec = toServiceSpec(serviceSchema.parse(given), (_, value) => `digest of ${value}`);
    await bench.settled(services().putService(spec), 1000);
  }

  async function startOf(name = "prod-web"): Promise<void> {
    const request = { command: ["sh"], env: { A: "1" }, tty: true, stdin: true, key: "k1" };
    await bench.settled(bench.jobs.startServiceOneOff(name, request));
    await bench.pass(1000);
  }

  it("has the service's container and constraints, and is no instance", async () => {
    bench.agent("n3").attributes = { rack: "r3" };
    await bench.changeMaster();
    await put({
      ...{ env: { STAGE: "prod" }, nodeEnv: { RACK: "rack" }, memMiB: 300, tags: ["a"] },
      provision: { secrets: { key: "hunter2" } },
      ports: [{ name: "web", containerPort: 80 }],
      health: { kind: "tcp", port: "web" },
      constraints: [{ attribute: "node", operator: "CLUSTER", value: "n3" }],
    });
    await startOf();
    expect(bench.nodesOf(own)).toEqual(["n3"]);
    const spec = launched(own);
    expect(spec).toMatchObject({ image: "shop:1", command: ["sh"], memMiB: 300, ports: [] });
    expect(spec?.env).toEqual({ STAGE: "prod", RACK: "r3", A: "1" });
    expect(JSON.stringify(spec?.provision)).toContain("hunter2");
    const { health, readiness, catalogName, labels } = spec ?? {};
    expect([health ?? readiness ?? catalogName ?? labels?.["covey.service"]]).toEqual([undefined]);
  });

  it("outlives a change of its service and of the master, and ends with its service", async () => {
    await put();
    await startOf();
    await put({ image: "shop:2" });
    await bench.changeMaster();
    await bench.pass(hour);
    expect(launched(own)?.image).toBe("shop:1");
    await bench.settled(services().deleteService("prod-web"));
    await bench.pass(2000);
    expect(oneOffs()).toEqual([]);
  });

  it.each([
    ["the only scope", "prod"],
    ["one of several scopes", "staging"],
  ])("is in its service's scope, which is %s", async (_case, scope) => {
    await put();
    await put({ name: `${scope}-api`, scope });
    await bench.pass(hour);
    const tableOf = async (node: string) =>
      (await bench.settled(bench.control.commandsOf(networkFramework).scopes(node, {}))).news
        ?.table;
    await tableOf("n1");
    await startOf();
    const table = await tableOf(bench.nodesOf(own)[0] ?? "");
    expect(table && hasOwner(table, "jobs/prod-web")).toBe(true);
    const owners = table?.kind === "several" ? table.scopes.map((one) => one.owners) : [];
    expect(owners).toEqual(scope === "prod" ? [] : [["jobs/prod-web", "services/prod-web"]]);
  });

  it("waits for the upgrade of an agent that would not guard its secrets", async () => {
    await put();
    const old = member("n3");
    bench.members.set("n3", { ...old, record: { ...old.record, version: "0.5.0" } });
    await expect(startOf()).rejects.toThrow("upgrade first the agents of n3 (0.5.0)");
  });

  it("is refused for a missing service, and for one that has a job's name", async () => {
    await expect(startOf("constructor")).rejects.toThrow("there is no service 'constructor'");
    await put();
    await bench.put({ name: "prod-web", image: "x:1" });
    await expect(startOf()).rejects.toThrow("a job has the name of service 'prod-web'");
  });
});

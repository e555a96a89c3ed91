import { WatchBench } from "../../../../test/benches/marathon-watch-bench";
import { nodeInfo, serviceSpec } from "../../../../test/samples/specs";
import type { MarathonEvent } from "./events/event";
import { eventLimits } from "./events/streams";

let bench: WatchBench;

beforeEach(async () => {
  bench = await WatchBench.start();
});

const tooLarge = { mem: 10_000_000 };
const unique = { constraints: [["hostname", "UNIQUE"]] };

describe("tasks", () => {
  it("have Marathon's fields and no others", async () => {
    const { version } = await bench.put("/shop/web", { instances: 1 });
    const [task] = await bench.tasks();
    const host = nodeInfo(task?.slaveId ?? "").address;
    const id = bench.cluster.tasks()[0];
    const time: unknown = expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:]{8}\.\d{3}Z$/);
    expect(task).toEqual({
      id,
      appId: "/shop/web",
      host,
      slaveId: bench.cluster.nodesOf(id ?? "")[0],
      state: "TASK_RUNNING",
      ports: [expect.any(Number)],
      servicePorts: [10_500],
      ipAddresses: [{ ipAddress: host, protocol: "IPv4" }],
      stagedAt: time,
      startedAt: time,
      version,
      healthCheckResults: [{ alive: true, taskId: id, instanceId: id, lastSuccess: time }],
    });
    expect(await bench.tasks("GET tasks?status=staging")).toEqual([]);
    expect(await bench.tasks("GET apps/shop/*/tasks?status=running")).toEqual([task]);
    expect(await bench.ask("GET tasks", undefined, { accept: "text/plain" })).toBe(
      `shop_web\t10500\t${host}:${task?.ports[0]}\t\n`,
    );
  });

  it("count as killing from the order on, so that load balancers drop them first", async () => {
    await bench.put("/web");
    bench.deafen();
    const [victim] = await bench.tasks();
    await bench.ask(`DELETE apps/web/tasks/${victim?.id}`);
    expect((await bench.tasks()).map(({ state }) => state)).toEqual([
      "TASK_KILLING",
      "TASK_RUNNING",
    ]);
    expect(await bench.ask("GET apps/web")).toMatchObject({ app: { tasksRunning: 1 } });
  });

  it.each(["/web", "/shop/front/web", "/1.shop/web.v2"])(
    "of %s are killed by clients that derive the app from the task's id",
    async (id) => {
      await bench.put(id);
      await bench.put("/other", { portDefinitions: [{ port: 0 }] });
      const [one = "", two = ""] = (await bench.tasks(`GET apps${id}/tasks`)).map(
        (task) => task.id,
      );
      await expect(bench.ask(`DELETE apps/other/tasks/${one}`)).rejects.toMatchObject({
        status: 404,
      });
      const request = `DELETE apps/${one.slice(0, one.lastIndexOf("."))}/tasks/${one}`;
      expect(await bench.ask(request)).toMatchObject({ task: { id: one, appId: id } });
      await bench.cluster.pass(10_000);
      await bench.ask(`DELETE apps/${two.slice(0, two.indexOf("."))}/tasks/${two}?scale=true`);
      await bench.cluster.pass(10_000);
      expect(await bench.tasks(`GET apps${id}/tasks`)).toHaveLength(1);
      await expect(bench.ask(request)).rejects.toMatchObject({ status: 404 });
    },
  );

  it.each([0, 1, 2])("a kill with scale ends the named task (%i) and no other", async (index) => {
    await bench.put("/web", { instances: 3 });
    const ids = bench.cluster.tasks();
    const answer = await bench.ask("POST tasks/delete?scale=True", { ids: [ids[index]] });
    expect(Object.keys(answer as object).sort()).toEqual(["deploymentId", "version"]);
    await bench.cluster.pass(1000);
    expect(bench.cluster.tasks()).toEqual(ids.filter((_id, at) => at !== index));
  });

  it("a kill by host replaces only the tasks there", async () => {
    await bench.put("/web", unique);
    const [victim, other] = await bench.tasks();
    expect(await bench.tasks(`DELETE apps/web/tasks?host=${victim?.host}`)).toMatchObject([
      { id: victim?.id },
    ]);
    await bench.cluster.pass(10_000);
    expect(bench.cluster.tasks()).toHaveLength(2);
    expect(bench.cluster.tasks()).toContain(other?.id);
    expect(bench.cluster.tasks()).not.toContain(victim?.id);
  });

  it("a deployment locks a kill with scale, which then kills nothing, but not a plain kill", async () => {
    const { deploymentId: id } = await bench.put("/web", { ...unique, instances: 5 });
    const ids = bench.cluster.tasks();
    await expect(bench.ask("DELETE apps/web/tasks?scale=true")).rejects.toMatchObject({
      status: 409,
      body: { deployments: [{ id }] },
    });
    await bench.cluster.pass(1000);
    expect(bench.cluster.tasks()).toEqual(ids);
    await bench.ask(`DELETE apps/web/tasks/${ids[0]}`);
    await bench.cluster.pass(1000);
    expect(bench.cluster.tasks()).not.toContain(ids[0]);
  });

  it.each([
    ["DELETE apps/web/tasks/none", undefined, 404],
    ["GET apps/none/tasks", undefined, 404],
    ["DELETE apps/web/tasks?scale=true&wipe=true", undefined, 400],
    ["POST tasks/delete", { ids: "all" }, 400],
    ["DELETE deployments/none", undefined, 404],
  ])("%s is refused", async (request, body, status) => {
    await bench.put("/web");
    await expect(bench.ask(request, body)).rejects.toMatchObject({ status });
  });
});

describe("a deployment", () => {
  it("that fails stays listed with its id, under the next master too, until it is rolled back", async () => {
    await bench.put("/web");
    const { deploymentId: id } = await bench.put("/web", tooLarge);
    await bench.cluster.pass(600_000);
    await bench.changeMaster();
    const action = { action: "RestartApplication", app: "/web" };
    expect(await bench.ask("GET deployments")).toMatchObject([
      { id, affectedApps: ["/web"], steps: [{ actions: [action] }], currentActions: [action] },
    ]);
    await bench.ask(`DELETE deployments/${id}`);
    await bench.cluster.pass(10_000);
    expect(await bench.ask("GET deployments")).toEqual([]);
    expect(await bench.ask("GET apps/web")).toMatchObject({ app: { mem: 16, tasksHealthy: 2 } });
  });

  it("that is cancelled leaves the definition and unlocks the app", async () => {
    const { deploymentId } = await bench.put("/web", tooLarge);
    await bench.ask(`DELETE deployments/${deploymentId}?force=true`);
    await bench.changeMaster();
    expect(await bench.ask("GET apps/web")).toMatchObject({
      app: { ...tooLarge, deployments: [] },
    });
    await bench.put("/web");
  });

  it("does not come back when tasks fail later, but the queue and the last failure tell", async () => {
    await bench.put("/web", { instances: 1 });
    let taskId = "";
    for (let round = 0; round < 2; round++) {
      [taskId = ""] = bench.cluster.tasks();
      await bench.cluster.end(taskId, "TASK_FAILED", "exit code 9");
    }
    const lastTaskFailure = { taskId, state: "TASK_FAILED", message: "exit code 9" };
    expect(await bench.ask("GET apps/web")).toMatchObject({
      app: { deployments: [], lastTaskFailure },
    });
    expect(await bench.ask("GET queue")).toMatchObject({
      queue: [{ app: { id: "/web" }, count: 1, delay: { timeLeftSeconds: 1, overdue: false } }],
    });
    await bench.ask("DELETE queue/web/delay");
    await bench.cluster.pass(100);
    expect(await bench.ask("GET queue")).toEqual({ queue: [] });
  });

  it("of a deletion lasts until the tasks have ended, and cannot be rolled back", async () => {
    await bench.put("/shop/web");
    bench.deafen();
    const { deploymentId: id } = (await bench.ask("DELETE apps/shop/web")) as {
      deploymentId: string;
    };
    expect(await bench.ask("GET deployments")).toMatchObject([
      { id, currentActions: [{ action: "StopApplication", app: "/shop/web" }] },
    ]);
    await expect(bench.ask(`DELETE deployments/${id}`)).rejects.toThrow(/post the app again/);
    for (const task of bench.cluster.tasks()) await bench.cluster.end(task, "TASK_KILLED");
    expect(await bench.ask("GET deployments")).toEqual([]);
  });

  it("of a group is one, and lasts until its last app is ready", async () => {
    const apps = [bench.app("a"), bench.app("b", { ...tooLarge, portDefinitions: [{ port: 0 }] })];
    await bench.ask("POST groups", { id: "/shop", apps });
    await bench.cluster.pass(1000);
    expect(await bench.ask("GET deployments")).toMatchObject([
      { affectedApps: ["/shop/a", "/shop/b"], currentActions: [{ app: "/shop/b" }] },
    ]);
  });
});

it("the queue says for each node why it was not used", async () => {
  await bench.put("/web", { ...unique, instances: 5 });
  const offer = { reason: ["UnfulfilledConstraint"] };
  const summary: unknown = expect.arrayContaining([
    { reason: "UnfulfilledConstraint", declined: 2, processed: 2 },
    { reason: "InsufficientCpus", declined: 0, processed: 0 },
  ]);
  expect(await bench.ask("GET queue?embed=lastUnusedOffers")).toMatchObject({
    queue: [
      {
        count: 3,
        lastUnusedOffers: [offer, offer],
        processedOffersSummary: { rejectSummaryLastOffers: summary },
      },
    ],
  });
});

describe("the events", () => {
  const ends = "event_type=deployment_success&event_type=deployment_failed";
  const typesOf = (events: MarathonEvent[]): string[] => events.map(({ eventType }) => eventType);

  it("tell an app's life in order", async () => {
    const reader = await bench.listen();
    await bench.put("/web", { instances: 1 });
    await bench.ask("DELETE apps/web");
    expect(typesOf(await reader.take())).toEqual([
      "event_stream_attached",
      "api_post_event",
      "deployment_info",
      "add_health_check_event",
      "status_update_event",
      "health_status_changed_event",
      "deployment_step_success",
      "deployment_success",
      "deployment_info",
      "remove_health_check_event",
      "status_update_event",
      "app_terminated_event",
      "deployment_step_success",
      "deployment_success",
    ]);
  });

  it("call a deployment failed if it is forced aside or cancelled, and not if the next follows at once", async () => {
    const reader = await bench.listen(ends);
    const put = async (more: object): Promise<string> => {
      const answer = await bench.ask("PUT apps/web?force=true", bench.app("/web", more));
      await bench.cluster.pass(20);
      return (answer as { deploymentId: string }).deploymentId;
    };
    const ids = [await put({}), await put(tooLarge), await put({ ...tooLarge, instances: 3 })];
    await bench.ask(`DELETE deployments/${ids[2]}?force=true`);
    const outcomes = new Map((await reader.take()).map((one) => [one["id"], one.eventType]));
    expect(ids.map((id) => outcomes.get(id))).toEqual([
      "deployment_success",
      "deployment_failed",
      "deployment_failed",
    ]);
  });

  it("call a deploy by Terraform failed if Covey rolls it back", async () => {
    const deploy = (cpus: number) =>
      bench.cluster.settled(bench.services.putService(serviceSpec("web", { cpus })));
    await deploy(0.1);
    await bench.cluster.pass(20_000);
    const reader = await bench.listen(ends);
    await deploy(1000);
    await bench.cluster.pass(90_000);
    expect(await reader.take()).toMatchObject([{ eventType: "deployment_failed" }]);
  });

  it("begin with a task's status, and repeat recent successes only after a change of master", async () => {
    const { deploymentId: id } = await bench.put("/web");
    await bench.changeMaster();
    const filter = `${ends}&event_type=status_update_event`;
    const status = { eventType: "status_update_event", appId: "/web" };
    expect(await (await bench.listen(filter)).take()).toMatchObject([status]);
    expect(await (await bench.listen(`${filter}&resumed=true`)).take()).toMatchObject([
      status,
      { eventType: "deployment_success", id },
    ]);
  });

  it("are refused without the right to read services, and end with that right", async () => {
    const stranger = bench.masterFor({ read: ["jobs"] });
    await expect(bench.listen("", { master: stranger })).rejects.toThrow(/may not see services/);
    const read = ["services"];
    const reader = await bench.listen("", { master: bench.masterFor({ read }) });
    read.pop();
    await bench.put("/web");
    expect(await reader.take()).toMatchObject([
      { eventType: "event_stream_attached" },
      { eventType: "broken" },
    ]);
  });

  it("end for a reader that falls too far behind, while a reader that keeps up gets them all", async () => {
    const limits: { changes: number } = eventLimits;
    const limit = jest.replaceProperty(limits, "changes", 5);
    let wake = (): void => undefined;
    const asleep = new Promise<void>((resolve) => (wake = resolve));
    const slow = await bench.listen("", {}, () => asleep);
    const quick = await bench.listen(ends);
    for (let count = 0; count < 8; count++)
      await bench.ask("PUT apps/web", bench.app("/web", { instances: 0, cpus: count + 1 }));
    wake();
    expect(typesOf(await slow.take())).toEqual(["event_stream_attached", "end"]);
    expect(typesOf(await quick.take())).toEqual(Array(8).fill("deployment_success"));
    limit.restore();
  });

  it("refuse a reader too many, and cost nothing when the last has left", async () => {
    const readers = [];
    for (let count = 0; count < 64; count++) readers.push(await bench.listen());
    await expect(bench.listen()).rejects.toThrow(/64 clients read the events already/);
    for (const reader of readers) reader.leave();
    await bench.cluster.pass(1000);
    const master = bench.cluster.control;
    const revision = jest.fn(() => master.revision());
    const last = await bench.listen("", { master: { ...master, revision } });
    expect(revision).toHaveBeenCalled();
    last.leave();
    revision.mockClear();
    await bench.put("/web");
    expect(revision).not.toHaveBeenCalled();
  });
});

import { dockerTask, scalar, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import { sparkInfo, type MesosClient } from "../../../../test/benches/mesos-client";
import type { MesosCall, TaskInfo } from "../messages";

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.20");
});
afterEach(() => bench.close());

const states = (client: MesosClient, count: number): Promise<string[]> =>
  bench.until(`${count} updates`, () => {
    const seen = client.states();
    return seen.length >= count ? seen : undefined;
  });

function launch(client: MesosClient, tasks: readonly TaskInfo[], offer = 0): MesosCall {
  const id = bench.offers(client)[offer]?.id ?? { value: "none" };
  const operations = [{ type: "LAUNCH", launch: { task_infos: tasks } }];
  return { type: "ACCEPT", accept: { offer_ids: [id], operations } };
}

const nodeOf = (client: MesosClient, offer = 0): string =>
  bench.offers(client)[offer]?.agent_id.value ?? "";

describe.each(["application/json", "application/x-protobuf"] as const)(
  "a framework that speaks %s",
  (type) => {
    /**
     * @mesos call SUBSCRIBE differs
     * @mesos call ACKNOWLEDGE works
     * @mesos call KILL differs
     * @mesos call TEARDOWN differs: answered after it is stored
     * @mesos event SUBSCRIBED differs: `master_info.id` is NODE-TERM; `master_info` has no `domain`
     *   and no `capabilities`
     * @mesos event OFFERS differs: `agent_id` is the node's name, `hostname` its address; no
     *   `executor_ids`
     */
    it("subscribes, is offered the nodes, launches, acknowledges, kills and tears down", async () => {
      const client = await bench.subscribed(sparkInfo, type);
      const [subscribed] = client.of("SUBSCRIBED");
      expect(subscribed?.subscribed).toMatchObject({
        framework_id: { value: "f1-1" },
        heartbeat_interval_seconds: 5,
        master_info: { id: "n1-1", hostname: "127.77.30.20", port: 7440 },
      });
      const master = Object.keys(subscribed?.subscribed.master_info ?? {});
      expect(master.join()).not.toMatch(/domain|capabilities/);
      const [offer] = bench.offers(client);
      expect(offer).toMatchObject({
        framework_id: { value: "f1-1" },
        agent_id: { value: expect.stringMatching(/^n[12]$/) as string },
        hostname: expect.stringMatching(/^10\.0\.0\./) as string,
        url: { address: { ip: expect.stringMatching(/^10\.0\.0\./) as string, port: 7440 } },
        resources: [
          { name: "cpus", scalar: { value: 4 }, allocation_info: { role: "*" } },
          { name: "mem", scalar: { value: 4000 } },
          { name: "ports", ranges: { range: [{ begin: 31_000, end: 31_099 }] } },
        ],
      });
      expect(offer).not.toHaveProperty("executor_ids");
      const answer = await bench.during(
        client.call(launch(client, [dockerTask("a", nodeOf(client))])),
      );
      expect(answer).toMatchObject({ status: 202, text: "" });
      expect(await states(client, 1)).toEqual(["a TASK_RUNNING"]);
      expect(bench.cluster.tasks()).toEqual(["f1-1.a"]);
      const status = client.of("UPDATE")[0]?.update.status;
      const uuid = status?.uuid ?? "";
      expect(Buffer.from(uuid, "base64")).toHaveLength(16);
      const agent_id = { value: nodeOf(client) };
      const task_id = { value: "a" };
      const acknowledge = { agent_id, task_id, uuid };
      expect(await bench.during(client.call({ type: "ACKNOWLEDGE", acknowledge }))).toMatchObject({
        status: 202,
      });
      const heard = bench.cluster.agent(agent_id.value).heard;
      await bench.until("the acknowledgement", () =>
        heard.find(({ kind }) => kind === "acknowledge"),
      );
      await bench.during(client.call({ type: "KILL", kill: { task_id, agent_id } }));
      expect(await states(client, 2)).toEqual(["a TASK_RUNNING", "a TASK_KILLED"]);
      expect(await bench.during(client.call({ type: "TEARDOWN" }))).toMatchObject({ status: 202 });
      await bench.until("the end", () => (client.ended ? true : undefined));
      expect(client.of("ERROR")).toEqual([]);
    });

    it("gets no agent_id for a task that nobody knows", async () => {
      const client = await bench.subscribed(sparkInfo, type);
      const task_id = { value: "lost" };
      await bench.during(client.call({ type: "RECONCILE", reconcile: { tasks: [{ task_id }] } }));
      await bench.during(client.call({ type: "KILL", kill: { task_id } }));
      await states(client, 2);
      for (const { update } of client.of("UPDATE"))
        expect(update.status).not.toHaveProperty("agent_id");
    });
  },
);

/** eremetic-framework/eremetic#212: a task fails, and no log says why. */
describe("the operator learns why a task is TASK_ERROR", () => {
  const privileged = { type: "DOCKER", docker: { image: "web:1", privileged: true } } as const;
  const ended = (): string[] =>
    bench
      .control()
      .master?.inventory()
      .past.map(({ status }) => status.message) ?? [];
  const errors = (): unknown => bench.control().master?.whyFramework("f1-1").errors;

  /** @mesos state TASK_ERROR also: the master's log, `/tasks` and `covey why FRAMEWORK` have the reason */
  it.each([
    ["a", { container: privileged }, "docker.privileged is not supported"],
    ["a", { resources: [scalar("cpus", 99), scalar("mem", 64)] }, "the offer does not cover"],
    ["a/".repeat(5000), {}, "task_id must not be"],
  ])("whether the API or the kernel refuses it (%#)", async (id, more, why) => {
    const client = await bench.subscribed();
    await bench.during(client.call(launch(client, [dockerTask(id, nodeOf(client), more)])));
    await states(client, 1);
    const message = expect.stringContaining(why) as string;
    expect(ended()).toEqual([message]);
    expect(errors()).toMatchObject([{ node: nodeOf(client), message }]);
    expect(JSON.stringify(errors()).length).toBeLessThan(400);
  });

  it("of the last ten, if there are thousands", async () => {
    const client = await bench.subscribed();
    const tasks = Array.from({ length: 2000 }, (_, index) =>
      dockerTask(`t${index}`, nodeOf(client), { container: privileged }),
    );
    await bench.during(client.call(launch(client, tasks)));
    await states(client, 2000);
    expect(errors()).toHaveLength(10);
    expect(errors()).toHaveProperty("0.task", "t1999");
  });

  it("and a running task with the same id has not ended", async () => {
    const client = await bench.subscribed();
    const task = dockerTask("a", nodeOf(client));
    await bench.during(client.call(launch(client, [task, task])));
    await states(client, 2);
    expect(errors()).toMatchObject([{ task: "a" }]);
    expect(bench.control().master?.endedTasks()).toEqual([]);
  });
});

describe("a call of a framework", () => {
  it("comes as one record a chunk, which clients depend on", async () => {
    const client = await bench.subscribed();
    for (const chunk of client.chunks) expect(chunk.toString()).toMatch(/^\d+\n[\x20-\x7e]+$/);
    expect(client.chunks).toHaveLength(client.events.length);
  });

  /**
   * @mesos event HEARTBEAT differs: every 5 s, not 15, because some clients and proxies give up
   *   sooner (`mesos-framework` after 10 s)
   */
  it("is answered every five seconds by a heartbeat", async () => {
    const client = await bench.subscribed();
    await bench.cluster.clock.advanceSettled(15_500);
    const heartbeats = await bench.until("heartbeats", () =>
      client.of("HEARTBEAT").length >= 3 ? client.of("HEARTBEAT") : undefined,
    );
    expect(heartbeats).toEqual(Array.from({ length: 3 }, () => ({ type: "HEARTBEAT" })));
  });

  it.each([
    /** @mesos status 202 works: all other calls of schedulers */
    ["DECLINE", { decline: { offer_ids: [{ value: "none" }] } }],
    ["REVIVE", {}],
    ["SUPPRESS", { suppress: { roles: ["*"] } }],
    ["RECONCILE", { reconcile: {} }],
    ["SHUTDOWN", { shutdown: { executor_id: { value: "e" }, agent_id: { value: "n1" } } }],
    ["MESSAGE", { message: { executor_id: { value: "e" }, agent_id: { value: "n1" }, data: "" } }],
    /** @mesos call REQUEST works: 202 without effect, as with Mesos' own allocator */
    ["REQUEST", { request: { requests: [] } }],
    ["ACCEPT_INVERSE_OFFERS", { accept_inverse_offers: { inverse_offer_ids: [] } }],
    ["DECLINE_INVERSE_OFFERS", { decline_inverse_offers: { inverse_offer_ids: [] } }],
  ] as const)("%s is accepted", async (type, part) => {
    const client = await bench.subscribed();
    expect(await bench.during(client.call({ type, ...part }))).toMatchObject({
      status: 202,
      text: "",
    });
  });

  /**
   * @mesos call SHUTDOWN differs: ends the task with that id, as KILL does; executors of commands
   *   and Docker tasks have the id of their task, and there are no others
   */
  it("SHUTDOWN of a task's own executor ends the task, and of another is silent", async () => {
    const client = await bench.subscribed();
    const agent_id = { value: nodeOf(client) };
    await bench.during(client.call(launch(client, [dockerTask("a", agent_id.value)])));
    await states(client, 1);
    const shutdown = (executor: string) =>
      client.call({ type: "SHUTDOWN", shutdown: { executor_id: { value: executor }, agent_id } });
    expect(await bench.during(shutdown("b"))).toMatchObject({ status: 202 });
    expect(await bench.during(shutdown("a"))).toMatchObject({ status: 202 });
    expect(await states(client, 2)).toEqual(["a TASK_RUNNING", "a TASK_KILLED"]);
  });

  /**
   * @mesos call MESSAGE works: 202 without effect, as with Mesos' own executors; there are no
   *   others
   * @mesos event MESSAGE not there: there are no executors
   */
  it("MESSAGE leads to nothing", async () => {
    const client = await bench.subscribed();
    const node = nodeOf(client);
    await bench.during(client.call(launch(client, [dockerTask("a", node)])));
    await states(client, 1);
    const { heard } = bench.cluster.agent(node);
    const [before, events] = [heard.length, client.events.length];
    const to = { executor_id: { value: "a" }, agent_id: { value: node } };
    await bench.during(client.call({ type: "MESSAGE", message: { ...to, data: "AA==" } }));
    await bench.cluster.clock.advanceSettled(1000);
    expect(bench.cluster.tasks()).toEqual(["f1-1.a"]);
    expect(heard.slice(before)).toEqual([]);
    expect(client.events.slice(events).map(({ type }) => type)).not.toContain("MESSAGE");
  });

  /**
   * @mesos call ACKNOWLEDGE_OPERATION_STATUS differs: 202 without effect: no status of an operation
   *   has a uuid
   */
  it("ACKNOWLEDGE_OPERATION_STATUS is accepted", async () => {
    const client = await bench.subscribed();
    const acknowledge_operation_status = { uuid: "AAAA", operation_id: { value: "o" } };
    const call: MesosCall = { type: "ACKNOWLEDGE_OPERATION_STATUS", acknowledge_operation_status };
    expect(await client.call(call)).toMatchObject({ status: 202 });
  });

  /**
   * @mesos call UPDATE_FRAMEWORK differs: `user` and `checkpoint` may change too
   * @mesos status 200 works: SUBSCRIBE, UPDATE_FRAMEWORK; all calls of operators
   */
  it("UPDATE_FRAMEWORK changes its roles, and is 200", async () => {
    const info = { ...sparkInfo, capabilities: [{ type: "MULTI_ROLE" }], roles: ["a", "b"] };
    const client = await bench.subscribed(info);
    const id = { value: client.frameworkId };
    const framework_info = { ...info, id, user: "spark", checkpoint: true, roles: ["a", "c"] };
    const update: MesosCall = {
      type: "UPDATE_FRAMEWORK",
      update_framework: { framework_info, suppressed_roles: ["a"] },
    };
    expect(await bench.during(client.call(update))).toMatchObject({ status: 200, text: "" });
    const view = bench.acting.control.frameworks().find(({ id }) => id === client.frameworkId);
    expect(view?.info).toMatchObject({ user: "spark", roles: ["a", "c"] });
  });

  /** @mesos status 409 works: UPDATE_FRAMEWORK to another principal */
  it("UPDATE_FRAMEWORK that names another principal is 409", async () => {
    const info = { ...sparkInfo, principal: "ann" };
    const client = await bench.subscribed(info);
    const framework_info = { ...info, id: { value: client.frameworkId }, principal: "bob" };
    const call: MesosCall = { type: "UPDATE_FRAMEWORK", update_framework: { framework_info } };
    expect(await bench.during(client.call(call))).toMatchObject({ status: 409 });
  });

  /**
   * @mesos call UNKNOWN works: 501
   * @mesos status 501 works: UNKNOWN
   */
  it("UNKNOWN is 501", async () => {
    const client = await bench.subscribed();
    expect(await client.call({ type: "UNKNOWN" })).toMatchObject({ status: 501 });
  });

  /** @mesos call TEARDOWN also: 503 while Consul is down */
  it("TEARDOWN is 503 while it cannot be stored, and the framework goes on", async () => {
    const client = await bench.subscribed();
    bench.cluster.store.away = "Consul is down";
    expect(await bench.during(client.call({ type: "TEARDOWN" }))).toMatchObject({ status: 503 });
    bench.cluster.store.away = undefined;
    expect(await bench.during(client.call({ type: "REVIVE" }))).toMatchObject({ status: 202 });
  });

  /**
   * @mesos call SUPPRESS works
   * @mesos call REVIVE works
   */
  it("SUPPRESS keeps offers away until REVIVE", async () => {
    const client = await bench.subscribed();
    const offer_ids = bench.offers(client).map(({ id }) => id);
    await bench.during(client.call({ type: "SUPPRESS" }));
    await bench.during(
      client.call({ type: "DECLINE", decline: { offer_ids, filters: { refuse_seconds: 0 } } }),
    );
    await bench.cluster.clock.advanceSettled(10_000);
    expect(bench.offers(client)).toHaveLength(offer_ids.length);
    await bench.during(client.call({ type: "REVIVE" }));
    await bench.until("offers again", () =>
      bench.offers(client).length > offer_ids.length ? true : undefined,
    );
  });

  /**
   * @mesos call KILL also: answered after it is stored or the task has ended; it survives a change
   *   of master
   */
  it("KILL is answered when the next master will know of it, which repeats it", async () => {
    const client = await bench.subscribed();
    const node = nodeOf(client);
    await bench.during(client.call(launch(client, [dockerTask("a", node)])));
    await states(client, 1);
    const agent = bench.cluster.agent(node);
    agent.deaf = true;
    const kill_policy = { grace_period: { nanoseconds: 7e9 } };
    const kill = { task_id: { value: "a" }, kill_policy };
    expect(await bench.during(client.call({ type: "KILL", kill }))).toMatchObject({ status: 202 });
    expect(Object.values(bench.cluster.store.state.kills ?? {}).flat()).toHaveLength(1);
    agent.deaf = false;
    bench.changeMaster();
    await bench.until("its end", () => (bench.cluster.tasks().length === 0 ? true : undefined));
    const orders = agent.heard.filter((one) => one.kind === "kill");
    const order = { taskId: "f1-1.a", graceMs: 7000, reason: "killed by its framework" };
    expect(orders).toMatchObject([
      { ...order, term: 1 },
      { ...order, term: 2 },
    ]);
  });

  /**
   * @mesos call KILL also: 503 while Consul is down, although the task is killed: only this master
   *   knows it
   */
  it("KILL that cannot be stored is done all the same, and 503 says what is not promised", async () => {
    const client = await bench.subscribed();
    await bench.during(client.call(launch(client, [dockerTask("a", nodeOf(client))])));
    await states(client, 1);
    bench.cluster.store.away = "Consul is down";
    const kill = { task_id: { value: "a" } };
    expect(await bench.during(client.call({ type: "KILL", kill }))).toMatchObject({
      status: 503,
      headers: { "retry-after": "5" },
      text: expect.stringMatching(/ends the task now.* a new master would not know/) as string,
    });
    expect(await states(client, 2)).toEqual(["a TASK_RUNNING", "a TASK_KILLED"]);
  });

  it("KILL of a task that is not known is answered as a reconciliation", async () => {
    const client = await bench.subscribed();
    await bench.during(client.call({ type: "KILL", kill: { task_id: { value: "no" } } }));
    expect(await states(client, 1)).toEqual(["no TASK_LOST"]);
    expect(client.of("UPDATE")[0]?.update.status).toMatchObject({
      reason: "REASON_RECONCILIATION",
      source: "SOURCE_MASTER",
    });
  });

  it("KILL that names another agent than the task's kills nothing", async () => {
    const client = await bench.subscribed();
    const node = nodeOf(client);
    await bench.during(client.call(launch(client, [dockerTask("a", node)])));
    await states(client, 1);
    const agent_id = { value: node === "n1" ? "n2" : "n1" };
    await bench.during(client.call({ type: "KILL", kill: { task_id: { value: "a" }, agent_id } }));
    await bench.cluster.clock.advanceSettled(1000);
    expect(bench.cluster.tasks()).toEqual(["f1-1.a"]);
  });

  /** @mesos call RECONCILE works */
  it("RECONCILE of all answers the latest state of each, without uuid", async () => {
    const client = await bench.subscribed();
    await bench.during(client.call(launch(client, [dockerTask("a", nodeOf(client))])));
    await states(client, 1);
    await bench.during(client.call({ type: "RECONCILE", reconcile: {} }));
    await states(client, 2);
    const status = client.of("UPDATE").at(-1)?.update.status;
    expect(status).toMatchObject({ state: "TASK_RUNNING", reason: "REASON_RECONCILIATION" });
    expect(status?.uuid).toBeUndefined();
  });
});

describe("a launch", () => {
  it("on an offer that is not held is lost, in the words that the framework knows", async () => {
    const client = await bench.subscribed();
    const aware = bench.client();
    const call: MesosCall = {
      type: "ACCEPT",
      accept: {
        offer_ids: [{ value: "1-999" }],
        operations: [{ type: "LAUNCH", launch: { task_infos: [dockerTask("a", "n1")] } }],
      },
    };
    await bench.during(client.call(call));
    expect(await states(client, 1)).toEqual(["a TASK_LOST"]);
    const capabilities = [{ type: "PARTITION_AWARE" }];
    await bench.during(aware.subscribe({ ...sparkInfo, capabilities }));
    await bench.until("its id", () => (aware.frameworkId === "" ? undefined : true));
    await bench.during(aware.call(call));
    expect(await states(aware, 1)).toEqual(["a TASK_DROPPED"]);
    expect(aware.of("UPDATE")[0]?.update.status.reason).toBe("REASON_INVALID_OFFERS");
  });

  it("on another framework's offer is lost too, and leaves it where it is", async () => {
    const owner = await bench.subscribed();
    const thief = bench.client();
    await bench.during(thief.subscribe());
    await bench.until("its id", () => (thief.frameworkId === "" ? undefined : true));
    await bench.during(thief.call(launch(owner, [dockerTask("a", nodeOf(owner))])));
    expect(await states(thief, 1)).toEqual(["a TASK_LOST"]);
    await bench.during(owner.call(launch(owner, [dockerTask("b", nodeOf(owner))])));
    expect(await states(owner, 1)).toEqual(["b TASK_RUNNING"]);
  });

  it("beyond the offer is an error, and what fits of the same call runs", async () => {
    const client = await bench.subscribed();
    const node = nodeOf(client);
    const large = dockerTask("large", node, { resources: [scalar("cpus", 64), scalar("mem", 64)] });
    await bench.during(client.call(launch(client, [large, dockerTask("small", node)])));
    expect((await states(client, 2)).sort()).toEqual(["large TASK_ERROR", "small TASK_RUNNING"]);
    const status = client.of("UPDATE").find(({ update }) => update.status.state === "TASK_ERROR");
    expect(status?.update.status).toMatchObject({
      reason: "REASON_TASK_INVALID",
      message: expect.stringContaining("needs 64 cpus") as string,
    });
  });

  it("of an id that exists is an error; another framework may have the same", async () => {
    const client = await bench.subscribed();
    const node = nodeOf(client);
    const tasks = [dockerTask("a", node), dockerTask("a", node)];
    await bench.during(client.call(launch(client, tasks)));
    expect((await states(client, 2)).sort()).toEqual(["a TASK_ERROR", "a TASK_RUNNING"]);
    const other = await bench.subscribed({ ...sparkInfo, name: "other" });
    await bench.during(other.call(launch(other, [dockerTask("a", nodeOf(other))])));
    expect(await states(other, 1)).toEqual(["a TASK_RUNNING"]);
    expect(bench.cluster.tasks()).toEqual(["f1-1.a", "f1-2.a"]);
  });

  it("of a task that cannot be is an error that says why", async () => {
    const client = await bench.subscribed();
    const { name, task_id, agent_id, resources = [] } = dockerTask("bare", nodeOf(client));
    const bare = { name, task_id, agent_id, resources, command: { value: "sleep 1" } };
    await bench.during(client.call(launch(client, [bare])));
    await states(client, 1);
    expect(client.of("UPDATE")[0]?.update.status).toMatchObject({
      state: "TASK_ERROR",
      reason: "REASON_TASK_INVALID",
      source: "SOURCE_MASTER",
      message: expect.stringContaining(
        "every task runs in a Docker container: set the image",
      ) as string,
    });
  });

  /** @mesos call ACCEPT also: LAUNCH_GROUP is TASK_ERROR for each task */
  it("of a group is an error for each of its tasks, and the offer goes back", async () => {
    const client = await bench.subscribed();
    const [offer] = bench.offers(client);
    const tasks = ["a", "b"].map((id) => dockerTask(id, nodeOf(client)));
    const operations = [
      {
        type: "LAUNCH_GROUP",
        launch_group: { executor: { executor_id: { value: "e" } }, task_group: { tasks } },
      },
    ];
    const accept = {
      offer_ids: offer ? [offer.id] : [],
      operations,
      filters: { refuse_seconds: 0 },
    };
    expect(await bench.during(client.call({ type: "ACCEPT", accept }))).toMatchObject({
      status: 202,
    });
    expect(await states(client, 2)).toEqual(["a TASK_ERROR", "b TASK_ERROR"]);
    expect(client.of("UPDATE")[0]?.update.status.reason).toBe("REASON_TASK_GROUP_INVALID");
    await bench.until("the offer again", () =>
      bench.offers(client).length > 2 ? true : undefined,
    );
  });

  /**
   * @mesos call ACCEPT also: an ACCEPT with CREATE_DISK or DESTROY_DISK gets 400, and no part of it
   *   is done
   */
  it.each(["CREATE_DISK", "DESTROY_DISK"])("beside %s is refused whole", async (type) => {
    const client = await bench.subscribed();
    const { accept } = launch(client, [dockerTask("a", nodeOf(client))]);
    const operations = [...(accept?.operations ?? []), { type }];
    const answer = await bench.during(
      client.call({ type: "ACCEPT", accept: { ...accept, operations } }),
    );
    expect(answer).toMatchObject({ status: 400 });
    expect(answer.text).toContain(`operation ${type} is not supported`);
    await bench.cluster.clock.advanceSettled(1000);
    expect(bench.cluster.tasks()).toEqual([]);
  });
});

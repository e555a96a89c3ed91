import { binary, OperatorClient } from "../../../../test/benches/operator-client";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import type { MesosClient } from "../../../../test/benches/mesos-client";

let bench: SchedulerBench;
let scheduler: MesosClient;
/** The node of the running task. */
let node = "";
const operator = new OperatorClient(() => bench);

beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.44");
  scheduler = await bench.subscribed();
  const [offer] = bench.offers(scheduler);
  node = offer?.agent_id.value ?? "";
  const operations = [{ type: "LAUNCH", launch: { task_infos: [dockerTask("one", node)] } }];
  const accept = { offer_ids: offer ? [offer.id] : [], operations };
  await bench.during(scheduler.call({ type: "ACCEPT", accept }));
  await bench.until("a task", () => scheduler.states()[0]);
});
afterEach(() => bench.close());

describe("what an operator does to frameworks:", () => {
  /**
   * @mesos operator-call TEARDOWN differs: answered after it is stored, so 503 while Consul is down
   */
  it("a teardown ends one with its tasks, and takes the store", async () => {
    const framework_id = { value: scheduler.frameworkId };
    bench.cluster.store.away = "Consul is down";
    const refused = await operator.send({ type: "TEARDOWN", teardown: { framework_id } });
    expect([refused.status, bench.cluster.tasks()]).toEqual([503, ["f1-1.one"]]);
    bench.cluster.store.away = undefined;
    await bench.cluster.clock.advanceSettled(10_000);
    await operator.does("TEARDOWN", { framework_id });
    await bench.until("the end", () => (scheduler.ended ? true : undefined));
    await bench.until("its task's", () => (bench.cluster.tasks().length === 0 ? true : undefined));
  });

  /** @mesos operator-call UPDATE_WEIGHTS also: open offers stay */
  it("other weights leave them the offers that they have", async () => {
    const weight_infos = [{ role: "eng", weight: 2 }];
    await operator.does("UPDATE_WEIGHTS", { weight_infos });
    await bench.cluster.clock.advanceSettled(1000);
    expect(scheduler.of("RESCIND")).toEqual([]);
  });

  /** @mesos operator-call DRAIN_AGENT also: without `max_grace_period` tasks have 30 s to move */
  it("a drain for which no time is said leaves them half a minute to move their tasks", async () => {
    const { clock } = bench.cluster;
    const beforeMs = clock.wallMs();
    await operator.does("DRAIN_AGENT", { agent_id: { value: node } });
    const asked = await bench.until("the question", () => scheduler.of("INVERSE_OFFERS")[0]);
    const [offer] = asked.inverse_offers.inverse_offers ?? [];
    const leftMs = (offer?.unavailability.start.nanoseconds ?? 0) / 1e6 - beforeMs;
    expect(leftMs).toBeGreaterThanOrEqual(30_000);
    expect(leftMs).toBeLessThanOrEqual(30_000 + clock.wallMs() - beforeMs);
  });

  /**
   * @mesos operator-call DRAIN_AGENT also: with `mark_gone` the agent keeps running, and
   *   REACTIVATE_AGENT brings it back; Mesos ends it for good
   */
  it("a drain to be gone lets their tasks end; then the agent is gone, whoever calls it so again, until it is reactivated", async () => {
    const agent_id = { value: node };
    const agents = async (): Promise<string> => JSON.stringify(await operator.get("GET_AGENTS"));
    const max_grace_period = { seconds: 5 };
    await operator.does("DRAIN_AGENT", { agent_id, max_grace_period, mark_gone: true }, binary);
    expect(scheduler.of("FAILURE")).toEqual([]);
    expect(await agents()).toContain(`"id":{"value":"${node}"}`);
    const end = await bench.until("the end of its task", () =>
      scheduler.of("UPDATE").find(({ update }) => update.status.state === "TASK_KILLED"),
    );
    expect(scheduler.of("FAILURE")).toEqual([]);
    const { task_id, uuid = "" } = end.update.status;
    const acknowledge = { agent_id, task_id, uuid };
    await bench.during(scheduler.call({ type: "ACKNOWLEDGE", acknowledge }));
    const failure = await bench.until("the word", () => scheduler.of("FAILURE")[0]);
    expect(failure.failure).toEqual({ agent_id });
    await operator.does("MARK_AGENT_GONE", { agent_id });
    expect(await agents()).not.toContain(`"id":{"value":"${node}"}`);
    await operator.does("REACTIVATE_AGENT", { agent_id });
    expect(await agents()).toContain(`"id":{"value":"${node}"}`);
  });

  /** @mesos operator-call DEACTIVATE_AGENT also: its open offers are rescinded */
  it("offers of an agent that is deactivated are rescinded", async () => {
    const offer = await bench.until("an offer of another node", () =>
      bench.offers(scheduler).find(({ agent_id: id }) => id.value !== node),
    );
    await operator.does("DEACTIVATE_AGENT", { agent_id: offer.agent_id });
    const taken = await bench.until("the end of it", () => scheduler.of("RESCIND")[0]);
    expect(taken.rescind.offer_id).toEqual(offer.id);
  });

  /**
   * @mesos operator-call MARK_AGENT_GONE differs: an agent that comes back ends its tasks and joins
   *   as a new one with its old id
   */
  it("tasks of an agent that is marked gone are lost; back, it ends them, and is then taken as a new one", async () => {
    await operator.does("MARK_AGENT_GONE", { agent_id: { value: node } });
    await bench.until("the word", () => scheduler.states().find((one) => one === "one TASK_LOST"));
    const known = async (): Promise<string> => JSON.stringify(await operator.get("GET_AGENTS"));
    expect(await known()).not.toContain(`"id":{"value":"${node}"}`);
    for (let dial = 1; dial <= 3; dial += 1) {
      bench.cluster.attachAll("n1");
      await bench.cluster.clock.advanceSettled(100);
    }
    expect(bench.cluster.tasks()).toEqual([]);
    expect(await known()).toContain(`"id":{"value":"${node}"}`);
  });
});

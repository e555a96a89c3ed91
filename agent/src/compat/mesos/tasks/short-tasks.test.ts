/** Observers also learn of tasks that end and are acknowledged at once. */
import { OperatorClient } from "../../../../test/benches/operator-client";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import type { MesosClient } from "../../../../test/benches/mesos-client";

interface TaskEvent {
  readonly task_added?: { readonly task: { readonly state: string } };
  readonly task_updated?: { readonly state: string };
}

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.31");
  for (const agent of bench.cluster.agents.values()) agent.hasty = true;
});
afterEach(() => bench.close());

/** Launches a task, ends it and acknowledges its end. */
async function runOne(client: MesosClient): Promise<void> {
  const [offer] = bench.offers(client);
  if (!offer) throw new Error("nothing was offered");
  const agent_id = offer.agent_id;
  const launch = { task_infos: [dockerTask("a", agent_id.value)] };
  const accept = { offer_ids: [offer.id], operations: [{ type: "LAUNCH", launch }] } as const;
  await bench.during(client.call({ type: "ACCEPT", accept }));
  const { uuid = "" } = await bench.until("its end", () =>
    client
      .of("UPDATE")
      .map(({ update }) => update.status)
      .find(({ state }) => state === "TASK_FINISHED"),
  );
  const acknowledge = { agent_id, task_id: { value: "a" }, uuid };
  await bench.during(client.call({ type: "ACKNOWLEDGE", acknowledge }));
}

/**
 * @mesos state TASK_RUNNING also: also sent for a task that ended at once, before its end and
 *   without a uuid
 */
it("a scheduler hears that a task ran before it hears of its end, and need not acknowledge it", async () => {
  const client = await bench.subscribed();
  await runOne(client);
  const said = client.of("UPDATE").map(({ update }) => update.status);
  expect(said.map(({ state }) => state)).toEqual(["TASK_RUNNING", "TASK_FINISHED"]);
  expect(said[0]).not.toHaveProperty("uuid");
});

it("an operator who has subscribed hears each state of it", async () => {
  const client = await bench.subscribed();
  const operator = bench.client();
  await bench.during(operator.open('{"type":"SUBSCRIBE"}', "/api/v1"));
  await runOne(client);
  const states = await bench.until("its end", () => {
    const events = operator.events as unknown as readonly TaskEvent[];
    const said = events.flatMap(
      (one) => one.task_added?.task.state ?? one.task_updated?.state ?? [],
    );
    return said.includes("TASK_FINISHED") ? said : undefined;
  });
  expect(states.slice(-2)).toEqual(["TASK_RUNNING", "TASK_FINISHED"]);
});

/**
 * @mesos operator-call GET_TASKS also: `completed_tasks` has the last 5000 of this master's term
 */
it("is among the completed tasks afterwards", async () => {
  await runOne(await bench.subscribed());
  const completed = [{ task_id: { value: "a" }, state: "TASK_FINISHED" }];
  expect(await new OperatorClient(() => bench).get("GET_TASKS")).toMatchObject({
    completed_tasks: completed,
  });
  const state = await bench.during(bench.client().send("", {}, "GET", "/state"));
  expect(JSON.parse(state.text)).toMatchObject({
    frameworks: expect.arrayContaining([
      expect.objectContaining({ completed_tasks: [expect.objectContaining({ id: "a" })] }),
    ]) as unknown,
  });
});

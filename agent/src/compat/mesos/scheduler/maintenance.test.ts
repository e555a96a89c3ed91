import { OperatorClient } from "../../../../test/benches/operator-client";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import type { MesosClient } from "../../../../test/benches/mesos-client";
import type { MesosInverseOffer } from "../messages";

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.22");
});
afterEach(() => bench.close());

const asked = (client: MesosClient, count: number): Promise<readonly MesosInverseOffer[]> =>
  bench.until(`${count} inverse offers`, () => {
    const seen = client
      .of("INVERSE_OFFERS")
      .flatMap(({ inverse_offers: { inverse_offers = [] } }) => inverse_offers);
    return seen.length >= count ? seen : undefined;
  });

/** Launches a task on the node of the client's first offer, and returns the node. */
async function running(client: MesosClient): Promise<string> {
  const [offer] = bench.offers(client);
  const node = offer?.agent_id.value ?? "";
  const operations = [{ type: "LAUNCH", launch: { task_infos: [dockerTask("a", node)] } }];
  const accept = { offer_ids: offer ? [offer.id] : [], operations };
  await bench.during(client.call({ type: "ACCEPT", accept }));
  await bench.until("the task", () => (client.states().length > 0 ? true : undefined));
  return node;
}

/**
 * @mesos call ACCEPT_INVERSE_OFFERS works
 * @mesos call DECLINE_INVERSE_OFFERS works
 * @mesos event INVERSE_OFFERS differs: no `url`, no `resources`
 * @mesos operator-call GET_MAINTENANCE_STATUS differs: `timestamp` of a framework's answer is the
 *   time of this call
 */
it.each(["ACCEPT_INVERSE_OFFERS", "DECLINE_INVERSE_OFFERS"] as const)(
  "a framework with a task there is asked for the node by its time, and answers by %s",
  async (type) => {
    const client = await bench.subscribed();
    const node = await running(client);
    const { control } = bench.acting;
    const startMs = bench.cluster.clock.wallMs() + 3_600_000;
    const window = { nodes: [node], startMs, endMs: startMs + 60_000 };
    await bench.during(control.scheduleMaintenance([window]));
    const [offer] = await asked(client, 1);
    const unavailability = {
      start: { nanoseconds: startMs * 1e6 },
      duration: { nanoseconds: 6e10 },
    };
    expect(offer).toEqual({
      id: offer?.id,
      framework_id: { value: client.frameworkId },
      agent_id: { value: node },
      unavailability,
    });
    const offered = await bench.until("an offer of it", () =>
      bench.offers(client).find((one) => one.unavailability !== undefined),
    );
    expect(offered).toMatchObject({ agent_id: { value: node }, unavailability });
    const answer = { inverse_offer_ids: offer ? [offer.id] : [], filters: { refuse_seconds: 60 } };
    const part = type.toLowerCase() as "accept_inverse_offers" | "decline_inverse_offers";
    await bench.during(client.call({ type, [part]: answer }));
    const state = type === "ACCEPT_INVERSE_OFFERS" ? "accepted" : "declined";
    expect(control.maintenance().answers).toEqual([{ node, framework: client.frameworkId, state }]);
    const operator = new OperatorClient(() => bench);
    const told = async (): Promise<{ status: string; timestamp: { nanoseconds: number } }> => {
      const answer = await operator.get("GET_MAINTENANCE_STATUS");
      const { draining_machines: machines } = answer["status"] as {
        draining_machines: { statuses: Awaited<ReturnType<typeof told>>[] }[];
      };
      return machines[0]!.statuses[0]!;
    };
    const first = await told();
    expect(first.status).toBe(state === "accepted" ? "ACCEPT" : "DECLINE");
    await bench.cluster.clock.advanceSettled(1000);
    const { timestamp } = await told();
    expect(timestamp.nanoseconds).toBeGreaterThanOrEqual(first.timestamp.nanoseconds + 1e9);
  },
);

/**
 * @mesos event INVERSE_OFFERS also: also sent for a drain, without an end, from its deadline on
 * @mesos event RESCIND_INVERSE_OFFER works
 */
it("a drain is such a question too, and rescinded with it", async () => {
  const client = await bench.subscribed();
  const node = await running(client);
  const beforeMs = bench.cluster.clock.wallMs();
  await bench.during(bench.acting.control.drain(node, 3_600_000));
  const [offer] = await asked(client, 1);
  const { start, duration } = offer?.unavailability ?? {};
  expect((start?.nanoseconds ?? 0) / 1e6).toBeGreaterThanOrEqual(beforeMs + 3_600_000);
  expect(duration).toBeUndefined();
  await bench.during(bench.acting.control.undrain(node));
  const [taken] = await bench.until("the end of it", () => {
    const seen = client.of("RESCIND_INVERSE_OFFER");
    return seen.length > 0 ? seen : undefined;
  });
  expect(taken?.rescind_inverse_offer.inverse_offer_id).toEqual(offer?.id);
});

it("a drain is over as soon as the framework has ended its tasks, however long it had", async () => {
  const client = await bench.subscribed();
  const node = await running(client);
  const { control } = bench.acting;
  const left = (): number | undefined => control.nodes().find(({ name }) => name === node)?.tasks;
  await bench.during(control.drain(node, 3_600_000));
  await asked(client, 1);
  expect(left()).toBe(1);
  const [task] = client.states();
  await bench.during(
    client.call({ type: "KILL", kill: { task_id: { value: task?.split(" ")[0] ?? "" } } }),
  );
  await bench.until("an empty node", () => (left() === 0 ? true : undefined));
});

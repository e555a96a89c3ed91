import { anyBuiltIn } from "../../../../test/samples/built-in";
import type { MesosClient } from "../../../../test/benches/mesos-client";
import { OperatorClient } from "../../../../test/benches/operator-client";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";
import type { MesosOffer } from "../messages";

let bench: SchedulerBench;
let scheduler: MesosClient;
const operator = new OperatorClient(() => bench);

beforeAll(async () => {
  const attributes = { region: "eu", zone: "eu-1" };
  bench = await SchedulerBench.listen("127.77.30.27", {}, { n1: attributes });
  scheduler = await bench.subscribed();
});
afterAll(() => bench.close());

interface Agent {
  readonly agent_info: { readonly id: { readonly value: string }; readonly domain?: object };
  readonly drain_info?: { readonly state: string };
  readonly offered_resources: readonly { readonly name: string; readonly scalar?: object }[];
}

async function agent(name: string): Promise<Agent> {
  const { agents } = (await operator.get("GET_AGENTS")) as { readonly agents: readonly Agent[] };
  const found = agents.find(({ agent_info: { id } }) => id.value === name);
  if (!found) throw new Error(`no agent ${name}`);
  return found;
}

const offerOf = (name: string): MesosOffer => {
  const found = bench.offers(scheduler).findLast(({ agent_id: { value } }) => value === name);
  if (!found) throw new Error(`no offer of ${name}`);
  return found;
};

describe("GET_AGENTS", () => {
  /**
   * @mesos operator-call GET_AGENTS also: no `capabilities`, no `reregistered_time`, no `estimated_drain_start_time`
   */
  it("names an agent's process, domain and time of registration as Mesos does", async () => {
    expect(await agent("n1")).toMatchObject({
      pid: "slave(1)@10.0.0.1:7440",
      registered_time: { nanoseconds: expect.any(Number) as number },
      agent_info: {
        domain: { fault_domain: { region: { name: "eu" }, zone: { name: "eu-1" } } },
      },
    });
    expect((await agent("n2")).agent_info.domain).toBeUndefined();
    const fields = Object.keys(await agent("n1"));
    for (const missing of ["capabilities", "reregistered_time", "estimated_drain_start_time"])
      expect(fields).not.toContain(missing);
  });

  /** @mesos operator-call GET_AGENTS also: `registered_time` is the time in this master's term */
  it("has the time at which an agent has come to this master", async () => {
    const other = await SchedulerBench.listen("127.77.30.46");
    const client = new OperatorClient(() => other);
    const sinceNs = async (): Promise<number> => {
      const { agents } = (await client.get("GET_AGENTS")) as {
        readonly agents: readonly { readonly registered_time: { readonly nanoseconds: number } }[];
      };
      return agents[0]?.registered_time.nanoseconds ?? 0;
    };
    const before = await sinceNs();
    await other.cluster.clock.advanceSettled(5000);
    expect(await sinceNs()).toBe(before);
    other.changeMaster();
    await other.cluster.clock.advanceSettled(100);
    expect(await sinceNs()).toBeGreaterThanOrEqual(before + 5e9);
    await other.close();
  });

  it("has what is offered of an agent, by role, until that is answered", async () => {
    const cpus = { name: "cpus", scalar: { value: 4 }, allocation_info: { role: "*" } };
    expect((await agent("n2")).offered_resources).toMatchObject([cpus, { name: "mem" }, {}]);
    const decline = { offer_ids: [offerOf("n2").id], filters: { refuse_seconds: 3600 } };
    await bench.during(scheduler.call({ type: "DECLINE", decline }));
    expect((await agent("n2")).offered_resources).toEqual([]);
  });
});

describe("GET_FRAMEWORKS", () => {
  /**
   * @mesos operator-call GET_FRAMEWORKS differs: `allocated_resources` are sums, reserved or not;
   *   no `inverse_offers`, no times, no `completed_frameworks`
   */
  it("has a framework's offers, and what is offered and allocated to it", async () => {
    const offer = offerOf("n1");
    const answer = await operator.get("GET_FRAMEWORKS");
    expect(Object.keys(answer)).toEqual(["frameworks"]);
    const before = answer["frameworks"] as object[];
    expect(Object.keys(before.at(-1) ?? {}).join()).not.toMatch(/time|inverse/);
    expect(before).toMatchObject([
      ...anyBuiltIn.map(() => ({ offers: [] })),
      {
        offers: [{ id: offer.id, agent_id: { value: "n1" }, resources: offer.resources }],
        offered_resources: offer.resources,
        allocated_resources: [],
      },
    ]);
    const launch = { task_infos: [dockerTask("one", "n1")] };
    const accept = { offer_ids: [offer.id], operations: [{ type: "LAUNCH", launch }] };
    const filters = { refuse_seconds: 3600 };
    await bench.during(scheduler.call({ type: "ACCEPT", accept: { ...accept, filters } }));
    await bench.until("a task", () => (scheduler.states().length > 0 ? true : undefined));
    expect((await operator.get("GET_FRAMEWORKS"))["frameworks"]).toMatchObject([
      ...anyBuiltIn,
      {
        offers: [],
        offered_resources: [],
        allocated_resources: [
          { name: "cpus", scalar: { value: 0.5 }, allocation_info: { role: "*" } },
          { name: "mem", scalar: { value: 64 } },
        ],
      },
    ]);
  });
});

describe("an agent that is drained", () => {
  /** @mesos operator-call GET_AGENTS also: `drain_info.config` is empty */
  it("is DRAINING until its last task has ended and the framework has heard of it, then DRAINED", async () => {
    const agent_id = { value: "n1" };
    expect((await agent("n1")).drain_info).toBeUndefined();
    await operator.does("DRAIN_AGENT", { agent_id, max_grace_period: { seconds: 1 } });
    expect((await agent("n1")).drain_info).toEqual({ state: "DRAINING", config: {} });
    const ended = await bench.until("the end", () =>
      scheduler.of("UPDATE").find(({ update: { status } }) => status.state === "TASK_KILLED"),
    );
    expect((await agent("n1")).drain_info).toMatchObject({ state: "DRAINING" });
    const { task_id, uuid = "" } = ended.update.status;
    const acknowledge = { agent_id, task_id, uuid };
    await bench.during(scheduler.call({ type: "ACKNOWLEDGE", acknowledge }));
    expect((await agent("n1")).drain_info).toMatchObject({ state: "DRAINED" });
    await operator.does("REACTIVATE_AGENT", { agent_id });
    expect((await agent("n1")).drain_info).toBeUndefined();
  });
});

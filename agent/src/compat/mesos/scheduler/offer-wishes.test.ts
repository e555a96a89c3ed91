import { sparkInfo } from "../../../../test/benches/mesos-client";
import type { MesosClient } from "../../../../test/benches/mesos-client";
import { SchedulerBench } from "../../../../test/benches/scheduler-bench";
import type {
  AttributeConstraint,
  MesosCall,
  MesosFrameworkInfo,
  MesosOfferConstraints,
  OfferFilters,
} from "../messages";
import { toOfferWishes } from "./offer-wishes";

const wanted = (...constraints: AttributeConstraint[]): MesosOfferConstraints => ({
  role_constraints: { "*": { groups: [{ attribute_constraints: constraints }] } },
});
const inWest: AttributeConstraint = {
  selector: { pseudoattribute_type: "REGION" },
  predicate: { text_equals: { value: "west" } },
};

describe("a framework that says what it wants to be offered", () => {
  let bench: SchedulerBench;
  beforeEach(async () => {
    bench = await SchedulerBench.listen("127.77.30.23");
    for (const [name, region] of [
      ["n1", "east"],
      ["n2", "west"],
    ] as const)
      bench.cluster.agent(name).attributes = { region, zone: `${region}-1` };
    bench.cluster.attachAll("n1");
    await bench.cluster.clock.advanceSettled(100);
  });
  afterEach(() => bench.close());

  const nodes = (client: MesosClient): string[] => [
    ...new Set(bench.offers(client).map(({ agent_id: id }) => id.value)),
  ];

  async function subscribed(
    info: Partial<MesosFrameworkInfo>,
    offer_constraints?: MesosOfferConstraints,
  ): Promise<MesosClient> {
    const client = bench.client();
    const more = offer_constraints ? { offer_constraints } : {};
    const answer = await bench.during(client.subscribe({ ...sparkInfo, ...info }, more));
    expect(answer.status).toBe(200);
    await bench.cluster.clock.advanceSettled(1000);
    return client;
  }

  /**
   * @mesos call UPDATE_FRAMEWORK also: replaces all offer constraints and filters
   * @mesos event OFFERS also: `domain` comes from the node's attributes `region` and `zone`
   */
  it("gets no other, until it says something else; offers name region and zone", async () => {
    const client = await subscribed({}, wanted(inWest));
    await bench.until("an offer", () => (nodes(client).length > 0 ? true : undefined));
    expect(nodes(client)).toEqual(["n2"]);
    expect(bench.offers(client)[0]?.domain).toEqual({
      fault_domain: { region: { name: "west" }, zone: { name: "west-1" } },
    });
    const framework_info = { ...sparkInfo, id: { value: client.frameworkId } };
    const call: MesosCall = { type: "UPDATE_FRAMEWORK", update_framework: { framework_info } };
    expect(await bench.during(client.call(call))).toMatchObject({ status: 200 });
    await bench.until("the other", () => (nodes(client).length === 2 ? true : undefined));
  });

  it.each<[AttributeConstraint["predicate"], string]>([
    [{ text_matches: { regex: "we.*" } }, "n2"],
    [{ text_not_matches: { regex: "we.*" } }, "n1"],
  ])("gets those alone whose region %j", async (predicate, node) => {
    const selector = { pseudoattribute_type: "REGION" };
    const capabilities = [{ type: "REGION_AWARE" }];
    const client = await subscribed({ capabilities }, wanted({ selector, predicate }));
    await bench.until("an offer", () => (nodes(client).length > 0 ? true : undefined));
    expect(nodes(client)).toEqual([node]);
  });

  it("gets machines of the master's region, and those of others if it knows regions", async () => {
    bench.changeMaster();
    await bench.cluster.clock.advanceSettled(1000);
    const near = await subscribed({});
    await bench.until("an offer", () => (nodes(near).length > 0 ? true : undefined));
    expect(nodes(near)).toEqual(["n1"]);
    near.close();
    const everywhere = await subscribed({ capabilities: [{ type: "REGION_AWARE" }] });
    await bench.until("both", () => (nodes(everywhere).length === 2 ? true : undefined));
  });

  it("gets nothing that is less than it can use", async () => {
    const least = (cpus: number): Record<string, OfferFilters> => ({
      "*": {
        min_allocatable_resources: { quantities: [{ quantities: { cpus: { value: cpus } } }] },
      },
    });
    const small = await subscribed({ offer_filters: least(5) });
    expect(nodes(small)).toEqual([]);
    const fits = await subscribed({ offer_filters: least(4) });
    await bench.until("offers", () => (nodes(fits).length === 2 ? true : undefined));
  });
});

it.each<[object, string]>([
  [
    { selector: { attribute_name: "rack" }, predicate: { text_matches: { regex: "(r" } } },
    "the regular expression '(r' cannot be used: ",
  ],
  [
    { selector: { attribute_name: "rack" }, predicate: { text_matches: { regex: "r{999}" } } },
    "steps, but at most 100 are allowed",
  ],
  [
    { selector: { attribute_name: "rack" }, predicate: {} },
    "a predicate must be one that Mesos 1.11 knows",
  ],
  [{ selector: {}, predicate: { exists: {} } }, "must have an attribute_name"],
])("refuses the constraint %j", (constraint, why) => {
  expect(() => toOfferWishes(sparkInfo, ["*"], wanted(constraint as AttributeConstraint))).toThrow(
    why,
  );
});

/** @mesos call SUBSCRIBE also: [offer constraints and filters](#offer-constraints-and-filters) have limits */
it("refuses constraints of a role that is not the framework's, and minimums that differ", () => {
  expect(() => toOfferWishes(sparkInfo, ["eng"], wanted(inWest))).toThrow("for role '*'");
  const offer_filters = { a: { min_allocatable_resources: { quantities: [] } } };
  expect(() => toOfferWishes({ ...sparkInfo, offer_filters }, ["a", "b"], undefined)).toThrow(
    "the same for each",
  );
});

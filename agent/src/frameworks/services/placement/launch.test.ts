import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { resources, serviceSpec } from "../../../../test/samples/specs";
import type { ServiceSpec } from "../../../model/service";
import type { Offer } from "../../../model/sharing/offer";
import type { Portion } from "../../../model/sharing/portion";
import { portion } from "../../../model/sharing/portion";
import { sumResources } from "../../../model/sharing/resources";
import { ServicesScheduler } from "../scheduler";

const at = { nowMs: 0, wallMs: 0 };
const reservations = [{ kind: "static", role: "services" }] as const;

function offerOf(id: string, ...portions: Portion[]): Offer {
  const place = { framework: "services", role: "services", node: "n1", address: "10.0.0.1" };
  return { id, ...place, portions, resources: sumResources(portions), attributes: {} };
}

/** The resources that each task launched on these offers names as its own. */
function taken(instances: number, ...offers: Offer[]): (readonly Portion[] | undefined)[] {
  const scheduler = new ServicesScheduler(new SeededRandom(1));
  const web = serviceSpec("web", { instances, cpus: 2, memMiB: 100 });
  scheduler.desired({ web }, true, at);
  return scheduler
    .event({ kind: "offers", offers }, at)
    .flatMap((call) => (call.kind === "accept" ? call.operations : []))
    .flatMap((operation) => (operation.kind === "launch" ? operation.tasks : []))
    .map(({ portions }) => portions);
}

describe("an instance launched on an offer", () => {
  it("gets the node's attributes as variables, and keeps a default where one is missing", () => {
    const scheduler = new ServicesScheduler(new SeededRandom(1));
    const env = { RACK: "none", ZONE: "none" };
    const nodeEnv = { RACK: "rack", ZONE: "zone", ODD: "constructor" };
    scheduler.desired({ web: serviceSpec("web", { instances: 1, env, nodeEnv }) }, true, at);
    const offer = { ...offerOf("o1", portion(resources())), attributes: { rack: "r 1" } };
    const [call] = scheduler.event({ kind: "offers", offers: [offer] }, at);
    expect(call).toHaveProperty("operations.0.tasks.0.env", { RACK: "r 1", ZONE: "none" });
  });

  const marathon = { posted: "{}", createdMs: 0, configuredMs: 0, changedMs: 0 };

  it.each<[Partial<ServiceSpec>, number, boolean]>([
    [{ memMiB: 64 }, 1024, false],
    [{ memMiB: 512, container: { user: "app" } }, 1024, false],
    [{ memMiB: 2048 }, 2048, false],
    [{ memMiB: 64, memLimitMiB: 64, container: { cpuHardLimit: true } }, 64, true],
    [{ memMiB: 64, marathon }, 64, false],
  ])("names both of its limits: %j", (sizes, memLimitMiB, cpuHardLimit) => {
    const scheduler = new ServicesScheduler(new SeededRandom(1));
    scheduler.desired({ web: serviceSpec("web", { instances: 1, ...sizes }) }, true, at);
    const offers = [offerOf("o1", portion(resources({ memMiB: 4096 })))];
    const [call] = scheduler.event({ kind: "offers", offers }, at);
    const container = { ...sizes.container, cpuHardLimit };
    const tasks = [{ memMiB: sizes.memMiB, memLimitMiB, container }];
    expect(call).toMatchObject({ operations: [{ tasks }] });
  });

  it("says nothing of reservations where there are none", () => {
    expect(taken(1, offerOf("o1", portion(resources())))).toEqual([undefined]);
  });

  it("takes what is reserved for its role first, for others can use the rest", () => {
    const own = portion({ reservations, cpus: 3, memMiB: 150 });
    const all = [own, portion({ cpus: 4, memMiB: 4000 })];
    const expected = [
      [portion({ reservations, cpus: 2, memMiB: 100 })],
      [portion({ reservations, cpus: 1, memMiB: 50 }), portion({ cpus: 1, memMiB: 50 })],
    ];
    expect(taken(2, offerOf("o1", ...all))).toEqual(expected);
    expect(taken(2, ...all.map((one, index) => offerOf(`o${index}`, one)))).toEqual(expected);
    expect(taken(2, ...all.reverse().map((one, index) => offerOf(`o${index}`, one)))).toEqual(
      expected,
    );
  });

  it("runs on a node that is reserved for its role as a whole", () => {
    const whole = portion({ reservations, ...resources() });
    expect(taken(1, offerOf("o1", whole))).toEqual([
      [portion({ reservations, cpus: 2, memMiB: 100 })],
    ]);
  });
});

test("a service grows on a node that hundreds of others have tried, while they still try another", () => {
  const scheduler = new ServicesScheduler(new SeededRandom(1));
  const on = { kind: "cpu", each: 1 } as const;
  const web = serviceSpec("web", { scale: { min: 1, max: 2, on, downAfterMs: 60_000 } });
  const roomy = offerOf("o1", portion(resources()));
  const full = { ...offerOf("o2", portion({ cpus: 0.001, memMiB: 1 })), node: "n2" };
  const answer = (...offers: Offer[]) => scheduler.event({ kind: "offers", offers }, at)[0];
  scheduler.desired({ web }, true, at);
  answer(roomy);
  const huge = Array.from({ length: 200 }, (_, index) => serviceSpec(`a${index}`, { cpus: 999 }));
  scheduler.desired({ web, ...Object.fromEntries(huge.map((one) => [one.name, one])) }, true, at);
  scheduler.takeLoad("web", { load: 2 }, { isIdle: () => false, hasStreams: () => false }, at);
  expect(answer(roomy)).toMatchObject({ kind: "decline", refuseMs: 0 });
  expect(answer(roomy, full)).toMatchObject({ kind: "accept", offerIds: ["o1"] });
});

test("a new service is launched by the first offer, while a thousand others wait to be decided", () => {
  const scheduler = new ServicesScheduler(new SeededRandom(1));
  const idle = Array.from({ length: 1000 }, (_, n) => serviceSpec(`a${n}`, { instances: 0 }));
  const all = [...idle, serviceSpec("web", { instances: 1 })];
  scheduler.desired(Object.fromEntries(all.map((one) => [one.name, one])), true, at);
  const offers = [offerOf("o1", portion(resources()))];
  expect(scheduler.event({ kind: "offers", offers }, at)[0]).toMatchObject({ kind: "accept" });
});

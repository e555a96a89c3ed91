/** A crowd of services is decided in groups, so offers meet services that are not decided yet. */
import { JobsBench } from "../../../test/benches/jobs-bench";
import { servicesOf } from "../../../test/benches/master-bench";
import { SeededRandom } from "../../../test/fakes/seeded-random";
import { resources, serviceSpec } from "../../../test/samples/specs";
import type { ServiceSpec } from "../../model/service";
import { portion } from "../../model/sharing/portion";
import { ServicesScheduler } from "./scheduler";

const crowd = Array.from({ length: 300 }, (_, n) => serviceSpec(`a${n}`, { instances: 0 }));
const at = (nowMs: number) => ({ nowMs, wallMs: nowMs });
const app = { posted: "{}", createdMs: 0, configuredMs: 0, changedMs: 0 };
const serviceOf = (task: string): string | undefined => task.split(".")[0];

test("a new master does not start a service whose job still runs", async () => {
  const bench = await JobsBench.with("n1", "n2", "n3");
  await bench.put({ name: "migrate", image: "shop:1" });
  const put = (...specs: ServiceSpec[]) =>
    bench.settled(
      Promise.all(specs.map((spec) => servicesOf(bench.control).putService(spec))),
      60_000,
    );
  await put(...crowd.slice(0, 150));
  await put(...crowd.slice(150));
  await put(serviceSpec("a0", { instances: 1, cpus: 1000 }));
  await put(serviceSpec("shop", { beforeUpdate: "migrate", instances: 2 }));
  await bench.pass(1000);
  await bench.changeMaster();
  await bench.pass(1000);
  expect(bench.tasks().map(serviceOf)).toEqual(["migrate"]);
});

function want(scheduler: ServicesScheduler, nowMs: number, ...more: ServiceSpec[]): void {
  const byName = Object.fromEntries([...crowd, ...more].map((one) => [one.name, one]));
  scheduler.desired(byName, true, at(nowMs));
}

/** Offers a node, and returns the tasks that are launched there. */
function offer(scheduler: ServicesScheduler, nowMs: number): string[] {
  const place = { framework: "services", role: "services", node: "n1", address: "10.0.0.1" };
  const room = { portions: [portion(resources())], resources: resources(), attributes: {} };
  return scheduler
    .event({ kind: "offers", offers: [{ id: "o", ...place, ...room }] }, at(nowMs))
    .flatMap((call) => (call.kind === "accept" ? call.operations : []))
    .flatMap((step) => (step.kind === "launch" ? step.tasks.map(({ id }) => id) : []));
}

function decideAll(scheduler: ServicesScheduler): void {
  for (let nowMs = 1000; nowMs < 9000; nowMs += 1000) scheduler.tick(at(nowMs));
}

test.each<[string, Partial<ServiceSpec>]>([
  ["its job", { beforeUpdate: "migrate" }],
  ["its dependency", { marathon: { ...app, after: ["db"] } }],
])("a service starts after %s, and not before", (_what, waits) => {
  const scheduler = new ServicesScheduler(new SeededRandom(1));
  const shop = serviceSpec("shop", { ...waits, instances: 1 });
  want(scheduler, 0, serviceSpec("db", { instances: 1 }), shop);
  expect(offer(scheduler, 0).map(serviceOf)).toEqual(["db"]);
  if (shop.beforeUpdate) scheduler.answer(shop, { job: { state: "succeeded" } }, at(1));
  want(scheduler, 1, shop);
  decideAll(scheduler);
  expect(offer(scheduler, 9000).map(serviceOf)).toEqual(["shop"]);
});

test("a member is not stopped while news of its service wait for a decision", () => {
  const scheduler = new ServicesScheduler(new SeededRandom(1));
  want(scheduler, 0, serviceSpec("db", { instances: 1 }));
  const instance = scheduler.queries.instance("db", offer(scheduler, 0)[0]!)!;
  decideAll(scheduler);
  const stops = scheduler.queries.stops as Map<string, unknown>;
  stops.set("db", { due: [{ instance, reason: "an update" }] });
  scheduler.decideAgain(at(9000));
  expect(scheduler.stopMember(instance, at(9000))).toEqual([]);
});

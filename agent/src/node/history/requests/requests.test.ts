import * as fc from "fast-check";
import { HistoryBench } from "../../../../test/benches/history-bench";
import { silentLog } from "../../../../test/fakes/silent-log";
import { createMetrics } from "../../../adapters/metrics/metrics";
import { serviceMetrics, serviceSamples } from "../../../api/metrics/index";
import { balancerEnv } from "../../../model/balancer/balancer";
import { boundsMs, quantileMs } from "../../../model/requests";
import { rowOf, talliesIn } from "./request-rows";

type Machine = HistoryBench["n1"];

/** Nine requests of 4 or 5 ms, and a failed one of up to 100 ms. */
const ten = {
  service: "web",
  errors: 1,
  totalMs: 140,
  buckets: [0, 0, 0, 9, 0, 0, 0, 0, 0, 0, 0, 1],
  failures: [],
};
let bench: HistoryBench;

beforeEach(() => {
  bench = new HistoryBench();
});

const balancerOn = (node: Machine, id = "front.v1.a") =>
  node.run(id, { env: balancerEnv({}, { reportsSocket: "" }) });

/** Each load balancer reports `ten` every ten seconds. */
async function serve(seconds: number, ...balancers: ReturnType<Machine["run"]>[]): Promise<void> {
  for (let second = 0; second < seconds; second += 10) {
    for (const { reports } of balancers) reports?.write([ten]);
    await bench.clock.advanceSettled(10_000);
  }
}

async function points(name = "web") {
  return (await bench.history.usage({ kind: "service", name }, "day")).requests ?? [];
}
const total = async () => (await points()).reduce((sum, { requests }) => sum + requests, 0);

test("the requests of all nodes add up in each step and in the last minute", async () => {
  await serve(360, balancerOn(bench.n1), balancerOn(bench.n2));
  expect(await points()).toMatchObject([
    { requests: 600, errors: 60, p50Ms: 4.1, p95Ms: 85 },
    { requests: 120, errors: 12 },
  ]);
  expect(await points("we")).toEqual([]);
  bench.n2.isMute = true;
  expect(await bench.history.requests()).toMatchObject({
    services: [{ service: "web", perSecond: 1, errors: 6 }],
    silent: ["n2"],
  });
  await bench.minutes(2);
  expect((await bench.history.requests()).services).toEqual([]);
});

test("no request is lost or counted twice, whenever the agent stops or is killed", async () => {
  const runs = fc.array(fc.tuple(fc.nat(40), fc.boolean(), fc.nat(7)), { maxLength: 6 });
  const property = fc.property(runs, async (all) => {
    bench = new HistoryBench();
    const front = balancerOn(bench.n1);
    for (const [reports, isKilled, downMinutes] of all) {
      await serve(10 * reports, front);
      if (!isKilled) await bench.n1.agent?.stop();
      bench.n1.kill();
      await bench.minutes(downMinutes);
      bench.n1.start();
    }
    expect(await total()).toBe(all.reduce((sum, [reports]) => sum + 10 * reports, 0));
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

test("the last report of a replaced load balancer counts, although it comes after its end", async () => {
  const [old, next] = [balancerOn(bench.n1), balancerOn(bench.n1, "front.v2.b")];
  await bench.n1.end("front.v1.a", "TASK_KILLED");
  await serve(10, old, next);
  expect(await total()).toBe(20);
});

test("a load balancer is followed again after Docker has broken off", async () => {
  const front = balancerOn(bench.n1);
  front.reports?.destroy(new Error("Docker restarts"));
  await bench.minutes(1);
  await serve(10, front);
  expect(await total()).toBe(10);
});

test("a node's requests outlive it", async () => {
  await bench.minutes(1);
  await serve(60, balancerOn(bench.n1));
  await bench.minutes(6);
  bench.n1.kill();
  expect(await total()).toBe(60);
});

test("a node whose load balancer has no figures runs no command in it, and stores nothing", async () => {
  const front = bench.n1.run("front.v1.a");
  await bench.minutes(11);
  expect([front.reports, await bench.n1.shelves.requests.list("")]).toEqual([undefined, []]);
});

test("Prometheus gets counters that do not fall when an instance ends", async () => {
  const { n1 } = bench;
  const measure = async () => serviceSamples((await n1.agent?.counters.totals()) ?? []);
  const metrics = createMetrics({
    definitions: serviceMetrics,
    sources: [],
    measure,
    log: silentLog,
  });
  for (const id of ["web.v1.a", "web.v1.b"]) n1.run(id);
  await bench.minutes(9);
  await metrics.exposition();
  await serve(20, balancerOn(n1));
  await metrics.exposition();
  await n1.end("web.v1.a", "TASK_FAILED");
  await n1.end("web.v1.b", "TASK_KILLED");
  n1.run("web.v1.c");
  await bench.minutes(1);
  expect((await metrics.exposition()).text.split("\n")).toEqual(
    expect.arrayContaining([
      'covey_service_cpu_seconds_total{service="web"} 25',
      'covey_service_memory_bytes{service="web"} 41943040',
      'covey_service_restarts_total{service="web"} 1',
      'covey_service_restarts_total{service="front"} 0',
      'covey_service_requests_total{service="web"} 20',
      'covey_service_request_errors_total{service="web"} 2',
      'covey_service_response_seconds_bucket{service="web",le="0.005"} 18',
      'covey_service_response_seconds_bucket{service="web",le="0.05"} 18',
      'covey_service_response_seconds_bucket{service="web",le="0.1"} 20',
      'covey_service_response_seconds_bucket{service="web",le="+Inf"} 20',
      'covey_service_response_seconds_sum{service="web"} 0.28',
    ]),
  );
});

test("a row gives back the tallies that it was made of", async () => {
  const buckets = fc.array(fc.nat(), { minLength: 1 });
  const tally = fc.record({ errors: fc.nat(), totalMs: fc.nat(), buckets });
  const all = fc.array(fc.tuple(fc.stringMatching(/^[ab-]{1,3}$/), tally));
  const property = fc.property(all, (cells) => {
    expect(talliesIn(rowOf(1, new Map(cells)))).toEqual(new Map(cells));
  });
  await fc.assert(property, { seed: 1 });
});

test("a quantile beyond the last bound is that bound", () => {
  const buckets = [...boundsMs.map(() => 0), 5];
  expect(quantileMs({ errors: 0, totalMs: 0, buckets }, 0.5)).toBe(60_000);
});

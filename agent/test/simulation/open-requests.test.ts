/** An instance stops under requests, while load balancers, their agents and the master fail. */
import type { Member, MemberStatus } from "../../src/model/mesh/member";
import { balancerEnv } from "../../src/model/balancer/balancer";
import type { OpenRequests, StopAnswer } from "../../src/model/open-requests";
import { streamNiceness } from "../../src/model/requests";
import { BalancerRequests } from "../../src/node/routes/open-requests";
import { silenceMs } from "../../src/node/routes/stop-verdict";
import { StopWaits } from "../../src/node/routes/stop-waits";
import type { BalancerStream } from "../../src/ports/balancer";
import { sleep } from "../../src/ports/clock";
import { benchHealth, benchNode, benchTask, WorkerBench } from "../benches/worker-bench";
import { MemoryHaproxy } from "../fakes/memory-haproxy";
import { SeededRandom } from "../fakes/seeded-random";
import { silentLog } from "../fakes/silent-log";
import { taskStatus } from "../samples/specs";
import { someOf } from "../share";

const [drainMs, timeoutMs, tickMs, tripMs] = [1500, 60_000, 100, 10];
const replaceAfterMs = 30_000;
const server = `${benchNode.address}:31000`;
const never = new Promise<never>(() => undefined);

/** A node with a load balancer, and one that it has replaced. */
class Front {
  readonly haproxies = [new MemoryHaproxy(), new MemoryHaproxy()] as const;
  status: MemberStatus = "alive";
  agent: "up" | "down" | "mute" = "up";
  private readonly requests = new BalancerRequests(
    (id) => this.haproxies[id === "new" ? 0 : 1],
    () =>
      (["new", "old"] as const).map((id) => ({
        spec: benchTask(id, {
          env: balancerEnv({ server_timeout_ms: timeoutMs }),
        }),
        status: taskStatus(id, this.name, id === "new" ? "TASK_RUNNING" : "TASK_KILLING"),
      })),
  );

  constructor(readonly name: string) {
    this.haproxies[0].hasStarted = true;
  }

  answer(servers: readonly string[]): Promise<OpenRequests> {
    if (this.agent === "down") return Promise.reject(new Error("nothing listens on its port"));
    return this.agent === "mute" ? never : this.requests.to(servers);
  }

  die(): void {
    this.agent = "mute";
    for (const { open } of this.haproxies) open.clear();
  }
}

class Site {
  readonly bench = new WorkerBench({}, 0, drainMs);
  readonly clock = this.bench.clock;
  readonly fronts = ["a", "b", "c"].map((name) => new Front(name));
  master = (): Promise<StopAnswer> => Promise.resolve({ nodes: ["a", "b", "c"], isLast: false });
  /** How long a busy load balancer takes for an answer. */
  answerMs = tripMs;
  /** Counted from the kill. */
  leftMs = Infinity;
  termMs = Infinity;
  /** The requests that TERM has cut. */
  cut = 0;
  private readonly requests = new Set<BalancerStream>();

  async start(): Promise<this> {
    const { bench, clock, fronts } = this;
    const world = {
      clock,
      log: silentLog,
      members: () => fronts.map(({ name, status }) => ({ record: { name }, status }) as Member),
      askMaster: () => sleep(clock, tripMs).then(() => this.master()),
      askNode: async (node: string) => {
        const answer = await fronts.find(({ name }) => name === node)!.answer([server]);
        await sleep(clock, this.answerMs);
        return answer;
      },
    };
    bench.watchRequests = (task) => new StopWaits(world, task);
    await bench.restart();
    bench.launch(benchTask("t1", { health: { ...benchHealth, maxFailures: 100, replaceAfterMs } }));
    await clock.advanceSettled(2 * drainMs);
    return this;
  }

  async fail(forMs = replaceAfterMs / 2): Promise<void> {
    this.bench.prober.set(31_000, "status 503");
    await this.clock.advanceSettled(forMs);
  }

  get isInDns(): boolean {
    return this.bench.catalog.entry("covey-task-t1") !== undefined;
  }

  request({ open }: MemoryHaproxy, lastsMs: number, more: Partial<BalancerStream> = {}): void {
    const stream = { server, isHttp: true, status: -1, niceness: 0, isSlow: false, ...more };
    open.add(stream);
    this.clock.after(1000, () => (stream.isSlow = true));
    if (lastsMs === Infinity) return;
    this.requests.add(stream);
    this.clock.after(lastsMs, () => open.delete(stream));
  }

  /** Resolves after TERM, or after five minutes. */
  async stop(eachTick: (ms: number) => void = () => undefined, graceMs?: number): Promise<void> {
    const { bench, clock } = this;
    const fromMs = clock.nowMs();
    bench.containers.afterChange = (entry) => {
      if (entry !== "stop t1") return;
      this.termMs = clock.nowMs() - fromMs;
      const open = this.fronts.flatMap(({ haproxies }) =>
        haproxies.flatMap((one) => [...one.open]),
      );
      this.cut = open.filter((one) => this.requests.has(one)).length;
    };
    bench.kill("t1", "replaced", graceMs);
    for (let ms = 0; ms < 300_000 && this.termMs === Infinity; ms += tickMs) {
      if (!this.isInDns) this.leftMs = Math.min(this.leftMs, ms);
      eachTick(ms);
      await clock.advanceSettled(tickMs);
    }
  }
}

const seeds = Array.from({ length: someOf(200) }, (_, seed) => seed + 1);

it.each(seeds)("no request is cut, and the stop follows the last one (seed %d)", async (seed) => {
  const random = new SeededRandom(seed);
  const pick = <T>(all: readonly T[]): T => all[Math.floor(random.next() * all.length)]!;
  const site = await new Site().start();
  const { clock, fronts } = site;
  const isLast = random.next() < 0.3;
  const hung = () => never;
  site.master = pick<Site["master"]>([
    () => Promise.resolve({ nodes: ["a", "b", "c"], isLast }),
    () => Promise.resolve({ nodes: ["a", "b", "c"], isLast }),
    () => Promise.resolve({ isLast: false }),
    () => Promise.reject(new Error("no master is known")),
    hung,
  ]);
  const [victim, faultMs] = [pick(fronts), pick([0, 500, 1600, 8000])];
  const fault = pick(["none", "agent restarts", "node dies", "HAProxy hangs"] as const);
  const isWell = (front: Front): boolean => front.agent !== "mute";
  clock.after(faultMs, () => {
    if (fault === "agent restarts") victim.agent = "down";
    else if (fault !== "none") victim.die();
    clock.after(5000, () => {
      if (fault === "agent restarts") victim.agent = "up";
      if (fault === "node dies") victim.status = "dead";
    });
  });
  let lastEndMs = 0;
  const send = (atMs: number, haproxy: MemoryHaproxy): void => {
    const lastsMs = pick([20, 20, 300, 3000, 20_000, 55_000]);
    site.request(haproxy, lastsMs);
    lastEndMs = Math.max(lastEndMs, atMs + lastsMs);
  };
  if (random.next() < 0.5) send(0, pick(pick(fronts).haproxies));
  for (const lasting of [{ status: 101 }, { niceness: streamNiceness }, { isHttp: false }])
    site.request(pick(pick(fronts).haproxies), Infinity, lasting);
  site.request(fronts[0]!.haproxies[0], Infinity, { server: "10.9.9.9:31000" });
  const chance = pick([0, 0.01, 0.3]);
  await site.stop((ms) => {
    const front = pick(fronts);
    // HAProxy follows DNS within a second.
    if (ms < site.leftMs + 1000 && isWell(front) && random.next() < chance)
      send(ms, front.haproxies[0]);
  });
  expect(site.cut).toBe(0);
  const silentMs = fault === "none" ? 0 : Math.max(site.leftMs + drainMs, faultMs) + silenceMs;
  expect(site.termMs).toBeLessThan(Math.max(site.leftMs + drainMs, lastEndMs, silentMs) + 1200);
  const askedMs = site.master === hung ? silenceMs : 0;
  expect(site.leftMs).toBeLessThan((isLast ? timeoutMs : askedMs) + 500);
});

describe("an instance", () => {
  let site: Site;
  let haproxy: MemoryHaproxy;
  const asLast = () => (site.master = () => Promise.resolve({ nodes: ["a"], isLast: true }));

  beforeEach(async () => {
    site = await new Site().start();
    [haproxy] = site.fronts[0]!.haproxies;
  });

  it.each([false, true])("that is idle stops after 1.5 s (the last one: %s)", async (isLast) => {
    if (isLast) asLast();
    site.fronts[2]!.die();
    site.fronts[2]!.status = "dead";
    await site.stop();
    expect(site.termMs).toBeGreaterThanOrEqual(drainMs);
    expect(site.termMs).toBeLessThanOrEqual(drainMs + 3 * tripMs);
  });

  it("stops after the load balancer's time-out if a request never ends", async () => {
    site.request(haproxy, 3_600_000);
    await site.stop();
    expect(site.termMs).toBeCloseTo(drainMs + timeoutMs, -2);
  });

  it("that is the last serves on during a download, so its service is down no longer", async () => {
    asLast();
    site.request(haproxy, 20_000);
    await site.stop(() => site.isInDns && site.request(haproxy, 150));
    expect(site.leftMs).toBeGreaterThanOrEqual(20_000);
    expect(site.termMs - site.leftMs).toBeLessThanOrEqual(drainMs);
    expect([site.cut, site.termMs < 23_000]).toEqual([0, true]);
  });

  it.each([
    { masterMs: 0, balancerMs: 1200 },
    { masterMs: 0, balancerMs: 4000 },
    { masterMs: 0, balancerMs: 8000 },
    { masterMs: 3000, balancerMs: tripMs },
    { masterMs: 8000, balancerMs: 8000 },
  ])("that is the last serves on although answers come late: %j", async (late) => {
    site.master = () =>
      sleep(site.clock, late.masterMs).then(() => ({ nodes: ["a"], isLast: true }));
    site.answerMs = late.balancerMs;
    site.request(haproxy, 40_000);
    await site.stop();
    expect(site.leftMs).toBeGreaterThanOrEqual(40_000);
    expect(site.cut).toBe(0);
  });

  it("that is the last waits only so long for a load balancer that says nothing", async () => {
    asLast();
    site.fronts[0]!.agent = "mute";
    await site.stop();
    expect(site.leftMs).toBeCloseTo(silenceMs, -3);
  });

  it("waits while a domain still leads to it, as during a change of master", async () => {
    haproxy.servers.set(`route-1/web:${server}`, true);
    site.clock.after(8000, () => haproxy.servers.set(`route-1/web:${server}`, false));
    await site.stop((ms) => ms === 7900 && site.request(haproxy, 5000));
    expect([site.cut, site.termMs < 14_000]).toEqual([0, true]);
  });

  it("that is too busy to pass its check finishes its requests", async () => {
    await site.fail();
    site.request(haproxy, 20_000);
    await site.stop();
    expect([site.cut, site.termMs < 21_200]).toEqual([0, true]);
  });

  it("that has failed for so long that it is replaced waits for no request", async () => {
    await site.fail(2 * replaceAfterMs);
    site.request(haproxy, 20_000);
    await site.stop();
    expect(site.termMs).toBe(0);
  });

  it("that must yield its room at once waits for no request", async () => {
    site.request(haproxy, 20_000);
    await site.stop(undefined, 8000);
    expect(site.termMs).toBe(drainMs);
  });

  it.each([
    ["its room is taken back", () => site.bench.kill("t1", "taken-back", 8000)],
    ["its node leaves", () => void site.bench.worker.stopTasks()],
  ])("stops waiting for requests when %s", async (_, hurry) => {
    site.request(haproxy, 20_000);
    await site.stop((ms) => ms === 5000 && hurry());
    expect(site.termMs).toBe(5000);
  });
});

/** The pool under all faults of the cluster's simulation, while loads swing and people deploy. The rules are in docs/guides/autoscaling.md. */
import type { ServiceSpec } from "../../src/model/service";
import { takenBackGraceMs } from "../../src/model/sharing/room-want";
import type { SeededRandom } from "../fakes/seeded-random";
import { serviceSpec } from "../samples/specs";
import { applyFault, mend, planFaults } from "./chaos-faults";
import type { ChaosOutcome } from "./chaos-run";
import { nodeCpus } from "./cluster-options";
import { db, downAfterMs, PoolCluster, scaled, sources } from "./pool-cluster";
import { PoolRules } from "./pool-rules";

const faultsPerRound = 12;
const lookEveryMs = 2000;
/** Longer than a bar, a back-off, and a chain of fair takings. */
const settlesWithinMs = 600_000;
/** A source's last true answer counts for this long. */
const heardMs = 12_000;

const notOnLast = { attribute: "node", operator: "UNLIKE", value: "n4" } as const;
const once = { attribute: "node", operator: "UNIQUE", value: undefined } as const;
const shop = scaled("shop", { min: 2, max: 6, on: sources.requests }, { constraints: [notOnLast] });
const web = serviceSpec("web", { cpus: 1, memMiB: 200 });
const declared = [db, web];
/** They want more than fits. One name comes before all declared ones, and one after them. */
const greedy = ["api", "zip"].map((name) =>
  scaled(name, { min: 0, max: 14, on: sources.http(name) }, { killGraceMs: 12_000 }),
);
/** The longest grace, the back-off after three crashes, and the election of a master. */
const declaredWithinMs = 40_000;
const services: readonly ServiceSpec[] = [
  shop,
  ...greedy,
  scaled(
    "crunch",
    { min: 3, max: 14, on: sources.http("crunch") },
    { yields: true, killGraceMs: 30_000 },
  ),
  scaled(
    "mail",
    { min: 0, max: 3, on: sources.command("mail") },
    { yields: true, cpus: 1.5, memMiB: 450, constraints: [once] },
  ),
];
const floors = new Map([
  ["shop", 2],
  ["api", 0],
  ["zip", 0],
  ["crunch", 3],
  ["mail", 0],
  ["etl", 0],
]);

/** `rounds`: each has faults, and then a calm in which the rules that take time are checked. */
export async function runPoolChaos(
  seed: number | string,
  rounds = 3,
): Promise<Omit<ChaosOutcome, "story"> & { faults: number }> {
  const rules = new PoolRules(floors, services);
  const run = new Run(new PoolCluster(seed), rules);
  const { world } = run.cluster;
  let broken: string | undefined;
  try {
    await run.deploy();
    for (let round = 0; round < rounds; round++) {
      await run.troubles(`${seed}/${round}`);
      await run.calm();
      await run.fullNodes();
    }
  } catch (error) {
    broken = `${String(error)}\n${world.invariants.story()}\nreplay: npm run simulate -- --pool --seed ${seed}`;
  } finally {
    rules.end();
  }
  return {
    broken,
    simulatedMs: world.clock.nowMs(),
    faults: rounds * faultsPerRound,
    hash: world.invariants.hash(),
  };
}

class Run {
  private readonly random: SeededRandom;
  private readonly silentSinceMs = new Map<string, number>();
  /** By service: its wish at the last look, and the term of that. */
  private readonly seen = new Map<string, { wish: number; term: number }>();

  constructor(
    readonly cluster: PoolCluster,
    private readonly rules: PoolRules,
  ) {
    this.random = cluster.world.random.fork("pool");
  }

  async deploy(): Promise<void> {
    const { cluster } = this;
    await cluster.start();
    cluster.stubborn.add("crunch").add("etl").add("api");
    cluster.runsMs.set("etl", 150_000).set("urgent", 20_000).set("sweep", 3000);
    const job = { image: "job:1", killGraceMs: 20_000 };
    await cluster.putJob({
      ...job,
      name: "etl",
      cpus: 0.5,
      memMiB: 300,
      parallel: 3,
      yields: true,
      mayRepeat: true,
    });
    await cluster.putJob({ ...job, name: "urgent", cpus: 2, memMiB: 300, mayRepeat: true });
    // Some nodes have a part of its room free, so a needless victim shows.
    const sweep = { name: "sweep", cpus: 1.6, memMiB: 100, everywhere: true };
    await cluster.putJob({ ...job, ...sweep, startWithinMs: 60_000 });
    for (const spec of services) {
      cluster.setLoad(spec.name, 10);
      await cluster.world.put(spec);
    }
    await cluster.storage.declare("data");
    await this.declare(1);
    cluster.setLoad(this.random.pick(greedy).name, 200);
  }

  private async declare(instances: 0 | 1): Promise<void> {
    const { world } = this.cluster;
    this.rules.single.clear();
    for (const spec of declared) {
      // After faults, the first attempts may find no master or no store.
      const put = (): Promise<boolean> =>
        world.put({ ...spec, instances }).then(
          () => true,
          () => false,
        );
      for (let left = 30; !(await put()); left--) {
        if (left === 0) throw new Error(`the cluster does not store ${spec.name}`);
        await this.pass(5000);
      }
      if (instances === 1) this.rules.single.add(spec.name);
    }
  }

  async troubles(seed: string): Promise<void> {
    const {
      cluster: { world },
      random,
    } = this;
    for (const fault of planFaults(seed, faultsPerRound, world.names)) {
      for (let left = 2; left > 0; left--)
        this.wish().catch((error: unknown) => world.invariants.note(`refused: ${String(error)}`));
      await this.pass(random.between(0, 12_000));
      if (fault.kind !== "service changed") applyFault(world, fault);
      // Some faults outlast every timeout and back-off.
      await this.pass(fault.thenMs * (random.chance(0.2) ? random.pick([20, 300]) : 1));
      if (random.chance(0.3)) mend(world);
    }
    mend(world);
    for (const { name } of services) this.setNonsense(name, undefined);
  }

  private async wish(): Promise<unknown> {
    const { cluster, random } = this;
    const spec = random.pick(services);
    const load = (): void => cluster.setLoad(spec.name, random.pick([0, 15, 40, 200]));
    const start = (job: string) => () => cluster.jobs.startRun(job, { args: [], env: {} });
    const wishes: (() => unknown)[] = [
      ...[load, load, load, load, start("etl"), start("urgent")],
      () => cluster.crash(random.pick(declared).name),
      () => cluster.world.services().putService(this.updated(random.pick(declared))),
      () =>
        this.setNonsense(
          spec.name,
          random.pick([undefined, undefined, "silence", "-1", "<html>", ""]),
        ),
      () =>
        cluster.idle.set(spec.name, [cluster.world.addressOf(random.pick(cluster.world.names))]),
      () =>
        cluster.world
          .services()
          .putService({ ...spec, image: `${spec.name}:${random.pick([1, 2])}` }),
    ];
    return await random.pick(wishes)();
  }

  private updated(spec: ServiceSpec): ServiceSpec {
    return { ...spec, image: `${spec.name}:${this.random.next()}` };
  }

  private setNonsense(service: string, answer: string | undefined): void {
    const { nonsense, world } = this.cluster;
    if (answer === undefined) for (const map of [nonsense, this.silentSinceMs]) map.delete(service);
    else {
      nonsense.set(service, answer);
      this.silentSinceMs.set(service, this.silentSinceMs.get(service) ?? world.clock.nowMs());
    }
  }

  async calm(): Promise<void> {
    const { cluster, random } = this;
    // Rule 5 needs their room.
    await this.declare(0);
    for (const { name } of greedy) cluster.setLoad(name, 0);
    cluster.setLoad("shop", 15);
    cluster.setLoad("crunch", 200);
    await this.settle();
    const failures = this.failures();
    await this.checkRest(random.between(120_000, 1_800_000));
    await cluster.world.settled(cluster.jobs.startRun("etl", { args: [], env: {} }));
    await this.pass(random.between(1000, 100_000));
    await this.checkGrowth();
    await this.settle();
    const failed = this.failures().filter((one) => !failures.includes(one));
    if (failed.length > 0)
      throw new Error(`rule 8: without a fault, these failed: ${failed.join()}`);
    await this.checkApply();
    await this.checkFailover();
  }

  /** Rule 10: extra instances fill all nodes, and what is declared gets its room all the same. */
  async fullNodes(): Promise<void> {
    const { cluster, random } = this;
    const { world } = cluster;
    await world.settled(cluster.jobs.startRun("sweep", { args: [], env: {} }));
    await this.pass(15_000);
    const { name } = random.pick(greedy);
    cluster.setLoad(name, 200);
    await this.pass(downAfterMs);
    if (cluster.view(name).scale?.short === undefined || cluster.running("crunch").length > 3)
      throw new Error(`rule 10: ${name} has not filled the nodes`);
    const isHomeFull = this.isFullOfDeclared(cluster.storage.member("data").node);
    await this.declare(1);
    if (isHomeFull) return;
    await this.checkDeclared("as a new service");
    for (const spec of declared) await world.put(this.updated(spec));
    await this.checkDeclared("after an update");
    await world.settled(cluster.jobs.startRun("urgent", { args: [], env: {} }));
    const runs = (): boolean => cluster.running("urgent").length > 0;
    await world.waitFor("rule 10: a due job", runs, declaredWithinMs);
    await this.pass(random.between(15_000, 40_000));
    for (let left = 3; left > 0; left--) {
      cluster.crash(random.pick(declared).name);
      if (left === 1) this.restartMaster();
      await this.checkDeclared("after a crash");
    }
    const [lost, ofDb] = [web, db].map((spec) => cluster.running(spec.name)[0]?.node ?? "");
    // The master may be the only voter.
    if (lost === undefined || [ofDb, world.master()].includes(lost)) return;
    world.powerOff(lost);
    await this.checkDeclared("after the death of its node", 3 * declaredWithinMs);
    mend(world);
    await this.pass(10_000);
  }

  /** Whether instances that do not give way leave the node no room for the database. */
  private isFullOfDeclared(node: string | undefined): boolean {
    const { cluster } = this;
    const firm = ["front", "bus", "shop", "crunch"]
      .flatMap((name) => cluster.running(name))
      .filter((one) => one.node === node);
    return firm.reduce((sum, { spec }) => sum + spec.cpus, db.cpus) > nodeCpus;
  }

  private async checkDeclared(when: string, withinMs = declaredWithinMs): Promise<void> {
    const { cluster } = this;
    const runs = ({ name }: ServiceSpec): boolean =>
      cluster.running(name).length === 1 && cluster.view(name).updated === 1;
    await cluster.world.waitFor(
      `rule 10: an instance ${when}`,
      () => declared.every(runs),
      withinMs,
    );
    await this.pass(1000);
  }

  private restartMaster(): void {
    const { world } = this.cluster;
    const master = world.master() ?? "";
    world.killAgent(master);
    world.startAgent(master);
  }

  /** Rule 6, first part. */
  private async settle(): Promise<void> {
    const { world } = this.cluster;
    const quietMs = downAfterMs + 70_000;
    let [untilMs, queued] = [Infinity, Infinity];
    for (let isQuiet = false; !isQuiet;) {
      if (world.clock.nowMs() > untilMs) throw new Error("rule 6: starts and kills do not cease");
      // The end of a job is no step of an engine, but changes the load.
      const hasJob = this.cluster.running("etl").length > 0;
      await this.pass(quietMs);
      // Queued runs start one after another, so the time counts from the end of the latest.
      const { open } = this.cluster.jobs.job("etl");
      if (open < queued) [untilMs, queued] = [world.clock.nowMs() + 2 * settlesWithinMs, open];
      isQuiet = !hasJob && this.stepsSince(world.clock.nowMs() - quietMs).length === 0;
    }
    const odd = world
      .services()
      .services()
      .find(({ phase }) => phase !== "running");
    if (odd)
      throw new Error(
        `rule 6: it has settled, but ${odd.spec.name} is ${odd.phase}: ${odd.problem ?? ""}`,
      );
  }

  /** Rule 6. */
  private async checkRest(forMs: number): Promise<void> {
    const sinceMs = this.cluster.world.clock.nowMs();
    await this.pass(forMs);
    const [step] = this.stepsSince(sinceMs);
    if (step !== undefined) throw new Error(`rule 6: under steady load: ${step}`);
  }

  /** Rule 5. */
  private async checkGrowth(): Promise<void> {
    const { cluster } = this;
    cluster.setLoad("shop", 200);
    await cluster.world.waitFor(
      "the shop's wish",
      () => cluster.view("shop").scale?.wish === 6,
      20_000,
    );
    await cluster.world.waitFor(
      "rule 5: all firm instances",
      () => cluster.running("shop").length === 6,
      takenBackGraceMs + 5000,
    );
  }

  /** Rule 9. */
  private async checkApply(): Promise<void> {
    const { cluster } = this;
    const sinceMs = cluster.world.clock.nowMs();
    for (const spec of services) {
      const {
        spec: { image },
        scale,
      } = cluster.view(spec.name);
      const downAfter = spec.scale && {
        ...spec.scale,
        downAfterMs: downAfterMs + this.random.pick([0, 1]),
      };
      await cluster.world.put({ ...spec, image, scale: downAfter });
      if (cluster.view(spec.name).scale?.wish !== scale?.wish)
        throw new Error(`rule 9: an apply has changed the wish of ${spec.name}`);
    }
    await this.pass(10_000);
    const [step] = this.stepsSince(sinceMs);
    if (step !== undefined) throw new Error(`rule 9: after an apply: ${step}`);
  }

  /** Rule 7, for a new master. */
  private async checkFailover(): Promise<void> {
    const { cluster } = this;
    const sinceMs = cluster.world.clock.nowMs();
    cluster.setLoad("shop", 0);
    this.restartMaster();
    await this.pass(downAfterMs - 5000);
    const stop = this.stepsSince(sinceMs).find((step) => step.includes("stop shop"));
    if (stop !== undefined) throw new Error(`rule 7: after a change of master: ${stop}`);
  }

  private stepsSince(sinceMs: number): string[] {
    const { steps } = this.cluster.world.invariants;
    const from = steps.findLastIndex(({ atMs }) => atMs < sinceMs) + 1;
    return steps
      .slice(from)
      .flatMap(({ node, entry }) => (/^(start|stop) /.test(entry) ? `${node} ${entry}` : []));
  }

  /** The tasks of services, and the last run of the yielding job. */
  private failures(): string[] {
    const { world, jobs } = this.cluster;
    const { state, id = "" } = jobs.job("etl").last ?? {};
    const tasks = services.flatMap(({ name }) => world.services().why(name).failures);
    return [
      ...tasks.map(({ taskId }) => taskId),
      ...(state === "failed" || state === "unknown" ? [id] : []),
    ];
  }

  private async pass(ms: number): Promise<void> {
    for (
      let left = ms;
      left > 0;
      left -= this.silentSinceMs.size > 0 ? lookEveryMs : 10 * lookEveryMs
    ) {
      await this.cluster.world.advance(
        Math.min(left, this.silentSinceMs.size > 0 ? lookEveryMs : 10 * lookEveryMs),
      );
      const [broken] = [...this.rules.broken, ...this.brokenWishes()];
      if (broken !== undefined) throw new Error(broken);
    }
  }

  private isSilent(service: string): boolean {
    return (
      (this.silentSinceMs.get(service) ?? Infinity) + heardMs < this.cluster.world.clock.nowMs()
    );
  }

  /** Rule 1, and rule 7 for a silent source. */
  private *brokenWishes(): Iterable<string> {
    const { world } = this.cluster;
    const master = world.master();
    if (master === undefined) return;
    const term = world.term(master);
    for (const {
      spec: { name, scale: bounds },
      scale,
    } of world.services().scaledServices()) {
      const [{ wish = NaN } = {}, before] = [scale, this.seen.get(name)];
      if (!bounds || !(wish >= bounds.min && wish <= bounds.max))
        yield `rule 1: ${name} wishes ${wish}`;
      if (this.isSilent(name) && before?.term === term && wish < before.wish)
        yield `rule 7: ${name} shrinks while its source is silent`;
      this.seen.set(name, { wish, term });
    }
  }
}

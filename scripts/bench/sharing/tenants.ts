/** The work of the four tenants. Each advances by one second at a time, and draws from a seed of its own. */
import { taskLabels } from "../../../agent/src/model/task/task-labels";
import { grouped } from "../../../agent/src/model/groups";
import type { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import type { Container, SimulatedNodes } from "./nodes";

/** Requests with a peak every quarter of an hour, which rises within two minutes to nearly a whole partition. */
export class Web {
  static readonly servesEach = 100;
  static readonly scalesAt = 70;
  total = 0;
  shortSeconds = 0;
  private peak = { atS: 0, height: 0 };

  constructor(private readonly random: SeededRandom) {}

  step(second: number, nodes: SimulatedNodes): void {
    const { random } = this;
    if (second % 900 === 0)
      this.peak = { atS: second + random.between(250, 650), height: random.between(3000, 4600) };
    const nearness = Math.min(1, Math.max(0, (180 - Math.abs(second - this.peak.atS)) / 120));
    const load = (1400 + nearness * this.peak.height) * random.between(0.95, 1.05);
    this.total += Math.round(load);
    if (load > nodes.running("web").length * Web.servesEach) this.shortSeconds++;
  }
}

/** Runs of a job. Each begins to work when all its parts run, if it is `rigid`, and else part by part. */
export class Batch {
  readonly tookSeconds: number[] = [];
  private readonly open = new Map<string, { readonly sinceS: number; left: number }>();
  private readonly worked = new WeakMap<Container, number>();

  constructor(
    readonly terms: { name: string; parts: number; cpus: number; seconds: number; rigid: boolean },
    private readonly isDue: (second: number) => boolean,
  ) {}

  step(second: number, nodes: SimulatedNodes, start: () => Promise<{ id: string }>): void {
    const { name, parts, seconds, rigid } = this.terms;
    if (this.isDue(second))
      void start().then(({ id }) => this.open.set(id, { sinceS: second, left: parts }));
    for (const [id, running] of grouped(
      nodes.running(name),
      ({ spec }) => spec.labels[taskLabels.run] ?? "",
    )) {
      const run = this.open.get(id);
      if (!run || (rigid && running.length < parts)) continue;
      for (const one of running) {
        this.worked.set(one, (this.worked.get(one) ?? 0) + 1);
        if (this.worked.get(one) !== seconds) continue;
        nodes.finish(one);
        if (--run.left === 0) this.tookSeconds.push(second - run.sinceS);
      }
    }
  }
}

/** One job of many tasks after the other, on workers that come and go. A worker that is stopped loses its tasks. */
export class Elastic {
  static readonly slotsEach = 2;
  readonly tookSeconds: number[] = [];
  workedSeconds = 0;
  lostSeconds = 0;
  private waiting: number[] = [];
  private sinceS = 0;
  private readonly working = new Map<Container, { readonly seconds: number; done: number }[]>();

  constructor(private readonly random: SeededRandom) {}

  private get unfinished(): number {
    return this.waiting.length + [...this.working.values()].flat().length;
  }

  /** As Spark's master reports: it names idle workers, and never asks for fewer than have work. */
  report(addressOf: (worker: Container) => string): string {
    const idle = [...this.working].flatMap(([worker, tasks]) => (tasks.length > 0 ? [] : [worker]));
    const busySlots = (this.working.size - idle.length) * Elastic.slotsEach;
    return JSON.stringify({
      load: Math.max(this.unfinished, busySlots),
      idle: idle.map(addressOf),
    });
  }

  step(second: number, nodes: SimulatedNodes): void {
    for (const [worker, tasks] of this.working) {
      if (worker.state === "running") continue;
      this.working.delete(worker);
      this.waiting.push(...tasks.map(({ seconds }) => seconds));
      for (const { done } of tasks) this.lostSeconds += done;
    }
    if (this.unfinished === 0) this.nextJob(second);
    for (const worker of nodes.running("large")) {
      const tasks = this.working.get(worker) ?? [];
      for (const seconds of this.waiting.splice(0, Elastic.slotsEach - tasks.length))
        tasks.push({ seconds, done: 0 });
      this.workedSeconds += tasks.length;
      this.working.set(
        worker,
        tasks.filter((task) => ++task.done < task.seconds),
      );
    }
  }

  private nextJob(second: number): void {
    if (second > 0) this.tookSeconds.push(second - this.sinceS);
    this.sinceS = second;
    this.waiting = Array.from({ length: 2400 }, () => Math.round(this.random.between(20, 40)));
  }
}

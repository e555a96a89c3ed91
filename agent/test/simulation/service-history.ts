/** A seeded history of deploys and mishaps for the services' scheduler. */
import type { CheckResult } from "../../src/model/node/self-test";
import type { ServiceSpec } from "../../src/model/service";
import { sleep } from "../../src/ports/clock";
import { JobsBench } from "../benches/jobs-bench";
import { servicesOf } from "../benches/master-bench";
import { SeededRandom } from "../fakes/seeded-random";
import { serviceSpec } from "../samples/specs";

const nodes = ["n1", "n2", "n3", "n4"];
/** The first two nodes take turns as the master, so they are never lost. */
const workers = nodes.slice(2);

const fixedPort = { name: "http", containerPort: 80, hostPort: 31_005, protocol: "tcp" } as const;
const onePerNode = { attribute: "node", operator: "UNIQUE", value: undefined } as const;
const app = { posted: "{}", createdMs: 0, configuredMs: 0, changedMs: 0 };

/** Each mode of a service without volumes, and each reason to wait. */
const kinds: Record<string, Partial<ServiceSpec>> = {
  plain: { instances: 3 },
  large: { instances: 4, cpus: 2.5 },
  fixed: { instances: 4, ports: [fixedPort] },
  alone: { exclusive: true, cpus: 2 },
  each: { everywhere: true, cpus: 1 },
  careful: { instances: 4, update: { canary: 1, watchMs: 5000 } },
  front: { instances: 2, network: "host", sharedPorts: [80], constraints: [onePerNode] },
  migrated: { instances: 2, beforeUpdate: "migrate" },
  later: { instances: 2, marathon: { ...app, after: ["plain", "large"] } },
  yielding: { cpus: 1, yields: true, scale: { min: 1, max: 8, downAfterMs: 0 } },
};

/** undefined: no master has ended by an error, such as a broken invariant. Otherwise the deeds until then. */
export async function faultInHistory(seed: number): Promise<string | undefined> {
  const bench = await JobsBench.with(...nodes);
  const history = new History(bench, new SeededRandom(seed));
  await history.begin();
  for (let step = 0; step < 40 && bench.deposed.length === 0; step++) await history.step();
  return bench.deposed.length > 0 ? [...history.deeds, ...bench.deposed].join("\n") : undefined;
}

class History {
  readonly deeds: string[] = [];
  private readonly names: readonly string[];
  private readonly lost = new Set<string>();
  private readonly draining = new Set<string>();
  private readonly failedChecks = new Map<string, CheckResult[]>();
  private releases = 0;

  constructor(
    private readonly bench: JobsBench,
    private readonly random: SeededRandom,
  ) {
    this.names = [...new Set([1, 2, 3, 4].map(() => random.pick(Object.keys(kinds))))];
  }

  async begin(): Promise<void> {
    const { bench } = this;
    bench.askSelfTest = async (node) => {
      await sleep(bench.clock, 700);
      return { node, running: false, checks: this.failedChecks.get(node) ?? [] };
    };
    await bench.changeMaster();
    for (const name of this.names) await this.deploy(name);
    await this.endJob("TASK_FINISHED");
    await this.bench.pass(15_000);
  }

  async step(): Promise<void> {
    const { bench, random } = this;
    const [name, node] = [random.pick(this.names), random.pick(workers)];
    const deeds: Record<string, () => unknown> = {
      [`deploy ${name}`]: () => this.deploy(name),
      [`release ${name}`]: () => this.deploy(name),
      [`resize ${name}`]: () => this.resize(name),
      [`crash ${name}`]: () => this.crash(name),
      "end the job": () => this.endJob(random.pick(["TASK_FINISHED", "TASK_FAILED"])),
      [`lose or find ${node}`]: () => this.loseOrFind(node),
      [`drain or undrain ${node}`]: () => this.drainOrUndrain(node),
      [`break or repair ${node}`]: () => this.breakOrRepair(node),
      [`hang kills on ${node}`]: () => (bench.agent(node).deaf = random.chance(0.3)),
      "change the master": () => this.lost.size === 0 && bench.changeMaster(),
    };
    const [deed, run] = random.pick(Object.entries(deeds));
    this.deeds.push(deed);
    await run();
    await this.bench.pass(random.pick([300, 2000, 12_000, 70_000]));
  }

  private async deploy(name: string): Promise<void> {
    const image = `${name}:${++this.releases}`;
    if (name === "migrated") await this.bench.put({ name: "migrate", image });
    await this.put(serviceSpec(name, { ...kinds[name], image }));
  }

  private async resize(name: string): Promise<void> {
    const views = servicesOf(this.bench.control).services();
    const image = views.find(({ spec }) => spec.name === name)?.spec.image ?? "";
    const spec = serviceSpec(name, { ...kinds[name], image });
    if (spec.instances > 1) await this.put({ ...spec, instances: this.random.integer(0, 5) });
  }

  private async put(spec: ServiceSpec): Promise<void> {
    await this.bench.settled(servicesOf(this.bench.control).putService(spec));
  }

  private async crash(name: string): Promise<void> {
    for (let left = this.random.integer(1, 4); left > 0; left--) {
      const tasks = this.tasksOf(name);
      if (tasks.length > 0) await this.bench.end(this.random.pick(tasks), "TASK_FAILED", "exit 9");
      await this.bench.pass(500);
    }
  }

  private async endJob(state: "TASK_FINISHED" | "TASK_FAILED"): Promise<void> {
    for (const task of this.tasksOf("migrate")) await this.bench.end(task, state);
  }

  private async loseOrFind(node: string): Promise<void> {
    await (toggle(this.lost, node) ? this.bench.lose(node) : this.bench.find(node));
  }

  private async drainOrUndrain(node: string): Promise<void> {
    const { control } = this.bench;
    const drains = toggle(this.draining, node);
    await this.bench.settled<unknown>(
      drains ? control.drain(node, 200_000) : control.undrain(node),
    );
  }

  private breakOrRepair(node: string): void {
    const failure = { check: "start", status: "error", message: "it fails" } as const;
    if (!this.failedChecks.delete(node)) this.failedChecks.set(node, [failure]);
    const failedChecks = this.failedChecks.get(node);
    this.bench.agent(node).say({ kind: "health", unhealthy: undefined, failedChecks });
  }

  private tasksOf(name: string): string[] {
    return [...this.bench.agents.values()]
      .filter((agent) => !this.lost.has(agent.name))
      .flatMap((agent) => [...agent.tasks.keys()].filter((id) => id.startsWith(`${name}.`)));
  }
}

/** Returns whether the set has the node afterwards. */
function toggle(set: Set<string>, node: string): boolean {
  return !set.delete(node) && set.add(node).has(node);
}

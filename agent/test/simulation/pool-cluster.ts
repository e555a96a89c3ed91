/** A simulated cluster whose services follow loads that the test sets, and whose jobs end by themselves. */
import { jobSchema, type JobInput, type ServiceView, toJobSpec } from "../../src/contract/index";
import type { JobsCommands } from "../../src/frameworks/jobs/commands";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { balancerStatus } from "../../src/model/rollout";
import type { Scale } from "../../src/model/scale";
import type { ServiceSpec } from "../../src/model/service";
import type { TaskSpec } from "../../src/model/task/task";
import { taskLabels, workloadOf } from "../../src/model/task/task-labels";
import { serviceSpec } from "../samples/specs";
import type { MoreParts } from "./cluster-agent";
import type { Machine } from "./cluster-machine";
import type { Life } from "./cluster-process";
import type { ClusterOptions, ClusterWorld } from "./cluster-world";
import { mounting, VolumeCluster } from "./volume-cluster";
import { balancerEnv } from "../../src/model/balancer/balancer";

export const downAfterMs = 60_000;

const port = (name: string) =>
  ({ name, containerPort: 80, hostPort: undefined, protocol: "tcp" }) as const;

/** The load balancer also serves the reports that are read by HTTP. */
const front = serviceSpec("front", {
  instances: 2,
  env: balancerEnv({}, { statusToken: "token" }),
  ports: [port("http"), port(balancerStatus.port)],
});
const bus = serviceSpec("bus", { loadCommand: { command: ["backlog"], timeoutMs: 5000 } });

export const sources = {
  requests: { kind: "requests", each: 10 },
  cpu: { kind: "cpu", each: 0.5 },
  http: (name: string) =>
    ({ kind: "report", service: "front", path: `/${name}`, each: 10 }) as const,
  command: (name: string) =>
    ({ kind: "report", service: "bus", path: `/${name}`, each: 10 }) as const,
} as const;

export function scaled(
  name: string,
  scale: Omit<Scale, "downAfterMs">,
  more: Partial<ServiceSpec> = {},
): ServiceSpec {
  return serviceSpec(name, { cpus: 1, memMiB: 200, scale: { ...scale, downAfterMs }, ...more });
}

/** One instance, which the volume `data` ties to its node. */
export const db = mounting("db", ["data"], { cpus: 1, memMiB: 200 });

export class PoolCluster {
  readonly storage: VolumeCluster;
  readonly world: ClusterWorld;
  /** By service: what its source answers in the place of a figure. `silence`: nothing at all. */
  readonly nonsense = new Map<string, string>();
  /** By service: the addresses that its report calls idle. */
  readonly idle = new Map<string, string[]>();
  /** By service: the servers, as `ADDRESS:PORT`, that have a stream open at each load balancer. */
  readonly streams = new Map<string, string[]>();
  /** By job: how long its containers run. */
  readonly runsMs = new Map<string, number>();
  /** The tasks of these services and jobs ignore TERM. */
  readonly stubborn = new Set<string>();
  private readonly loads = new Map<string, { load: number; total: number; sinceMs: number }>();

  constructor(seed: number | string, more: Partial<ClusterOptions> = {}) {
    this.storage = new VolumeCluster(seed, 4, more);
    this.world = this.storage.world;
    const { equip } = this.world;
    this.world.equip = (name, life, clock) => ({
      ...equip?.(name, life, clock),
      ...this.equip(name, life),
    });
    for (const machine of this.world.machines.values()) this.inhabit(machine);
  }

  async start(): Promise<this> {
    const { world } = this;
    await world.startAll();
    await world.waitFor(
      "all nodes",
      () => world.masterControl().supplyOf("services").nodes.length === world.names.length,
    );
    await world.waitFor("the master to read the store", () => this.jobs.jobs());
    for (const spec of [front, bus]) await world.put(spec);
    return this;
  }

  get jobs(): JobsCommands {
    return this.world.masterControl().commandsOf(jobsFramework);
  }

  async putJob(job: JobInput): Promise<void> {
    await this.world.settled(this.jobs.putJob(toJobSpec(jobSchema.parse(job), () => "digest")));
  }

  /** Ten stand for the work of one instance. */
  setLoad(service: string, load: number): void {
    this.loads.set(service, {
      load,
      total: this.totalOf(service),
      sinceMs: this.world.clock.nowMs(),
    });
  }

  view(name: string): ServiceView {
    const view = this.world
      .services()
      .services()
      .find(({ spec }) => spec.name === name);
    if (!view) throw new Error(`there is no service ${name}`);
    return view;
  }

  /** The containers of a service or job that run on machines with power. */
  running(workload: string): { readonly spec: TaskSpec; readonly node: string }[] {
    return [...this.world.machines.values()]
      .filter(({ up }) => up)
      .flatMap((machine) => machine.running().map(({ spec }) => ({ spec, node: machine.name })))
      .filter(({ spec }) => workloadOf(spec.labels) === workload);
  }

  /** Ends the workload's containers, as if their program had failed. */
  crash(workload: string): void {
    for (const { node, spec } of this.running(workload))
      this.world.machine(node).engine.exit(spec.id, { exitCode: 1 });
  }

  private totalOf(service: string): number {
    const { load = 0, total = 0, sinceMs = 0 } = this.loads.get(service) ?? {};
    return total + (load * (this.world.clock.nowMs() - sinceMs)) / 1000;
  }

  private inhabit({ engine }: Machine): void {
    const watch = engine.afterChange;
    engine.afterChange = (entry) => {
      watch?.(entry);
      const [verb, id = ""] = entry.split(" ");
      const spec = verb === "start" && engine.all().find((one) => one.spec.id === id)?.spec;
      if (!spec) return;
      if (this.stubborn.has(workloadOf(spec.labels))) engine.stubborn.add(id);
      const runsMs = this.runsMs.get(spec.labels[taskLabels.job] ?? "");
      if (runsMs !== undefined)
        this.world.clock.after(runsMs, () => {
          if (engine.all().some((one) => one.spec.id === id && one.state === "running"))
            engine.exit(id, { exitCode: 0 });
        });
    };
    engine.program = async (_spec, _command, env) => ({
      exitCode: 0,
      output: await this.report(env["COVEY_LOAD_PATH"] ?? ""),
    });
    const used = new Map<string, { cpuMs: number; total: number }>();
    engine.cpuMsOf = ({ id, labels, cpus }) => {
      const [service, total] = [workloadOf(labels), this.totalOf(workloadOf(labels))];
      const before = used.get(id) ?? { cpuMs: 1, total };
      const cpuMs =
        before.cpuMs + ((total - before.total) * 50 * cpus) / this.running(service).length;
      used.set(id, { cpuMs, total });
      return cpuMs;
    };
  }

  private report(path: string): Promise<string> {
    const service = path.slice(1);
    const figure = { load: this.loads.get(service)?.load ?? 0, idle: this.idle.get(service) };
    return this.unlessNonsense(service, JSON.stringify(figure));
  }

  /** Each of the two load balancers has half of the requests. */
  private figures(): Promise<string> {
    const rows = [...this.loads.keys()].map(
      (name) => `${name}.http.roundrobin,BACKEND,${Math.floor(this.totalOf(name) / 2)}`,
    );
    for (const [name, servers] of this.streams)
      rows.push(...servers.map((one) => `${name}.http.roundrobin,${name}-1,0,${one},1`));
    return this.unlessNonsense("shop", ["# pxname,svname,stot,addr,scur", ...rows].join("\n"));
  }

  private unlessNonsense(service: string, answer: string): Promise<string> {
    const nonsense = this.nonsense.get(service);
    return nonsense === "silence"
      ? new Promise(() => undefined)
      : Promise.resolve(nonsense ?? answer);
  }

  private equip(name: string, life: Life): MoreParts {
    const { world } = this;
    const reaches = (node: string): boolean => world.roads.reach(name, node) === "open";
    const refused = (): Promise<never> => Promise.reject(new Error("connection refused"));
    return life.guard<MoreParts>({
      askMember: (node, question) =>
        (reaches(node) ? world.node(node)?.answer(question) : undefined) ?? refused(),
      notifier: life.guard({
        post: () => Promise.resolve(),
        read: (url: string) => {
          const { hostname, port, pathname } = new URL(url);
          const node = world.names.find((one) => world.addressOf(one) === hostname) ?? "";
          const has = ({ spec }: { spec: TaskSpec }) =>
            spec.ports.some(({ hostPort }) => `${hostPort}` === port);
          if (!reaches(node) || !world.machine(node).running().some(has)) return refused();
          return pathname === balancerStatus.figuresPath ? this.figures() : this.report(pathname);
        },
      }),
    });
  }
}

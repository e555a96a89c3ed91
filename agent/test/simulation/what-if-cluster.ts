/** A seeded cluster with a random program, which is often too full, too small or tied to a node. */
import { type WhatIfCommands, whatIfFramework } from "../../src/frameworks/what-if/commands";
import type { Constraint, ServiceSpec } from "../../src/model/service";
import type { NodeOptions } from "../../src/runtime/options";
import { SeededRandom } from "../fakes/seeded-random";
import { serviceSpec } from "../samples/specs";
import { mounting, VolumeCluster } from "./volume-cluster";

export function whatIfOf({ world }: VolumeCluster): WhatIfCommands {
  return world.masterControl().commandsOf(whatIfFramework);
}

export interface Program {
  readonly cluster: VolumeCluster;
  readonly random: SeededRandom;
  readonly specs: readonly ServiceSpec[];
  /** By the name of a service with members: how many of them it needs. */
  readonly quorums: ReadonlyMap<string, number>;
  /** The oldest first. */
  readonly written: readonly Written[];
}

/** The rows that containers had written at one time, by `VOLUME/MEMBER`. */
interface Written {
  readonly atMs: number;
  readonly rows: ReadonlyMap<string, number>;
}

export const jobName = "report";

export async function randomProgram(seed: number): Promise<Program> {
  const random = new SeededRandom(`what-if ${seed}`);
  const nodes = random.pick([3, 3, 3, 4, 5]);
  const sizes = Array.from({ length: nodes }, () => random.pick([600, 1000, 1000, 1500]));
  const adjust = (options: NodeOptions): NodeOptions => {
    const memMiB = sizes[Number(options.record.name.slice(1)) - 1] ?? 0;
    return { ...options, resources: { ...options.resources, memMiB } };
  };
  const voters = random.chance(0.1) ? 1 : 3;
  const cluster = await new VolumeCluster(seed, nodes, { voters, adjust, unchecked: true }).start();
  const program = {
    cluster,
    random,
    specs: [] as ServiceSpec[],
    quorums: new Map(),
    written: [] as Written[],
  };
  for (let count = random.pick([3, 4, 6, 8]); count > 0; count--) {
    const spec = await randomService(`s${count}`, program);
    const { placed, wanted } = cluster.world.services().dryRun(spec);
    if (placed < wanted) continue;
    await cluster.world.put(spec);
    const runs = () => cluster.world.services().service(spec.name).phase === "running";
    // A dry run does not know that the instances of a shared volume need one node.
    if ((await cluster.world.until(runs, 10_000, 250)) !== undefined) program.specs.push(spec);
    else await cluster.world.settled(cluster.world.services().deleteService(spec.name));
  }
  const constraints = random.chance(0.3) ? [tie(program)] : [];
  const memMiB = random.pick([50, 300]);
  await cluster.putJob({ name: jobName, image: "report:1", cpus: 0.1, memMiB, constraints });
  // Some clusters get older than the loss that is predicted for a standby copy.
  for (let steps = random.chance(0.25) ? 20 : 3; steps > 0; steps--) {
    await cluster.pass(5000);
    const rows = Array.from(cluster.rules.confirmed, ([key, one]) => [key, one.rows] as const);
    program.written.push({ atMs: cluster.world.clock.nowMs(), rows: new Map(rows) });
  }
  return program;
}

function tie({ random, cluster }: Program): Constraint {
  return random.pick<Constraint>([
    { attribute: "node", operator: "CLUSTER", value: random.pick(cluster.world.names) },
    { attribute: "rack", operator: "LIKE", value: random.pick(["r1", "r[12]"]) },
  ]);
}

type Maker = Program & { readonly quorums: Map<string, number> };

async function randomService(name: string, program: Maker): Promise<ServiceSpec> {
  const { random, cluster, specs, quorums } = program;
  const used = specs.length > 0 && random.chance(0.4) ? random.pick(specs).name : undefined;
  const usual = {
    memMiB: random.pick([50, 100, 200, 300, 450]),
    cpus: random.pick([0.1, 0.1, 0.5, 1]),
    instances: random.pick([1, 2, 2, 3, 4]),
    ...(used !== undefined && { env: { PEER: `${used}.service.consul` } }),
  };
  const plain = (more: Partial<ServiceSpec>) => serviceSpec(name, { ...usual, ...more });
  const withVolume = async (instances: number, volume: object): Promise<ServiceSpec> => {
    await cluster.declare(name, volume);
    return mounting(name, [name], { ...usual, instances });
  };
  const spread = (operator: Constraint["operator"], attribute: string) =>
    plain({ constraints: [{ attribute, operator, value: undefined }] });
  const port = (hostPort: number) =>
    plain({ ports: [{ name: "main", containerPort: 80, hostPort, protocol: "tcp" }] });
  const replicas = (members: number, essential: boolean) => {
    quorums.set(name, essential ? members : Math.ceil(members / 2));
    return withVolume(members, { members, essential });
  };
  return random.pick<() => ServiceSpec | Promise<ServiceSpec>>([
    ...Array.from({ length: 5 }, () => () => plain({})),
    () => plain({ constraints: [tie(program)] }),
    () => spread("UNIQUE", "node"),
    () => spread("GROUP_BY", "rack"),
    () => port(random.pick([80, 31_040])),
    () => plain({ everywhere: true, instances: 1, memMiB: 50 }),
    () => plain({ exclusive: true, instances: 1 }),
    () => plain({ instances: 1, yields: true, scale: { min: 1, max: 3, downAfterMs: 300_000 } }),
    () => withVolume(1, {}),
    () => withVolume(1, random.pick([{ standby: false }, { storage: "store" }, {}])),
    () => withVolume(2, { access: "shared" }),
    () => replicas(3, false),
    () => replicas(2, random.chance(0.5)),
  ])();
}

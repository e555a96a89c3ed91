import { guardedMaster } from "../../../src/api/access/guarded-master";
import { wholeAccess } from "../../../src/api/access/access";
import {
  serviceSchema,
  toServiceSpec,
  type RaisedProblem,
  type ServiceInput,
} from "../../../src/contract/index";
import { servicesFramework } from "../../../src/frameworks/services/services";
import type { NodeOptions } from "../../../src/runtime/options";
import type { MasterControl } from "../../../src/ports/control";
import type { LogGap } from "../../../src/ports/log-search";
import type { ClusterWorld } from "../../simulation/cluster-world";
import type { ProgramOf } from "./programs";

/** What a scene adds to the past output of its programs. */
export interface LoggedPast {
  /** By service: what one of its instances wrote six hours ago. */
  readonly incidents: Readonly<Record<string, readonly string[]>>;
  readonly gaps: readonly LogGap[];
}

/** A simulated cluster with a past. */
export interface Scene {
  readonly world: ClusterWorld;
  readonly programOf: ProgramOf;
  readonly logged?: LoggedPast;
  /** Problems whose causes the simulation lacks, such as requests. */
  readonly problems?: readonly RaisedProblem[];
  /** Starts the agents, and plays what has happened up to the calendar time `nowMs`. */
  play(nowMs: number): Promise<void>;
}

/** Names the cluster, and gives each node this size. */
export function sized(
  cluster: string,
  size: { readonly cpus: number; readonly memMiB: number },
): (options: NodeOptions) => NodeOptions {
  const ports = [{ begin: 31_000, end: 32_000 }];
  return (options) => ({
    ...options,
    cluster,
    resources: { ...options.resources, ...size, diskMiB: 500_000, ports },
  });
}

/** The master as the API gives it to this principal, so that the audit log names it. */
export function masterAs(world: ClusterWorld, principal: string): MasterControl {
  return guardedMaster(world.masterControl(), wholeAccess(principal));
}

export async function deploy(
  world: ClusterWorld,
  by: string,
  service: ServiceInput,
): Promise<void> {
  const spec = toServiceSpec(serviceSchema.parse(service), () => "digest");
  await world.settled(masterAs(world, by).commandsOf(servicesFramework).putService(spec, by));
}

export async function startAgents(world: ClusterWorld): Promise<void> {
  await world.startAll();
  await world.waitFor(
    "all nodes",
    () => world.masterControl().supplyOf("services").nodes.length === world.names.length,
    300_000,
    500,
  );
}

export function untilAllRun(world: ClusterWorld): Promise<number> {
  return world.waitFor(
    "all services to run",
    () =>
      world
        .services()
        .services()
        .every(({ phase }) => phase === "running"),
    300_000,
    500,
  );
}

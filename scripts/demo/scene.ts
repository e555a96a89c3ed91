import { join } from "node:path";
import { seeContainers } from "../containers";
import { engine } from "../engine";
import { binDir } from "../paths";
import type { ClusterApi } from "./api";
import type { Deployed } from "./example";
import type { ServiceNames } from "./resolver";
import type { Stage } from "./show";

export const serviceName = "web";
export const serviceHost = `${serviceName}.service.consul`;
export const firstInstances = 3;

/** The data that all steps use once the example is deployed. */
export interface Scene {
  readonly stage: Stage;
  readonly signal: AbortSignal;
  readonly deployed: Deployed;
  readonly api: ClusterApi;
  readonly names: ServiceNames;
  /** Address of the node that answers DNS questions. */
  readonly server: string;
}

/** A container of the example's cluster. */
export interface ContainerSeen {
  readonly id: string;
  /** Wall clock, in ms. */
  readonly startedAtMs: number;
}

/** The running containers of the example's cluster, oldest first. */
export async function runningContainers(cluster: string): Promise<readonly ContainerSeen[]> {
  const all = await seeContainers(engine, { label: `covey.cluster=${cluster}` });
  return all
    .map(({ Id, State }) => ({ id: Id, startedAtMs: parseInstant(State.StartedAt) }))
    .sort((a, b) => a.startedAtMs - b.startedAtMs);
}

/** Docker writes nanoseconds; fractions of a millisecond are kept. */
export function parseInstant(text: string): number {
  const fraction = /\.(\d+)/.exec(text)?.[1] ?? "0";
  const whole = Date.parse(text.replace(/\.\d+/, ""));
  return whole + Number(`0.${fraction}`) * 1000;
}

/** Wall clock with fractions of a millisecond, comparable with Docker's. */
export function wallClockMs(): number {
  return performance.timeOrigin + performance.now();
}

/** The `covey` program that `.covey/env` puts on the PATH. */
export const coveyProgram = join(binDir, "covey");

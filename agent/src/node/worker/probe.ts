import type { HealthCheck } from "../../model/task/health";
import type { TaskPort, TaskSpec } from "../../model/task/task";
import type { Clock } from "../../ports/clock";
import { ContainerError } from "../../ports/containers";
import type { Containers, ExecEnv, ImageCheck } from "../../ports/containers";
import type { ProbeFault, Prober } from "../../ports/prober";
import { tooLate } from "../../ports/prober";
import type { Semaphore } from "../../model/semaphore";
import { listeningProbe } from "./listening";

/**
 * Probes once. undefined: healthy. Otherwise a short reason. Rejects if the probe could not run,
 * which says nothing about the task.
 */
export type Probe = () => Promise<ProbeFault | undefined>;

export interface ProbeWorld {
  readonly prober: Prober;
  readonly containers: Containers;
  readonly clock: Clock;
  /**
   * Limits commands in containers, because each starts a process there and too many would slow the
   * engine.
   */
  readonly commands: Semaphore;
  readonly address: string;
}

/**
 * The probe for a task's check. undefined: there is nothing to probe, because the port or the
 * container is missing.
 */
export function probeOf(
  spec: TaskSpec,
  check: HealthCheck,
  containerId: string | undefined,
  world: ProbeWorld,
): Probe | undefined {
  const ask = asking(spec, check, containerId, world);
  return ask && (() => ask().catch(wrongBy));
}

/** A container that is paused for a snapshot cannot answer, so the probe has not run. */
export function unlessPaused(probe: Probe, isPaused: () => boolean): Probe {
  return async () => {
    const wrong = isPaused() ? "paused" : await probe();
    if (isPaused()) throw new Error("the container is paused");
    return wrong;
  };
}

/** If the container engine does not answer, the probe has not run. */
function wrongBy(error: unknown): string {
  if (error instanceof ContainerError && error.fault === "unavailable") throw error;
  return error instanceof Error ? error.message : String(error);
}

function asking(
  spec: TaskSpec,
  check: HealthCheck,
  containerId: string | undefined,
  world: ProbeWorld,
): Probe | undefined {
  const { kind, timeoutMs, command = [] } = check;
  const run = (what: ImageCheck): ReturnType<Probe> =>
    world.commands.run(() => runs(world.containers, containerId ?? "", what));
  if (kind === "command")
    return containerId === undefined ? undefined : () => run({ command, timeoutMs });
  const { prober, address } = world;
  const { path, headers } = check;
  const question = headers ? { path, headers } : path;
  const ways: Readonly<Record<typeof kind, (port: TaskPort) => Probe>> = {
    http: (port) => () => prober.http(address, port.hostPort, question, timeoutMs),
    grpc: (port) => () => prober.grpc(address, port.hostPort, check.service ?? "", timeoutMs),
    tcp: (port) => {
      const knock = () => prober.tcp(address, port.hostPort, timeoutMs);
      const connects = untilFirst(knock, () => stillRuns(world.containers, spec.id));
      return check.passive ? listeningProbe(spec, port, world, { connects, knock, run }) : connects;
    },
  };
  if (!Object.hasOwn(ways, kind)) return taken;
  const port = spec.ports.find(({ name }) => name === check.port);
  return port === undefined ? undefined : ways[kind](port);
}

/** `also` must succeed, too, until both have succeeded once. */
function untilFirst(ask: Probe, also: Probe): Probe {
  let hasSucceeded = false;
  return async () => {
    const wrong = (await ask()) ?? (hasSucceeded ? undefined : await also());
    hasSucceeded ||= wrong === undefined;
    return wrong;
  };
}

/**
 * Docker's proxy holds connections to a container that has just ended for some seconds, as if it
 * was healthy. A new version that ends at its start would so take the place of the old one.
 */
async function stillRuns(containers: Containers, taskId: string): Promise<ProbeFault | undefined> {
  const found = await containers.look(taskId);
  return found?.state === "running" ? undefined : "its container has ended";
}

/**
 * A newer agent started the task with a kind of check that this version does not know. That is no
 * reason to take it out of DNS or to end it.
 */
const taken: Probe = () => Promise.resolve(undefined);

export function describeCheck(check: HealthCheck): string {
  switch (check.kind) {
    case "http":
      return `HTTP ${check.path} on port '${check.port}'`;
    case "grpc":
      return `gRPC health of '${check.service ?? ""}' on port '${check.port}'`;
    case "command":
      return "its command";
    case "tcp":
      return `TCP port '${check.port}'`;
  }
}

/** Runs a command in a container. undefined: it has exited with 0. */
export async function runs(
  containers: Containers,
  containerId: string,
  { command, timeoutMs }: { readonly command: readonly string[]; readonly timeoutMs: number },
  env?: ExecEnv,
): Promise<ProbeFault | undefined> {
  const { exitCode, output } = await containers.exec(containerId, command, timeoutMs, env);
  if (exitCode === 0) return undefined;
  if (exitCode === undefined) return tooLate("has not ended", timeoutMs);
  return output === ""
    ? `ended with exit code ${exitCode}`
    : `ended with exit code ${exitCode}: ${output}`;
}

import type { ServiceInput, ServiceSpec } from "./service";
import { usualStartMs } from "./task/health";

type Paced = Pick<ServiceSpec, "update" | "health">;

/** Unless the service says otherwise, this share of its instances is replaced at a time. */
const atOncePart = 1 / 4;
const usualWatchMs = 60_000;

/** How many of the wanted instances are replaced at a time. */
export function atOnceOf({ update }: Pick<ServiceInput, "update">, wanted: number): number {
  return update?.atOnce ?? Math.max(1, Math.ceil(wanted * atOncePart));
}

/** How long a canary is watched. */
export function watchMsOf({ update }: Paced): number {
  return update?.watchMs ?? usualWatchMs;
}

/** How long a new version may go without another ready instance. */
export function stalledMsOf({ health }: Paced): number {
  return Math.max(usualStartMs, health?.graceMs ?? 0);
}

type Checked = Pick<ServiceSpec, "health" | "readiness" | "ports">;

/** Why a version is bad after `stalledMsOf`, and the ways out. */
export function stalledSentence(spec: Checked): string {
  const minutes = Math.round(stalledMsOf(spec) / 60_000);
  const grace = `grace: "${Math.min(60, minutes * 3)}m"`;
  const more = spec.readiness?.passive
    ? `health: Health.tcp({ ${grace} })`
    : `{ ${grace} } in the options of a 'health' check`;
  const ways = [portAdvice(spec), `A slow start gets more time with ${more}`];
  return [`no further instance became healthy within ${minutes} min`, ...ways]
    .filter(Boolean)
    .join(". ");
}

/** undefined: the service does not have the default readiness. */
export function portAdvice({ readiness, ports }: Checked): string | undefined {
  const port = readiness?.passive && ports.find(({ name }) => name === readiness.port);
  if (!port) return undefined;
  return `An instance is ready when it listens on port ${port.containerPort || `'${port.name}'`}: correct the port, or set 'readiness: false' if the program need not listen there`;
}

/** How long an update of this many instances waits on purpose: for its canary, between steps, and for a slow start. */
export function plannedWaitMs(spec: Paced, instances: number): number {
  const { canary, pauseMs = 0 } = spec.update ?? {};
  const steps = Math.ceil(instances / atOnceOf(spec, instances));
  const slowStartMs = stalledMsOf(spec) - usualStartMs;
  return (canary === undefined ? 0 : watchMsOf(spec)) + steps * pauseMs + slowStartMs;
}

/** How the master asks a load balancer what each server has answered, to judge a canary. */
export const balancerStatus = {
  /** The name of the port. */
  port: "status",
  healthPath: "/healthz",
  figuresPath: "/covey/servers",
} as const;

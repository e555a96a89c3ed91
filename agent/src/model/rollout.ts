import type { ServiceSpec } from "./service";

type Paced = Pick<ServiceSpec, "update" | "health">;

/** Unless the service says otherwise, this share of its instances is replaced at a time. */
const atOncePart = 1 / 4;
const usualWatchMs = 60_000;
const usualStalledMs = 300_000;

/** How many of the wanted instances are replaced at a time. */
export function atOnceOf({ update }: Paced, wanted: number): number {
  return update?.atOnce ?? Math.max(1, Math.ceil(wanted * atOncePart));
}

/** How long a canary is watched. */
export function watchMsOf({ update }: Paced): number {
  return update?.watchMs ?? usualWatchMs;
}

/** How long a new version may go without another ready instance. */
export function stalledMsOf({ health }: Paced): number {
  return Math.max(usualStalledMs, health?.graceMs ?? 0);
}

/** How long an update of this many instances waits on purpose: for its canary, between steps, and for a slow start. */
export function plannedWaitMs(spec: Paced, instances: number): number {
  const { canary, pauseMs = 0 } = spec.update ?? {};
  const steps = Math.ceil(instances / atOnceOf(spec, instances));
  const slowStartMs = stalledMsOf(spec) - usualStalledMs;
  return (canary === undefined ? 0 : watchMsOf(spec)) + steps * pauseMs + slowStartMs;
}

/** How the master asks a load balancer what each server has answered, to judge a canary. */
export const balancerStatus = {
  /** The name of the port. */
  port: "status",
  figuresPath: "/covey/servers",
  /** The master recognizes load balancers by this variable, which holds the token for the figures. */
  tokenVariable: "COVEY_STATUS_TOKEN",
} as const;

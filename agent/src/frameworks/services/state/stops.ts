/** The members of a service that are being asked to stop, and their answers. */
import type { StopRefusal } from "../../../contract/index";
import type { StopReason } from "../../../model/task/stop";
import type { Instance } from "./instance";

/** A replica that restarts has usually caught up by then. */
const lastingMs = 120_000;

export interface Leaving {
  readonly instance: Instance;
  readonly reason: string;
  readonly why: StopReason;
}

export interface Due extends Leaving {
  /** Monotonic. */
  readonly notBeforeMs: number;
}

export interface Refused extends Leaving {
  readonly message: string;
  /** Since when the service's members have refused without a break, monotonic. */
  readonly sinceMs: number;
}

/** The master's memory of a service whose members must stop. A new master asks again. */
export interface Stops {
  /** The name in DNS of the member that stops last. */
  readonly last: string | undefined;
  readonly due: readonly Due[];
  /** Its `beforeStop` has begun. No other member is asked, and it is not replaced for being unready. */
  handsOver: Instance | undefined;
  refused: Refused | undefined;
}

export interface MembersToStop {
  /** All members that stop only when they have been asked. */
  readonly wanted: readonly Leaving[];
  /** One of these may stop now, the first if it agrees. */
  readonly due: readonly Due[];
}

/** A hand-over and a refusal count for as long as their member must stop. */
export function stillValid(
  before: Stops | undefined,
  wanted: readonly Leaving[],
): Pick<Stops, "handsOver" | "refused"> {
  const { handsOver, refused } = before ?? {};
  const isWanted = (one?: Instance): boolean => wanted.some(({ instance }) => instance === one);
  return {
    handsOver: isWanted(handsOver) ? handsOver : undefined,
    refused: isWanted(refused?.instance) ? refused : undefined,
  };
}

export function refusalView(refused: Refused, nowMs = -Infinity): StopRefusal {
  const { instance, why: reason, message, sinceMs } = refused;
  const { taskId, node } = instance;
  return { taskId, node, reason, message, isLasting: sinceMs + lastingMs <= nowMs };
}

export function stopSentence({ taskId, node, reason, message }: StopRefusal): string {
  return `the ${reason} waits for task ${taskId} on ${node}, whose ${message}; it is asked again each second, and 'covey kill ${taskId}' stops it without asking`;
}

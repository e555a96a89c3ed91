/** Which members of a service are asked to stop, and in which order. */
import type { StopRefusal } from "../../../contract/index";
import { isAsked, type StopReason } from "../../../model/task/stop";
import { isReady } from "../../kit/known-task";
import type { Instance } from "./instance";
import type { PlannedKill } from "../reconcile/modes/numbers";

/** A drain and a move have somebody waiting for a node, and surplus members may still lead. */
const urgency: readonly StopReason[] = ["drain", "move", "update", "shrink"];

/** A replica that restarts has usually caught up by then. */
const lastingMs = 120_000;

/** A member that was started without the service's commands cannot say when its neighbour is done. */
const unaskedPauseMs = 10_000;

export interface Leaving extends PlannedKill {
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

export interface LeavingPlan {
  /** All members that stop only when they have been asked. */
  readonly wanted: readonly Leaving[];
  /** One of these may stop now, the first if it agrees. */
  readonly due: readonly Due[];
}

interface Members {
  /** By number: the members that the service wants. */
  readonly staying: readonly (Instance | undefined)[];
  readonly isSteady: (one: Instance | undefined) => boolean;
  readonly handsOver: Instance | undefined;
  /** The service's present version has `mayStop` or `beforeStop`. */
  readonly asks: boolean;
}

/** A member that is not ready serves nobody, so it stops without a question. */
export function mustBeAsked({ instance }: Leaving, handsOver: Instance | undefined): boolean {
  return isReady(instance) || instance === handsOver;
}

/**
 * A member is due while all others are steady. The order depends on numbers alone, so a new master
 * goes on with the member that the last one has asked.
 */
export function dueOf(wanted: readonly Leaving[], members: Members): Due[] {
  const { staying, isSteady, handsOver, asks } = members;
  const why = urgency.find((reason) => wanted.some((one) => one.why === reason));
  const begun = wanted.find(({ instance }) => instance === handsOver);
  return (begun ? [begun] : wanted.filter((one) => one.why === why))
    .filter(({ instance }) => staying.every((one) => one === instance || isSteady(one)))
    .sort((a, b) => (b.instance.spec.member ?? 0) - (a.instance.spec.member ?? 0))
    .map((one) => {
      const readyMs = Math.max(...staying.map((other) => other?.readySinceMs ?? -Infinity));
      const pauses = asks && !isAsked(one.instance.spec);
      return { ...one, notBeforeMs: pauses ? readyMs + unaskedPauseMs : -Infinity };
    });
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

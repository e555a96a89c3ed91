/** Which members of a service are asked to stop, and in which order. */
import { isAsked, type StopReason } from "../../../../model/task/stop";
import { isReady } from "../../../kit/known-task";
import type { Instance } from "../../state/instance";
import type { Due, Leaving } from "../../state/stops";

/** A drain and a move have somebody waiting for a node, and surplus members may still lead. */
const urgency: readonly StopReason[] = ["drain", "move", "update", "shrink"];

/** A member that was started without the service's commands cannot say when its neighbour is done. */
const unaskedPauseMs = 10_000;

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

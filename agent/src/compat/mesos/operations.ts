import type { Portion } from "../../model/sharing/portion";
import type { ReservationChange } from "../../model/sharing/reservations";
import type { OperationStatus } from "../../model/sharing/scheduler";
import type { MesosOperationStatus, Operation, Resource } from "./messages";
import { portionsOf } from "./portions";
import { TaskRefused } from "./refusal";

type Change = (operation: Operation) => ReservationChange;

const changes: Readonly<Record<string, Change>> = {
  RESERVE: ({ reserve }) => ({ kind: "reserve", portions: portionsOf(reserve?.resources ?? []) }),
  UNRESERVE: ({ unreserve }) => ({
    kind: "unreserve",
    portions: portionsOf(unreserve?.resources ?? []),
  }),
  CREATE: ({ create }) => ({ kind: "create", portions: portionsOf(create?.volumes ?? []) }),
  DESTROY: ({ destroy }) => ({ kind: "destroy", portions: portionsOf(destroy?.volumes ?? []) }),
  GROW_VOLUME: ({ grow_volume: grow }) => resize(grow?.volume, onlyPortion(grow?.addition).diskMiB),
  SHRINK_VOLUME: ({ shrink_volume: shrink }) =>
    resize(shrink?.volume, -(shrink?.subtract.value ?? 0)),
};

/** The supported operations that change reservations. */
export const reservingTypes: readonly string[] = Object.keys(changes);

/** Throws TaskRefused. */
export function changeOf(operation: Operation): ReservationChange {
  const change = changes[operation.type ?? ""];
  if (change) return change(operation);
  throw new TaskRefused("the operation does not change reservations");
}

function resize(resource: Resource | undefined, byMiB: number): ReservationChange {
  const volume = onlyPortion(resource);
  return { kind: "resize", volume, diskMiB: volume.diskMiB + byMiB };
}

function onlyPortion(resource: Resource | undefined): Portion {
  const [only] = portionsOf(resource ? [resource] : []);
  if (only) return only;
  throw new TaskRefused("the operation lacks the volume, or the size of the change");
}

const states: Readonly<Record<OperationStatus["state"], MesosOperationStatus["state"]>> = {
  pending: "OPERATION_PENDING",
  finished: "OPERATION_FINISHED",
  error: "OPERATION_ERROR",
  failed: "OPERATION_FAILED",
  dropped: "OPERATION_DROPPED",
  recovering: "OPERATION_RECOVERING",
  unreachable: "OPERATION_UNREACHABLE",
  "gone-by-operator": "OPERATION_GONE_BY_OPERATOR",
  unknown: "OPERATION_UNKNOWN",
};

/**
 * Without a uuid, because no acknowledgement is needed: a framework that missed the status asks
 * with RECONCILE_OPERATIONS.
 */
export function toOperationStatus(outcome: OperationStatus): MesosOperationStatus {
  const { id, node, state, message } = outcome;
  return {
    operation_id: { value: id },
    state: states[state],
    ...(message !== "" && { message }),
    ...(node !== "" && { agent_id: { value: node } }),
  };
}

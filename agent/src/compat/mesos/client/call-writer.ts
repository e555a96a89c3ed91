import type { Offer } from "../../../model/sharing/offer";
import type { SchedulerCall } from "../../../model/sharing/scheduler";
import type { Filters, MesosCall, Value } from "../messages";
import { toTaskInfo } from "./task-writer";

/** Facts that a call does not contain itself. */
export interface CallReader {
  offer(id: string): Offer | undefined;
  /** The last known node of a task; '' where it is unknown. */
  nodeOf(taskId: string): string;
}

/** Mesos has no call that amends a running task, and an external framework never needs one. */
type SaidCall = Exclude<SchedulerCall, { readonly kind: "amend" }>;
type Kind = SaidCall["kind"];
type Call<K extends Kind> = Extract<SchedulerCall, { readonly kind: K }>;

const writers: {
  readonly [K in Kind]: (call: Call<K>, reader: CallReader) => MesosCall;
} = {
  accept: acceptOf,
  decline: ({ offerIds, refuseMs }) => ({
    type: "DECLINE",
    decline: { offer_ids: values(offerIds), filters: filtersOf(refuseMs) },
  }),
  kill: ({ taskId, graceMs }) => ({
    type: "KILL",
    kill: {
      task_id: { value: taskId },
      ...(graceMs !== undefined && {
        kill_policy: { grace_period: { nanoseconds: graceMs * 1e6 } },
      }),
    },
  }),
  acknowledge: ({ taskId, uuid }, reader) => ({
    type: "ACKNOWLEDGE",
    acknowledge: {
      agent_id: { value: reader.nodeOf(taskId) },
      task_id: { value: taskId },
      uuid: Buffer.from(uuid, "hex").toString("base64"),
    },
  }),
  revive: ({ roles = [] }) => ({ type: "REVIVE", revive: { roles } }),
  suppress: ({ roles = [] }) => ({ type: "SUPPRESS", suppress: { roles } }),
  reconcile: ({ tasks }) => ({
    type: "RECONCILE",
    reconcile: {
      tasks: tasks.map(({ taskId, node }) => ({ task_id: { value: taskId }, ...on(node) })),
    },
  }),
  "reconcile-operations": ({ operations }) => ({
    type: "RECONCILE_OPERATIONS",
    reconcile_operations: {
      operations: operations.map(({ id, node }) => ({ operation_id: { value: id }, ...on(node) })),
    },
  }),
  "answer-inverse": ({ offerIds, accepted, refuseMs }) => {
    const said = { inverse_offer_ids: values(offerIds), filters: filtersOf(refuseMs) };
    return accepted
      ? { type: "ACCEPT_INVERSE_OFFERS", accept_inverse_offers: said }
      : { type: "DECLINE_INVERSE_OFFERS", decline_inverse_offers: said };
  },
};

/** Supports only the operation LAUNCH, which is the only one that the services framework uses. */
export function toMesosCall(call: SaidCall, reader: CallReader): MesosCall {
  // The compiler does not see that each row writes calls of its own kind.
  const write = writers[call.kind] as (call: SaidCall, reader: CallReader) => MesosCall;
  return write(call, reader);
}

function on(node: string | undefined): { readonly agent_id?: Value } {
  return node === undefined ? {} : { agent_id: { value: node } };
}

function acceptOf(
  { offerIds, operations, refuseMs }: Extract<SchedulerCall, { kind: "accept" }>,
  reader: CallReader,
): MesosCall {
  const offer = reader.offer(offerIds[0] ?? "");
  const place = { node: offer?.node ?? "", role: offer?.role ?? "*" };
  const tasks = operations.flatMap((operation) =>
    operation.kind === "launch" ? operation.tasks : [],
  );
  const launch = { task_infos: tasks.map((task) => toTaskInfo(task, place)) };
  return {
    type: "ACCEPT",
    accept: {
      offer_ids: values(offerIds),
      operations: [{ type: "LAUNCH", launch }],
      filters: filtersOf(refuseMs),
    },
  };
}

function values(ids: readonly string[]): Value[] {
  return ids.map((value) => ({ value }));
}

function filtersOf(refuseMs: number): Filters {
  return { refuse_seconds: refuseMs / 1000 };
}

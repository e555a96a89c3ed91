import type { MasterControl } from "../../../ports/control";
import type { Operation } from "../messages";
import { changeOf } from "../operations";
import { portionsOf } from "../portions";
import { CallRefused } from "../refusal";
import { nodesNamed, reactivate, windowsOf } from "./machines";
import type { OperatorParts } from "./messages";
import { setQuota, updateQuota, updateWeights } from "./shares";

/** The action for each part of a call; the part has the same name as the call. */
type Changes = {
  readonly [P in keyof OperatorParts]: (
    master: MasterControl,
    part: OperatorParts[P],
    wallMs: number,
  ) => Promise<void>;
};

const drainMs = 30_000;

export const changes: Changes = {
  update_weights: updateWeights,
  update_quota: updateQuota,
  set_quota: setQuota,
  remove_quota: (master, { role }) => updateQuota(master, { quota_configs: [{ role }] }),
  teardown: (master, part) => master.teardown(part.framework_id.value),
  drain_agent: drain,
  deactivate_agent: (master, part) => master.deactivate(part.agent_id.value),
  reactivate_agent: (master, part, wallMs) => reactivate(master, part.agent_id.value, wallMs),
  mark_agent_gone: (master, part) => markGone(master, part.agent_id.value),
  reserve_resources: (master, { agent_id: id, resources = [] }) =>
    master.changeReserved(id.value, { kind: "reserve", portions: portionsOf(resources) }),
  unreserve_resources: (master, { agent_id: id, resources = [] }) =>
    master.changeReserved(id.value, { kind: "unreserve", portions: portionsOf(resources) }),
  create_volumes: (master, { agent_id: id, volumes = [] }) =>
    master.changeReserved(id.value, { kind: "create", portions: portionsOf(volumes) }),
  destroy_volumes: (master, { agent_id: id, volumes = [] }) =>
    master.changeReserved(id.value, { kind: "destroy", portions: portionsOf(volumes) }),
  grow_volume: (master, part) => resize(master, part, { type: "GROW_VOLUME", grow_volume: part }),
  shrink_volume: (master, part) =>
    resize(master, part, { type: "SHRINK_VOLUME", shrink_volume: part }),
  update_maintenance_schedule: async (master, { schedule }) =>
    master.scheduleMaintenance(windowsOf(master, schedule)),
  start_maintenance: async (master, { machines }) =>
    master.startMaintenance(nodesNamed(master, machines)),
  stop_maintenance: async (master, { machines }) =>
    master.stopMaintenance(nodesNamed(master, machines)),
};

async function resize(
  master: MasterControl,
  { agent_id: id }: OperatorParts["grow_volume"] | OperatorParts["shrink_volume"],
  operation: Operation,
): Promise<void> {
  if (id === undefined)
    throw new CallRefused(
      400,
      "Expecting 'agent_id' to be present: every volume belongs to a node",
    );
  await master.changeReserved(id.value, changeOf(operation));
}

async function drain(
  master: MasterControl,
  { agent_id: id, max_grace_period: grace, mark_gone: thenGone }: OperatorParts["drain_agent"],
): Promise<void> {
  const { seconds = 0, nanos = 0 } = grace ?? {};
  const deadlineMs = grace ? Math.round(seconds * 1000 + nanos / 1e6) : drainMs;
  await master.drain(id.value, deadlineMs, thenGone === true ? "gone" : undefined);
}

/**
 * A node that was declared gone but is alive stays as it is: if it were forgotten, it would be
 * admitted as a new one.
 */
async function markGone(master: MasterControl, name: string): Promise<void> {
  const node = master.nodes().find((one) => one.name === name);
  const isUp = node?.status === "alive" || node?.status === "suspect";
  if (node?.gone === true && isUp) return;
  await master.forget(name);
}

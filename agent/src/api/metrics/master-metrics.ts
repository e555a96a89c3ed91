import { endStates, liveStates } from "../../model/task/task";
import type { Amounts, MasterFigures } from "../../ports/control/figures";
import { each, gauge, type Measure } from "./measure";
import { largestOwners } from "./owners";

const mebibyte = 1024 * 1024;
const nodeStandings = [
  ...(["active", "unhealthy", "draining", "deactivated"] as const),
  ...(["detached", "unreachable"] as const),
];

/** Metrics of the cluster, which only the acting master reports. */
export const masterMetrics: readonly Measure<MasterFigures>[] = [
  gauge(
    "covey_master_uptime_seconds",
    "How long this agent has been the master without a break.",
    (all) => all.uptimeMs / 1000,
  ),
  gauge(
    "covey_master_recovering",
    "1 while agents are still coming back after the change of master.",
    (all) => all.recovering,
  ),
  {
    name: "covey_master_agents",
    kind: "gauge",
    labels: ["state"],
    help: "Agents admitted to the cluster; each is in one state.",
    read: ({ nodes }) => (nodes ? each("state", nodeStandings, nodes) : []),
  },
  {
    name: "covey_master_resource_capacity",
    kind: "gauge",
    labels: ["resource"],
    help: "What the attached agents have.",
    read: ({ total }) => (total ? each("resource", resources, scalars(total)) : []),
  },
  {
    name: "covey_master_resource_allocated",
    kind: "gauge",
    labels: ["resource"],
    help: "What tasks hold of it.",
    read: ({ allocated }) => (allocated ? each("resource", resources, scalars(allocated)) : []),
  },
  {
    name: "covey_master_tasks",
    kind: "gauge",
    labels: ["state", "framework", "role"],
    help: "Tasks that have not ended.",
    read: ({ tasks }) =>
      largestOwners(tasks ?? []).flatMap(({ framework, role, states }) =>
        liveStates
          .filter((state) => state in states)
          .map((state) => [{ state, framework, role }, states[state] ?? 0] as const),
      ),
  },
  {
    name: "covey_master_tasks_ended_total",
    kind: "counter",
    labels: ["state"],
    help: "Tasks that have ended in this master's term.",
    read: ({ ended }) => each("state", endStates, ended),
  },
  gauge("covey_master_offers", "Offers made and not answered yet.", (all) => all.offers),
  {
    name: "covey_master_frameworks",
    kind: "gauge",
    labels: ["state"],
    help: "Frameworks the master knows; those built in are connected.",
    read: ({ frameworks }) =>
      frameworks ? each("state", ["connected", "disconnected"], frameworks) : [],
  },
  gauge(
    "covey_master_store_writes_waiting",
    "Writes of desired state that wait for their turn, or for the store.",
    (all) => all.store.waiting,
  ),
  {
    name: "covey_master_store_writes_total",
    kind: "counter",
    labels: ["outcome"],
    help: "Writes of desired state in this master's term.",
    read: ({ store }) => each("outcome", ["written", "failed"], store),
  },
];

const resources = ["cpus", "memory_bytes", "disk_bytes", "gpus"] as const;

function scalars(all: Amounts): Record<(typeof resources)[number], number> {
  const { cpus, memMiB, diskMiB, gpus } = all;
  return { cpus, memory_bytes: memMiB * mebibyte, disk_bytes: diskMiB * mebibyte, gpus };
}

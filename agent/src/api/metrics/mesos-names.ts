import { endStates, liveStates } from "../../model/task/task";
import type { Sample } from "../../ports/metrics";

/** Mesos' metrics, by its names (its docs/monitoring.md), as sums of samples. */
interface MesosMetric {
  readonly name: string;
  readonly sample: string;
  /** Counts only samples whose label has one of these values; without it, all. */
  readonly where?: readonly [label: string, values: readonly string[]];
  /** How many of the sample's units make one of Mesos' units; default 1. */
  readonly unit?: number;
}

const mebibyte = 1024 * 1024;
const connected = ["active", "unhealthy", "draining", "deactivated"];

const mesosMetrics: readonly MesosMetric[] = [
  { name: "master/elected", sample: "covey_election_master" },
  { name: "master/uptime_secs", sample: "covey_master_uptime_seconds" },
  ...agents("active", ["active"]),
  ...agents("inactive", ["unhealthy", "draining", "deactivated", "detached"]),
  ...agents("connected", connected),
  ...agents("disconnected", ["detached"]),
  ...agents("unreachable", ["unreachable"]),
  ...frameworks("active", "connected"),
  ...frameworks("inactive", "disconnected"),
  ...frameworks("connected", "connected"),
  ...frameworks("disconnected", "disconnected"),
  { name: "master/outstanding_offers", sample: "covey_master_offers" },
  ...liveStates.map((state) => tasks(state, "covey_master_tasks")),
  ...endStates.map((state) => tasks(state, "covey_master_tasks_ended_total")),
  ...resource("cpus", "cpus", 1),
  ...resource("mem", "memory_bytes", mebibyte),
  ...resource("disk", "disk_bytes", mebibyte),
  ...resource("gpus", "gpus", 1),
];

/**
 * Values by Mesos' names, in Mesos' order. `master/cpus_percent` and its kind are fractions of 1,
 * as in Mesos. Values that the master does not know yet are left out.
 */
export function mesosSnapshot(samples: readonly Sample[]): Record<string, number> {
  const sampled = new Set(samples.map(({ name }) => name));
  const known = mesosMetrics.filter(({ sample }) => sampled.has(knownWith[sample] ?? sample));
  const found = known.map((metric): [string, number] => [metric.name, valueOf(metric, samples)]);
  const values = new Map(found);
  for (const kind of ["cpus", "mem", "disk", "gpus"]) {
    const total = values.get(`master/${kind}_total`);
    const used = values.get(`master/${kind}_used`);
    if (total === undefined || used === undefined) continue;
    values.set(`master/${kind}_percent`, total > 0 ? used / total : 0);
  }
  return Object.fromEntries([...values].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * Without samples of tasks there may simply be no tasks. Tasks are known as soon as their resources
 * are.
 */
const knownWith: Readonly<Record<string, string>> = {
  covey_master_tasks: "covey_master_resource_allocated",
};

function valueOf({ sample, where, unit = 1 }: MesosMetric, samples: readonly Sample[]): number {
  let sum = 0;
  for (const { name, labels, value } of samples)
    if (name === sample && (!where || where[1].includes(labels[where[0]] ?? ""))) sum += value;
  return sum / unit;
}

function agents(name: string, states: readonly string[]): MesosMetric[] {
  return [
    { name: `master/slaves_${name}`, sample: "covey_master_agents", where: ["state", states] },
  ];
}

function frameworks(name: string, state: string): MesosMetric[] {
  const where = ["state", [state]] as const;
  return [{ name: `master/frameworks_${name}`, sample: "covey_master_frameworks", where }];
}

function tasks(state: string, sample: string): MesosMetric {
  const name = `master/${state.replace("TASK_", "tasks_").toLowerCase()}`;
  return { name, sample, where: ["state", [state]] };
}

function resource(name: string, label: string, unit: number): MesosMetric[] {
  const where = ["resource", [label]] as const;
  return [
    { name: `master/${name}_total`, sample: "covey_master_resource_capacity", where, unit },
    { name: `master/${name}_used`, sample: "covey_master_resource_allocated", where, unit },
  ];
}

import type { NodeModel } from "./schema/schema";

/** Memory for the container's engine (about 120 MiB), Consul (100) and the agent (80). */
const memoryHeadroomMiB = 384;

type Limits = Pick<NonNullable<NodeModel["docker"]>, "cpus" | "memory_mib">;

/**
 * The resources that the node offers: its `resources`, or else its container's limits. A headroom
 * of at most half of the memory limit is kept back. Without these values the agent would offer the
 * whole machine, which it sees even from a limited container.
 */
export function offeredResources(
  resources: NodeModel["resources"],
  limits: Limits | null,
): NodeModel["resources"] {
  if (limits === null || (limits.cpus === null && limits.memory_mib === null)) return resources;
  const { cpus, memory_mib: memory } = limits;
  const offered =
    memory === null ? null : Math.floor(memory - Math.min(memoryHeadroomMiB, memory / 2));
  const empty = {
    cpus: null,
    memory_mib: null,
    disk_mib: null,
    ports: null,
    gpus: null,
    sets: null,
    reserved: null,
  };
  const given = resources ?? empty;
  return { ...given, cpus: given.cpus ?? cpus, memory_mib: given.memory_mib ?? offered };
}

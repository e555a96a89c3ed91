import { metaOfAddress, metaOfPorts } from "../../model/link-ports";
import { isTerminal, type TaskSpec } from "../../model/task/task";
import { mainPortOf, sharedPortsOf, tagsOf } from "../../model/task/task-labels";
import type { CatalogEntry } from "../../ports/catalog";
import type { Task } from "./task";

const taskEntryPrefix = "covey-task-";

export interface CatalogPlace {
  readonly node: string;
  readonly address: string;
  readonly ttlMs: number;
}

/**
 * A task's catalog entries: one under its name, and one for each further port as `NAME--PORT`.
 * Under a single name DNS would return all ports to clients that ask for none. Empty if the task
 * has no name, or neither a port nor an address.
 */
export function catalogEntriesOf(spec: TaskSpec, place: CatalogPlace): CatalogEntry[] {
  const common = {
    address: place.address,
    tags: tagsOf(spec.labels),
    meta: { ...metaOf(spec), "covey-task": spec.id, "covey-node": place.node },
    check: { kind: "ttl", ttlMs: place.ttlMs },
  } as const;
  return shownPorts(spec).map((shown) => ({ ...common, ...shown }));
}

/** An entry that does not follow the task's health. Without a check it passes while the task runs. */
interface FurtherName {
  readonly entry: CatalogEntry;
  readonly check?: NonNullable<TaskSpec["dnsNames"]>[number]["check"];
}

/**
 * The entries `NAME--NUMBER` of a member, by which members find each other before they are ready,
 * and those of `dnsNames`.
 */
export function furtherNamesOf(spec: TaskSpec, place: CatalogPlace): FurtherName[] {
  const { member, dnsNames = [] } = spec;
  const names = [...(member === undefined ? [] : [{ name: String(member) }]), ...dnsNames];
  const [main] = names.length > 0 ? catalogEntriesOf(spec, place) : [];
  if (!main) return [];
  return names.map(({ name, ...check }) => ({
    ...check,
    entry: {
      ...main,
      id: `${taskEntryPrefix}${name}:${spec.id}`,
      service: `${main.service}--${name}`,
    },
  }));
}

export function catalogIdsOf(spec: TaskSpec): string[] {
  return shownPorts(spec).map(({ id }) => id);
}

/**
 * Whether the entry belongs to a task that this node does not have. A running task may have been
 * found again just now and not yet have claimed its entry.
 */
export function isStrayEntry(id: string, onNode: ReadonlyMap<string, Task>): boolean {
  if (!id.startsWith(taskEntryPrefix)) return false;
  const name = id.slice(taskEntryPrefix.length);
  const task = onNode.get(name) ?? onNode.get(name.slice(name.indexOf(":") + 1));
  return task === undefined || isTerminal(task.reported);
}

function shownPorts(spec: TaskSpec): Pick<CatalogEntry, "id" | "service" | "port">[] {
  const { id, catalogName: name, ports } = spec;
  const first = foundAt(spec);
  if (name === undefined || first === undefined) return [];
  // Task ids have no colon before their first dot, and port names have no dot, so these ids are
  // unique.
  const further = ports
    .filter(({ hostPort }) => hostPort !== first)
    .map((port) => ({
      id: `${taskEntryPrefix}${port.name}:${id}`,
      service: `${name}--${port.name}`,
      port: port.hostPort,
    }))
    .filter(({ service }) => service.length <= labelLength);
  return [{ id: taskEntryPrefix + id, service: name, port: first }, ...further];
}

/** The maximum of one label in a DNS name. */
const labelLength = 63;

/**
 * Whether requests may still arrive that only this task would answer. If another running task on
 * the node shares the port, it answers them.
 */
export function isSentRequests(task: Task, onNode: Iterable<Task>): boolean {
  const { spec } = task;
  const port = foundAt(spec);
  if (spec.catalogName === undefined || port === undefined || !isServing(task)) return false;
  return ![...onNode].some(
    (other) => other !== task && sharedPortsOf(other.spec.labels).includes(port) && stays(other),
  );
}

/**
 * A task that has left DNS may only be busy with its requests. One that has failed for so long that
 * it must be replaced will not answer them.
 */
export function mayHaveRequests(task: Task, onNode: Iterable<Task>): boolean {
  return task.healthy === false ? task.status.reason !== "unhealthy" : isSentRequests(task, onNode);
}

/**
 * The arrival in DNS that a task must wait for before it leaves, if all its successors on this node
 * are new. When one answer swaps two instances at one address, HAProxy drops the old one a round
 * before it uses the new one.
 */
export function awaitedSuccessor(task: Task, onNode: readonly Task[]): Promise<void> | undefined {
  if (!isSentRequests(task, onNode)) return undefined;
  const others = onNode.filter(
    (other) => other !== task && other.spec.catalogName === task.spec.catalogName && stays(other),
  );
  const arrivals = others.flatMap(({ arriving }) => (arriving ? [arriving] : []));
  return others.length > 0 && arrivals.length === others.length
    ? Promise.race(arrivals)
    : undefined;
}

function stays(task: Task): boolean {
  return task.reported === "TASK_RUNNING" && task.ending === undefined && isServing(task);
}

function isServing({ spec, healthy }: Task): boolean {
  return healthy ?? (spec.health === undefined && spec.readiness === undefined);
}

/** Links find a task on the cluster network by its entry, so it has one even without a port. */
function foundAt(spec: TaskSpec): number | undefined {
  return mainPortOf(spec) ?? (spec.network === "cluster" ? 0 : undefined);
}

/**
 * Consul accepts at most 64 pairs, with keys of 128 characters of [A-Za-z0-9_-] and values of 512
 * bytes.
 */
const limits = { pairs: 60, key: /^[A-Za-z0-9_-]{1,100}$/, valueLength: 512 } as const;

function metaOf(spec: TaskSpec): Record<string, string> {
  const ports = spec.ports.map((port) => [`port-${port.name}`, String(port.hostPort)] as const);
  const labels = Object.entries(spec.labels).map(
    ([name, value]) => [name.replaceAll(".", "-"), value] as const,
  );
  return Object.fromEntries(
    [...metaOfAddress(spec), ...metaOfPorts(spec), ...ports, ...labels]
      .filter(([key, value]) => limits.key.test(key) && value.length <= limits.valueLength)
      .slice(0, limits.pairs),
  );
}

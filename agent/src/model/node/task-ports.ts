import { chosenPortsOf } from "./chosen-ports";
import { listenersOf } from "../balancer/balancer";
import { isTerminal, type TaskRecord, type TaskSpec } from "../task/task";
import { publicSharedPortsOf, sharedPortsOf } from "../task/task-labels";

/** The ports of a node's tasks. Each list is sorted. */
export interface TaskPorts {
  /** Strangers may reach these. */
  readonly open: readonly number[];
  /** Docker publishes these on the node's address. */
  readonly published: readonly number[];
  /** Tasks on the host's network may listen on these at any address of the machine. */
  readonly hosted: readonly number[];
  /** Tasks on the host's network choose among these TCP ports; see `isChoice`. Absent: none. */
  readonly chosen?: readonly string[];
  /** Strangers may reach a task at these ports, which are also the node's own. Absent: none. */
  readonly openFronts?: readonly { readonly protocol: string; readonly port: number }[];
}

/**
 * A port is open only if all live tasks that have it call it public: an instance shares ports with
 * its successor. An ended task's ports stay closed, because its container may still run.
 */
export function taskPortsOf(tasks: readonly TaskRecord[]): TaskPorts {
  const live = tasks.filter(({ status }) => !isTerminal(status.state)).map(({ spec }) => spec);
  const closed = new Set(
    live.flatMap((spec) => {
      const open = publicPortsOf(spec);
      return portsOf(spec).filter((port) => !open.includes(port));
    }),
  );
  const on = (network: TaskSpec["network"]): number[] =>
    sorted(tasks.flatMap(({ spec }) => (spec.network === network ? portsOf(spec) : [])));
  const fronts = live.flatMap(({ ports }) =>
    ports.flatMap(({ front: port, ...rest }) => (port === undefined ? [] : [{ ...rest, port }])),
  );
  const openFronts = fronts
    .filter(({ port, protocol }) =>
      fronts.every((one) => one.public === true || one.port !== port || one.protocol !== protocol),
    )
    .map(({ protocol, port }) => ({ protocol, port }));
  const chosen = tasks.flatMap(({ spec }) => (spec.network === "host" ? chosenPortsOf(spec) : []));
  return {
    open: sorted(live.flatMap(portsOf).filter((port) => !closed.has(port))),
    published: sorted([...on("bridge"), ...on("cluster"), ...fronts.map(({ port }) => port)]),
    hosted: on("host"),
    ...(chosen.length > 0 && { chosen: [...new Set(chosen)].sort() }),
    ...(openFronts.length > 0 && { openFronts }),
  };
}

function portsOf({ ports, labels }: TaskSpec): number[] {
  return [...ports.map(({ hostPort }) => hostPort), ...sharedPortsOf(labels)];
}

function publicPortsOf(spec: TaskSpec): number[] {
  const marked = spec.ports.filter((port) => port.public).map(({ hostPort }) => hostPort);
  const listeners = listenersOf(spec, sharedPortsOf(spec.labels));
  return [...marked, ...publicSharedPortsOf(spec.labels), ...listeners];
}

function sorted(ports: readonly number[]): number[] {
  return [...new Set(ports)].sort((a, b) => a - b);
}

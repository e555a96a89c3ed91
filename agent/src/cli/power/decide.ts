/** The decisions of `covey reboot`, from what the cluster says about itself. */
import type {
  NodeView,
  ServiceView,
  StandingProblem,
  TaskView,
  VolumeView,
} from "../../contract/index";
import type { Objection } from "../../contract/maintenance";
import { isAsked } from "../../model/task/stop";
import { isTerminal } from "../../model/task/task";

/** The names of services, volumes and nodes whose faults do not count. */
type Ignored = readonly string[];

const restingStates: readonly string[] = ["claimed", "free", "pending", "kept", "removing"];

/** A drain that an interrupted reboot has left comes first, and the master last. */
export function nextNode(nodes: readonly NodeView[], due: readonly string[]): NodeView | undefined {
  const rank = ({ untilRestart, draining, master }: NodeView): number =>
    untilRestart ? 0 : 2 + 2 * Number(master) - Number(draining);
  return nodes.filter(({ name }) => due.includes(name)).sort((a, b) => rank(a) - rank(b))[0];
}

/** A voter cannot be ignored, because the next reboot would cost the majority. */
export function machineFaults(
  { nodes, problems }: { nodes: readonly NodeView[]; problems: readonly StandingProblem[] },
  next: string | undefined,
  ignored: Ignored,
): string[] {
  const away = nodes
    .filter(({ name, voter }) => voter || !ignored.includes(name))
    .flatMap(({ name, status, attached, untilRestart }) => {
      if (status !== "alive" || !attached) return `node '${name}' is not attached to the master`;
      return untilRestart && name !== next ? `node '${name}' is drained for a reboot` : [];
    });
  const faults = problems
    .filter(({ kind, severity }) => (kind === "node" || kind === "store") && severity === "error")
    .filter(({ kind, name }) => kind === "store" || !ignored.includes(name))
    .map(({ kind, name, message }) => `${kind} '${name}': ${message}`);
  return [...away, ...faults];
}

export function workFaults(
  { services, volumes }: { services: readonly ServiceView[]; volumes: readonly VolumeView[] },
  ignored: Ignored,
): string[] {
  const counts = ({ spec }: ServiceView | VolumeView): boolean => !ignored.includes(spec.name);
  return [
    ...services
      .filter((one) => counts(one) && one.phase !== "running")
      .map(({ spec, phase, problem }) =>
        [`service '${spec.name}' is ${phase}`, problem ?? []].flat().join(": "),
      ),
    ...volumes
      .filter((one) => counts(one) && one.declared)
      .flatMap(({ spec, members }) =>
        members
          .filter(({ state, problem }) => problem ?? !restingStates.includes(state))
          .map(({ summary, problem }) => `volume '${spec.name}': ${problem ?? summary}`),
      ),
  ];
}

export function objectionFaults(objections: readonly Objection[], ignored: Ignored): string[] {
  return objections
    .filter(({ service }) => !ignored.includes(service))
    .map(
      ({ service, node, check, message }) =>
        `service '${service}' on ${node}, ${check}: ${message}`,
    );
}

interface Drain {
  readonly node: string;
  /** Runs of jobs and tasks of frameworks leave with the instances. */
  readonly leaving: "instances" | "members";
  readonly ignored: Ignored;
  /** The time for runs of jobs and tasks of frameworks is over. */
  readonly isOverdue: boolean;
}

/**
 * Why the drain goes on. A member that is asked is never stopped against its will, and an instance
 * stays until its successor is ready. Tasks that cannot move are not waited for.
 */
export function drainWaits(
  { tasks, services }: { tasks: readonly TaskView[]; services: readonly ServiceView[] },
  { node, leaving, ignored, isOverdue }: Drain,
): string[] {
  return tasks
    .filter((task) => task.node === node && !isTerminal(task.state))
    .flatMap(({ id, service: name }) => {
      if (name === undefined)
        return isOverdue || leaving === "members" ? [] : `task ${id} still runs`;
      const service = services.find(({ spec }) => spec.name === name);
      if (!service || ignored.includes(name)) return [];
      if (service.dns?.leaving.includes(node)) return waitForDns(service);
      return leaving === "members" ? waitForMember(service) : waitForInstance(service);
    });
}

/** The problem may be why the address stays, or may concern another name. */
function waitForDns({ spec, dns }: ServiceView): string[] {
  const also = dns?.problem === undefined ? "" : `. It also has a problem: ${dns.problem}`;
  return [`service '${spec.name}': DNS may still lead visitors to the node${also}`];
}

function waitForMember({ spec, stopRefused }: ServiceView): string[] {
  if (!isAsked(spec)) return [];
  return [`service '${spec.name}': ${stopRefused?.message ?? "its member has not stopped"}`];
}

function waitForInstance({ spec, phase, problem, cannotMove }: ServiceView): string[] {
  if (isAsked(spec) || spec.volumes?.length || cannotMove || phase === "unplaceable") return [];
  return [`service '${spec.name}': ${problem ?? "its instance has not moved"}`];
}

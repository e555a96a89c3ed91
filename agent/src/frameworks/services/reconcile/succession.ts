import type { ServiceSpec } from "../../../model/service";
import { sharedPortsOf } from "../../../model/task/task-labels";
import type { Instance } from "../state/instance";
import type { InstanceCounts } from "../state/instance-counts";
import { isDying, isLostSight } from "../../kit/known-task";
import { isSettled } from "./pace";

/**
 * An instance with shared ports hands them over to its successor on the same node without refusing
 * a connection. So the successor is placed beside it, and the old instance ends when the new one is
 * ready.
 */
type Shape = Pick<ServiceSpec, "name" | "sharedPorts">;

/** Older instances that a new one may take over from; none for services without shared ports. */
export function predecessorsOf(
  { spec, version }: { readonly spec: Shape; readonly version: string },
  own: Iterable<Instance>,
): readonly Instance[] {
  if (!isHandedOver(spec)) return [];
  return [...own].filter((one) => one.version !== version && !isDying(one) && !isLostSight(one));
}

/** Whether a second instance on a node can only be the successor of the first. */
export function isOnePerNode(spec: ServiceSpec): boolean {
  return (
    isHandedOver(spec) &&
    spec.constraints.some(
      ({ attribute, operator }) => attribute === "node" && operator === "UNIQUE",
    )
  );
}

/**
 * Old instances beside a settled successor. They must end even while other instances have no place,
 * or two versions would answer at one port.
 */
export function supersededOf(spec: ServiceSpec, counts: InstanceCounts, nowMs: number): Instance[] {
  if (counts.alive === counts.good || !isOnePerNode(spec)) return [];
  const alive = [...counts.instances.values()].filter((one) => counts.isAlive(one));
  const settled = alive.filter((one) => counts.isGood(one) && isSettled(spec, one, nowMs));
  const served = new Set(settled.map(({ node }) => node));
  return alive.filter((one) => !counts.isGood(one) && served.has(one.node));
}

/** Orders old instances: first those whose node has a successor that is ready. */
export function succeededFirst(
  spec: Shape,
  ready: () => readonly Instance[],
): (a: Instance, b: Instance) => number {
  if (!isHandedOver(spec)) return () => 0;
  const succeeded = new Set(ready().map(({ node }) => node));
  return (a, b) => Number(succeeded.has(b.node)) - Number(succeeded.has(a.node));
}

/**
 * By node: one sentence why a shared port keeps an instance off it. Other nodes are not in the map.
 */
export function heldPorts(spec: Shape, all: Iterable<Instance>): ReadonlyMap<string, string> {
  const held = new Map<string, string>();
  if (!isHandedOver(spec)) return held;
  for (const one of all) {
    if (one.service === spec.name || isLostSight(one)) continue;
    const ports = [
      ...one.spec.ports.map(({ hostPort }) => hostPort),
      ...sharedPortsOf(one.spec.labels),
    ];
    const port = spec.sharedPorts?.find((wanted) => ports.includes(wanted));
    if (port !== undefined)
      held.set(
        one.node,
        `port ${port} is held here by service '${one.service}': choose another port, or keep the two on different nodes by constraints`,
      );
  }
  return held;
}

function isHandedOver({ sharedPorts }: Shape): boolean {
  return sharedPorts !== undefined && sharedPorts.length > 0;
}

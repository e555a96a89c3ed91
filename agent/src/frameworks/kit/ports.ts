import type { PortRange } from "../../model/sharing/resources";
import {
  firstPortFrom,
  holdsPort,
  portsText,
  singlePort,
  subtractPorts,
} from "../../model/sharing/resources";
import type { ServicePort } from "../../model/service";
import type { TaskPort } from "../../model/task/task";
import type { Need } from "./need";

export type PortChoice =
  | {
      readonly kind: "chosen";
      readonly ports: readonly TaskPort[];
      /** Where the search for the next task on this node begins. */
      readonly nextPort: number;
    }
  | { readonly kind: "refused"; readonly message: string };

/**
 * Chooses host ports for one task from the node's free ones. Fixed ports must be free, unless they
 * lie outside the range: `OutsidePorts` looks after those. The search
 * for the others begins at `nextPort` and continues from the first port after the last one. So a
 * port that was just given back, which clients may still try, is used again last. This also keeps
 * the free ports in few ranges, so that offers stay short.
 */
export function choosePorts(
  spec: Pick<Need, "ports" | "network">,
  free: readonly PortRange[],
  nextPort: number,
  isOutside: (port: number) => boolean = noneOutside,
): PortChoice {
  let rest = free;
  let open = 0;
  for (const port of spec.ports) {
    const fixed = fixedPort(port, spec.network);
    if (fixed === undefined) open++;
    else if (isOutside(fixed)) open += Number(isFronted(fixed, spec.network));
    else if (holdsPort(free, fixed)) rest = subtractPorts(rest, [singlePort(fixed)]);
    else return { kind: "refused", message: `port ${fixed} is ${notAmong(free)}` };
  }
  const left = countPorts(rest, open);
  if (left < open)
    return { kind: "refused", message: `needs ${open} ports of its range, ${left} free` };
  let next = nextPort;
  const take = (): number => {
    const port = firstPortFrom(rest, next) ?? (rest[0] as PortRange).begin;
    next = port + 1;
    // Most tasks have one port: then nobody needs to know what is left.
    if (--open > 0) rest = subtractPorts(rest, [singlePort(port)]);
    return port;
  };
  const ports = spec.ports.map((port): TaskPort => {
    const fixed = fixedPort(port, spec.network);
    const outside = fixed !== undefined && isOutside(fixed);
    const front = outside && isFronted(fixed, spec.network);
    const hostPort = fixed === undefined || front ? take() : fixed;
    const containerPort = spec.network === "host" ? hostPort : port.containerPort;
    const given = { name: port.name, containerPort, hostPort, protocol: port.protocol };
    const marked = port.public ? { ...given, public: true } : given;
    if (front) return { ...marked, front: fixed };
    return outside ? { ...marked, outside } : marked;
  });
  return { kind: "chosen", ports, nextPort: next };
}

const noneOutside = (): boolean => false;

const dnsPort = 53;

/**
 * Covey's name server listens on this port of the node, so Docker cannot publish it. The task gets a
 * port of the range, and packet rules lead its clients there.
 */
export function isFronted(port: number, network: Need["network"]): boolean {
  return port === dnsPort && network !== "host";
}

const rangesTold = 4;

function notAmong(free: readonly PortRange[]): string {
  if (free.length === 0) return "taken, as are all of its resources.ports";
  const more = free.length > rangesTold ? ",..." : "";
  return `taken or outside its resources.ports, of which are free ${portsText(free.slice(0, rangesTold))}${more}`;
}

/** One of them at random: where the search begins on a node that was never offered before. */
export function somePort(free: readonly PortRange[], random: () => number): number {
  let before = Math.floor(random() * countPorts(free));
  for (const { begin, end } of free) {
    const size = end - begin + 1;
    if (before < size) return begin + before;
    before -= size;
  }
  return 0;
}

/** On the host's network the process listens on the host's port itself. */
export function fixedPort(port: ServicePort, network: Need["network"]): number | undefined {
  if (port.hostPort !== undefined || network !== "host") return port.hostPort;
  return port.containerPort === 0 ? undefined : port.containerPort;
}

/** May stop counting once there are `enough`. */
function countPorts(ranges: readonly PortRange[], enough = Infinity): number {
  let count = 0;
  for (const { begin, end } of ranges) {
    if (count >= enough) break;
    count += end - begin + 1;
  }
  return count;
}

import { checked, isLate, knownOf } from "./late";
import type { Late } from "./late";

export interface ServicePort {
  /** 1 to 15 characters of a-z, 0-9 and '-'. */
  readonly name: string;
  /**
   * Port on which the process listens in its container. 0, with `network` `host`: a port from the
   * node's range, which the process finds in `PORT_NAME`.
   */
  readonly port: number;
  /**
   * Port on the node's address, such as 80. A node then runs at most one instance.
   * @default a free port of the instance's node
   */
  readonly hostPort?: number;
  /** The transport protocol. @default "tcp" */
  readonly protocol?: "tcp" | "udp";
  /** The cluster's firewall leaves this port open to every machine. @default false */
  readonly public?: boolean | Late;
}

/**
 * @throws Error if both `port` and `ports` are given or two ports have the same name, RangeError if
 * a number is invalid
 */
export function portsOf(
  title: string,
  { port, ports }: { readonly port?: number; readonly ports?: readonly ServicePort[] },
): readonly ServicePort[] {
  if (port !== undefined && ports !== undefined)
    throw new Error(
      `${title}: port is ${port} and ports are ${namesOf(ports)}; give one of the two`,
    );
  const all = port === undefined ? (ports ?? []) : [{ name: "main", port }];
  if (isLate(all)) return all;
  for (const one of all) checkNumbers(title, one);
  checkNames(title, all);
  return [...all];
}

export function namesOf(ports: readonly ServicePort[]): string {
  return isLate(ports) ? "known only later" : ports.map(({ name }) => name).join(", ");
}

export function isPort(number: number): boolean {
  return Number.isInteger(number) && number >= 1 && number <= 65535;
}

function checkNumbers(title: string, { name, port, hostPort = 1 }: ServicePort): void {
  const refuse = (number: number, rule: string) => () =>
    new RangeError(`${title}: port '${name}' is ${number}, must be ${rule}`);
  checked(port, () => port === 0 || isPort(port), refuse(port, "0 to 65535"));
  checked(hostPort, isPort, refuse(hostPort, "1 to 65535"));
}

function checkNames(title: string, ports: readonly ServicePort[]): void {
  const names = knownOf(ports.map(({ name }) => name));
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice === undefined) return;
  const numbers = ports.filter(({ name }) => name === twice).map(({ port }) => port);
  throw new Error(`${title}: ports ${numbers.join(" and ")} are both named '${twice}'`);
}

import { isIP } from "node:net";
import { type Fields, lastOfEach, present } from "./fields";
import type { ExposedPort, Port } from "./model";
import { parsed, type Read, string } from "./values";

interface Range {
  readonly first: number;
  readonly last: number;
}

interface Ranges {
  readonly hostIp: string;
  readonly published: Range | undefined;
  readonly target: Range;
  readonly protocol: string;
}

export function portsOf(service: Fields): Port[] {
  const ports = service.list("ports", shortPorts, (entry) => [longPort(entry)]).flat();
  return lastOfEach(ports, (port) =>
    [port.hostIp ?? "0.0.0.0", port.published, port.publishedEnd, port.target, port.protocol].join(
      " ",
    ),
  );
}

export function exposedOf(service: Fields): ExposedPort[] {
  const ports = service.list("expose", shortPorts).flat();
  return lastOfEach(
    ports.map(({ target, protocol, at }) => ({ target, protocol, at })),
    (port) => `${port.target}/${port.protocol}`,
  );
}

const ranges = parsed(
  "[[ADDRESS:]HOST_PORT:]PORT[/tcp|/udp], with ports from 1 to 65535 and ranges of equal length",
  (text): Ranges | undefined => {
    const [, address = "", host = "", container = "", given = ""] =
      /^(?:(?:(.*):)?([^:]*):)?([^:/]*)(?:\/(\w*))?$/.exec(text) ?? [];
    const hostIp = address.replace(/^\[(.*)\]$/, "$1");
    const [published, target] = [rangeIn(host), rangeIn(container)];
    const protocol = given.toLowerCase() || "tcp";
    const isValid =
      (hostIp === "" || isIP(hostIp) !== 0) && ["tcp", "udp", "sctp"].includes(protocol);
    return isValid && target && fits(host, published, target)
      ? { hostIp, published, target, protocol }
      : undefined;
  },
);

function fits(host: string, published: Range | undefined, target: Range): boolean {
  if (target.first === 0) return false;
  if (published === undefined) return host === "";
  return (
    target.first === target.last || published.last - published.first === target.last - target.first
  );
}

const shortPorts: Read<Port[]> = (node, key) => {
  const { hostIp, published, target, protocol } = ranges(node, key);
  const length = target.last - target.first + 1;
  node.scope.budget.spend(length, node.at);
  return Array.from({ length }, (_, index) => ({
    target: target.first + index,
    ...onHost(
      published && length > 1
        ? { first: published.first + index, last: published.first + index }
        : published,
    ),
    ...(hostIp !== "" && { hostIp }),
    protocol,
    mode: "ingress",
    at: node.at,
  }));
};

const portNumber = parsed("a port from 1 to 65535", (text) =>
  /^\d+$/.test(text) ? rangeIn(text)?.first || undefined : undefined,
);
const hostRange = parsed("a port or a range such as 8000-8010", (text) =>
  text === "" ? { first: 0, last: 0 } : rangeIn(text),
);

function longPort(entry: Fields): Port {
  return present({
    target: entry.need("target", portNumber),
    ...onHost(entry.get("published", hostRange)),
    hostIp: entry.get("host_ip", string),
    protocol: entry.get("protocol", string)?.toLowerCase() ?? "tcp",
    mode: entry.get("mode", string) ?? "ingress",
    at: entry.at,
  });
}

/** Port 0 lets Docker pick one, as no port does. */
function onHost(range: Range | undefined): Pick<Port, "published" | "publishedEnd"> {
  if (range === undefined || range.last === 0) return {};
  return { published: range.first, ...(range.last > range.first && { publishedEnd: range.last }) };
}

function rangeIn(text: string): Range | undefined {
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  return first <= last && last <= 65_535 ? { first, last } : undefined;
}

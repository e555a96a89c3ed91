import type { ExposedPort } from "./dockerfile";

/** The usual ports of web servers and frameworks. */
const ofHttp = [80, 3000, 4000, 5000, 8000, 8080];
/** FTP, SSH, mail, DNS, LDAP, TLS, databases, queues, git's own protocol, and debuggers. */
const ofOthers = [
  ...[21, 22, 2222, 25, 465, 587, 110, 143, 993, 995, 53, 389, 636, 443, 8443],
  ...[1433, 3306, 5432, 6379, 11_211, 27_017, 1883, 5672, 9092, 9418, 5005, 9229],
];

function rankOf({ port, protocol }: ExposedPort): number {
  if (protocol === "udp") return 3;
  if (ofHttp.includes(port)) return 0;
  return ofOthers.includes(port) ? 2 : 1;
}

/** The likeliest port of HTTP comes first, because checks and load balancers take the first port. */
export function httpFirst(ports: readonly ExposedPort[]): ExposedPort[] {
  return [...ports].sort((a, b) => rankOf(a) - rankOf(b));
}

/** For the result of `httpFirst`. undefined: there was no choice, and the port may well be HTTP. */
export function noteOnPort([first, second]: readonly ExposedPort[]): string | undefined {
  if (first?.protocol !== "tcp") return undefined;
  const chosen = `requests and the check go to port ${first.port}`;
  if (rankOf(first) === 2)
    return `${chosen}, which is rarely plain HTTP: if the app has such a port, make it the service's first`;
  return second?.protocol === "tcp"
    ? `${chosen}, the likeliest for HTTP: to choose another, make it the first of the service's ports`
    : undefined;
}

/** Reads from HAProxy which routes it has. So an agent that restarts needs no file. */
import { routeNames, serviceOfServer } from "../../model/routes";
import type { BalancerLine } from "../../ports/balancer";

const { folder } = routeNames;
export const hostsFile = `${folder}/${routeNames.hosts}`;
export const certificatesFile = `${folder}/${routeNames.certificates}`;

interface HeldServer {
  readonly backend: string;
  readonly name: string;
  readonly service: string;
  /** false: it gets no new requests, and may still have open ones. */
  readonly isEnabled: boolean;
}

export interface Held {
  /** The backend and the service of each domain, as `targetOf` writes them. */
  readonly hosts: ReadonlyMap<string, string>;
  readonly servers: readonly HeldServer[];
  /** The domain of each certificate, by its id. */
  readonly certificates: ReadonlyMap<string, string>;
}

export const nothingHeld: Held = { hosts: new Map(), servers: [], certificates: new Map() };

/** undefined: HAProxy does not listen. */
export async function readHeld(line: BalancerLine): Promise<Held | undefined> {
  const [servers, hosts, certificates] =
    (await line.ask([
      "show servers state",
      `show map ${hostsFile}`,
      `show ssl crt-list ${certificatesFile}`,
    ])) ?? [];
  // Each answer has at least a line end, unless HAProxy has ended meanwhile.
  if (!servers || !hosts || !certificates) return undefined;
  return {
    servers: serversIn(servers),
    hosts: pairsIn(hosts, /^0x\w+ (\S+) (\S+)$/gm),
    certificates: pairsIn(certificates, /^\/\S+\/(\w+)\.pem (\S+)$/gm),
  };
}

function pairsIn(text: string, line: RegExp): Map<string, string> {
  return new Map(Array.from(text.matchAll(line), ([, key = "", value = ""]) => [key, value]));
}

/** The columns are those of "show servers state" in HAProxy's management guide. */
export function serversIn(text: string): HeldServer[] {
  return text.split("\n").flatMap((line) => {
    const [, backend = "", , name = "", , , adminState] = line.split(" ");
    const service = serviceOfServer(name);
    return service === undefined ? [] : { backend, name, service, isEnabled: adminState === "0" };
  });
}

/** Reads from HAProxy which routes it has. So an agent that restarts needs no file. */
import { routeNames, serviceOfServer } from "../../model/routes";
import type { BalancerLine } from "../../ports/balancer";

const { folder } = routeNames;
const hostsFile = `${folder}/${routeNames.hosts}`;
const pathsFile = `${folder}/${routeNames.paths}`;
export const settingsFile = `${folder}/${routeNames.settings}`;
export const certificatesFile = `${folder}/${routeNames.certificates}`;

/** The map that has the route with this key. */
export function fileOf(key: string): string {
  return key.includes("/") ? pathsFile : hostsFile;
}

interface HeldServer {
  readonly backend: string;
  readonly name: string;
  readonly service: string;
  /** false: it gets no new requests, and may still have open ones. */
  readonly isEnabled: boolean;
}

export interface Held {
  /** The entries of the maps of hosts and paths, as `targetsOf` writes them. */
  readonly hosts: ReadonlyMap<string, string>;
  readonly settings: ReadonlyMap<string, string>;
  readonly servers: readonly HeldServer[];
  /** The domain of each certificate, by its id. */
  readonly certificates: ReadonlyMap<string, string>;
}

export const nothingHeld: Held = {
  hosts: new Map(),
  settings: new Map(),
  servers: [],
  certificates: new Map(),
};

/** undefined: HAProxy does not listen. */
export async function readHeld(line: BalancerLine): Promise<Held | undefined> {
  const [servers, hosts, paths, settings, certificates] =
    (await line.ask([
      "show servers state",
      ...[hostsFile, pathsFile, settingsFile].map((file) => `show map ${file}`),
      `show ssl crt-list ${certificatesFile}`,
    ])) ?? [];
  // Each answer has at least a line end, unless HAProxy has ended meanwhile.
  if (!servers || !hosts || !paths || !settings || !certificates) return undefined;
  return {
    servers: serversIn(servers),
    hosts: pairsIn(hosts + paths, mapEntry),
    settings: pairsIn(settings, mapEntry),
    certificates: pairsIn(certificates, /^\/\S+\/(\w+)\.pem (\S+)$/gm),
  };
}

const mapEntry = /^0x\w+ (\S+) (\S+)$/gm;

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

/** Reads an app of any version of Marathon into one form. */
import { appSchema, type PostedApp, statusKeys } from "./app-schema";
import { isBlank, isObject, pathText, without, withoutNulls } from "./json";
import { isIdPart, parentOf, resolveId } from "./names";

export interface Detail {
  /** `container.volumes[0].mode` */
  readonly path: string;
  readonly errors: readonly string[];
}

export class InvalidDefinition extends Error {
  override readonly name = "InvalidDefinition";

  constructor(readonly details: readonly Detail[]) {
    super(details.map(({ path, errors }) => `${path}: ${errors.join(", ")}`).join("; "));
  }
}

export function invalid(path: string, error: string): InvalidDefinition {
  return new InvalidDefinition([{ path, errors: [error] }]);
}

/** A port mapping or a port definition. The number 0 asks for any port. */
export interface AppPort {
  /** The key that defines it, such as `portDefinitions[0]`. */
  readonly path: string;
  readonly name?: string | undefined;
  readonly protocol: "tcp" | "udp" | "udp,tcp" | "tcp,udp";
  readonly containerPort: number;
  readonly hostPort: number;
  readonly servicePort: number;
  readonly labels: Readonly<Record<string, string>>;
}

type Replaced = "ports" | "portDefinitions" | "uris" | "fetch";

/** `id` and `dependencies` are absolute. */
export interface AppDefinition extends Omit<PostedApp, Replaced> {
  readonly network: "host" | "bridge" | "container";
  readonly ports: readonly AppPort[];
  readonly fetch: NonNullable<PostedApp["fetch"]>;
  /** The paths of keys that no version of Marathon has. */
  readonly unknown: readonly string[];
  readonly posted: PostedApp;
}

/** Mesos' Docker containerizer never passes an app's `user` to `docker run` (docker.cpp). */
export function isRunByDocker({ container }: Pick<PostedApp, "container">): boolean {
  return container?.type === "DOCKER" && container.docker !== undefined;
}

const longestId = 1024;

/** Throws InvalidDefinition. `path` names the key that holds the id. */
export function absoluteId(id: string, base: string, path: string): string {
  if (id.length > longestId) throw invalid(path, `an id has at most ${longestId} characters`);
  const absolute = resolveId(id, base);
  if (absolute === undefined) throw invalid(path, `'${id}' leads above the root: remove a '..'`);
  if (absolute === "/" || absolute.slice(1).split("/").every(isIdPart)) return absolute;
  throw invalid(
    path,
    `'${id}' must be a path whose parts have only a-z, 0-9, '-' and '.', and begin and end with a letter or digit`,
  );
}

/** Throws InvalidDefinition. A relative id lies below `parentId`. */
export function readApp(json: unknown, parentId = "/"): AppDefinition {
  const whole = withoutNulls(json);
  if (!isObject(whole)) throw invalid("", "an app must be a JSON object");
  const given = without(whole, (key) => statusKeys.has(key));
  const result = appSchema.safeParse(given);
  if (!result.success)
    throw new InvalidDefinition(
      result.error.issues.map(({ path, message }) => ({ path: pathText(path), errors: [message] })),
    );
  const id = absoluteId(result.data.id, parentId, "id");
  if (id === "/") throw invalid("id", "an app needs a name, such as /web");
  const dependencies = result.data.dependencies.map((one, index) =>
    absoluteId(one, parentOf(id), `dependencies[${index}]`),
  );
  const posted = { ...result.data, id, dependencies };
  refuseContradictions(posted);
  const { uris: _uris, portDefinitions: _definitions, ...same } = posted;
  const network = networkOf(posted);
  const unknown = unknownKeys(given, result.data, []);
  const ports = network === "host" ? hostPorts(posted) : mappedPorts(posted);
  return { ...same, network, ports, fetch: fetchOf(posted), unknown, posted };
}

function refuseContradictions({ cmd = "", args = [], container }: PostedApp): void {
  if (cmd !== "" && args.length > 0) throw invalid("cmd", "an app has cmd or args, not both");
  if (cmd === "" && args.length === 0 && !container?.docker && isBlank(container?.appc))
    throw invalid("cmd", "an app needs cmd, args or container.docker.image");
}

/** The keys that parsing has dropped, unless they ask for nothing. */
function unknownKeys(given: unknown, read: unknown, path: readonly PropertyKey[]): string[] {
  if (Array.isArray(given) && Array.isArray(read))
    return given.flatMap((item, index) => unknownKeys(item, read[index], [...path, index]));
  if (!isObject(given) || !isObject(read)) return [];
  return Object.entries(given).flatMap(([key, item]) => {
    if (Object.hasOwn(read, key)) return unknownKeys(item, read[key], [...path, key]);
    return isBlank(item) ? [] : [pathText([...path, key])];
  });
}

const modes = {
  HOST: "host",
  BRIDGE: "bridge",
  USER: "container",
  NONE: "container",
  host: "host",
  "container/bridge": "bridge",
  container: "container",
} as const;

function networkOf({ networks = [], container, ipAddress }: PostedApp): AppDefinition["network"] {
  const old = container?.docker?.network;
  const said = new Set([...networks.map(({ mode }) => modes[mode]), ...(old ? [modes[old]] : [])]);
  if (said.size > 1)
    throw invalid("networks", "networks and container.docker.network must name one mode");
  const [mode = isBlank(ipAddress) ? "host" : "container"] = said;
  return mode;
}

/** Without either key, Marathon gives an app one port. */
function hostPorts({ portDefinitions, ports, requirePorts }: PostedApp): AppPort[] {
  const numbers = portDefinitions?.map(({ port }) => port);
  if (numbers?.length && ports?.length && numbers.join() !== ports.join())
    throw invalid("ports", "ports and portDefinitions differ: leave out one of the two");
  const isOld = !portDefinitions || (portDefinitions.length === 0 && ports !== undefined);
  const plain = (ports ?? [0]).map((port) => ({ port, protocol: "tcp" as const, labels: {} }));
  return (isOld ? plain : portDefinitions).map(({ port, ...named }, index) => ({
    ...named,
    path: `${isOld ? "ports" : "portDefinitions"}[${index}]`,
    containerPort: requirePorts ? port : 0,
    hostPort: requirePorts ? port : 0,
    servicePort: port,
  }));
}

function mappedPorts({ container }: PostedApp): AppPort[] {
  const { portMappings: own = [], docker: { portMappings: old = [] } = {} } = container ?? {};
  if (own.length > 0 && old.length > 0)
    throw invalid(
      "container.portMappings",
      "docker has portMappings too: leave out one of the two",
    );
  const key = own.length > 0 ? "container.portMappings" : "container.docker.portMappings";
  return [...own, ...old].map(({ networkNames: _names, ...port }, index) => ({
    ...port,
    path: `${key}[${index}]`,
  }));
}

function fetchOf({ fetch = [], uris = [] }: PostedApp): AppDefinition["fetch"] {
  if (fetch.length === 0)
    return uris.map((uri) => ({ uri, extract: true, executable: false, cache: false }));
  if (uris.length > 0 && uris.join() !== fetch.map(({ uri }) => uri).join())
    throw invalid("uris", "uris and fetch differ: leave out one of the two");
  return fetch.map(({ outputFile, destPath = outputFile, ...file }) => ({
    ...file,
    ...(destPath !== undefined && { destPath }),
  }));
}

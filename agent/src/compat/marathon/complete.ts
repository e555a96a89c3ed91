/**
 * Adds what Marathon adds to a posted app: service ports, and the present form beside an old one.
 * The result is stored, and completing it again changes nothing.
 */
import type { PostedApp } from "./app-schema";
import { type AppDefinition, invalid } from "./definition";

/** Marathon's `--local_port_min` and `--local_port_max`. */
const range = { first: 10_000, last: 20_000 } as const;

export function servicePortsOf({ container, portDefinitions = [], networks }: PostedApp): number[] {
  if (networks?.[0]?.mode === "host") return portDefinitions.map(({ port }) => port);
  const mappings = [...(container?.portMappings ?? []), ...(container?.docker?.portMappings ?? [])];
  return mappings.map(({ servicePort }) => servicePort);
}

/** The service ports that the apps of a cluster have. */
export class ServicePorts {
  readonly #taken: Set<number>;
  #next: number = range.first;

  constructor(taken: Iterable<number>) {
    this.#taken = new Set(taken);
  }

  /** A port that says 0 keeps the number that it had `before`, or gets a free one. */
  assign({ ports }: AppDefinition, before: readonly number[]): number[] {
    const named = new Set(ports.map(({ servicePort }) => servicePort));
    return ports.map(({ servicePort, path }, index) => {
      if (servicePort > 0) return servicePort;
      const kept = before[index] ?? 0;
      return named.has(kept) ? this.#free(path) : kept;
    });
  }

  #free(path: string): number {
    while (this.#taken.has(this.#next)) this.#next++;
    if (this.#next <= range.last) return this.#next++;
    throw invalid(
      path,
      `all service ports from ${range.first} to ${range.last} are taken: name one`,
    );
  }
}

export function complete(app: AppDefinition, servicePorts: readonly number[]): PostedApp {
  const { posted, network } = app;
  const mode = network === "bridge" ? "container/bridge" : network;
  const completed: PostedApp = {
    ...posted,
    ...(network === "host" ? definedPorts(app, servicePorts) : mappedPorts(posted, servicePorts)),
    networks: posted.networks?.length ? posted.networks : [{ mode }],
    fetch: posted.fetch?.length ? posted.fetch : app.fetch,
    upgradeStrategy: posted.upgradeStrategy ?? { minimumHealthCapacity: 1, maximumOverCapacity: 1 },
    // marathon-lb finds a port's check by its index.
    healthChecks: posted.healthChecks.map((check) =>
      check.protocol === "COMMAND" || (check.port ?? check.portName) !== undefined
        ? check
        : { portIndex: 0, ...check },
    ),
  };
  return JSON.parse(JSON.stringify(completed)) as PostedApp;
}

function definedPorts(
  { posted, ports }: AppDefinition,
  numbers: readonly number[],
): Pick<PostedApp, "ports" | "portDefinitions"> {
  const isDefault = !posted.ports && !posted.portDefinitions;
  const portDefinitions = ports.map(({ name, protocol, labels }, index) => ({
    port: numbers[index] ?? 0,
    name: isDefault ? "default" : name,
    protocol,
    labels,
  }));
  return { portDefinitions, ...(posted.ports?.length && { ports: [...numbers] }) };
}

function mappedPorts({ container }: PostedApp, numbers: readonly number[]): Partial<PostedApp> {
  if (!container) return {};
  const { docker } = container;
  const numbered = (mappings: typeof container.portMappings): typeof mappings =>
    mappings?.map((one, index) => ({ ...one, servicePort: numbers[index] ?? 0 }));
  return {
    container: {
      ...container,
      portMappings: numbered(container.portMappings),
      docker: docker && { ...docker, portMappings: numbered(docker.portMappings) },
    },
  };
}

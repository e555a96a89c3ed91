import { join } from "node:path";
import { actsOnConsul, followMembers } from "../../adapters/consul/process/follow-members";
import { ManagedConsul } from "../../adapters/consul/process/managed-consul";
import { systemClock } from "../../adapters/system/clock";
import { raisePriority } from "../../adapters/system/priority";
import type { Log } from "../../ports/log";
import { ConsulStart } from "../../runtime/consul-start";
import type { NodePart, PartContext } from "../part";
import { type PlacedConfig, program } from "../settings";

const externalConsul =
  "Covey does not manage this Consul: if most of its servers are lost too, recover it as Consul's manual says (raft/peers.json)";

interface ConsulPart extends NodePart {
  /** undefined: the node uses an external Consul. */
  readonly managed?: ManagedConsul;
  readonly recover: () => Promise<string>;
}

/** Runs the node's own Consul, and tells it which members the mesh has lost. */
export function consulPart({ config, log, node }: PartContext): ConsulPart {
  const { consul, address } = config;
  if (consul.mode !== "managed") return { recover: () => Promise.resolve(externalConsul) };
  const managed = managedConsul(config, consul, log);
  const starting = new ConsulStart({ clock: systemClock, log }, managed, (why) =>
    node().lacks("consul", why),
  );
  const acts = actsOnConsul({ address, ...consul }, log);
  return {
    managed,
    recover: () => managed.recover(),
    start: () => starting.begin(),
    stop: () => starting.stop(),
    afterStop: ({ leave }) => (leave ? managed.stop({ leave }) : managed.detach()),
    memberChanged: followMembers(systemClock, acts, config.node in config.voters),
  };
}

function managedConsul(
  config: PlacedConfig,
  consul: Extract<PlacedConfig["consul"], { mode: "managed" }>,
  log: Log,
): ManagedConsul {
  const { binary, httpPort, dnsPort, gossipKey, token, recursors } = consul;
  const server = config.node in config.voters;
  // Consul resolves the names itself at each attempt, but must be told which address is its own.
  const voters = { ...config.voters, ...(server && { [config.node]: config.address }) };
  return new ManagedConsul({
    binary,
    httpPort,
    dnsPort,
    gossipKey,
    token,
    isRotating: () => config.secrets.nextToken() !== undefined,
    resolvers: recursors,
    dockerSocket: config.docker.socket,
    program,
    dataDir: join(config.dataDir, "consul"),
    cluster: config.cluster,
    node: config.node,
    address: config.address,
    datacenter: config.datacenter,
    server,
    runs: (pid) => raisePriority(pid, server),
    voters,
    servers: Object.values(voters),
    tls: config.tls,
    log,
    clock: systemClock,
  });
}

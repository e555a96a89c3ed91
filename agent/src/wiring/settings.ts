/** Derives the options of the node, of Docker and of Consul from the agent's configuration. */
import { X509Certificate } from "node:crypto";
import { join } from "node:path";
import type { ConsulCatalogOptions } from "../adapters/consul/catalog/catalog";
import { consulPortsOf } from "../adapters/consul/process/managed-consul";
import type { ConsulStoreOptions } from "../adapters/consul/store/store";
import type { DockerOptions } from "../adapters/docker/docker";
import { connectLogDriver } from "../adapters/docker/log-driver";
import { systemClock } from "../adapters/system/clock";
import { readGpus, readMachine } from "../adapters/system/machine";
import { ownAddresses } from "../adapters/system/own-addresses";
import { canonicalAddress, publicAddressesOf } from "../model/node/public-addresses";
import { raisePriority } from "../adapters/system/priority";
import type { TlsHolder } from "../adapters/tls/holder";
import { defaultElection } from "../cluster/election/election";
import { membershipPresets } from "../cluster/membership/options";
import { reservedByNode } from "../config/reserved";
import type { AgentConfig } from "../contract/index";
import { version } from "../contract/version";
import { platformOfMachine } from "../model/image/platform";
import { setsByName } from "../model/sharing/item-set";
import type { SecretsControl } from "../ports/control/secrets";
import { LogDriverTest } from "../node/self-test/log-driver-test";
import type { Log } from "../ports/log";
import type { NodeOptions } from "../runtime/options";

/** The words that start this program again. */
export const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1, 2)];

/**
 * `address` is the node's address; `host` is what the configuration calls it, which may be a name.
 */
export type PlacedConfig = AgentConfig & {
  readonly host: string;
  readonly secrets: SecretsControl;
  readonly tls: TlsHolder;
  /** As in the file, without later renewals. */
  readonly declaredTls: AgentConfig["tls"];
};

export function gossipKeys({ gossipKey, otherGossipKeys = [] }: AgentConfig): string[] {
  return [gossipKey, ...otherGossipKeys].map((key) => Buffer.from(key, "base64").toString("hex"));
}

function foundersOf({ founders, voters }: AgentConfig): readonly string[] {
  return founders ?? Object.keys(voters);
}

export function nodeOptions(
  config: PlacedConfig,
  configHash: string,
): Omit<NodeOptions, "left" | "recoverConsul"> {
  const machine = readMachine(config.dataDir);
  const { resources, ports, consul } = config;
  const offered = {
    cpus: resources.cpus ?? machine.cpus,
    memMiB: resources.memMiB ?? machine.memMiB,
    diskMiB: resources.diskMiB ?? machine.diskMiB,
    gpus: gpusOf(config).length,
    ports: resources.ports ?? machine.ports,
    sets: setsByName(resources.sets),
  };
  return {
    cluster: config.cluster,
    datacenter: config.datacenter,
    record: {
      name: config.node,
      mesh: { address: config.address, port: ports.mesh },
      ...(config.host !== config.address && { host: config.host }),
      apiPort: ports.api,
      grpcPort: ports.grpc,
      voter: foundersOf(config).includes(config.node),
      version,
    },
    voters: config.voters,
    founders: foundersOf(config),
    meshPort: ports.mesh,
    gossipKeys: gossipKeys(config),
    resources: offered,
    reserved: reservedByNode(resources, offered),
    attributes: config.attributes,
    platform: platformOfMachine(process.arch),
    isolation: config.network?.isolation,
    publicAddresses: () => publicAddressesBy(config),
    membership: membershipPresets[config.preset],
    election: defaultElection,
    garbage: config.garbage,
    ownPorts: [
      ...Object.values(ports),
      ...(consul.mode === "managed" ? consulPortsOf(consul) : []),
    ],
    configHash,
    pid: process.pid,
    votes: (isVoter) => raisePriority(process.pid, isVoter),
  };
}

function publicAddressesBy(config: AgentConfig): readonly string[] | undefined {
  const { publicAddresses, sshAddress = "", address } = config;
  if (publicAddresses) return publicAddresses.map(canonicalAddress);
  const found = publicAddressesOf([sshAddress, address], ownAddresses());
  return found.length > 0 ? found : undefined;
}

/** A rotation of the secrets keeps the first authority's fingerprint, and so does a restore. */
export function clusterIdOf({ origin, tls }: AgentConfig): string {
  const first = origin ?? new X509Certificate(tls.ca).fingerprint256;
  return first.replaceAll(":", "").slice(0, 16).toLowerCase();
}

/** A managed Consul knows each agent by its node's name. */
export function accessToConsul(config: AgentConfig): ConsulCatalogOptions {
  const { cluster, node, consul, address } = config;
  const common = { cluster, node };
  if (consul.mode === "external") {
    const { address: url, token, ca, cert, key } = consul;
    return { ...common, address: url, token, tls: { ca, cert, key } };
  }
  return {
    ...common,
    // Only our own Consul gets the token, so the token never leaves the machine.
    address: `http://${address}:${consul.httpPort}`,
    token: consul.token,
    consulNode: (name) => name,
  };
}

export function accessToStore(config: AgentConfig, log: Log): ConsulStoreOptions {
  return { ...accessToConsul(config), log, datacenter: config.datacenter };
}

export interface NodeDocker extends DockerOptions {
  /** New tasks and the self-test share its trials. */
  readonly logDriver: LogDriverTest | undefined;
}

export function dockerOptions(config: AgentConfig, log: Log): NodeDocker {
  return {
    socket: config.docker.socket,
    network: config.docker.network,
    cluster: config.cluster,
    node: config.node,
    address: config.address,
    dns: resolverOf(config),
    dnsSearch: ["service.consul"],
    volumes: join(config.dataDir, "volumes"),
    gpus: gpusOf(config),
    artifactsDir: join(config.dataDir, "artifacts"),
    logDriver: logDriverOf(config),
    log,
  };
}

function logDriverOf({ cluster, node, docker, logs }: AgentConfig): LogDriverTest | undefined {
  if (!logs?.driver) return undefined;
  const engine = connectLogDriver({ cluster, node, socket: docker.socket }, logs.driver);
  return new LogDriverTest(systemClock, engine, logs.driver);
}

function gpusOf({ resources }: AgentConfig): readonly string[] {
  return resources.gpus ?? readGpus();
}

/**
 * The resolver that containers use: the node's Consul, where it answers on the port that resolvers
 * ask.
 */
function resolverOf(config: AgentConfig): string | undefined {
  if (config.consul.mode === "external") return config.consul.dns;
  return config.consul.dnsPort === 53 ? config.address : undefined;
}

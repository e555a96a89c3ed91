import {
  checkDataDirectory,
  checkEngine,
  checkFirewall,
  checkPorts,
  ensureAddress,
  findConsul,
  fingerprint,
  installFiles,
  isCurrent,
  issueNodeCertificate,
  Keeper,
  listeningAddress,
  nodePaths,
  planAddress,
  restarted,
  runtimePath,
} from "../../../connection";
import type {
  AddressPlan,
  BootKind,
  Connection,
  ConsulSearch,
  FoundConsul,
  KeyPair,
  NeededPort,
  NodePaths,
  Program,
} from "../../../connection";
import { defaultPorts, firewall } from "@covey/agent/contract";
import { isObject } from "../../keys/key-text";
import type { AgentBundle } from "../../provider-data";
import { checkLogDriver } from "../logs";
import { askOtherVoter } from "../ask-agents";
import { accessOf } from "../node-access";
import { agentConfig, certificateRequest } from "./agent-config";
import type { NodeFacts } from "./agent-config";
import { refuseMissingAddress } from "./missing-address";

const askOthersMs = 5000;

export interface InstallOptions {
  readonly connection: Connection;
  readonly facts: NodeFacts;
  readonly bundle: AgentBundle;
  readonly runtime: Program;
  /** `consul_binary`. */
  readonly consulBinary: string | undefined;
  /** SHA-256 in hex of a program on the provider's machine. */
  readonly programHash: (path: string) => Promise<string>;
  readonly fetchConsul: ConsulSearch["fetch"];
  readonly isOverSsh: boolean;
  /** The machine is a container, which starts the node by itself. */
  readonly comesWithContainer: boolean;
  /** The machine may still have the files of a removed node, whose certificate is revoked. */
  readonly isNew?: boolean;
  readonly now: Date;
  /** Reports progress. */
  readonly info: (message: string) => void;
}

/** Results of the checks that run before anything is created. */
export interface Prepared {
  readonly paths: NodePaths;
  readonly address: AddressPlan;
  /** IPv4 address on the machine. */
  readonly listensAt: string;
  /** undefined: the cluster uses an external Consul. */
  readonly consul: FoundConsul | undefined;
  /** Text of the existing agent.json. */
  readonly config: string | undefined;
}

const stopGraceMs = 10_000;

/**
 * Checks whether the node can be installed on this machine, and leaves nothing there.
 * @throws InstallError that names the obstacle
 */
export async function prepareNode(options: InstallOptions): Promise<Prepared> {
  const { connection, facts } = options;
  const { key, name } = facts;
  const paths = nodePaths(facts.dataDir);
  await checkEngine(connection, facts.dockerSocket);
  await checkLogDriver(connection, facts.dockerSocket, facts.logs);
  if (facts.firewall) await checkFirewall(connection, firewall);
  const config = await checkDataDirectory(connection, paths, {
    cluster: key.cluster,
    node: name,
    authority: fingerprint(key.authority.certificate),
    formerAuthorities: key.formerAuthorities,
  });
  const { consulBinary: configured, programHash: hashOf, fetchConsul: fetch } = options;
  const runningVersion = async () =>
    (await askOtherVoter(accessOf(facts), askOthersMs))?.consulVersion;
  const consul =
    key.consul.mode === "managed"
      ? await findConsul({ connection, paths, configured, hashOf, fetch, runningVersion })
      : undefined;
  const [addresses, networks] = await Promise.all([
    connection.addresses(),
    connection.engine(facts.dockerSocket).networks(),
  ]);
  const listensAt = await listeningAddress(connection, facts.address, addresses);
  if (options.isOverSsh && config === undefined) await refuseMissingAddress(connection, listensAt);
  const address = planAddress({ cluster: key.cluster, node: name }, listensAt, addresses, networks);
  if (config === undefined && address.kind === "host")
    await checkPorts(connection, listensAt, neededPorts(facts));
  return { paths, address, listensAt, consul, config };
}

/**
 * Installs or updates the node and starts its agent. Anything that is already as wanted stays
 * untouched, so this may be repeated after any
 * failure, and an agent with unchanged program and configuration is not restarted.
 * @returns what starts the node when the machine boots; undefined: systemd or the container does
 */
export async function installNode(
  options: InstallOptions,
  prepared: Prepared,
  uninterrupted: (step: () => Promise<void>) => Promise<void>,
): Promise<BootKind | undefined> {
  const { connection, facts, bundle, info } = options;
  const { paths } = prepared;
  const network = await ensureAddress(connection.engine(facts.dockerSocket), prepared.address);
  const certificate = await certificateFor(options, prepared.config);
  const config = agentConfig(facts, {
    certificate,
    network,
    consulBinary: prepared.consul?.path,
  });
  const changed = await installFiles(connection, paths, {
    bundle: bundle.path,
    bundleHash: await bundle.hash(),
    config: `${JSON.stringify(config, undefined, 2)}\n`,
    runtime: options.runtime,
    consul: prepared.consul?.brought,
    info,
  });
  const { cluster } = facts.key;
  const keeper = new Keeper(connection, paths, { cluster, node: facts.name });
  const { isKept } = await keeper.look();
  // An interrupt between stop and start would leave the node dead, and its tasks would be replaced.
  if (!isKept || changed) await uninterrupted(() => startAgent(options, prepared, keeper));
  if (options.comesWithContainer) return undefined;
  const kind = await keeper.startWithMachine();
  return kind === "systemd" ? undefined : kind;
}

async function startAgent(
  { connection, facts, runtime, info }: InstallOptions,
  { paths, config, consul, listensAt }: Prepared,
  keeper: Keeper,
): Promise<void> {
  info(`node ${facts.name}: starting the agent`);
  const program = runtimePath(paths, runtime.hash);
  await keeper.restart(program, stopGraceMs, () =>
    // The new agent takes over a Consul that outlived the old one.
    checkPorts(connection, listensAt, config === undefined ? neededPorts(facts) : agentPorts),
  );
  await restarted(connection, paths, consul ? [program, consul.path] : [program]);
}

const agentPorts: readonly NeededPort[] = [
  { port: defaultPorts.api, protocol: "tcp", use: "the agent's API" },
  { port: defaultPorts.grpc, protocol: "tcp", use: "the agents' streams" },
  { port: defaultPorts.mesh, protocol: "udp", use: "the mesh" },
  { port: defaultPorts.mesh, protocol: "tcp", use: "the mesh" },
];

function neededPorts({ key }: NodeFacts): readonly NeededPort[] {
  if (key.consul.mode !== "managed") return agentPorts;
  return [
    ...agentPorts,
    { port: 8500, protocol: "tcp", use: "Consul's API" },
    { port: 53, protocol: "udp", use: "Consul's DNS" },
    { port: 53, protocol: "tcp", use: "Consul's DNS" },
    // The node's name server forwards to these.
    { port: 8600, protocol: "udp", use: "Consul's DNS" },
    { port: 8600, protocol: "tcp", use: "Consul's DNS" },
  ];
}

/**
 * Returns the node's certificate. The existing one is kept while it is valid, so that nothing
 * changes without a reason.
 */
async function certificateFor(
  options: InstallOptions,
  config: string | undefined,
): Promise<KeyPair> {
  const { facts, now } = options;
  const { authority } = facts.key;
  const request = certificateRequest(facts);
  const present = options.isNew ? undefined : presentPair(config);
  if (present && isCurrent(present, authority.certificate, request, now)) return present;
  return issueNodeCertificate(authority, request, now);
}

function presentPair(text: string | undefined): KeyPair | undefined {
  try {
    const config: unknown = JSON.parse(text ?? "");
    const tls = isObject(config) ? config["tls"] : undefined;
    if (!isObject(tls)) return undefined;
    const { cert, key } = tls;
    return typeof cert === "string" && typeof key === "string"
      ? { certificate: cert, privateKey: key }
      : undefined;
  } catch {
    return undefined;
  }
}

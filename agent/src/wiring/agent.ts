/** Composition root of the agent's process: it lists the parts of an agent. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { setFlagsFromString } from "node:v8";
import { PrincipalCache } from "../api/access/principal-cache";
import { acmeAuthority } from "../adapters/acme/acme";
import { createConsulCatalog, type ConsulCatalogOptions } from "../adapters/consul/catalog/catalog";
import { healthyTasks } from "../adapters/consul/catalog/healthy-tasks";
import { actsOnConsul, followMembers } from "../adapters/consul/process/follow-members";
import { watchPrincipals } from "../adapters/consul/store/principals";
import { consulPortsOf, ManagedConsul } from "../adapters/consul/process/managed-consul";
import { createConsulStore, type ConsulStoreOptions } from "../adapters/consul/store/store";
import { openDisk } from "../adapters/disk/disk";
import { connectDocker, type DockerOptions } from "../adapters/docker/docker";
import { connectDockerOutput } from "../adapters/docker/tasks/task-output";
import { connectDockerExec } from "../adapters/docker/tasks/task-exec";
import { hearKnocks } from "../adapters/firewall/knock";
import { followExits } from "../adapters/grpc/containerd-exits";
import { probeGrpc } from "../adapters/grpc/probe-grpc";
import { createLog } from "../adapters/log/log";
import { createMetrics } from "../adapters/metrics/metrics";
import { systemClock } from "../adapters/system/clock";
import { readGpus, readMachine } from "../adapters/system/machine";
import { findOwnAddress, watchOwnAddress } from "../adapters/system/own-address";
import { notifier } from "../adapters/system/notifier";
import { raisePriority } from "../adapters/system/priority";
import { createProber } from "../adapters/system/prober";
import { systemRandom } from "../adapters/system/random";
import { systemResolver } from "../adapters/system/resolver";
import { TlsHolder } from "../adapters/tls/holder";
import { openMeshSockets } from "../adapters/udp/transport";
import { LocalDriver } from "../adapters/volumes/local-driver";
import { findNamedVolume } from "../adapters/docker/volumes/named-volumes";
import { StorageContainers } from "../adapters/docker/volumes/storage-containers";
import { VolumeClient } from "../api/grpc/volume-service";
import { createMasterDialer } from "../api/grpc/dialer";
import { type GrpcServer, startGrpc } from "../api/grpc/gate";
import { type ApiOptions, createApi } from "../api/http/api";
import type { LoadConsole } from "../api/http/console-routes";
import type { MesosApis } from "../compat/routes/scheduler-route";
import { loadConfig } from "../config/config";
import { reservedByNode } from "../config/reserved";
import type { AgentConfig } from "../contract/index";
import { defaultElection } from "../cluster/election/election";
import {
  builtInFrameworks as frameworks,
  type FrameworkAdapters,
  frameworksWith,
} from "../frameworks/built-in";
import { jobsFramework } from "../frameworks/jobs/jobs";
import { servicesFramework } from "../frameworks/services/services";
import { membershipPresets } from "../cluster/membership/options";
import { ConsulStart } from "../runtime/consul-start";
import { CoveyNode, type NodeWorld } from "../runtime/node";
import type { SecretsControl } from "../ports/control/secrets";
import type { NodeOptions } from "../runtime/options";
import { agentSamples, masterSamples, metricDefinitions } from "../api/metrics/index";
import { problemMetric, problemSamples } from "../master/problems/metrics";
import { platformOfMachine } from "../model/image/platform";
import { setsByName } from "../model/sharing/item-set";
import type { Containers } from "../ports/containers";
import type { Control } from "../ports/control";
import type { Disk } from "../ports/disk";
import type { Forwarding } from "../ports/forwarding";
import type { Log, RootLog } from "../ports/log";
import type { Metrics } from "../ports/metrics";
import type { TaskExec } from "../ports/task-exec";
import type { TaskOutput } from "../ports/task-output";
import { VolumeKeeper } from "../node/volume-keeper/volume-keeper";
import { version } from "../contract/version";
import type { Firewall } from "../node/firewall/firewall";
import type { Resets } from "../node/links/resets";
import { NodeBackups } from "./backups";
import { alertsOf } from "./alerts";
import { closePorts } from "./firewall";
import { linksOf, rulesOfTasks } from "./links";
import { keepHistory } from "./history";
import { keepImages } from "./images";
import { Peers } from "./peers";
import { renewalOf, signerOf } from "./renewal";
import { secretsOf } from "./secrets";
import { NodeSelfTest } from "./self-test";

const externalConsul =
  "Covey does not manage this Consul: if most of its servers are lost too, recover it as Consul's manual says (raft/peers.json)";

/**
 * V8 discards compiled code that has not run since the last full garbage collection, instead of
 * after six of them: most code runs only once, at the start.
 */
const forgetful = "--bytecode-old-age=1 --flush-baseline-code";

/** The words that start this program again. */
const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1, 2)];

export async function runAgent(configFile: string): Promise<void> {
  setFlagsFromString(forgetful);
  const { config: declared, hash } = loadConfig(configFile);
  // The start needs the priority too: an agent that restarts too slowly loses its tasks.
  raisePriority(process.pid, declared.node in declared.voters);
  const log = createLog({ level: declared.logLevel, name: declared.node });
  const address = await findOwnAddress(declared.address, systemResolver);
  const hasRunBefore = existsSync(join(declared.dataDir, "state"));
  const disk = openDisk(join(declared.dataDir, "state"));
  const tls = new TlsHolder(declared.tls, disk, log);
  const secrets = secretsOf(declared, address, { disk, log, tls });
  const sign = signerOf(declared.tls, program, log);
  const config = { ...declared, address, host: declared.address, secrets, tls, sign };
  log.info("agent starts", { cluster: config.cluster, address: config.address, version });
  const agent = await startAgent(config, log, { hash, disk, hasRunBefore });
  const world = { clock: systemClock, log, resolver: systemResolver };
  // The supervisor starts the agent again, and it then uses the new address.
  watchOwnAddress({ declared: config.host, address }, world, () => {
    void agent.stop().finally(() => process.exit(1));
  });
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.once(signal, () => {
      log.info("agent stops; its containers keep running", { signal });
      void agent.stop().finally(() => process.exit(0));
    });
}

/**
 * `address` is the node's address; `host` is what the configuration calls it, which may be a name.
 */
type PlacedConfig = AgentConfig & {
  readonly host: string;
  readonly secrets: SecretsControl;
  readonly tls: TlsHolder;
  readonly sign: ApiOptions["sign"];
};

interface Running {
  stop(): Promise<void>;
}

interface Start {
  /** Of the configuration file. */
  readonly hash: string;
  readonly disk: Disk;
  readonly hasRunBefore: boolean;
}

async function startAgent(config: PlacedConfig, log: RootLog, start: Start): Promise<Running> {
  const { hash, disk, hasRunBefore } = start;
  const { address, ports, tls, token, secrets } = config;
  const firewall = await closePorts(config, { disk, log, hasRunBefore });
  const { links, resets } = linksOf(config, accessToStore(config, log), disk, () => node.tasks());
  const consul = config.consul.mode === "managed" ? managedConsul(config, log) : undefined;
  const transport = await openMesh(config, log);
  const grpc = await startGrpc({ address, port: ports.grpc, tls, log });
  const control = (): Control => node.control();
  const peers = new Peers(() => node);
  const images = keepImages(config, log, { door: grpc.blobs, peers });
  const [docker, store] = [dockerOptions(config, log), accessToStore(config, log)];
  const containers = connectDocker({ ...docker, exits: followExits, openBlob: images.open });
  const history = keepHistory(config, docker, { grpc, containers }, () => node);
  const backups = new NodeBackups(config, { door: grpc.backups, peers, store, images });
  const volumes = volumesOf(config, log, { disk, grpc, containers, peers, backups }, () => node);
  const selfTest = new NodeSelfTest(config, docker, () => node, consul);
  const rules = rulesOfTasks(selfTest, firewall, links);
  const metrics = metricsOf(control, log);
  const doors = taskDoors(config, log, () => node.tasks());
  const mesos = mesosApis(config, log, doors.output);
  const principals = new PrincipalCache({ disk, log });
  const renewal = renewalOf(config, log, () => node);
  const over = new AbortController();
  const starting = consul && consulStart(consul, log, () => node);
  const known = { principals, frameworks, ...restApis(config), ...partsOnDisk(disk) };
  const greeted = firewall && hearKnocks(tls, (from) => firewall.admit(from));
  const shown = { ...doors, ...history.shown, sign: config.sign, greeted, selfTest };
  const api = createApi({ control, token, secrets, ...known, tls, log, metrics, mesos, ...shown });

  const close = async (leave: boolean): Promise<void> => {
    over.abort();
    for (const part of [starting, firewall, renewal, resets]) part?.stop();
    await Promise.all([selfTest.stop(), links.stop({ leave }), history.stop()]);
    await api.close();
    await grpc.close();
    await transport.close();
    await (leave ? consul?.stop({ leave: true }) : consul?.detach());
  };
  const made = { disk, transport, containers, gate: grpc.gate, images, backups, ...volumes };
  const node: CoveyNode = new CoveyNode(
    worldOf(config, log, { ...made, selfTest, firewall: rules }, control),
    {
      ...nodeOptions(config, hash),
      reported: (report) => [history, backups, selfTest].forEach((one) => one.heard(report)),
      certificateEnds: () => renewal.ends,
      recoverConsul: () => consul?.recover() ?? Promise.resolve(externalConsul),
      left: () => void close(true).finally(() => process.exit(0)),
      seen: memberNews(config, log, firewall, resets),
    },
  );
  await api.listen(address, ports.api);
  await firewall?.follow(node);
  for (const part of [links, selfTest]) part.start();
  await starting?.begin();
  watchPrincipals(store, (...all) => principals.take(...all), over.signal);
  renewal.start();
  await node.start();
  for (const part of [history, resets]) part.start();
  return { stop: () => node.stop().then(() => close(false)) };
}

function consulStart(consul: ManagedConsul, log: Log, node: () => CoveyNode): ConsulStart {
  return new ConsulStart({ clock: systemClock, log }, consul, (why) => node().lacks("consul", why));
}

/** Passes the mesh's news to the firewall, to the resets and to a managed Consul. */
function memberNews(
  { address, consul, node, voters }: PlacedConfig,
  log: Log,
  firewall: Firewall | undefined,
  resets: Resets,
): NonNullable<NodeOptions["seen"]> {
  const acts = consul.mode === "managed" ? actsOnConsul({ address, ...consul }, log) : undefined;
  const tellConsul = acts && followMembers(systemClock, acts, node in voters);
  return (member, status) => {
    firewall?.seen(member.mesh.address);
    resets.seen(member, status);
    tellConsul?.(member, status);
  };
}

type VolumeParts = Pick<NodeWorld, "volumes"> &
  Pick<FrameworkAdapters, "orderVolume" | "askMember">;

function worldOf(
  config: PlacedConfig,
  log: Log,
  made: Pick<NodeWorld, "disk" | "transport" | "containers" | "gate" | "firewall"> &
    Pick<FrameworkAdapters, "images" | "backups"> &
    VolumeParts & { readonly selfTest: NodeSelfTest },
  control: () => Control,
): NodeWorld {
  const catalog = createConsulCatalog(accessToConsul(config));
  const resolver = systemResolver;
  const { orderVolume, askMember, images, backups } = made;
  return {
    ...made,
    clock: systemClock,
    log,
    random: systemRandom,
    prober: { ...createProber(), grpc: probeGrpc },
    catalog,
    notifier,
    store: createConsulStore(accessToStore(config, log)),
    dialer: createMasterDialer({ tls: config.tls, log }),
    resolver,
    frameworks: frameworksWith({
      catalog,
      resolver,
      orderVolume,
      askMember,
      askSelfTest: (node) => made.selfTest.askNode(node),
      images,
      backups,
      authority: acmeAuthority,
      alerts: alertsOf(config.cluster, control, log),
    }),
  };
}

/** Loaded at the first request, so that an agent without Mesos clients stays small. */
function mesosApis({ mesos }: AgentConfig, log: RootLog, output: TaskOutput): MesosApis {
  const world = { clock: systemClock, log, output };
  return {
    "/api/v1/scheduler": async () => {
      const { createSchedulerApi } = await import("../compat/mesos/scheduler/scheduler-api.js");
      return createSchedulerApi({ ...world, ...mesos });
    },
    "/api/v1": async () => {
      const { createOperatorApi } = await import("../compat/mesos/operator/operator-api.js");
      return createOperatorApi(world);
    },
  };
}

/** Each is loaded at its first request, as Mesos' APIs are. */
function restApis({ mesos }: AgentConfig): Pick<ApiOptions, "chronos" | "marathon"> {
  return {
    chronos: async () => {
      const { createChronosApi } = await import("../compat/chronos/chronos-api.js");
      return createChronosApi({
        jobs: jobsFramework,
        wallMs: () => systemClock.wallMs(),
        ...mesos,
      });
    },
    marathon: async () => {
      const { createMarathonApi } = await import("../compat/marathon/marathon-api.js");
      return createMarathonApi({ services: servicesFramework, clock: systemClock, ...mesos });
    },
  };
}

/** The parts of the API that keep files of their own. */
function partsOnDisk(disk: Disk): Pick<ApiOptions, "console" | "outbox"> {
  return { console: webConsole(disk), outbox: { clock: systemClock, disk } };
}

/** Loaded at the first request, with the files of its page. */
function webConsole(disk: Disk): LoadConsole {
  return async (world) => {
    const { createConsole } = await import("../api/console/console.js");
    const { builtFiles } = await import("../api/console/built-files.js");
    return createConsole(world, { clock: systemClock, disk, files: builtFiles });
  };
}

/** The volumes on this node, and the path to those on others. */
function volumesOf(
  config: PlacedConfig,
  log: Log,
  parts: {
    readonly disk: Disk;
    readonly grpc: GrpcServer;
    readonly containers: Containers;
    readonly backups: NodeBackups;
    readonly peers: Peers;
  },
  node: () => CoveyNode,
): VolumeParts {
  const client = new VolumeClient({ tls: config.tls, log });
  const { containers, peers, disk } = parts;
  const driver = new LocalDriver({
    cluster: config.cluster,
    services: new StorageContainers(dockerOptions(config, log), containers),
    // Beside the data directory, which is removed with the node.
    root: `${resolve(config.dataDir)}.volumes`,
    findNamed: (name) => findNamedVolume(dockerOptions(config, log), name),
    dial: (from) => client.read(...peers.endpointOf(from.node), from),
  });
  const keeper = new VolumeKeeper({
    clock: systemClock,
    random: systemRandom,
    containers,
    driver,
    disk,
  });
  keeper.start();
  parts.grpc.volumes.serve({
    obey: (from, order) => peers.forMaster(from, () => keeper.obey(order)),
    answer: (from, question) => peers.forMaster(from, () => node().answer(question)),
    send: async (from, peer) => driver.send(await keeper.source(from), from, peer),
  });
  return {
    volumes: parts.backups.around(keeper.tasks),
    orderVolume: async (node, order) => client.order(...peers.endpointOf(node), order),
    askMember: async (node, question) => client.ask(...peers.endpointOf(node), question),
  };
}

/** The API's access to the containers of this agent's tasks. */
function taskDoors(
  config: AgentConfig,
  log: Log,
  tasks: Forwarding["tasks"],
): { readonly output: TaskOutput; readonly exec: TaskExec; readonly forwarding: Forwarding } {
  const docker = dockerOptions(config, log);
  return {
    output: connectDockerOutput(docker),
    exec: connectDockerExec(docker),
    forwarding: {
      address: config.address,
      tasks,
      healthy: healthyTasks(accessToStore(config, log)),
    },
  };
}

function metricsOf(control: () => Control, log: Log): Metrics {
  return createMetrics({
    definitions: [
      ...metricDefinitions,
      problemMetric,
      ...frameworks.flatMap(({ metrics }) => metrics?.definitions ?? []),
    ],
    sources: [
      () => agentSamples(control().agent.figures()),
      () => {
        const { master } = control();
        return master ? masterSamples(master.masterFigures()) : [];
      },
      () => problemSamples(control(), frameworks),
      ...frameworks.map((one) => () => {
        const { master } = control();
        return (master && one.metrics?.samples(master.commandsOf(one))) ?? [];
      }),
    ],
    log,
  });
}

function openMesh(config: AgentConfig, log: Log): ReturnType<typeof openMeshSockets> {
  const { address, ports, cluster } = config;
  const keys = gossipKeys(config).map((key) => Buffer.from(key, "hex"));
  return openMeshSockets({ address, port: ports.mesh, cluster, keys, log });
}

function gossipKeys({ gossipKey, otherGossipKeys = [] }: AgentConfig): string[] {
  return [gossipKey, ...otherGossipKeys].map((key) => Buffer.from(key, "base64").toString("hex"));
}

function foundersOf({ founders, voters }: AgentConfig): readonly string[] {
  return founders ?? Object.keys(voters);
}

function nodeOptions(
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

/** A managed Consul knows each agent by its node's name. */
function accessToConsul(config: AgentConfig): ConsulCatalogOptions {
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

function accessToStore(config: AgentConfig, log: Log): ConsulStoreOptions {
  return { ...accessToConsul(config), log, datacenter: config.datacenter };
}

function dockerOptions(config: AgentConfig, log: Log): DockerOptions {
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
    log,
  };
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

function managedConsul(config: PlacedConfig, log: Log): ManagedConsul | undefined {
  if (config.consul.mode !== "managed") return undefined;
  const { binary, httpPort, dnsPort, gossipKey, token, recursors } = config.consul;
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

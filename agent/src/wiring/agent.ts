/** Composition root of the agent's process: it joins the node with its ports and its parts. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { acmeAuthority } from "../adapters/acme/acme";
import { createConsulCatalog } from "../adapters/consul/catalog/catalog";
import { createConsulStore } from "../adapters/consul/store/store";
import { openDisk } from "../adapters/disk/disk";
import { probeGrpc } from "../adapters/grpc/probe-grpc";
import { createLog } from "../adapters/log/log";
import { systemClock } from "../adapters/system/clock";
import { notifier } from "../adapters/system/notifier";
import { findOwnAddress, watchOwnAddress } from "../adapters/system/own-address";
import { raisePriority } from "../adapters/system/priority";
import { createProber } from "../adapters/system/prober";
import { systemRandom } from "../adapters/system/random";
import { openCloud } from "../adapters/cloud/open-cloud";
import { openZone } from "../adapters/dns/open-zone";
import { systemResolver } from "../adapters/system/resolver";
import { startWatchdog } from "../adapters/system/watchdog";
import { TlsHolder } from "../adapters/tls/holder";
import { openMeshSockets } from "../adapters/udp/transport";
import { createMasterDialer } from "../api/grpc/dialer";
import { startGrpc } from "../api/grpc/gate";
import { createApi } from "../api/http/api";
import { loadConfig } from "../config/config";
import type { AgentConfig } from "../contract/index";
import { version } from "../contract/version";
import { keepUndo } from "../frameworks/backups/undo";
import { builtInFrameworks as frameworks, frameworksWith, readAhead } from "../frameworks/built-in";
import type { Control } from "../ports/control";
import type { Disk } from "../ports/disk";
import type { Log, RootLog } from "../ports/log";
import { MigratingStore } from "../runtime/migrating-store";
import { CoveyNode, type NodeWorld } from "../runtime/node";
import { alertsOf } from "./alerts";
import { firewallPart } from "./parts/firewall";
import { partsOf, type Parts } from "./parts/index";
import type { PartContext } from "./part";
import { Peers } from "./peers";
import { secretsOf } from "./secrets";
import {
  type PlacedConfig,
  accessToConsul,
  accessToStore,
  dockerOptions,
  gossipKeys,
  nodeOptions,
  clusterIdOf,
} from "./settings";

/**
 * V8 discards compiled code that has not run since the last full garbage collection, instead of
 * after six of them: most code runs only once, at the start.
 */
const forgetful = "--bytecode-old-age=1 --flush-baseline-code";

export async function runAgent(configFile: string): Promise<void> {
  setFlagsFromString(forgetful);
  const { config: declared, hash } = loadConfig(configFile);
  const hasRunBefore = existsSync(join(declared.dataDir, "state"));
  // An agent that restarts too slowly loses its tasks. A new one has none, so it spares the machine's
  // other nodes, and takes its priority when it learns whether it votes.
  if (hasRunBefore) raisePriority(process.pid, declared.node in declared.voters);
  const log = createLog({ level: declared.logLevel, name: declared.node });
  startWatchdog(systemClock, log);
  const address = await findOwnAddress(declared.address, systemResolver);
  const disk = openDisk(join(declared.dataDir, "state"));
  const tls = new TlsHolder(declared.tls, disk, log);
  const secrets = secretsOf(declared, address, { disk, log, tls });
  const config = {
    ...declared,
    address,
    host: declared.address,
    secrets,
    tls,
    declaredTls: declared.tls,
  };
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
  const peers = new Peers({ tls, log }, () => node);
  const [docker, store] = [dockerOptions(config, log), accessToStore(config, log)];
  const context: PartContext = {
    config,
    log,
    disk,
    docker,
    store,
    peers,
    hasRunBefore,
    node: () => node,
  };
  const firewall = await firewallPart(context);
  // A second agent of this node fails here, before its parts touch the files of the first.
  const transport = await openMesh(config, log);
  const parts = partsOf(context, firewall);
  const { all } = parts;
  const grpc = await startGrpc({ address, port: ports.grpc, tls, log, services: all.services });
  const control = (): Control => node.control();
  const world = { clock: systemClock, log, outbox: { clock: systemClock, disk } };
  const api = createApi({ ...all.api, ...world, control, token, secrets, frameworks, tls });

  const close = async (leave: boolean): Promise<void> => {
    await all.stop({ leave });
    peers.close();
    await api.close();
    await grpc.close();
    await transport.close();
    await all.afterStop({ leave });
  };
  const node: CoveyNode = new CoveyNode(
    { ...worldOf(context, parts), transport, gate: grpc.gate },
    {
      ...nodeOptions(config, hash),
      ...parts.options,
      reported: all.taskChanged,
      seen: all.memberChanged,
      left: () => void close(true).finally(() => process.exit(0)),
    },
  );
  await api.listen(address, ports.api);
  await all.start();
  await node.start();
  all.afterStart();
  return { stop: () => node.stop().then(() => close(false)) };
}

function worldOf(context: PartContext, parts: Parts): Omit<NodeWorld, "transport" | "gate"> {
  const { config, log, disk, store, node } = context;
  const catalog = createConsulCatalog(accessToConsul(config));
  const resolver = systemResolver;
  const alerts = alertsOf(config.cluster, () => node().control(), log);
  return {
    ...parts.world,
    firewall: { beforeStart: parts.all.beforeTaskStarts },
    clock: systemClock,
    log,
    disk,
    random: systemRandom,
    prober: { ...createProber(), grpc: probeGrpc },
    catalog,
    notifier,
    store: new MigratingStore({
      store: createConsulStore(store),
      log,
      members: () => node().members(),
      backUp: (state) => keepUndo(parts.adapters.backups, state, systemClock, systemRandom),
    }),
    dialer: createMasterDialer({ tls: config.tls, log }),
    resolver,
    readAhead,
    frameworks: frameworksWith({
      ...parts.adapters,
      catalog,
      resolver,
      alerts,
      authority: acmeAuthority,
      dns: { cluster: clusterIdOf(config), openZone },
      openCloud,
    }),
  };
}

function openMesh(config: AgentConfig, log: Log): ReturnType<typeof openMeshSockets> {
  const { address, ports, cluster } = config;
  const keys = gossipKeys(config).map((key) => Buffer.from(key, "hex"));
  return openMeshSockets({ address, port: ports.mesh, cluster, keys, log });
}

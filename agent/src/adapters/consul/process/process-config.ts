import { createHash } from "node:crypto";
import type { ConsulVersion } from "./version";
import { isAtLeast } from "./version";

/** Settings of a managed Consul that do not depend on its version. */
export interface ProcessSettings {
  readonly dataDir: string;
  readonly cluster: string;
  readonly node: string;
  readonly address: string;
  readonly httpPort: number;
  readonly dnsPort: number;
  readonly datacenter: string;
  readonly gossipKey: string;
  /** Whether a rotation is under way, so that Consul may use another key than `gossipKey`. */
  readonly isRotating?: () => boolean;
  /** The cluster's management token. */
  readonly token: string;
  readonly server: boolean;
  /** Addresses of all voters, which are Consul's servers. */
  readonly servers: readonly string[];
}

/** Files of a managed Consul, all in its data directory. */
export interface ProcessFiles {
  readonly config: string;
  readonly pid: string;
  /** The run of the machine in which Consul was last started. */
  readonly machineRun: string;
  readonly data: string;
  /** In Consul's data: its gossip keys, its checks' last results, and when its server last ran. */
  readonly keyring: string;
  readonly health: string;
  readonly lastSeen: string;
  readonly logs: string;
  /** Consul's stderr: why it does not start, and its panics. */
  readonly errors: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /**
   * Consul's ID of the node: the file where Consul looks for it, and a copy that outlives Consul's
   * data.
   */
  readonly nodeId: string;
  readonly keptNodeId: string;
  /** The name server's settings, pid file and stderr. */
  readonly names: string;
  readonly namesPid: string;
  readonly namesErrors: string;
  /** The links and aliases that the name server answers. */
  readonly containerNames: string;
}

export function processFiles(dataDir: string): ProcessFiles {
  return {
    config: `${dataDir}/consul.json`,
    pid: `${dataDir}/consul.pid.json`,
    machineRun: `${dataDir}/machine-run`,
    data: `${dataDir}/data`,
    keyring: `${dataDir}/data/serf/local.keyring`,
    health: `${dataDir}/data/checks/state`,
    lastSeen: `${dataDir}/data/server_metadata.json`,
    logs: `${dataDir}/logs`,
    errors: `${dataDir}/logs/stderr`,
    ca: `${dataDir}/ca.pem`,
    cert: `${dataDir}/cert.pem`,
    key: `${dataDir}/key.pem`,
    nodeId: `${dataDir}/data/node-id`,
    keptNodeId: `${dataDir}/node-id`,
    names: `${dataDir}/names.json`,
    namesPid: `${dataDir}/names.pid.json`,
    containerNames: `${dataDir}/container-names.json`,
    namesErrors: `${dataDir}/logs/names.stderr`,
  };
}

/**
 * Consul's configuration file. Choices:
 * - Everything listens on the node's own address only; ports that we do not use are off.
 * - `retry_join` omits the node itself: joining oneself succeeds, and Consul would not look
 *   further.
 * - raft_multiplier 1, and a retry every second: three servers have a leader in 2 s instead of 7.
 * - To leave, Consul is asked through its API; a TERM only stops it. `leave_drain_time` would
 *   otherwise cost 5 s.
 * - ACLs deny by default. Their caches are short: a client that asked before there was a leader
 *   would otherwise keep "not found" for 30 s.
 * - DNS: no caching by TTL, no critical entries, and as many records as fit into a datagram.
 *   Clients without EDNS get at most 8 over UDP, which no setting raises.
 * - No `recursors`: Consul would resolve outside names for everybody. The node's name server
 *   (names/name-server.ts) knows its clients.
 * - A server that is off keeps its vote for any time, so that any majority of the voters can elect
 *   a leader. The agents remove members instead of Consul (dead-members.ts).
 */
export function renderConfig(settings: ProcessSettings, version: ConsulVersion): string {
  const files = processFiles(settings.dataDir);
  const { address } = settings;
  return JSON.stringify(
    {
      node_name: settings.node,
      datacenter: settings.datacenter,
      data_dir: files.data,
      bind_addr: address,
      client_addr: address,
      advertise_addr: address,
      ports: renderPorts(settings, version),
      retry_join: settings.servers.filter((server) => server !== address),
      retry_interval: "1s",
      ...(settings.server && renderServer(settings, version)),
      performance: { raft_multiplier: 1, leave_drain_time: "0s" },
      disable_host_node_id: true,
      leave_on_terminate: false,
      skip_leave_on_interrupt: true,
      disable_update_check: true,
      encrypt: settings.gossipKey,
      ...renderTls(settings.dataDir, version),
      acl: renderAcl(settings.token, version),
      ...renderExperiments(version),
      dns_config: {
        node_ttl: "0s",
        service_ttl: { "*": "0s" },
        only_passing: true,
        enable_truncate: true,
        udp_answer_limit: 64,
      },
      log_level: "INFO",
      log_file: `${files.logs}/consul.log`,
      log_rotate_bytes: 5 * 1024 * 1024,
      log_rotate_max_files: 3,
    },
    null,
    2,
  );
}

const hundredYears = "876000h";

function renderServer(settings: ProcessSettings, version: ConsulVersion) {
  return {
    server: true,
    bootstrap_expect: settings.servers.length,
    // A new server votes after this delay instead of 10 s.
    autopilot: { cleanup_dead_servers: false, server_stabilization_time: "2s" },
    // By default, the leader removes a server that has been off for three days.
    reconnect_timeout: hundredYears,
    // By default, a server that was off for seven days refuses to start.
    ...(isAtLeast(version, 1, 16) && { server_rejoin_age_max: hundredYears }),
  };
}

/**
 * There is one datacenter, so no WAN gossip. gRPC (Envoy, peering) got its own TLS port in 1.14, on
 * by default.
 */
function renderPorts(settings: ProcessSettings, version: ConsulVersion) {
  return {
    http: settings.httpPort,
    dns: settings.dnsPort,
    grpc: -1,
    ...(isAtLeast(version, 1, 14) && { grpc_tls: -1 }),
    ...(settings.server && { serf_wan: -1 }),
  };
}

/** Version 1.12 moved the TLS settings into a section of their own. */
function renderTls(dataDir: string, version: ConsulVersion) {
  const files = processFiles(dataDir);
  const pem = { ca_file: files.ca, cert_file: files.cert, key_file: files.key };
  return isAtLeast(version, 1, 12)
    ? { tls: { internal_rpc: { ...pem, verify_incoming: true, verify_outgoing: true } } }
    : { ...pem, verify_incoming_rpc: true, verify_outgoing: true };
}

/**
 * Version 1.19 brought a new DNS server. In 1.19.0 it gives all instances of a service one host
 * name, so that no port belongs to an address any more, and wrong answers were reported for 1.19.1
 * too. All 1.19 versions still include the old server.
 */
function renderExperiments(version: ConsulVersion) {
  return version.major === 1 && version.minor === 19 ? { experiments: ["v1dns"] } : {};
}

/** Version 1.11 renamed `master` and `agent_master`. */
function renderAcl(token: string, version: ConsulVersion) {
  const renamed = isAtLeast(version, 1, 11);
  return {
    enabled: true,
    default_policy: "deny",
    down_policy: "extend-cache",
    token_ttl: "2s",
    policy_ttl: "2s",
    role_ttl: "2s",
    tokens: {
      [renamed ? "initial_management" : "master"]: token,
      agent: token,
      [renamed ? "agent_recovery" : "agent_master"]: recoveryToken(token),
    },
  };
}

/**
 * Consul's token for the agent itself, which works without servers: with it the agent answers and
 * leaves while there is no leader. It differs from the management token, whose rights it would
 * hide.
 */
export function recoveryToken(token: string): string {
  return uuidFrom(`covey agent recovery:${token}`);
}

/** Returns the same UUID for the same text. */
export function uuidFrom(text: string): string {
  const hex = createHash("sha256").update(text).digest("hex");
  return hex.slice(0, 32).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}

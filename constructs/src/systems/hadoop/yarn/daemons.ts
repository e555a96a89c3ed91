/** The services of YARN's ResourceManagers and NodeManagers. */
import { join } from "node:path";
import {
  dependOn,
  Duration,
  File,
  given,
  Health,
  isLate,
  isRange,
  Load,
  MemberSet,
  product,
  Size,
} from "../../../kit";
import type { CommandHealthOptions, Ground, Service, ServiceProps } from "../../../kit";
import { checkedMemory, daemonEnv, daemonFiles, scratch, zooKeeperOptions } from "../installation";
import type { Settings } from "../site-files";
import { type Layout, nodeManagerMib, ports } from "./layout";
import { nodeManagerSettings, resourceManagerSettings, statePath } from "./settings";

export const program = join(__dirname, "program");

/** start.sh of the NodeManager counts on these four coming first. */
const nodeManagerPorts = ["web", "rpc", "localizer", "shuffle"];

/** An application master listens for its client, its tasks and browsers. A service has 32 ports. */
const portsPerMaster = 3;
const mastersMost = 9;

/** A NodeManager needs this long after its applications to save their logs and to sign off. */
const shutdownMs = 30_000;

/** A new daemon may have to wait for a failover. */
const patient = { intervalMs: 10_000, graceMs: 360_000, maxFailures: 12 };

/** The variables that api.sh reads. */
export function apiEnv({ active }: Layout): Record<string, string> {
  return {
    YARN_ACTIVE: `${active}.service.consul`,
    YARN_WEB_PORT: `${ports.web}`,
    YARN_HISTORY_PORT: `${ports.historyWeb}`,
  };
}

export function addResourceManagers(cluster: Ground, layout: Layout): Service {
  const { name, props, title, resourceManagers } = layout;
  const { storage, masterMemory = Size.gibibytes(2), masterReadOnlyRoot } = props;
  const memoryMib = checkedMemory(title, "masterMemory", masterMemory, 1024);
  const members = {
    ...given(props, "registryAuth", "renamedFrom", "createdAs", "startEmpty"),
    constraints: props.masterConstraints ?? props.constraints ?? [],
    ...(masterReadOnlyRoot !== undefined && { readOnlyRoot: masterReadOnlyRoot }),
  };
  const login = zooKeeperLogin(layout);
  return new MemberSet(cluster, name, members, {
    kind: "yarn",
    title: "YARN",
    disposable: true,
    // History and logs lie in a folder of HDFS.
    keepsFirstName: true,
    members: { default: resourceManagers.length, most: 2 },
    image: layout.image,
    cpus: 0.5,
    memory: masterMemory,
    dataAt: statePath,
    volume: {
      size: Size.mebibytes(256),
      backup: false,
      names: true,
      form: "directory",
      // It lists only applications, which a destroy ends.
      onDestroy: "delete",
      deleteAfter: Duration.seconds(0),
    },
    program: join(program, "resource-manager"),
    start: ["bash", "/program/start.sh"],
    scratch,
    after: [storage.dataNodes, ...(layout.zookeeper ? [layout.zookeeper.service] : [])],
    // The first is the port in DNS, where load balancers and Prometheus look.
    sharedPorts: Object.values(ports),
    files: filesOf(layout, resourceManagerSettings(layout)),
    env: {
      ...daemonEnv(product(memoryMib, 0.3)),
      ...apiEnv(layout),
      ...login.env,
      HISTORY_HEAP_MIB: `${product(memoryMib, 0.2)}`,
      YARN_RESOURCE_MANAGERS: resourceManagers.join(" "),
      YARN_FOLDER: layout.folder,
    },
    secrets: login.secrets,
    health: check("is_healthy", patient),
    dnsNames: { active: check("is_active", { intervalMs: 5000, minFailures: 2 }) },
    problems: {
      history: check("has_history", { intervalMs: 30_000, minFailures: 4 }),
      scheduling: check("can_schedule", { intervalMs: 15_000, minFailures: 4 }),
    },
    last: "active",
    ...(isRange(layout.nodeManagers) && { loadCommand: ["bash", "/program/check.sh", "load"] }),
  }).service;
}

function zooKeeperLogin({ zookeeper }: Layout): Required<Pick<ServiceProps, "env" | "secrets">> {
  if (!zookeeper) return { env: {}, secrets: {} };
  const options = zooKeeperOptions(zookeeper);
  return {
    env: { ZOOKEEPER_CONNECT: zookeeper.connectString, YARN_RESOURCEMANAGER_OPTS: options },
    secrets: zookeeper.clientSecrets(),
  };
}

/**
 * NodeManagers keep nothing that outlives them, and take their ports from the node's range. So any
 * number of them may run on any nodes, and a successor starts beside one that still serves.
 */
export function addNodeManagers(cluster: Ground, layout: Layout, masters: Service): Service {
  const { name, props } = layout;
  const decommissionMs = (props.decommissionWithin ?? Duration.minutes(5)).toMilliseconds();
  if (isLate(decommissionMs))
    throw new Error(
      `${layout.title}: decommissionWithin is known only when Terraform runs; give a plain value`,
    );
  const service = cluster.addService(`${name}-nodemanager`, {
    image: layout.image,
    system: { kind: "YARN", name, ...given(props, "renamedFrom") },
    ...numberOfNodeManagers(layout),
    ...layout.nodeManagerSize,
    ...given(props, "constraints", "registryAuth"),
    near: props.storage.dataNodes.volume,
    network: "host",
    ports: [...nodeManagerPorts, ...masterPorts(layout)].map((one) => ({ name: one, port: 0 })),
    // Each of YARN's containers is a JVM with up to some hundred threads.
    container: { entrypoint: ["bash", "/program/start.sh"], pidsLimit: 32_768 },
    files: {
      "/program": File.program(join(program, "node-manager")),
      ...filesOf(layout, nodeManagerSettings(layout)),
    },
    env: {
      ...daemonEnv(nodeManagerMib / 2),
      ...apiEnv(layout),
      // Applications other than MapReduce ask for port 0.
      COVEY_CHOSEN_PORTS: "ephemeral",
      YARN_DECOMMISSION_MS: `${decommissionMs}`,
    },
    health: check("is_healthy", patient),
    problems: { disk: check("takes_containers", { intervalMs: 30_000, minFailures: 1 }) },
    killGraceMs: decommissionMs + shutdownMs,
    update: { atOnce: 1 },
  });
  // Nodes pull a large image, and an update takes one NodeManager at a time. An apply that makes no
  // progress fails much sooner.
  service.resource.putTimeouts({ create: "15m", update: "2h" });
  dependOn(service.resource, masters);
  return service;
}

function numberOfNodeManagers({ name, nodeManagers, offer }: Layout): Partial<ServiceProps> {
  if (nodeManagers === "everywhere") return { everywhere: true };
  if (!isRange(nodeManagers)) return { instances: nodeManagers };
  const on = Load.from(name, `/${offer.cores}/${offer.mib}`);
  return { scale: { downAfter: Duration.seconds(30), ...nodeManagers, on }, yields: true };
}

function masterPorts({ offer }: Layout): string[] {
  const masters = isLate(offer.cores) ? mastersMost : Math.min(offer.cores, mastersMost);
  return Array.from({ length: masters * portsPerMaster }, (_, index) => `master-${index}`);
}

function filesOf({ props }: Layout, settings: Settings): Record<string, string | File> {
  return {
    ...daemonFiles(settings),
    ...props.storage.racks.files,
    "/program/api.sh": File.program(join(program, "api.sh")),
    "/etc/nsswitch.conf": File.from(join(program, "nsswitch.conf")),
  };
}

/** Runs a function of the daemon's check.sh. */
function check(name: string, options: CommandHealthOptions): Health {
  return Health.command(["bash", "/program/check.sh", name], { timeoutMs: 20_000, ...options });
}

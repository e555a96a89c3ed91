/** The services of a Ceph that Covey runs. */
import { Constraint, dependOn, Duration, given, MemberSet, product, Size } from "../../kit";
import type { Ground, MemberDefinition, Service } from "../../kit";
import { defaultImages } from "../default-images";
import { chosenPortsEnv } from "./chosen-ports";
import { programFile, said, scratch } from "./installation";
import { type Layout, type OsdSet, osdsMost, ports } from "./layout";

const mebibyte = 1024 * 1024;
const keptProps = ["constraints", "form", "replaceAfter", "onDestroy", "deleteAfter"] as const;

/** Monitors decide about pools and leases, so they need these too. */
function settingsOf({ props }: Layout): Record<string, string> {
  const afterMs = (props.replaceAfter ?? Duration.minutes(10)).toMilliseconds();
  return {
    // The monitors have a new quorum 4 s after a death, and not after 15.
    mon_lease: "1.5",
    mon_election_timeout: "1",
    paxos_propose_interval: "0.25",
    mon_osd_down_out_interval: `${product(afterMs, 0.001)}`,
    // By default the third of four or five nodes is not given up, however long it is dead.
    mon_osd_min_in_ratio: "0.5",
    // The others serve a dead OSD's data only when its lease has ended: after 3 s, and not after 16.
    osd_pool_default_read_lease_ratio: "0.15",
    // An OSD that is 97 % full drops even the writes that delete data. Clients go on writing until
    // they hear that it is full, so it looks every second, and says so ten points before Ceph would.
    osd_heartbeat_interval: "1",
    mon_osd_nearfull_ratio: "0.75",
    mon_osd_backfillfull_ratio: "0.8",
    mon_osd_full_ratio: "0.85",
    auth_allow_insecure_global_id_reclaim: "false",
    mon_cluster_log_to_file: "false",
    mon_cluster_log_to_stderr: "false",
    mgr_initial_modules: "prometheus",
    // A monitor's volume may share a large disk, of which Ceph would want 30 % free.
    mon_data_avail_warn: "10",
    debug_rocksdb: "0",
  };
}

/** Two run, because one must survive the death that it reports. */
export function addCoordinators(cluster: Ground, layout: Layout): Service {
  const { props, ceph } = layout;
  const service = cluster.addService(`${ceph.name}-coordinator`, {
    image: props.coordinatorImage ?? defaultImages.nodejs.image,
    ...given(props, "registryAuth"),
    ...twoApart(layout),
    cpus: 0.1,
    memory: Size.mebibytes(192),
    env: { LAYOUT: JSON.stringify(layout.wanted) },
    secrets: { "ceph-door": layout.doorKey },
    files: { "/program": programFile("coordinator"), "/program/said.sh": programFile("said.sh") },
    container: {
      entrypoint: ["node", "/program/main.ts"],
      user: "node",
      tmpfs: scratch,
      ...given(props, "readOnlyRoot"),
    },
    readiness: said("ready"),
    problems: { changes: said("changes", { intervalMs: 15_000, minFailures: 2 }) },
    // The disks of an earlier version are not what the program declares.
    rollback: false,
  });
  service.resource.putTimeouts({ create: "15m", update: "15m" });
  return service;
}

function twoApart({ props: { constraints = [] } }: Layout) {
  return {
    instances: 2,
    network: "host",
    constraints: [...constraints, Constraint.unique("node")],
  } as const;
}

function member(layout: Layout, files: readonly string[], door: number, settings = {}) {
  const own = layout.ceph.container(layout.admin, [...files, "door.py"], {
    ...settingsOf(layout),
    ...settings,
  });
  return {
    ...own,
    kind: "ceph",
    title: "Ceph",
    partOf: layout.ceph.name,
    dataAt: "/data",
    env: { ...own.env, DOOR_PORT: `${door}` },
    secrets: { ...own.secrets, "ceph-door": layout.doorKey },
    readiness: said("ready"),
    mayStop: { command: [...(own.container.entrypoint ?? []), "may-stop"], timeoutMs: 60_000 },
  } satisfies Partial<MemberDefinition>;
}

export function addMonitors(cluster: Ground, layout: Layout, coordinators: Service): MemberSet {
  const own = member(layout, ["monitor.py", "health.py"], ports.monitorDoor);
  const props = {
    ...given(layout.props, ...keptProps, "renamedFrom", "startEmpty"),
    members: layout.monitors,
  };
  return new MemberSet(cluster, `${layout.ceph.name}-mon`, props, {
    ...own,
    members: { default: 3, most: 5 },
    cpus: 0.25,
    memory: Size.gibibytes(1),
    volume: { size: Size.gibibytes(2), names: true, backup: false },
    sharedPorts: [...ports.monitor, ports.monitorDoor],
    secrets: { ...own.secrets, "ceph-volumes-key": layout.ofVolumes.key },
    after: [coordinators],
  });
}

/** Ceph tunes an OSD's cache only towards 896 MiB or more. */
function cacheOf(mib: number): Record<string, string> {
  const targetMib = Math.floor(mib * 0.7);
  return targetMib >= 896
    ? { osd_memory_target: `${targetMib * mebibyte}` }
    : {
        bluestore_cache_autotune: "false",
        bluestore_cache_size: `${Math.floor(mib / 8) * mebibyte}`,
      };
}

export function addOsds(
  cluster: Ground,
  layout: Layout,
  set: OsdSet,
  after: readonly MemberSet[],
): MemberSet {
  const { name, members, node, devices } = set;
  const mib = layout.mebibytesOf("osdMemory", Size.gibibytes(2));
  const own = member(layout, ["osd.py", "disks.py"], ports.osdDoor, cacheOf(mib));
  const count = Math.max(1, devices?.length ?? 1);
  const props =
    node === undefined
      ? given(layout.props, ...keptProps, "size")
      : { ...given(layout.props, "form"), constraints: [Constraint.cluster("node", node)] };
  const all = { ...props, ...given(layout.props, "renamedFrom", "startEmpty") };
  return new MemberSet(cluster, name, all, {
    ...own,
    disposable: devices !== undefined,
    members: { default: members, most: osdsMost },
    cpus: 0.5 * count,
    memory: Size.mebibytes(mib * count),
    volume: {
      names: true,
      backup: false,
      // Each node with disks is a set of its own, but the other sets have copies of its data.
      ...(devices ? { ...placeholder, essential: false } : { size: Size.gibibytes(20) }),
    },
    sharedPorts: [ports.osdDoor],
    env: {
      ...own.env,
      ...chosenPortsEnv(layout.props),
      ...(devices && { DISKS: JSON.stringify(devices) }),
    },
    container: { ...own.container, pidsLimit: 32_768, ...(devices?.length && { devices }) },
    problems: { disks: said("disks", { intervalMs: 20_000, minFailures: 1 }) },
    // A node that is taken out of the program waits until Ceph can spare it.
    killGraceMs: 3_600_000,
    // The disks of an earlier version are not what the program declares.
    rollback: false,
    after,
  });
}

/** The volume of a member that keeps nothing in it. It keeps a node with disks from being removed. */
const placeholder = {
  size: Size.mebibytes(16),
  onDestroy: "delete",
  deleteAfter: Duration.seconds(0),
} as const;

export function addServers(
  cluster: Ground,
  layout: Layout,
  kind: "mgr" | "mds",
  after: readonly MemberSet[],
): Service {
  const mib = kind === "mgr" ? 768 : layout.mebibytesOf("metadataMemory", Size.gibibytes(1));
  const cache = { mds_cache_memory_limit: `${Math.floor(mib / 2) * mebibyte}` };
  const settings = { ...settingsOf(layout), ...(kind === "mds" && cache) };
  const own = layout.ceph.container(layout.admin, ["server.py"], settings);
  const service = cluster.addService(`${layout.ceph.name}-${kind}`, {
    ...own,
    env: { ...own.env, ...chosenPortsEnv(layout.props) },
    ...twoApart(layout),
    command: [kind],
    cpus: 0.25,
    memory: Size.mebibytes(mib),
    ...(kind === "mgr" && { ports: [{ name: "metrics", port: 0 }] }),
    readiness: said("ready"),
    killGraceMs: 10_000,
    rebalance: false,
  });
  service.resource.putTimeouts({ create: "15m", update: "15m" });
  for (const one of after) dependOn(service.resource, one.service);
  return service;
}

/**
 * Gateways are members, because Ceph 18 cannot hand a port over to a successor. `buckets` has a line
 * with the name and the secret key of each.
 */
export function addGateways(cluster: Ground, layout: Layout, buckets: string): MemberSet {
  const own = layout.ceph.container(layout.admin, ["gateway.py"]);
  const props = given(layout.props, "constraints", "form", "replaceAfter", "renamedFrom");
  return new MemberSet(cluster, `${layout.ceph.name}-s3`, props, {
    ...own,
    kind: "ceph",
    title: "Ceph",
    partOf: layout.ceph.name,
    disposable: true,
    members: { default: 3, most: 3 },
    dataAt: "/data",
    volume: placeholder,
    cpus: 0.25,
    memory: Size.mebibytes(768),
    sharedPorts: [ports.s3],
    env: { ...own.env, S3_PORT: `${ports.s3}` },
    secrets: { ...own.secrets, "ceph-buckets": buckets },
    readiness: said("ready"),
    killGraceMs: 10_000,
    // The buckets of an earlier version are not what the program declares.
    rollback: false,
  });
}

/** The three kinds of members of an HDFS. */
import { join } from "node:path";
import { dependOn, File, given, Health, MemberSet, product, Size } from "../../../kit";
import type { CommandHealthOptions, Ground, MemberDefinition, MemberProps } from "../../../kit";
import { defaultImages } from "../../default-images";
import { checkedMemory, daemonEnv, daemonFiles, scratch, zooKeeperOptions } from "../installation";
import { confDir, type Settings } from "../site-files";
import type { Kind, Layout } from "./layout";
import { commonProps } from "./props";
import { dataNodeSettings, journalNodeSettings, nameNodeSettings } from "./settings";

const program = join(__dirname, "program");

/** The settings and files with which one of Hadoop's programs learns the rack of a DataNode's node. */
export interface Racks {
  readonly settings: Settings;
  readonly files: Readonly<Record<string, string | File>>;
}

export function racksOf({ props, ports }: Layout): Racks {
  if (props.rackAttribute === undefined) return { settings: {}, files: {} };
  return {
    settings: { "net.topology.script.file.name": `${confDir}/rack.sh` },
    files: {
      [`${confDir}/rack.sh`]: File.program(join(program, "rack.sh"), { mode: "755" }),
      [`${confDir}/datanode-web-port`]: `${ports.dataNodeWeb}\n`,
    },
  };
}

export function addJournalNodes(cluster: Ground, layout: Layout): MemberSet {
  const { props, ports, title } = layout;
  const { memory = Size.mebibytes(512) } = props.journalNodes ?? {};
  const heapMib = product(checkedMemory(title, "journalNodes.memory", memory, 448), 0.25);
  return addMembers(cluster, layout, "journalnode", {
    own: props.journalNodes,
    settings: journalNodeSettings(layout),
    members: { default: 3, least: 3, most: 3 },
    cpus: 0.5,
    memory,
    volume: { size: Size.gibibytes(2), names: true, backup: false },
    sharedPorts: [ports.journalNodeWeb, ports.journalNode],
    afterRename: join(program, "after-rename.sh"),
    env: daemonEnv(heapMib),
    mayStop: { command: step("may_stop") },
  });
}

export function addNameNodes(cluster: Ground, layout: Layout): MemberSet {
  const { props, ports, title, hasFailover } = layout;
  const { memory = Size.gibibytes(2) } = props.nameNodes ?? {};
  // The small form's checkpoint needs as much heap again.
  const share = hasFailover ? 0.5 : 0.3;
  const heapMib = product(checkedMemory(title, "nameNodes.memory", memory, 768), share);
  const count = layout.nameNodes.length;
  const racks = racksOf(layout);
  const set = addMembers(cluster, layout, "namenode", {
    own: props.nameNodes,
    settings: { ...nameNodeSettings(layout), ...racks.settings },
    files: racks.files,
    members: { default: count, least: count, most: count },
    cpus: 1,
    memory,
    volume: {
      size: Size.gibibytes(5),
      names: true,
      ...(hasFailover ? { backup: false } : given(props, "backup", "restoreFrom")),
    },
    sharedPorts: [ports.nameNodeWeb, ports.nameNode, ...(hasFailover ? [ports.failover] : [])],
    dnsNames: { active: check("is_active", { intervalMs: 5000, minFailures: 1 }) },
    problems: {
      blocks: problem("report_blocks"),
      space: problem("report_space"),
      writes: problem("report_writes"),
    },
    ...failoverOf(layout, daemonEnv(heapMib)),
  });
  keepForm(set, layout);
  return set;
}

function failoverOf({ props }: Layout, env: Record<string, string>): Partial<MemberDefinition> {
  const { zookeeper } = props;
  if (!zookeeper) return { env };
  const { ZOOKEEPER_CONNECT = "" } = zookeeper.clientEnv();
  const options = zooKeeperOptions(zookeeper);
  return {
    env: { ...env, ZOOKEEPER_CONNECT, HDFS_ZKFC_OPTS: options },
    secrets: zookeeper.clientSecrets(),
    mayStop: { command: step("may_stop") },
    beforeStop: { command: step("hand_over"), timeoutMs: 120_000 },
    last: "active",
  };
}

/**
 * Makes the plan refuse a change between the two forms, before Terraform removes the JournalNodes. The
 * label keeps the value of the first deploy, because Terraform ignores its changes.
 */
function keepForm({ service }: MemberSet, layout: Layout): void {
  const label = `labels["${formLabel}"]`;
  const wayOut = layout.hasFailover
    ? "runs with one NameNode, and cannot get a ZooKeeper while it runs; remove it from the program with its volumes kept, deploy, and then add it with zookeeper"
    : "runs with two NameNodes, whose newest changes only the JournalNodes have; set zookeeper again, or copy the files to an HDFS of another name";
  service.resource.lifecycle = {
    ignoreChanges: [label],
    postcondition: [
      {
        condition: `\${self.${label} == "${formOf(layout)}"}`,
        errorMessage: `${layout.title} ${wayOut}.`,
      },
    ],
  };
}

const formLabel = "hdfs.form";

function formOf({ hasFailover }: Layout): string {
  return hasFailover ? "failover" : "small";
}

export function addDataNodes(cluster: Ground, layout: Layout, nameNodes: MemberSet): MemberSet {
  const { props, ports, title } = layout;
  const { memory = Size.gibibytes(1), size = Size.gibibytes(20) } = props.dataNodes ?? {};
  const heapMib = product(checkedMemory(title, "dataNodes.memory", memory, 512), 0.4);
  const set = addMembers(cluster, layout, "datanode", {
    own: props.dataNodes,
    settings: dataNodeSettings(layout),
    members: { default: layout.dataNodeCount, most: 100 },
    cpus: 1,
    memory,
    volume: {
      size,
      names: true,
      backup: false,
      ...(layout.replication === 1 && { essential: true }),
    },
    sharedPorts: [ports.dataNodeWeb, ports.dataNode, ports.dataNodeAdmin],
    env: {
      ...daemonEnv(heapMib),
      // The agent sets it only where a volume has several members.
      ...(layout.dataNodeCount === 1 && { COVEY_MEMBER_MIB: `${size.toMebibytes()}` }),
    },
    ...(props.rackAttribute !== undefined && { nodeEnv: { RACK: props.rackAttribute } }),
    mayStop: { command: step("may_stop") },
    beforeStop: { command: step("hand_over") },
    after: [nameNodes],
  });
  // An empty NameNode learns from this volume's names that DataNodes have kept their blocks.
  dependOn(nameNodes.service.resource, set.volume);
  return set;
}

interface Definition extends Omit<MemberDefinition, "kind" | "image" | "dataAt"> {
  readonly own: MemberProps | undefined;
  readonly settings: Settings;
}

function addMembers(cluster: Ground, layout: Layout, kind: Kind, parts: Definition): MemberSet {
  const { own, settings, env, files, ...definition } = parts;
  const props = { ...given(layout.props, ...commonProps, "renamedFrom", "startEmpty"), ...own };
  const { name, nameNodes, journalNodes, ports } = layout;
  return new MemberSet(cluster, layout.nameOf(kind), props, {
    kind: "hdfs",
    title: "HDFS",
    partOf: name,
    ...defaultImages.hadoop,
    dataAt: "/data",
    program: join(program, kind),
    start: ["bash", "/program/start.sh"],
    scratch,
    files: {
      ...daemonFiles(settings),
      "/program/hdfs.sh": File.program(join(program, "hdfs.sh")),
      ...files,
    },
    env: {
      ...env,
      HDFS: name,
      NAMENODES: nameNodes.join(" "),
      NAMENODE_PORT: `${ports.nameNode}`,
      NAMENODE_WEB_PORT: `${ports.nameNodeWeb}`,
      FAILOVER_PORT: `${ports.failover}`,
      JOURNALNODES: journalNodes.join(" "),
      JOURNALNODE_PORT: `${ports.journalNode}`,
      JOURNALNODE_WEB_PORT: `${ports.journalNodeWeb}`,
      DATANODE_PORT: `${ports.dataNode}`,
      DATANODE_WEB_PORT: `${ports.dataNodeWeb}`,
      DATANODE_ADMIN_PORT: `${ports.dataNodeAdmin}`,
    },
    ...(kind === "namenode" && { labels: { [formLabel]: formOf(layout) } }),
    // An update stops members that are not ready all at once, so a busy one must stay ready.
    readiness: check("is_ready", { intervalMs: 5000, minFailures: 6 }),
    ...definition,
  });
}

/** Runs a function of the member's checks.sh. */
function step(name: string): string[] {
  return ["bash", "/program/checks.sh", name];
}

function check(name: string, options: CommandHealthOptions): Health {
  return Health.command(step(name), { timeoutMs: 15_000, ...options });
}

/** A failover or a restart ends before it counts as a problem. */
function problem(name: string): Health {
  return check(name, { intervalMs: 25_000, minFailures: 2 });
}

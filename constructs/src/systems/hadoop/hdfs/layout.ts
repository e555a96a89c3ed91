/** The checked props of one HDFS, and the names and ports that follow from them. */
import { atLeast, checked, defaultPort, type Ground, isLate } from "../../../kit";
import { checkedSettings, type Settings } from "../site-files";
import type { HdfsProps } from "./props";

const usualPorts = {
  nameNode: 8020,
  nameNodeWeb: 9870,
  failover: 8019,
  journalNode: 8485,
  journalNodeWeb: 8480,
  dataNode: 9866,
  dataNodeWeb: 9864,
  dataNodeAdmin: 9867,
};

/** A higher offset would lead into the range from which nodes give ports to tasks. */
const portOffsetMost = 20_000;

/** A NameNode enters safe mode with less than 100 MiB free, and a DataNode needs room for a block. */
const sizeLeastMib = 256;

/** The NameNode waits for ten heartbeats of 3 s, and for two of its own checks. */
export const tenHeartbeatsMs = 30_000;

/** The programs rest on these keys, or props set them. */
const reserved =
  /^(fs\.default(FS|\.name)|ha\.zookeeper\.quorum|net\.topology\.script\.file\.name|dfs\.(nameservices?(\.id)?|replication|hosts(\.exclude)?|heartbeat\.interval|ha\.(namenode|automatic|fencing|zkfc\.port).*|datanode\.(hostname|du\.reserved)|namenode\.heartbeat\.recheck-interval|(name|data|journal)node\.(.*\.dir|(.*[.-])?address)(\..*)?))$/;

export type Kind = "namenode" | "journalnode" | "datanode";

export class Layout {
  /** In messages: `HDFS 'data'`. */
  readonly title: string;
  readonly hasFailover: boolean;
  readonly ports: Readonly<Record<keyof typeof usualPorts, number>>;
  /** The lasting names of the members' nodes. */
  readonly nameNodes: readonly string[];
  readonly journalNodes: readonly string[];
  readonly dataNodeCount: number;
  readonly replication: number;
  readonly deadAfterMs: number;
  readonly ownSettings: Settings;

  /** @throws Error if the props cannot work */
  constructor(
    cluster: Pick<Ground, "scopeName">,
    readonly name: string,
    readonly props: HdfsProps,
  ) {
    const title = `HDFS '${name}'`;
    this.title = title;
    this.hasFailover = props.zookeeper !== undefined;
    refuseOtherForm(title, props);
    checkSizes(title, props);
    this.ports =
      props.portOffset === undefined
        ? portsBy((usual) => defaultPort(cluster, name, usual))
        : portsOf(title, props.portOffset);
    this.nameNodes = this.#addresses("namenode", this.hasFailover ? 2 : 1);
    this.journalNodes = this.#addresses("journalnode", this.hasFailover ? 3 : 0);
    this.dataNodeCount = atLeast(title, "dataNodes.members", props.dataNodes?.members ?? 3, 1);
    this.replication = replicationOf(title, props.replication, this.dataNodeCount);
    this.deadAfterMs = deadAfterOf(title, props.deadAfter?.toMilliseconds() ?? 120_000);
    this.ownSettings = checkedSettings(title, props.settings ?? {}, reserved);
  }

  /** The name of the service and of the volume. */
  nameOf(kind: Kind): string {
    return `${this.name}-${kind}`;
  }

  /** As `MemberSet.addressOf`, which the members' own files need before the set exists. */
  #addresses(kind: Kind, count: number): string[] {
    return Array.from({ length: count }, (_, n) => `${this.nameOf(kind)}--at-${n}.service.consul`);
  }
}

function refuseOtherForm(title: string, props: HdfsProps): void {
  if (props.zookeeper === undefined && props.journalNodes !== undefined)
    throw new Error(
      `${title}: journalNodes is set, but they run only for two NameNodes, which need a ZooKeeper; set zookeeper, or leave out journalNodes`,
    );
  if (props.zookeeper !== undefined && (props.backup ?? props.restoreFrom) !== undefined)
    throw new Error(
      `${title}: backup and restoreFrom are for the small form, because a NameNode with a standby keeps its newest changes in the JournalNodes; leave them out, and copy files to another cluster instead`,
    );
}

function checkSizes(title: string, props: HdfsProps): void {
  for (const prop of ["nameNodes", "journalNodes", "dataNodes"] as const) {
    const mebibytes = props[prop]?.size?.toMebibytes() ?? sizeLeastMib;
    const text = `${title}: ${prop}.size is ${mebibytes} MiB, must be ${sizeLeastMib} MiB or more`;
    checked(
      mebibytes,
      () => mebibytes >= sizeLeastMib,
      () => new RangeError(text),
    );
  }
}

function known(title: string, prop: string, value: number): number {
  if (!isLate(value)) return value;
  throw new Error(`${title}: ${prop} is known only when Terraform runs; give a plain value`);
}

function portsOf(title: string, offset: number): typeof usualPorts {
  atLeast(title, "portOffset", known(title, "portOffset", offset), 0);
  if (offset > portOffsetMost)
    throw new RangeError(`${title}: portOffset is ${offset}, must be ${portOffsetMost} or less`);
  return portsBy((usual) => usual + offset);
}

function portsBy(choose: (usual: number) => number): typeof usualPorts {
  const ports = { ...usualPorts };
  for (const name of Object.keys(ports) as (keyof typeof ports)[])
    ports[name] = choose(ports[name]);
  return ports;
}

function replicationOf(title: string, wanted: number | undefined, dataNodes: number): number {
  if (wanted === undefined) return isLate(dataNodes) ? 3 : Math.min(3, dataNodes);
  return checked(
    atLeast(title, "replication", wanted, 1),
    () => isLate(dataNodes) || wanted <= dataNodes,
    () =>
      new RangeError(
        `${title}: replication is ${wanted}, but dataNodes.members is ${dataNodes}, and a DataNode holds one copy of a block; lower replication, or add DataNodes`,
      ),
  );
}

function deadAfterOf(title: string, milliseconds: number): number {
  const leastMs = tenHeartbeatsMs + 10_000;
  if (known(title, "deadAfter", milliseconds) >= leastMs) return milliseconds;
  throw new RangeError(
    `${title}: deadAfter is ${milliseconds / 1000} s, must be ${leastMs / 1000} s or more, because the NameNode waits for ten heartbeats`,
  );
}

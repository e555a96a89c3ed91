// Reads the answers of Ceph's commands, as a monitor's container passes them on.
import type { Cluster, Osd, Server } from "./facts.ts";

interface Addresses {
  readonly addrvec: readonly { readonly addr: string }[];
}

interface OsdDump {
  readonly osd: number;
  readonly uuid: string;
  readonly up: number;
  readonly in: number;
  readonly public_addrs: Addresses;
}

interface TreeNode {
  readonly id: number;
  readonly name: string;
  readonly children?: readonly number[];
  /** In TiB. */
  readonly crush_weight?: number;
}

export interface Dumps {
  readonly status: {
    readonly fsid: string;
    readonly quorum_names: readonly string[];
    readonly pgmap: {
      readonly bytes_used: number;
      readonly pgs_by_state?: readonly { readonly state_name: string }[];
    };
  };
  readonly monitors: { readonly mons: readonly { readonly name: string }[] };
  readonly managers: { readonly active_name: string; readonly active_addrs: Addresses };
  readonly osds: readonly OsdDump[];
  readonly tree: readonly TreeNode[];
  readonly fileSystems: readonly {
    readonly mdsmap: { readonly info: Record<string, { gid: number; addrs: Addresses }> };
  }[];
  readonly slots: Readonly<Record<string, string>>;
}

const copying = /backfilling|recovering|peering|activating/;

export function clusterOf(dumps: Dumps): Cluster {
  const { fsid, quorum_names: quorum, pgmap } = dumps.status;
  return {
    fsid,
    quorum,
    monitors: dumps.monitors.mons.map(({ name }) => name),
    osds: dumps.osds.map((one) => osdOf(one, dumps)),
    servers: serversOf(dumps),
    isCopying: (pgmap.pgs_by_state ?? []).some((one) => copying.test(one.state_name)),
    usedBytes: pgmap.bytes_used,
  };
}

function osdOf(dump: OsdDump, { tree, slots }: Dumps): Osd {
  const { osd: id, uuid } = dump;
  return {
    id,
    uuid,
    slot: slots[`covey/osd/${uuid}`],
    host: tree.find(({ children }) => children?.includes(id))?.name ?? "",
    endpoint: endpointOf(dump.public_addrs),
    isUp: dump.up === 1,
    isIn: dump.in === 1,
    bytes: (tree.find((one) => one.id === id)?.crush_weight ?? 0) * 2 ** 40,
  };
}

/** A metadata server goes by its number, because its successor on that node has the same name. */
function serversOf({ managers, fileSystems }: Dumps): Server[] {
  const { active_name: name, active_addrs: addresses } = managers;
  const metadata = fileSystems.flatMap(({ mdsmap }) => Object.values(mdsmap.info));
  return [
    ...metadata.map(({ gid, addrs }): Server => ({
      kind: "mds",
      name: `${gid}`,
      endpoint: endpointOf(addrs),
    })),
    ...(name === "" ? [] : [{ kind: "mgr", name, endpoint: endpointOf(addresses) } as const]),
  ];
}

function endpointOf({ addrvec }: Addresses): string {
  return addrvec[0]?.addr ?? "";
}

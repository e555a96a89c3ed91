/** The checked props of a Ceph that Covey runs, and the names, ports and keys that follow from them. */
import { atLeast, isLate, Size } from "../../kit";
import type { Ground } from "../../kit";
import { Installation, type Login } from "./installation";
import type { CephProps } from "./props";

export const ports = { monitor: [3300, 6789], monitorDoor: 6790, osdDoor: 6791, s3: 7480 } as const;

const copies = 3;
const monitorsMost = 5;
export const osdsMost = 32;

/** The OSDs of one service. `devices` undefined: each member has one, on its volume. */
export interface OsdSet {
  readonly name: string;
  readonly members: number;
  readonly node?: string;
  readonly devices?: readonly string[];
}

const numbers = (count: number): number[] => Array.from({ length: count }, (_, number) => number);

/** The names in DNS of the nodes that hold a set's members. */
function hostsOf({ name, members }: Pick<OsdSet, "name" | "members">): string[] {
  return numbers(members).map((number) => `${name}--at-${number}.service.consul`);
}

export class Layout {
  readonly ceph: Installation;
  readonly monitors: number;
  readonly osdSets: readonly OsdSet[];
  readonly admin: Login;
  readonly ofVolumes: Login;
  readonly doorKey: string;

  /** @throws Error if the props cannot work */
  constructor(
    cluster: Ground,
    name: string,
    readonly props: CephProps,
  ) {
    // All names that a monitor may have, so that another number of them restarts nothing.
    const monitors = hostsOf({ name: `${name}-mon`, members: monitorsMost });
    this.ceph = new Installation(name, props, { monitors, fileSystem: "covey" });
    const { title } = this.ceph;
    const late = (["monitors", "osds", "disks"] as const).find((prop) => isLate(props[prop]));
    if (late) throw new Error(`${title}: ${late} is known only later; give a plain value`);
    this.monitors = props.monitors ?? 3;
    if (![3, monitorsMost].includes(this.monitors))
      throw new RangeError(`${title}: monitors is ${this.monitors}, must be 3 or ${monitorsMost}`);
    this.osdSets = props.disks ? onDevices(this.ceph, props) : [onVolumes(this.ceph, props)];
    const login = (user: string): Login => ({
      user,
      key: cluster.secretFor(`ceph/${name}/${user}`),
    });
    this.admin = login("admin");
    this.ofVolumes = login("volumes");
    this.doorKey = cluster.secretFor(`ceph/${name}/door`);
  }

  /** One for each node that names a disk as `may_change` in disks.py describes. */
  get warnings(): string[] {
    return this.osdSets.flatMap(({ node = "", devices = [] }) => {
      const changing = devices.filter((path) => /^\/dev\/[^/]+$/.test(path));
      if (changing.length === 0) return [];
      return `${this.ceph.title}: at a reboot of node '${node}', ${changing.join(", ")} may become another disk; use the names in /dev/disk/by-id, as docs/systems/ceph.md says`;
    });
  }

  /** The variable LAYOUT of the coordinator. */
  get wanted(): object {
    const slotsOf = ({ node = "", devices, members }: OsdSet): string[] =>
      devices?.map((path) => `${node}:${path}`) ?? numbers(members).map((one) => `member ${one}`);
    return {
      monitors: numbers(this.monitors).map((number) => `m${number}`),
      slots: this.osdSets.flatMap(slotsOf),
      monitorHosts: hostsOf({ name: `${this.ceph.name}-mon`, members: this.monitors }),
      osdHosts: this.osdSets.flatMap(hostsOf),
      monitorDoor: ports.monitorDoor,
      osdDoor: ports.osdDoor,
    };
  }

  /** @throws RangeError if the memory is late, or too little */
  mebibytesOf(prop: "osdMemory" | "metadataMemory", usual: Size): number {
    const mib = (this.props[prop] ?? usual).toMebibytes();
    if (isLate(mib))
      throw new Error(`${this.ceph.title}: ${prop} is known only later; give a plain value`);
    return atLeast(this.ceph.title, `${prop} in MiB`, mib, 512);
  }
}

function onVolumes({ name, title }: Installation, { osds = copies, size }: CephProps): OsdSet {
  if (!Number.isInteger(osds) || osds < copies || osds > osdsMost)
    throw new RangeError(
      `${title}: osds is ${osds}, must be a whole number from ${copies} to ${osdsMost}, because each of the three copies needs a node of its own`,
    );
  atLeast(title, "size in MiB", (size ?? Size.gibibytes(2)).toMebibytes(), 2048);
  return { name: `${name}-osd`, members: osds };
}

function onDevices({ name, title }: Installation, { disks = {}, osds, size }: CephProps): OsdSet[] {
  if (osds !== undefined || size !== undefined)
    throw new Error(`${title}: osds and size are for OSDs on volumes; leave them out, or disks`);
  const sets = Object.entries(disks).map(([node, devices]) => {
    const isList = Array.isArray(devices) && !isLate(devices);
    const isDevice = (path: string): boolean => /^\/dev\/[^\s:]+$/.test(path) && !isLate(path);
    if (!isList || !devices.every(isDevice) || new Set(devices).size < devices.length)
      throw new Error(
        `${title}: the disks of node '${node}' must be a plain list of different devices without ':', such as ["/dev/disk/by-id/wwn-0x5000c500a1b2c3d4"]`,
      );
    return { name: `${name}-osd-${node}`, members: 1, node, devices };
  });
  const nodes = sets.filter(({ devices }) => devices.length > 0).length;
  if (nodes >= copies) return sets.sort((a, b) => (a.node < b.node ? -1 : 1));
  throw new RangeError(
    `${title}: ${nodes} nodes have disks, but each of the three copies needs a node of its own; name disks on ${copies - nodes} more`,
  );
}

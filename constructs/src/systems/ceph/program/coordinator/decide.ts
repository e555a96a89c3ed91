// All decisions about a Ceph. Two coordinators run them at once, so every order may be repeated or late.
import type { Cluster, Decision, Disk, Observed, Order, Osd, Wanted } from "./facts.ts";

const copies = 3;
/** Ceph warns at 75 % of a disk (see daemons.ts), and fills its disks unevenly. */
const fullestShare = 0.7;

const nothing: Decision = { orders: [], obstacles: [] };
const doing = (...orders: Order[]): Decision => ({ orders, obstacles: [] });
const blocked = (obstacle: string): Decision => ({ orders: [], obstacles: [obstacle] });

export function decide(observed: Observed, wanted: Wanted): Decision {
  const { cluster } = observed;
  if (!cluster) return found(observed, wanted);
  const parts = [
    keepMonitors(observed, cluster, wanted),
    keepDisks(observed.disks, cluster, wanted),
  ];
  return {
    orders: parts.flatMap(({ orders }) => orders),
    obstacles: parts.flatMap(({ obstacles }) => obstacles),
  };
}

/** `dead`: as lost-nodes.ts finds them. Ceph alone would wait for 15 to 30 s. */
export function markDown({ osds, servers }: Cluster, dead: ReadonlySet<string>): Order[] {
  return [
    ...osds
      .filter(({ isUp, endpoint }) => isUp && dead.has(endpoint))
      .map((osd): Order => ({ kind: "down", osd })),
    ...servers
      .filter(({ endpoint }) => dead.has(endpoint))
      .map((server): Order => ({ kind: "fail", server })),
  ];
}

/** A Ceph is founded only where nothing of an earlier one can be seen. */
function found({ monitors, disks }: Observed, wanted: Wanted): Decision {
  const isEmpty = (name: string): boolean =>
    monitors.some((one) => one.name === name && one.state === "empty");
  const [first] = wanted.monitors;
  if (first === undefined || !wanted.monitors.every(isEmpty)) return nothing;
  if (disks.every(({ state }) => state === "empty")) return doing({ kind: "found", name: first });
  return blocked(
    "all monitors are empty, but the OSDs may have data, so no new Ceph is founded: bring back a monitor's volume, or remove the Ceph from the program to give up its data",
  );
}

/** One monitor joins or leaves at a time, so that the quorum holds. */
function keepMonitors({ monitors }: Observed, cluster: Cluster, wanted: Wanted): Decision {
  const own = monitors.filter(({ name }) => wanted.monitors.includes(name));
  const stranger = own.find(({ fsid = cluster.fsid }) => fsid !== cluster.fsid);
  if (stranger)
    return blocked(
      `monitor ${stranger.name} has the data of another Ceph: if nobody needs that, let it start empty by 'covey volumes replace'`,
    );
  if (own.some(({ name, state }) => state === "joining" && !cluster.quorum.includes(name)))
    return nothing;
  const outsider = own.find(
    ({ name, state }) => state === "empty" || state === "moved" || !cluster.monitors.includes(name),
  );
  if (outsider) return doing({ kind: "admit-monitor", name: outsider.name });
  const surplus = cluster.monitors.find((name) => !wanted.monitors.includes(name));
  const isWhole = wanted.monitors.every((name) => cluster.quorum.includes(name));
  return surplus !== undefined && isWhole
    ? doing({ kind: "retire-monitor", name: surplus })
    : nothing;
}

function keepDisks(disks: readonly Disk[], cluster: Cluster, wanted: Wanted): Decision {
  const own = cluster.osds.filter(({ slot }) => slot !== undefined);
  const leaving = own.filter((osd) => isLeaving(osd, disks, wanted));
  const staying = cluster.osds.filter((osd) => !leaving.includes(osd));
  const empty = disks.filter(({ slot, state }) => state === "empty" && wanted.slots.includes(slot));
  const isChanging = disks.some(({ state }) => state === "busy");
  // New disks come first, because they may be the room for the data of those that leave.
  const next =
    empty.length > 0 || isChanging
      ? admit(empty, cluster, isChanging)
      : drain(leaving, staying, cluster);
  const orders: Order[] = [
    ...own
      .filter((osd) => osd.isUp && !osd.isIn && !leaving.includes(osd))
      .map((osd): Order => ({ kind: "in", osd })),
    ...leaving.flatMap((osd) => retire(osd, disks)),
    ...next.orders,
  ];
  return { ...next, orders };
}

/** A node may name its disks otherwise after a restart, so what a disk holds counts more than its slot. */
function isLeaving(
  { uuid, slot = "", isUp }: Osd,
  disks: readonly Disk[],
  wanted: Wanted,
): boolean {
  const holder = disks.find((one) => one.uuid === uuid);
  if (holder) return !wanted.slots.includes(holder.slot);
  if (!wanted.slots.includes(slot)) return true;
  const disk = disks.find((one) => one.slot === slot);
  const isSettled = disks.every((one) => one.address !== disk?.address || one.state !== "busy");
  return !isUp && isSettled && (disk?.state === "empty" || disk?.state === "osd");
}

/** The container and the monitor each ask Ceph whether the OSD is safe to destroy. */
function retire(osd: Osd, disks: readonly Disk[]): Order[] {
  if (!osd.isUp) return [{ kind: osd.isIn ? "out" : "purge", osd }];
  const disk = disks.find(({ uuid }) => uuid === osd.uuid);
  return disk && !osd.isIn ? [{ kind: "clear-disk", disk }] : [];
}

/** Until three nodes have disks there is no data to move, or none is safe, so nothing waits. */
function admit(empty: readonly Disk[], cluster: Cluster, isChanging: boolean): Decision {
  const isWhole = hostsOf(cluster.osds) >= copies;
  const isStarting = cluster.osds.some(({ isUp, host }) => !isUp && host === "");
  if (isWhole && (cluster.isCopying || isChanging || isStarting)) return nothing;
  const next = empty.filter(({ address }) => !isWhole || address === empty[0]?.address);
  return doing(...next.map((disk): Order => ({ kind: "admit-disk", disk })));
}

/** The data leaves one node at a time, and keeps its three copies meanwhile. */
function drain(leaving: readonly Osd[], staying: readonly Osd[], cluster: Cluster): Decision {
  const running = leaving.filter(({ isUp }) => isUp);
  const begun = running.find(({ isIn }) => !isIn);
  const { host } = begun ?? running[0] ?? {};
  const next = running.filter((osd) => osd.host === host && osd.isIn);
  if (next.length === 0) return nothing;
  const obstacle = explainNoRoom(staying, cluster);
  if (obstacle) return blocked(`the disks of node ${host ?? ""} cannot leave, because ${obstacle}`);
  const isCalm = !cluster.isCopying && staying.every(({ isUp, isIn }) => isUp || !isIn);
  return begun || isCalm ? doing(...next.map((osd): Order => ({ kind: "out", osd }))) : nothing;
}

function explainNoRoom(staying: readonly Osd[], { usedBytes }: Cluster): string | undefined {
  const hosts = hostsOf(staying);
  if (hosts < copies)
    return `only ${hosts} other nodes have disks that work, and each copy needs its own: add disks, or keep these`;
  const bytes = staying.filter(serves).reduce((sum, one) => sum + one.bytes, 0);
  if (usedBytes <= bytes * fullestShare) return undefined;
  return `the others would be more than ${fullestShare * 100} % full: add disks, delete data, or keep these`;
}

function serves({ isUp, isIn }: Osd): boolean {
  return isUp && isIn;
}

function hostsOf(osds: readonly Osd[]): number {
  return new Set(osds.filter(serves).map(({ host }) => host)).size;
}

/**
 * A Ceph for the coordinator's decisions: two coordinators act on it, their orders arrive late, and
 * hosts and disks fail. It obeys as the containers' programs do, and notes each rule that is broken.
 */
import type { SeededRandom } from "../../agent/test/fakes/seeded-random";
import { decide } from "../src/systems/ceph/program/coordinator/decide";
import type { Disk, Monitor, Observed, Order } from "../src/systems/ceph/program/coordinator/facts";

const hosts = ["a", "b", "c", "d", "e"];
const copyingTicks = 6;

interface Device {
  readonly host: string;
  name: string;
  content: "empty" | "foreign" | Entry;
  busyTicks: number;
}

/** An OSD in Ceph's map. `dataTicks`: how long its data takes to get elsewhere once it is out. */
interface Entry {
  readonly id: number;
  readonly slot: string;
  readonly host: string;
  isIn: boolean;
  dataTicks: number;
}

const slotOf = ({ host, name }: Device): string => `${host}:${name}`;

export class SimulatedCeph {
  readonly broken: string[] = [];
  #devices: Device[] = hosts.map((host) => ({ host, name: "0", content: "empty", busyTicks: 0 }));
  #slots = this.#devices.map(slotOf);
  #wantedMonitors = ["m0", "m1", "m2"];
  readonly #states = new Map<string, Monitor["state"]>();
  #map: string[] = [];
  #osds: Entry[] = [];
  #deadHost: string | undefined;
  #copyingTicks = 0;
  #late: { readonly order: Order; ticks: number }[] = [];
  #count = 0;

  constructor(private readonly random: SeededRandom) {}

  observe(): Observed {
    const alive = this.#devices.filter(({ host }) => host !== this.#deadHost);
    const quorum = this.#map.filter((name) => this.#states.get(name) === "member");
    const osds = this.#osds.map((osd) => ({
      ...osd,
      uuid: `u${osd.id}`,
      endpoint: `${osd.host}:${osd.id}`,
      isUp: this.#isUp(osd),
      bytes: 1000,
    }));
    const cluster = { fsid: "f", monitors: this.#map, quorum, osds, servers: [], usedBytes: 900 };
    return {
      cluster:
        quorum.length * 2 > this.#map.length
          ? { ...cluster, isCopying: this.#copyingTicks > 0 }
          : undefined,
      monitors: this.#wantedMonitors.map((name) => ({
        name,
        state: this.#states.get(name) ?? "empty",
      })),
      // The OSDs' containers are deployed after the monitors.
      disks: this.#map.length > 0 ? alive.map((one) => this.#diskOf(one)) : [],
    };
  }

  /** One change of the program or one fault, and then some time. */
  disturb(): void {
    const { random } = this;
    const device = random.pick(this.#devices);
    random.pick([
      () => this.#add(device.host, random.chance(0.3) ? "foreign" : "empty"),
      () => this.#drop(device),
      () => (this.#slots = [...new Set([...this.#slots, slotOf(device)])]),
      () => this.#replaceInPlace(device),
      () => this.#swapNames(device),
      () => (this.#deadHost = random.chance(0.5) ? device.host : undefined),
      () =>
        (this.#wantedMonitors = ["m0", "m1", "m2", ...(random.chance(0.5) ? ["m3", "m4"] : [])]),
      () => this.#loseMonitor(random.pick(this.#wantedMonitors)),
    ])();
    for (let ticks = random.between(0, 25); ticks > 0; ticks--) this.#tick();
  }

  settle(): void {
    this.#deadHost = undefined;
    for (let ticks = 0; ticks < 300; ticks++) this.#tick();
  }

  describe(): object {
    const serving = this.#osds.map((osd) => {
      const device = this.#devices.find(({ content }) => content === osd);
      return device && osd.isIn ? slotOf(device) : `osd.${osd.id} is left over`;
    });
    return { monitors: this.#map.toSorted(), slots: serving.sort() };
  }

  describeWanted(): object {
    return { monitors: this.#wantedMonitors, slots: this.#usable().map(slotOf).sort() };
  }

  #usable(): Device[] {
    return this.#devices.filter(
      (one) => this.#slots.includes(slotOf(one)) && one.content !== "foreign",
    );
  }

  #add(host: string, content: Device["content"]): void {
    const device = { host, name: `${++this.#count}`, content, busyTicks: 0 };
    this.#devices.push(device);
    this.#slots = [...this.#slots, slotOf(device)];
  }

  /** The construct refuses a program with fewer than three nodes. */
  #drop(device: Device): void {
    const others = this.#usable().filter((one) => one !== device);
    if (new Set(others.map(({ host }) => host)).size >= 3)
      this.#slots = this.#slots.filter((slot) => slot !== slotOf(device));
  }

  #replaceInPlace(device: Device): void {
    if (device.content !== "foreign" && device.busyTicks === 0) device.content = "empty";
  }

  #swapNames(device: Device): void {
    const usable = this.#usable().filter(({ host }) => host === device.host);
    const other = usable.find((one) => one !== device);
    if (other && usable.includes(device)) [device.name, other.name] = [other.name, device.name];
  }

  #loseMonitor(name: string): void {
    const { cluster } = this.observe();
    if (
      cluster?.quorum.length === this.#map.length &&
      this.#map.length >= 3 &&
      this.#late.length === 0
    )
      this.#states.set(name, this.random.pick(["empty", "moved"] as const));
  }

  #isUp(osd: Entry): boolean {
    return (
      osd.host !== this.#deadHost &&
      this.#devices.some((one) => one.content === osd && one.busyTicks === 0)
    );
  }

  #diskOf(device: Device): Disk {
    const { content, busyTicks } = device;
    const disk = { slot: slotOf(device), address: device.host };
    if (busyTicks > 0) return { ...disk, state: "busy" };
    if (typeof content === "string")
      return { ...disk, state: content === "empty" ? content : "refused" };
    return { ...disk, state: "osd", uuid: `u${content.id}` };
  }

  #tick(): void {
    const observed = this.observe();
    const { orders } = decide(observed, { monitors: this.#wantedMonitors, slots: this.#slots });
    this.#judge(orders, observed);
    // The second coordinator has seen the same, and is slower.
    const ticks = this.random.chance(0.3) ? this.random.between(1, 4) : undefined;
    const due = this.#late.filter((one) => --one.ticks <= 0);
    this.#late = this.#late.filter((one) => !due.includes(one));
    if (ticks !== undefined) this.#late.push(...orders.map((order) => ({ order, ticks })));
    this.#copyingTicks = Math.max(0, this.#copyingTicks - 1);
    for (const device of this.#devices) device.busyTicks = Math.max(0, device.busyTicks - 1);
    for (const osd of this.#osds)
      osd.dataTicks = osd.isIn ? copyingTicks : Math.max(0, osd.dataTicks - 1);
    for (const order of [...orders, ...due.map((one) => one.order)]) this.#obey(order);
  }

  #judge(orders: readonly Order[], { cluster, disks }: Observed): void {
    const serving = cluster?.osds.filter(({ isUp, isIn }) => isUp && isIn) ?? [];
    const isWhole = new Set(serving.map(({ host }) => host)).size >= 3;
    const drained = orders.flatMap((one) => (one.kind === "out" && one.osd.isUp ? one.osd : []));
    const admitted = orders.flatMap((one) => (one.kind === "admit-disk" ? one.disk : []));
    const changed = new Set([
      ...drained.map(({ host }) => host),
      ...admitted.map(({ address }) => address),
    ]);
    const left = new Set(serving.filter((one) => !drained.includes(one)).map(({ host }) => host));
    const isWanted = ({ uuid }: { uuid?: string }) =>
      disks.some((one) => one.uuid === uuid && this.#slots.includes(one.slot));
    const rules = {
      "two hosts change at once": isWhole && changed.size > 1,
      "a disk is admitted while Ceph copies":
        isWhole && admitted.length > 0 && this.#copyingTicks > 0,
      "the data is left on fewer than three hosts": drained.length > 0 && left.size < 3,
      "a wanted disk is emptied": drained.some(isWanted),
      "a disk with data is to be formatted": admitted.some(({ state }) => state !== "empty"),
      "a second Ceph is founded":
        this.#map.length > 0 && orders.some(({ kind }) => kind === "found"),
      "the quorum is lost": this.#map.length > 0 && !cluster,
    };
    this.broken.push(
      ...Object.entries(rules).flatMap(([rule, isBroken]) => (isBroken ? rule : [])),
    );
  }

  #obey(order: Order): void {
    if ("disk" in order) this.#obeyOnDisk(order.kind, order.disk);
    else if ("osd" in order) this.#obeyOnOsd(order.kind, order.osd.id);
    else if ("name" in order) {
      const { kind, name } = order;
      if (kind === "found" && this.#map.length > 0) return;
      const others = this.#map.filter((one) => one !== name);
      this.#map = kind === "retire-monitor" ? others : [...others, name];
      this.#states.set(name, "member");
    }
  }

  #obeyOnDisk(kind: "admit-disk" | "clear-disk", { slot }: Disk): void {
    const device = this.#devices.find((one) => slotOf(one) === slot && one.host !== this.#deadHost);
    if (!device || device.busyTicks > 0) return;
    const { host, content } = device;
    if (kind === "clear-disk" && typeof content === "object" && content.dataTicks === 0)
      device.content = "empty";
    if (kind !== "admit-disk" || content !== "empty") return;
    device.content = { id: ++this.#count, slot, host, isIn: true, dataTicks: copyingTicks };
    device.busyTicks = 3;
    this.#osds.push(device.content);
    this.#copyingTicks = 3 + copyingTicks;
  }

  #obeyOnOsd(kind: "down" | "out" | "in" | "purge", id: number): void {
    const osd = this.#osds.find((one) => one.id === id);
    if (!osd) return;
    if (kind === "purge") {
      if (this.#isUp(osd) || osd.dataTicks > 0) return;
      this.#osds = this.#osds.filter((one) => one !== osd);
      // A disk that was away keeps its label, and somebody clears it as the standing problem asks.
      for (const device of this.#devices) if (device.content === osd) device.content = "empty";
    } else if (osd.isIn !== (kind === "in")) {
      osd.isIn = kind === "in";
      this.#copyingTicks = copyingTicks;
    }
  }
}

import type { Endpoint } from "../../src/model/mesh/endpoint";
import { formatEndpoint } from "../../src/model/mesh/endpoint";
import type { MeshPacket, MeshPath } from "../../src/model/mesh/mesh-message";
import type { MeshTransport } from "../../src/ports/mesh-transport";
import type { SeededRandom } from "./seeded-random";
import type { VirtualClock } from "./virtual-clock";

export interface NetworkFaults {
  /** Each packet takes a random time in this range. A wide range reorders packets. */
  readonly minDelayMs: number;
  readonly maxDelayMs: number;
  /** Probabilities for each packet. */
  readonly loss: number;
  readonly duplication: number;
}

export const quietNetwork: NetworkFaults = {
  minDelayMs: 0.2,
  maxDelayMs: 2,
  loss: 0,
  duplication: 0,
};

/** The codec of real packets. If given, it proves that every packet can be encoded and fits. */
export interface PacketCodec {
  encode(packet: MeshPacket): Uint8Array;
  decode(bytes: Uint8Array): MeshPacket | undefined;
  readonly maxBytes: Readonly<Record<MeshPath, number>>;
}

interface Socket {
  readonly name: string;
  readonly endpoint: Endpoint;
  /** The first key encrypts, and all decrypt. Empty: packets are not encrypted. */
  keys: readonly string[];
  open: boolean;
  receive: ((packet: MeshPacket, from: Endpoint, over: MeshPath) => void) | undefined;
}

/**
 * Packets between simulated nodes. Datagrams are delayed, lost, duplicated, reordered, cut off or
 * held. Streams are cut off or held, take twice as long, and stay in order. The same seed and calls
 * give each packet the same fate. Nodes are addressed by endpoint, and cut and paused by name.
 */
export class SimulatedNetwork {
  sent = 0;
  /** Packets that the receiver could not decrypt, by sender and receiver. */
  readonly unopened: string[] = [];
  /** No stream arrives anywhere, as in a network that allows only UDP. */
  streamsBlocked = false;
  /** Called for each packet as it leaves. */
  onSend: ((packet: MeshPacket, over: MeshPath) => void) | undefined;
  /** By port and then by address, so that no text is built for a look-up. */
  private readonly sockets = new Map<number, Map<string, Socket>>();
  private readonly cuts = new Set<string>();
  private readonly datagramBlocks = new Set<string>();
  /** When the last stream from one node to another arrives. Later ones do not overtake it. */
  private readonly streamsUntilMs = new Map<string, number>();
  private readonly paused = new Map<string, (() => void)[]>();

  constructor(
    private readonly clock: VirtualClock,
    private readonly random: SeededRandom,
    public faults = quietNetwork,
    private readonly codec?: PacketCodec,
  ) {}

  /**
   * Opens a node's socket. After closing it the node may return here or elsewhere. Packets on their
   * way to it are lost.
   */
  open(name: string, endpoint: Endpoint): MeshTransport {
    const sockets = this.sockets.get(endpoint.port) ?? new Map<string, Socket>();
    if (sockets.has(endpoint.address))
      throw new Error(`simulated network: ${formatEndpoint(endpoint)} is taken`);
    const socket: Socket = { name, endpoint, open: true, keys: [], receive: undefined };
    this.sockets.set(endpoint.port, sockets.set(endpoint.address, socket));
    return {
      send: (to, packet) => this.send(socket, to, packet, "datagram"),
      sendStream: (to, packet) => this.send(socket, to, packet, "stream"),
      onPacket: (receive) => void (socket.receive = receive),
      useKeys: (keys) => void (socket.keys = keys),
      close: () => {
        if (socket.open) sockets.delete(endpoint.address);
        socket.open = false;
        socket.receive = undefined;
        return Promise.resolve();
      },
    };
  }

  /**
   * Loses packets from `from` to `to`. In the other direction datagrams arrive, but no streams,
   * because those need both directions.
   */
  cut(from: string, to: string): void {
    this.cuts.add(`${from}>${to}`);
  }

  /** As `cut`, for datagrams only: a firewall that opens the port for TCP only. */
  blockDatagrams(from: string, to: string): void {
    this.datagramBlocks.add(`${from}>${to}`);
  }

  /** Packets pass within each group only. Nodes outside all groups reach everybody. */
  partition(...groups: readonly (readonly string[])[]): void {
    for (const [index, group] of groups.entries())
      for (const other of groups.filter((_, at) => at !== index))
        for (const from of group) for (const to of other) this.cut(from, to);
  }

  /** Ends all cuts and blocks. */
  heal(): void {
    this.cuts.clear();
    this.datagramBlocks.clear();
  }

  /**
   * Holds everything that the node sends or receives until `resume`, as if its process was stalled.
   */
  pause(name: string): void {
    if (!this.paused.has(name)) this.paused.set(name, []);
  }

  resume(name: string): void {
    const held = this.paused.get(name) ?? [];
    this.paused.delete(name);
    for (const run of held) run();
  }

  private send(from: Socket, to: Endpoint, packet: MeshPacket, over: MeshPath): void {
    if (!from.open) return;
    const held = this.paused.get(from.name);
    if (held) {
      held.push(() => this.send(from, to, packet, over));
      return;
    }
    this.sent += 1;
    this.onSend?.(packet, over);
    const carried = this.carried(packet, over);
    if (over === "stream") {
      this.carryStream(from, to, carried);
      return;
    }
    const { loss, duplication } = this.faults;
    const copies = this.random.chance(loss) ? 0 : this.random.chance(duplication) ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) this.carry(from, to, carried);
  }

  private carry(from: Socket, to: Endpoint, packet: MeshPacket): void {
    const { minDelayMs, maxDelayMs } = this.faults;
    const [key] = from.keys;
    this.clock.after(this.random.between(minDelayMs, maxDelayMs), () => {
      const socket = this.socketAt(to);
      if (!socket || this.isCut(from, socket) || this.isBlocked(from, socket)) return;
      if (this.opens(from, socket, key)) this.deliver(socket, packet, from.endpoint, "datagram");
    });
  }

  private carryStream(from: Socket, to: Endpoint, packet: MeshPacket): void {
    const { minDelayMs, maxDelayMs } = this.faults;
    const [key] = from.keys;
    const nowMs = this.clock.nowMs();
    const road = `${formatEndpoint(from.endpoint)}>${formatEndpoint(to)}`;
    const delayMs = 2 * this.random.between(minDelayMs, maxDelayMs);
    const atMs = Math.max(nowMs + delayMs, this.streamsUntilMs.get(road) ?? 0);
    this.streamsUntilMs.set(road, atMs);
    this.clock.after(atMs - nowMs, () => {
      if (this.streamsUntilMs.get(road) === atMs) this.streamsUntilMs.delete(road);
      const socket = this.socketAt(to);
      if (!socket || this.streamsBlocked) return;
      if (this.isCut(from, socket) || this.isCut(socket, from)) return;
      if (this.opens(from, socket, key)) this.deliver(socket, packet, from.endpoint, "stream");
    });
  }

  /** `key`: the key that encrypted the packet. */
  private opens(from: Socket, to: Socket, key: string | undefined): boolean {
    if (key === to.keys[0] || (key !== undefined && to.keys.includes(key))) return true;
    this.unopened.push(`${from.name}>${to.name}`);
    return false;
  }

  private socketAt({ address, port }: Endpoint): Socket | undefined {
    return this.sockets.get(port)?.get(address);
  }

  private deliver(to: Socket, packet: MeshPacket, from: Endpoint, over: MeshPath): void {
    const held = this.paused.get(to.name);
    if (held) held.push(() => to.receive?.(packet, from, over));
    else to.receive?.(packet, from, over);
  }

  private isCut(from: Socket, to: Socket): boolean {
    return this.cuts.size > 0 && this.cuts.has(`${from.name}>${to.name}`);
  }

  private isBlocked(from: Socket, to: Socket): boolean {
    return this.datagramBlocks.size > 0 && this.datagramBlocks.has(`${from.name}>${to.name}`);
  }

  private carried(packet: MeshPacket, over: MeshPath): MeshPacket {
    if (!this.codec) return packet;
    const bytes = this.codec.encode(packet);
    if (bytes.length > this.codec.maxBytes[over])
      throw new Error(`packet of ${bytes.length} bytes: ${JSON.stringify(packet)}`);
    const decoded = this.codec.decode(bytes);
    if (!decoded) throw new Error(`packet cannot be decoded: ${JSON.stringify(packet)}`);
    return decoded;
  }
}

import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import type { NetworkFaults } from "../../../agent/test/fakes/simulated-network";
import { SimulatedNetwork } from "../../../agent/test/fakes/simulated-network";
import { VirtualClock } from "../../../agent/test/fakes/virtual-clock";
import type { NodeEvent } from "../../../agent/test/simulation/mesh-node";
import { MeshNode, NodeDisk } from "../../../agent/test/simulation/mesh-node";
import { defaultElection } from "../../../agent/src/cluster/election/election";
import type { MembershipOptions } from "../../../agent/src/cluster/membership/membership";
import type { Endpoint } from "../../../agent/src/model/mesh/endpoint";
import type { Member } from "../../../agent/src/model/mesh/member";
import type { MemberUpdate } from "../../../agent/src/model/mesh/mesh-message";
import type { MeshTransport } from "../../../agent/src/ports/mesh-transport";
import { HeldLoops } from "./held-loops";
import { Inbox } from "./inbox";
import { Meter } from "./meter";

/** One site: a switched network without loss. */
const site: NetworkFaults = { minDelayMs: 0.2, maxDelayMs: 0.5, loss: 0, duplication: 0 };
const seedCount = 3;
const joinWithinMs = 1000;

/** `observer` sees a new status of `member`, as `by` claimed. */
export interface Sighting {
  readonly atMs: number;
  readonly observer: string;
  readonly member: Member;
  readonly by: string;
}

export interface FieldOptions {
  readonly seed: string;
  readonly members: number;
  readonly membership: MembershipOptions;
  readonly watch: (sighting: Sighting) => void;
  /** All members know each other from the start, instead of joining. */
  readonly acquainted?: boolean;
  /** How long it takes to read a packet; default 0. */
  readonly readMs?: number;
}

/** A simulated mesh without elections. It runs the agents' own code on the fakes of the tests. */
export class MeshField {
  readonly names: readonly string[];
  readonly meter = new Meter();
  readonly random: SeededRandom;
  private readonly clock = new VirtualClock();
  private readonly network: SimulatedNetwork;
  private readonly nodes = new Map<string, MeshNode>();
  private readonly heldLoops = new Map<string, HeldLoops>();
  private readonly inboxes = new Map<string, Inbox>();
  private readonly known: readonly MemberUpdate[];

  constructor(private readonly options: FieldOptions) {
    this.random = new SeededRandom(options.seed);
    this.network = new SimulatedNetwork(this.clock, this.random.fork("network"), site);
    this.network.onSend = (packet, over) => this.meter.count(packet, over);
    this.names = Array.from({ length: options.members }, (_, index) => `n${index + 1}`);
    this.known = options.acquainted ? this.names.map((name) => this.updateOf(name)) : [];
    // Known members are probed at once, and would be suspected if they started later.
    const withinMs = options.acquainted ? 0 : joinWithinMs;
    for (const name of this.names)
      this.clock.after(this.random.between(0, withinMs), () => this.start(name));
  }

  get nowMs(): number {
    return this.clock.nowMs();
  }

  advance(ms: number): void {
    this.clock.advance(ms);
  }

  /**
   * Holds a member's messages in both directions while its timers run, as in Lifeguard's
   * experiments. Its sending loops block meanwhile, as in memberlist.
   */
  hold(name: string): void {
    this.network.pause(name);
    this.inboxes.get(name)?.stand();
    const node = this.nodes.get(name);
    if (!node) return;
    const held = new HeldLoops(node.membership);
    held.hold();
    this.heldLoops.set(name, held);
  }

  /** Delivers all held messages at once, after the loops have seen the time. */
  release(name: string): void {
    const held = this.heldLoops.get(name);
    this.heldLoops.delete(name);
    held?.release();
    if (held) this.nodes.get(name)?.wake();
    this.inboxes.get(name)?.go();
    this.network.resume(name);
  }

  crash(name: string): void {
    this.nodes.get(name)?.stop();
    this.nodes.delete(name);
    this.network.pause(name);
  }

  leave(name: string): void {
    this.nodes.get(name)?.leave();
  }

  /** Whether each member sees all members alive. */
  complete(): boolean {
    for (const node of this.nodes.values()) {
      const alive = node.membership.members().filter(({ status }) => status === "alive");
      if (alive.length !== this.nodes.size) return false;
    }
    return this.nodes.size > 0;
  }

  private start(name: string): void {
    const node = new MeshNode(
      {
        clock: this.clock.view(),
        transport: this.socketOf(name),
        random: this.random.fork(name),
        disk: new NodeDisk(),
        observe: (event) => this.observe(name, event),
      },
      {
        record: this.updateOf(name).record,
        incarnation: 1,
        seeds: this.names.slice(0, seedCount).map((seed) => this.endpointOf(seed)),
        voters: new Map(),
        membership: this.options.membership,
        election: defaultElection,
        known: this.known,
      },
    );
    this.nodes.set(name, node);
    node.start();
  }

  private socketOf(name: string): MeshTransport {
    const socket = this.network.open(name, this.endpointOf(name));
    const { readMs } = this.options;
    if (readMs === undefined) return socket;
    const inbox = new Inbox(this.clock, readMs);
    this.inboxes.set(name, inbox);
    return inbox.of(socket);
  }

  private observe(observer: string, event: NodeEvent): void {
    if (event.kind !== "member") return;
    this.options.watch({ atMs: this.nowMs, observer, member: event.member, by: event.by });
  }

  private updateOf(name: string): MemberUpdate {
    const record = {
      name,
      mesh: this.endpointOf(name),
      apiPort: 7440,
      grpcPort: 7441,
      voter: false,
      version: "0.1.0",
    };
    return { status: "alive", record, incarnation: 1, from: name };
  }

  private endpointOf(name: string): Endpoint {
    const index = Number(name.slice(1));
    return { address: `10.0.${index >> 8}.${index & 255}`, port: 7442 };
  }
}

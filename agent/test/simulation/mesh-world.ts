import { defaultElection } from "../../src/cluster/election/election";
import type { MembershipOptions } from "../../src/cluster/membership/membership";
import { lanMembership } from "../../src/cluster/membership/options";
import type { Endpoint } from "../../src/model/mesh/endpoint";
import type { MemberStatus } from "../../src/model/mesh/member";
import type { MeshPacket } from "../../src/model/mesh/mesh-message";
import type { MeshTransport } from "../../src/ports/mesh-transport";
import { SeededRandom } from "../fakes/seeded-random";
import type { NetworkFaults, PacketCodec } from "../fakes/simulated-network";
import { quietNetwork, SimulatedNetwork } from "../fakes/simulated-network";
import type { ClockView } from "../fakes/virtual-clock";
import { VirtualClock, stepUntil } from "../fakes/virtual-clock";
import { Invariants } from "./invariants";
import type { NodeEvent } from "./mesh-node";
import { MeshNode, NodeDisk } from "./mesh-node";

export interface MeshWorldOptions {
  readonly seed: number | string;
  readonly nodes: number;
  /** How many of the first nodes are voters. They are also the seeds. */
  readonly voters: number;
  readonly membership?: MembershipOptions;
  readonly faults?: NetworkFaults;
  readonly codec?: PacketCodec;
  /** The release that each node runs when it starts; default: today's code as version 0.1.0. */
  readonly releaseOf?: (name: string) => Release;
}

/** The agent of one version. */
export interface Release {
  readonly version: string;
  readonly Node: typeof MeshNode;
  /** Fields of its member record that other versions may not know. */
  readonly record: object;
  encode(packet: MeshPacket): Uint8Array;
  /** Undefined: this version drops the packet. */
  decode(bytes: Uint8Array): MeshPacket | undefined;
}

interface Running {
  readonly node: MeshNode;
  readonly clock: ClockView;
  readonly release: Release | undefined;
  close(): void;
}

/** Nodes with mesh and election on simulated network, disks and time. Checks the invariants. */
export class MeshWorld {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  readonly invariants: Invariants;
  readonly events: { readonly atMs: number; readonly name: string; readonly event: NodeEvent }[] =
    [];
  /** Packets that their receivers could not read: sender, and the receiver's version. */
  readonly refused: string[] = [];
  private readonly running = new Map<string, Running>();
  private readonly disks = new Map<string, NodeDisk>();
  private readonly lives = new Map<string, number>();
  readonly names: readonly string[];

  constructor(private readonly options: MeshWorldOptions) {
    this.random = new SeededRandom(options.seed);
    this.network = new SimulatedNetwork(
      this.clock,
      this.random.fork("network"),
      options.faults ?? quietNetwork,
      options.codec,
    );
    this.names = Array.from({ length: options.nodes }, (_, index) => `n${index + 1}`);
    this.invariants = new Invariants(() => this.nodes());
  }

  /** Starts all nodes within the first second. */
  startAll(): void {
    for (const name of this.names)
      this.clock.after(this.random.between(0, 1000), () => this.start(name));
    this.clock.advance(1000);
  }

  start(name: string, at: { endpoint?: Endpoint; incarnation?: number } = {}): void {
    const life = (this.lives.get(name) ?? 0) + 1;
    this.lives.set(name, life);
    const endpoint = at.endpoint ?? this.endpointOf(name);
    const clock = this.clock.view();
    const release = this.options.releaseOf?.(name);
    const transport = this.transportOf(release, this.network.open(name, endpoint));
    const node = new (release?.Node ?? MeshNode)(
      {
        clock,
        transport,
        random: this.random.fork(`${name}#${life}`),
        disk: this.diskOf(name),
        observe: (event) => this.observe(name, node, event),
      },
      {
        record: {
          name,
          mesh: endpoint,
          apiPort: 7440,
          grpcPort: 7441,
          voter: this.voters().includes(name),
          version: release?.version ?? "0.1.0",
          ...release?.record,
        },
        incarnation: at.incarnation ?? life,
        seeds: this.voters().map((voter) => this.endpointOf(voter)),
        voters: new Map(this.voters().map((voter) => [voter, this.endpointOf(voter)])),
        membership: this.options.membership ?? lanMembership,
        election: defaultElection,
      },
    );
    this.invariants.reborn(name);
    const close = (): void => void transport.close();
    this.running.set(name, { node, clock, close, release });
    node.start();
  }

  /** Ends the process at once. Its disk stays. */
  crash(name: string): void {
    const running = this.running.get(name);
    if (!running) return;
    running.node.stop();
    running.clock.stop();
    running.close();
    this.network.resume(name);
    this.running.delete(name);
  }

  /** Stalls the event loop. Afterwards timers run before messages are read, as in Node.js. */
  stall(name: string, ms: number): void {
    const running = this.running.get(name);
    running?.clock.pause();
    this.network.pause(name);
    this.clock.after(ms, () => {
      running?.clock.resume();
      if (this.running.get(name) === running) this.network.resume(name);
    });
  }

  advance(ms: number): void {
    this.clock.advance(ms);
  }

  /** Returns how long it took until the condition held; undefined if it never did. */
  advanceUntil(holds: () => boolean, limitMs: number): number | undefined {
    return holds() ? 0 : stepUntil(this.clock, holds, limitMs);
  }

  nodes(): Map<string, MeshNode> {
    return new Map([...this.running].map(([name, { node }]) => [name, node]));
  }

  node(name: string): MeshNode {
    const running = this.running.get(name);
    if (!running) throw new Error(`${name} does not run`);
    return running.node;
  }

  voters(): string[] {
    return this.names.slice(0, this.options.voters);
  }

  diskOf(name: string): NodeDisk {
    const disk = this.disks.get(name) ?? new NodeDisk();
    this.disks.set(name, disk);
    return disk;
  }

  endpointOf(name: string): Endpoint {
    return { address: `10.0.0.${this.names.indexOf(name) + 1}`, port: 7442 };
  }

  /** The acting master. */
  master(): string | undefined {
    const now = this.clock.nowMs();
    return [...this.nodes()].find(([, node]) => node.election?.mayAct(now))?.[0];
  }

  statusAt(observer: string, subject: string): MemberStatus | undefined {
    return this.node(observer).membership.member(subject)?.status;
  }

  /** Whether all running nodes see the same live members, incarnations and master. */
  converged(): boolean {
    const views = [...this.nodes().values()].map(({ membership }) =>
      JSON.stringify([
        membership
          .members()
          .filter(({ status }) => status === "alive")
          .map(({ record, incarnation }) => [record, incarnation]),
        membership.master()?.term,
        membership.master()?.name,
      ]),
    );
    const [first] = [...this.nodes().values()];
    const alive = first?.membership.members().filter(({ status }) => status === "alive");
    return (
      new Set(views).size === 1 &&
      alive?.length === this.running.size &&
      this.master() !== undefined &&
      this.master() === first?.membership.master()?.name
    );
  }

  /** Packets as the sender's version writes them and the receiver's reads them. */
  private transportOf(release: Release | undefined, transport: MeshTransport): MeshTransport {
    if (!release) return transport;
    return {
      ...transport,
      onPacket: (receive) => {
        transport.onPacket((packet, from, over) => {
          const sender = this.running.get(packet.from)?.release;
          const read = sender && release.decode(sender.encode(packet));
          if (read) receive(read, from, over);
          else if (sender) this.refused.push(`${packet.from}>${release.version}`);
        });
      },
    };
  }

  private observe(name: string, node: MeshNode, event: NodeEvent): void {
    const nowMs = this.clock.nowMs();
    if (event.kind !== "send" && event.kind !== "called")
      this.events.push({ atMs: nowMs, name, event });
    this.invariants.event(event, { name, node, nowMs });
  }
}

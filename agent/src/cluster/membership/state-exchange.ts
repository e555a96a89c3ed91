import { type Endpoint, formatEndpoint } from "../../model/mesh/endpoint";
import type { MemberUpdate, MeshPath } from "../../model/mesh/mesh-message";
import type { Peer } from "./effects";
import type { MemberTable } from "./member-table";
import { isGone, sameEndpoint } from "./merge";
import type { Outbox } from "./outbox";
import { splitByBudget } from "./packet-size";
import type { Self } from "./self";
import { sample } from "./shuffle";
import { bucketOf } from "./state-digest";

/** Every third exchange uses datagrams, in case streams are blocked. */
const roundsPerDatagram = 3;

/**
 * Called each time, as addresses may change. An address of '' belongs to a name that is not
 * resolved yet.
 */
export type Seeds = () => readonly Endpoint[];

/**
 * Exchanges the members on which two nodes differ. This is how a node joins, and how it learns what
 * gossip missed. After an exchange by stream both sides know the same; by datagram only the side
 * that asks learns.
 */
export class StateExchange {
  private seeds: Seeds = () => [];
  /** Seed address to the member last seen there. */
  private readonly holders = new Map<string, string>();
  private rounds = 0;

  constructor(
    private readonly self: Self,
    private readonly table: MemberTable,
    private readonly outbox: Outbox,
    private readonly random: () => number,
  ) {}

  get hasSeeds(): boolean {
    return this.seeds().length > 0;
  }

  setSeeds(seeds: Seeds): void {
    this.seeds = () => seeds().filter((seed) => !sameEndpoint(seed, this.self.record.mesh));
  }

  askSeeds(): void {
    for (const at of this.reachable()) this.askBothWays({ name: undefined, at });
  }

  /**
   * Asks one live member, and one that seems dead or is an absent seed. The second heals
   * partitions.
   */
  askSome(): void {
    const [live] = this.peers("alive");
    this.rounds += 1;
    if (live) this.ask(live, this.rounds % roundsPerDatagram === 0 ? "datagram" : "stream");
    const [absent] = sample([...this.absentSeeds(), ...this.peers("dead")], 1, this.random);
    if (absent) this.askBothWays(absent);
  }

  ask(peer: Peer, over: MeshPath): void {
    const update = this.self.update();
    this.outbox.send(peer, { kind: "join", update, digest: this.digest() }, over);
  }

  /** Answers over the path of the request with all members in the buckets that differ. */
  answer(peer: Peer, theirs: readonly number[], over: MeshPath): void {
    const digest = this.digest();
    const wanted = this.differing(digest, theirs);
    if (!wanted) return;
    const groups = wanted.length === 0 && over === "datagram" ? [] : splitByBudget(wanted, over);
    for (const [at, updates] of groups.entries()) {
      // After the last group the other side knows all that this node does, and can find what is
      // newer there.
      const last = over === "stream" && at === groups.length - 1;
      this.outbox.send(peer, { kind: "state", updates, ...(last && { digest }) }, over);
    }
  }

  /** The other side has answered with its digest. Sends what is newer here. */
  complete(peer: Peer, theirs: readonly number[]): void {
    const wanted = this.differing(this.digest(), theirs) ?? [];
    if (wanted.length === 0) return;
    for (const updates of splitByBudget(wanted, "stream"))
      this.outbox.send(peer, { kind: "state", updates }, "stream");
  }

  /** For nodes that may be reachable by one path only. */
  private askBothWays(peer: Peer): void {
    this.ask(peer, "datagram");
    this.ask(peer, "stream");
  }

  /** Undefined: the digests are equal. */
  private differing(
    ours: readonly number[],
    theirs: readonly number[],
  ): MemberUpdate[] | undefined {
    const differs = ours.map((sum, bucket) => sum !== theirs[bucket]);
    if (!differs.includes(true)) return undefined;
    return [this.self.update(), ...this.table.updates()].filter(
      ({ record }) => differs[bucketOf(record.name)],
    );
  }

  private digest(): number[] {
    const { record, incarnation } = this.self.update();
    return this.table.digest.with({ name: record.name, incarnation });
  }

  /** One random member with that status, if there is one. */
  private peers(wanted: "alive" | "dead"): Peer[] {
    if (this.table.count(wanted) === 0) return [];
    return this.table
      .sample(1, this.random, ({ status }) => status === wanted)
      .map(({ record }) => ({ name: record.name, at: record.mesh }));
  }

  private reachable(): readonly Endpoint[] {
    return this.seeds().filter(({ address }) => address !== "");
  }

  private absentSeeds(): Peer[] {
    return this.reachable().flatMap((at) => {
      if (this.seenAt(at)) return [];
      const there = this.table.all().filter(({ record }) => sameEndpoint(record.mesh, at));
      const present = there.find(({ status }) => !isGone(status));
      if (present) this.holders.set(formatEndpoint(at), present.record.name);
      return present ? [] : [{ name: there[0]?.record.name, at }];
    });
  }

  /** Checks the member that was there last time before walking through all members. */
  private seenAt(seed: Endpoint): boolean {
    const holder = this.table.get(this.holders.get(formatEndpoint(seed)) ?? "");
    return holder !== undefined && !isGone(holder.status) && sameEndpoint(holder.record.mesh, seed);
  }
}

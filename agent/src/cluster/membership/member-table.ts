import type { Member, MemberRecord, MemberStatus } from "../../model/mesh/member";
import type { MemberUpdate } from "../../model/mesh/mesh-message";
import { sameRecord } from "../../model/mesh/packet-format";
import { isOlder } from "../../model/node/version-order";
import { decideMerge, isGone } from "./merge";
import { sample } from "./shuffle";
import { StateDigest } from "./state-digest";

export type MergeOutcome =
  | { readonly kind: "ignored" }
  | { readonly kind: "conflict"; readonly with: MemberRecord }
  | {
      readonly kind: "changed";
      readonly member: Member;
      readonly previous: MemberStatus | undefined;
      /** False if only the incarnation rose, which matters to the mesh alone. */
      readonly visible: boolean;
      /** The member that was removed to make room. */
      readonly evicted: string | undefined;
    };

interface Entry {
  member: Member;
  /** The update about the member that this node gossips. */
  update: MemberUpdate;
  /** Index in the list of entries. */
  place: number;
}

/**
 * All known members besides this node. No method that runs for each packet walks through all of
 * them.
 */
export class MemberTable {
  /** The digest of the present members. */
  readonly digest = new StateDigest();
  private readonly byName = new Map<string, Entry>();
  private readonly entries: Entry[] = [];
  private readonly counts: Record<MemberStatus, number> = {
    alive: 0,
    suspect: 0,
    dead: 0,
    left: 0,
  };

  /** Members by version, without those that left. */
  private readonly versions = new Map<string, number>();
  private oldest: string | undefined;
  private listed: { readonly self: Member; readonly members: readonly Member[] } | undefined;

  /** `version`: of this agent. */
  constructor(
    private readonly maxMembers: number,
    private readonly version = "",
  ) {}

  get(name: string): Member | undefined {
    return this.byName.get(name)?.member;
  }

  all(): Member[] {
    return this.entries.map(({ member }) => member);
  }

  /** All members and `self`, by name. The same list until something changes. */
  allWith(self: Member): readonly Member[] {
    if (this.listed?.self !== self) {
      const members = [...this.all(), self];
      members.sort((a, b) => (a.record.name < b.record.name ? -1 : 1));
      this.listed = { self, members };
    }
    return this.listed.members;
  }

  count(status: MemberStatus): number {
    return this.counts[status];
  }

  /**
   * The oldest version in the mesh; undefined: no member is older than this agent. Every packet
   * must be readable by it, as any member may pass an update on. The dead count, for they may come
   * back.
   */
  get oldestReader(): string | undefined {
    return this.oldest;
  }

  /** Members that are alive or suspect. */
  presentCount(): number {
    return this.counts.alive + this.counts.suspect;
  }

  /** Up to `count` random members that `accept` allows. */
  sample(count: number, random: () => number, accept: (member: Member) => boolean): Member[] {
    const chosen = sample(this.entries, count, random, ({ member }) => accept(member));
    return chosen.map(({ member }) => member);
  }

  updateOf(name: string): MemberUpdate | undefined {
    return this.byName.get(name)?.update;
  }

  /** The update that accuses the member; undefined if it is alive. */
  accusationOf(name: string): MemberUpdate | undefined {
    if (this.counts.alive === this.entries.length) return undefined;
    const update = this.updateOf(name);
    return update?.status === "alive" ? undefined : update;
  }

  updates(): MemberUpdate[] {
    return this.entries.map(({ update }) => update);
  }

  merge(update: MemberUpdate, nowMs: number): MergeOutcome {
    const { name } = update.record;
    const entry = this.byName.get(name);
    const current = entry?.member;
    const decision = decideMerge(current, update);
    if (decision === "conflict" && current) return { kind: "conflict", with: current.record };
    if (decision !== "apply") return { kind: "ignored" };
    const room = current ? { evicted: undefined } : this.makeRoom();
    if (!room) return { kind: "ignored" };
    const visible = current?.status !== update.status || !sameRecord(current.record, update.record);
    const member: Member = {
      record: update.record,
      status: update.status,
      incarnation: update.incarnation,
      changedAtMs: visible ? nowMs : current.changedAtMs,
    };
    this.put(name, entry, member, update);
    return { kind: "changed", member, previous: current?.status, visible, ...room };
  }

  /** Removes members that have been dead or left since `sinceMs`. */
  reap(sinceMs: number): string[] {
    if (this.presentCount() === this.entries.length) return [];
    const old = this.entries
      .filter(({ member }) => isGone(member.status) && member.changedAtMs <= sinceMs)
      .map(({ member }) => member.record.name);
    for (const name of old) this.remove(name);
    return old;
  }

  private put(name: string, entry: Entry | undefined, member: Member, update: MemberUpdate): void {
    this.listed = undefined;
    this.countIn(member);
    if (entry) {
      this.countOut(entry.member);
      entry.member = member;
      entry.update = update;
      return;
    }
    const added = { member, update, place: this.entries.length };
    this.byName.set(name, added);
    this.entries.push(added);
  }

  private remove(name: string): void {
    const entry = this.byName.get(name);
    const last = this.entries.at(-1);
    if (!entry || !last) return;
    this.listed = undefined;
    this.byName.delete(name);
    this.countOut(entry.member);
    this.entries[entry.place] = last;
    last.place = entry.place;
    this.entries.pop();
  }

  private countIn({ status, record, incarnation }: Member): void {
    this.counts[status] += 1;
    if (status !== "left") this.countVersion(record.version, 1);
    if (!isGone(status)) this.digest.add({ name: record.name, incarnation });
  }

  private countOut({ status, record, incarnation }: Member): void {
    this.counts[status] -= 1;
    if (status !== "left") this.countVersion(record.version, -1);
    if (!isGone(status)) this.digest.remove({ name: record.name, incarnation });
  }

  private countVersion(version: string, by: 1 | -1): void {
    const count = this.versions.get(version) ?? 0;
    this.versions.set(version, count + by);
    if (count + by > 0 && count > 0) return;
    if (count + by === 0) this.versions.delete(version);
    const older = [...this.versions.keys()].filter((one) => isOlder(one, this.version));
    this.oldest = older.sort((a, b) => (isOlder(a, b) ? -1 : 1))[0];
  }

  /**
   * The member that is gone for longest makes room, so that former members never keep out new ones.
   */
  private makeRoom(): { readonly evicted: string | undefined } | undefined {
    if (this.entries.length < this.maxMembers) return { evicted: undefined };
    const gone = this.all().filter(({ status }) => isGone(status));
    if (gone.length === 0) return undefined;
    const oldest = gone.reduce((one, other) => (other.changedAtMs < one.changedAtMs ? other : one));
    const evicted = oldest.record.name;
    this.remove(evicted);
    return { evicted };
  }
}

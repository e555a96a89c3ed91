import type { Endpoint } from "../../model/mesh/endpoint";
import type { MemberUpdate } from "../../model/mesh/mesh-message";
import type { Awareness } from "./awareness";
import { Conflicts } from "./conflicts";
import type { MergeOutcome, MemberTable } from "./member-table";
import { isGone } from "./merge";
import type { MembershipOptions } from "./options";
import type { Outbox } from "./outbox";
import type { Prober } from "./prober";
import type { Rumours } from "./rumours";
import type { Schedule } from "./schedule";
import type { Self } from "./self";
import type { Suspicions } from "./suspicions";
import { suspicionTerms } from "./suspicions";

/** The parts of the membership that a claim may change. */
export interface ClaimParts {
  readonly self: Self;
  readonly table: MemberTable;
  readonly awareness: Awareness;
  readonly prober: Prober;
  readonly suspicions: Suspicions;
  readonly rumours: Rumours;
  readonly schedule: Schedule;
  readonly outbox: Outbox;
}

/** Merges claims about members, from others and from this node, and does what follows from them. */
export class Claims {
  private readonly conflicts = new Conflicts();

  constructor(
    private readonly options: MembershipOptions,
    private readonly parts: ClaimParts,
  ) {}

  /** `sender`: where the packet with the update came from. */
  merge(update: MemberUpdate, nowMs: number, sender?: Endpoint): void {
    const { self, table } = this.parts;
    if (update.record.name === self.record.name) {
      this.mergeSelf(update, nowMs, sender);
      return;
    }
    const outcome = table.merge(update, nowMs);
    if (outcome.kind === "conflict") this.reportConflict(update, outcome.with, nowMs);
    if (outcome.kind === "changed") this.follow(update, outcome, nowMs);
    if (outcome.kind === "ignored" && update.status === "suspect") this.confirm(update, nowMs);
  }

  /**
   * Merges an update from a `state`. A death in it may be old: after a partition each side believes
   * that the other is dead. So it only makes the member a suspect, which can refute.
   */
  mergeState(update: MemberUpdate, nowMs: number): void {
    const { self, table } = this.parts;
    const { name } = update.record;
    const known = name === self.record.name || table.get(name) !== undefined;
    const mayBeOld = update.status === "dead" && known;
    this.merge(mayBeOld ? { ...update, status: "suspect" } : update, nowMs);
  }

  /** Adds a member without spreading it. */
  learn(update: MemberUpdate, nowMs: number): void {
    const { name } = update.record;
    if (name === this.parts.self.record.name) return;
    const { kind } = this.parts.table.merge(update, nowMs);
    if (kind === "changed" && update.status === "alive") this.parts.prober.add(name);
  }

  accuse(name: string, incarnation: number, nowMs: number): void {
    const update = this.parts.table.updateOf(name);
    // With a higher incarnation the member has refuted since it was pinged.
    if (update?.incarnation === incarnation)
      this.merge({ ...update, status: "suspect", from: this.parts.self.record.name }, nowMs);
  }

  /** The suspect has not refuted in time. */
  declareDead(name: string, nowMs: number): void {
    const update = this.parts.table.updateOf(name);
    if (update) this.merge({ ...update, status: "dead", from: this.parts.self.record.name }, nowMs);
  }

  reap(nowMs: number): void {
    for (const name of this.parts.table.reap(nowMs - this.options.deadRetentionMs))
      this.parts.rumours.forget(name);
  }

  spread(update: MemberUpdate, nowMs: number): void {
    this.parts.rumours.add(update);
    this.parts.schedule.newsAt(nowMs);
  }

  private follow(
    update: MemberUpdate,
    outcome: MergeOutcome & { readonly kind: "changed" },
    nowMs: number,
  ): void {
    const { table, prober, suspicions, rumours, outbox } = this.parts;
    const { member, previous, visible, evicted } = outcome;
    if (evicted !== undefined) rumours.forget(evicted);
    const { name } = member.record;
    if (isGone(member.status)) prober.remove(name);
    else prober.add(name);
    if (member.status === "suspect") {
      const { pausing } = member.record;
      const terms = suspicionTerms(this.options, table.presentCount() + 1, pausing);
      suspicions.start(name, update.from, terms, nowMs);
    } else suspicions.end(name);
    this.spread(update, nowMs);
    if (visible) outbox.emit({ kind: "member", member, previous, by: update.from });
  }

  /** Another member accuses a suspect. */
  private confirm(update: MemberUpdate, nowMs: number): void {
    const { name } = update.record;
    const current = this.parts.table.get(name);
    const same = current?.status === "suspect" && current.incarnation === update.incarnation;
    if (same && this.parts.suspicions.confirm(name, update.from)) this.spread(update, nowMs);
  }

  private mergeSelf(update: MemberUpdate, nowMs: number, sender?: Endpoint): void {
    const { self, awareness, outbox } = this.parts;
    const answer = self.answer(update);
    if (answer === "outdated" && sender && this.options.secondChances)
      outbox.sendUpdate(sender, self.update());
    if (answer === "refute") {
      // A member did not hear this node, which may itself be slow.
      if (update.status !== "alive") awareness.adjust(1);
      this.spread(self.update(), nowMs);
    }
    if (answer === "conflict") this.reportConflict(update, self.record, nowMs);
  }

  private reportConflict(
    update: MemberUpdate,
    holder: MemberUpdate["record"],
    nowMs: number,
  ): void {
    for (const effect of this.conflicts.report(update.record, holder, nowMs))
      this.parts.outbox.emit(effect);
  }
}

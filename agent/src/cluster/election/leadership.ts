import { type Electorate, type ElectorateId, declaredId } from "../../model/mesh/electorate";
import { isSameElectorate, majorityOf } from "../../model/mesh/electorate";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { ElectionEffect } from "./effects";
import { Lease } from "./lease";
import type { ElectionTiming } from "./options";

/** The result of an update: how the lease has changed, or that the term is lost. */
export type LeadershipChange = "none" | "master" | "resumed" | "lapsed" | "lost";

/** Heartbeat intervals in which a master without a lease may still win a new one. */
const graceHeartbeats = 2;

/** A transfer that is under way: to whom, and the last round whose answers counted. */
interface Transfer {
  readonly to: string;
  readonly round: number;
}

/**
 * Leadership of one term, from the election until the voter steps down. The master acts while its
 * lease holds. When the lease expires the master must not act, but sends heartbeats a little
 * longer: it may only have slept. Nobody else can win its term, so with a new lease it goes on; if
 * another term has begun, the answers say so.
 */
export class Leadership {
  private hasLease = false;
  private hadLease = false;
  /** Without a lease the leadership ends at this time. */
  private givesUpAtMs: number;
  private transfer: Transfer | undefined;
  private readonly lease: Lease;
  private readonly disks = new ElectoratesOnDisk();
  private others: readonly string[] = [];
  private proposedAtMs = 0;
  /** Soon to be a voter. It gets heartbeats, and its answers count as soon as it is one. */
  learner: string | undefined;

  constructor(
    private readonly term: number,
    private electorate: Electorate,
    private readonly options: ElectionTiming & { readonly self: string },
    nowMs: number,
  ) {
    this.lease = new Lease(options.leaseMs);
    this.givesUpAtMs = nowMs + options.timeoutMinMs;
    this.setElectorate(electorate, nowMs);
  }

  setElectorate(electorate: Electorate, nowMs: number): void {
    this.electorate = electorate;
    this.others = electorate.voters.filter((voter) => voter !== this.options.self);
    this.proposedAtMs = nowMs;
  }

  /**
   * The electorate is of this term and durable at a majority: every later master has it or a newer
   * one.
   */
  isCommitted(nowMs: number): boolean {
    if (this.electorate.term !== this.term) return false;
    const own = isDurable(this.proposedAtMs, nowMs) ? 1 : 0;
    const durable = this.others.filter((one) => this.disks.isDurableAt(one, this.electorate));
    return own + durable.length >= majorityOf(this.electorate.voters);
  }

  /** Whether a majority has the electorate on disk, as far as is known. */
  get isAcknowledged(): boolean {
    const has = this.others.filter((one) => this.disks.has(one, this.electorate));
    return 1 + has.length >= majorityOf(this.electorate.voters);
  }

  electorateOf(voter: string): ElectorateId | undefined {
    return voter === this.options.self ? this.electorate : this.disks.idAt(voter);
  }

  /** Whether the lease would hold if these were the voters. */
  wouldHoldLease(voters: readonly string[], nowMs: number): boolean {
    return nowMs < this.lease.untilMs(voters.filter((voter) => voter !== this.options.self));
  }

  get holdsLease(): boolean {
    return this.hasLease;
  }

  /** Whether the lease has held at any time. */
  get hasActed(): boolean {
    return this.hadLease;
  }

  mayAct(nowMs: number): boolean {
    return this.hasLease && nowMs < this.lease.untilMs(this.others);
  }

  /** False for a single voter without a learner: it sends no heartbeats. */
  get hasAudience(): boolean {
    return this.others.length > 0 || this.learner !== undefined;
  }

  /** Nothing changes before this time unless an answer arrives. */
  deadlineMs(): number {
    return this.hasLease ? this.lease.untilMs(this.others) : this.givesUpAtMs;
  }

  /**
   * A heartbeat to everybody; during a transfer only `stand-now`, repeated as datagrams get lost.
   */
  heartbeats(nowMs: number): ElectionEffect[] {
    const { term, transfer } = this;
    if (transfer) {
      const { to, round } = transfer;
      return [{ kind: "send", to, message: { kind: "stand-now", term, round } }];
    }
    const round = this.lease.nextRound(nowMs);
    const all = this.learner === undefined ? this.others : [...this.others, this.learner];
    return all.map((to) => this.heartbeat(to, round));
  }

  /** For a former voter that asks for votes: the heartbeat tells it the electorate. */
  heartbeatTo(formerVoter: string): ElectionEffect {
    return this.heartbeat(formerVoter, this.lease.lastRound);
  }

  answered(voter: string, round: number, has: ElectorateId, nowMs: number): void {
    const sentAtMs = this.lease.answered(voter, round);
    if (sentAtMs !== undefined) this.disks.update(voter, has, { sentAtMs, nowMs });
  }

  /**
   * Gives up the lease, and with it every round up to the last: a voter that has heard no later
   * round may vote for the successor at once. No heartbeat follows until the successor wins or the
   * transfer is given up, which is before any other voter's timeout. If a majority then answers a
   * later round, no majority is left for the transfer.
   */
  transferTo(to: string, nowMs: number): void {
    const { timeoutMinMs, heartbeatMs } = this.options;
    this.transfer = { to, round: this.lease.revoke() };
    this.hasLease = false;
    this.givesUpAtMs = nowMs + timeoutMinMs - 2 * heartbeatMs;
  }

  update(nowMs: number): LeadershipChange {
    if (this.transfer) return this.updateTransfer(nowMs);
    const holds = nowMs < this.lease.untilMs(this.others);
    if (holds && !this.hasLease) return this.gainLease();
    if (!holds && this.hasLease) return this.loseLease(nowMs);
    return !holds && nowMs >= this.givesUpAtMs ? "lost" : "none";
  }

  private heartbeat(to: string, round: number): ElectionEffect {
    const message: ElectionMessage = { kind: "heartbeat", term: this.term, round };
    return { kind: "send", to, message: { ...message, ...this.electorateFor(to) } };
  }

  private electorateFor(voter: string): { readonly electorate?: Electorate | ElectorateId } {
    const { electorate } = this;
    if (isSameElectorate(electorate, declaredId)) return {};
    const { term, version } = electorate;
    return { electorate: this.disks.has(voter, electorate) ? { term, version } : electorate };
  }

  private updateTransfer(nowMs: number): LeadershipChange {
    if (nowMs < this.givesUpAtMs) return "none";
    this.transfer = undefined;
    return this.loseLease(nowMs);
  }

  private gainLease(): LeadershipChange {
    const change = this.hadLease ? "resumed" : "master";
    this.hasLease = true;
    this.hadLease = true;
    return change;
  }

  private loseLease(nowMs: number): LeadershipChange {
    this.hasLease = false;
    this.givesUpAtMs = nowMs + graceHeartbeats * this.options.heartbeatMs;
    return "lapsed";
  }
}

/** A disk may lose with the power what it wrote this recently, though it reported it as written. */
const durableAfterMs = 1000;

interface Acknowledgement {
  readonly id: ElectorateId;
  /** When the voter first reported this electorate. */
  readonly sinceMs: number;
  /** When the newest round was sent that the voter has answered. */
  askedAtMs: number;
}

/** Which electorate each voter has on disk, by its last answer. */
class ElectoratesOnDisk {
  private readonly byVoter = new Map<string, Acknowledgement>();

  update(
    voter: string,
    id: ElectorateId,
    { sentAtMs, nowMs }: { readonly sentAtMs: number; readonly nowMs: number },
  ): void {
    const known = this.byVoter.get(voter);
    // An answer that arrives late reports the past.
    if (known && sentAtMs < known.askedAtMs) return;
    if (known && isSameElectorate(known.id, id)) known.askedAtMs = sentAtMs;
    else this.byVoter.set(voter, { id, sinceMs: nowMs, askedAtMs: sentAtMs });
  }

  idAt(voter: string): ElectorateId | undefined {
    return this.byVoter.get(voter)?.id;
  }

  has(voter: string, id: ElectorateId): boolean {
    const known = this.byVoter.get(voter);
    return known !== undefined && isSameElectorate(known.id, id);
  }

  /**
   * Whether the voter reported this electorate, and did so again later. No crash in between has
   * lost it then.
   */
  isDurableAt(voter: string, id: ElectorateId): boolean {
    const known = this.byVoter.get(voter);
    return known !== undefined && this.has(voter, id) && isDurable(known.sinceMs, known.askedAtMs);
  }
}

function isDurable(sinceMs: number, nowMs: number): boolean {
  return nowMs - sinceMs >= durableAfterMs;
}

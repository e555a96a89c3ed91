import { type Electorate, type ElectorateId, declaredId } from "../../model/mesh/electorate";
import { isSameElectorate, isSameEra, majorityOf } from "../../model/mesh/electorate";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { ElectionEffect, Role } from "./effects";
import { LastHeartbeat } from "./last-heartbeat";
import { Leadership } from "./leadership";
import { MasterLiveness } from "./master-liveness";
import { type ElectionOptions, Timeouts } from "./options";
import { PersistentState, type PersistedVote } from "./persistent-state";

/**
 * The state of one voter, and the effects of the current call. `voting.ts` and `heartbeats.ts`
 * change it.
 */
export class ElectionState {
  readonly persistent: PersistentState;
  readonly timeouts: Timeouts;
  readonly lastHeartbeat: LastHeartbeat;
  readonly liveness: MasterLiveness;
  role: Exclude<Role, "observer" | "elected" | "master"> = "follower";
  /** The voters besides this one. */
  others: readonly string[] = [];
  timerAtMs: number;
  /** The voters that voted for this one in the current round, itself included. */
  votes = new Set<string>();
  /** The master that gossip names; voters unknown here may have elected it. */
  gossipedMaster: string | undefined;
  /** The leadership of the term that this voter has won, until it steps down. */
  leadership: Leadership | undefined;
  private effects: ElectionEffect[] = [];

  constructor(
    readonly options: ElectionOptions,
    vote: PersistedVote,
    random: () => number,
    nowMs: number,
  ) {
    const declared = { ...declaredId, voters: options.voters };
    this.persistent = new PersistentState(vote, declared, options.abstainsThrough ?? 0);
    this.timeouts = new Timeouts(options, random);
    this.lastHeartbeat = new LastHeartbeat(options.timeoutMinMs, nowMs);
    this.liveness = new MasterLiveness(options.timeoutMinMs, random);
    this.updateOthers();
    this.timerAtMs = nowMs + (this.others.length === 0 ? 0 : this.timeouts.electionMs());
  }

  get self(): string {
    return this.options.self;
  }

  get term(): number {
    return this.persistent.term;
  }

  get electorate(): Electorate {
    return this.persistent.electorate;
  }

  /** Whether this node is in the newest known electorate, which must be of the current era. */
  get isVoter(): boolean {
    const { electorate, term } = this;
    return electorate.voters.includes(this.self) && isSameEra(electorate, term);
  }

  /** The electorate as a field of a message, which leaves out the declared one. */
  get electorateField(): { readonly electorate?: ElectorateId } {
    const { term, version } = this.electorate;
    return isSameElectorate(this.electorate, declaredId) ? {} : { electorate: { term, version } };
  }

  get hasMajority(): boolean {
    return this.votes.size >= majorityOf(this.electorate.voters);
  }

  /** Whether this voter hears a master or is one. It refuses votes while this is true. */
  hearsMaster(nowMs: number): boolean {
    return this.leadership?.holdsLease === true || this.lastHeartbeat.forbidsVote(nowMs);
  }

  /**
   * A voter uses a new electorate at once, as in Raft. It is on disk before any message that
   * depends on it.
   */
  setElectorate(electorate: Electorate, nowMs: number): void {
    this.persistent.setElectorate(electorate);
    this.updateOthers();
    this.leadership?.setElectorate(electorate, nowMs);
    this.emit({ kind: "electorate", electorate });
  }

  /** Returns to what is on disk. */
  revert(): void {
    this.persistent.revert();
    this.updateOthers();
  }

  becomeLeader(nowMs: number): Leadership {
    this.role = "follower";
    this.leadership = new Leadership(this.term, this.electorate, this.options, nowMs);
    return this.leadership;
  }

  /** Moves to a higher term, as a follower. */
  enterTerm(term: number, nowMs: number, reason: string): void {
    if (term <= this.term) return;
    if (this.leadership) this.stepDown(reason, nowMs);
    const wasVoter = this.isVoter;
    this.persistent.enterTerm(term);
    this.becomeFollower();
    // A recovery has begun a new era without this voter.
    if (wasVoter && !isSameEra(this.electorate, term))
      this.emit({ kind: "electorate", electorate: this.electorate });
  }

  stepDown(reason: string, nowMs: number): void {
    if (this.leadership?.hasActed) this.emit({ kind: "deposed", term: this.term, reason });
    this.becomeFollower();
    this.timerAtMs = nowMs + this.timeouts.electionMs();
  }

  becomeFollower(): void {
    this.role = "follower";
    this.leadership = undefined;
    this.lastHeartbeat.forgetMaster();
    this.votes = new Set();
  }

  /** Lets the other voters become candidates first. */
  deferCandidacy(nowMs: number): void {
    this.timerAtMs = nowMs + this.options.timeoutMaxMs + this.timeouts.electionMs();
  }

  emit(...effects: readonly ElectionEffect[]): void {
    this.effects.push(...effects);
  }

  send(to: string, message: ElectionMessage): void {
    this.emit({ kind: "send", to, message });
  }

  sendToOthers(message: ElectionMessage): void {
    for (const other of this.others) this.send(other, message);
  }

  takeEffects(): ElectionEffect[] {
    const effects = this.effects;
    this.effects = [];
    return effects;
  }

  private updateOthers(): void {
    const { voters } = this.electorate;
    this.others = voters.filter((voter) => voter !== this.self);
  }
}

/**
 * The voters elect one master. This is Raft's election without a log: the only replicated entry is
 * the electorate, the set of voters itself. Sections refer to Diego Ongaro's thesis, "Consensus:
 * Bridging Theory and Practice" (2014).
 *
 * TERMS. Time is divided into terms, numbered upwards, and each has at most one master. Every
 * message carries its sender's term, and a voter that learns of a higher term becomes a follower in
 * it.
 *
 * STATES
 * - follower: hears a master's heartbeats. When its random election timeout passes without one, it
 *   becomes a pre-candidate.
 * - pre-candidate: asks whether the others would vote for it (9.6). A voter that is merely cut off
 *   stays here, and disturbs nobody when it returns. With a majority it becomes a candidate.
 * - candidate: enters the next term, votes for itself and asks for votes (3.4).
 * - elected: has the votes of a majority, but no lease. It sends heartbeats.
 * - master: holds a lease, and may act.
 * - observer: is not in the electorate. It never becomes a candidate, but answers a master, and a
 *   candidate whose newer electorate may include it.
 *
 * VOTES. A voter votes once in a term, and its vote is on disk before the reply leaves. It refuses
 * all votes for `timeoutMinMs` after a heartbeat (4.2.3), and after its own start, when it cannot
 * know what it heard before.
 *
 * LEASE (6.4.1). A majority that has answered a heartbeat will elect nobody for `timeoutMinMs`. The
 * master may act for `leaseMs`, which is shorter, counted from when the heartbeat was sent. So two
 * masters never act at once, whatever is delayed, as long as clocks run at nearly the same speed.
 *
 * MESSAGES. All may be lost, duplicated, delayed and reordered.
 * - `pre-vote`, `vote`: requests by a candidate, with their replies.
 * - `heartbeat`: has a round number. The reply names the round, and the electorate on the voter's
 *   disk.
 * - `stand-now`: leadership transfer (3.10). The master gives up its lease and asks one voter to
 *   become a candidate at once. The round in its `vote` releases the others from their promise to
 *   the master.
 *
 * ELECTORATE (4.1). The master adds or removes one voter at a time, so that old and new majorities
 * overlap. A new electorate travels in heartbeats, and each voter uses it as soon as it is on disk.
 * The next change waits until a majority has this one on disk, in the master's own term. A voter
 * refuses candidates with an older electorate, so removed voters cannot elect a master.
 *
 * `Election` has no clock, network or disk. Its methods take events and the time, and return
 * effects that the driver, `runtime/election-driver.ts`, carries out in order. `voting.ts` has the
 * pre-votes and votes, `heartbeats.ts` the lease and the electorate.
 */
import {
  type Electorate,
  type ElectorateId,
  declaredId,
  isNewer,
} from "../../model/mesh/electorate";
import { nextEraAfter } from "../../model/mesh/electorate";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { ElectionEffect, Role } from "./effects";
import { answerHeartbeat, countHeartbeatReply, informFormerVoter } from "./heartbeats";
import { propose, sendHeartbeats, updateLease } from "./heartbeats";
import { defaultElection, type ElectionOptions } from "./options";
import type { PersistedVote } from "./persistent-state";
import { ElectionState } from "./state";
import { answerPreVote, answerStandNow, answerVote, countPreVote, countVote } from "./voting";
import { startPreVote } from "./voting";

export type { ElectionEffect } from "./effects";
export { type PersistedVote, parsePersistedVote } from "./persistent-state";
export { defaultElection, type ElectionOptions };

/** One voter. Nodes that are not voters run one too, as they may become voters. */
export class Election {
  private readonly state: ElectionState;
  private lastDeposed: readonly ElectionEffect[] = [];

  /** `vote`: as last persisted. `random` is uniform in [0, 1). */
  constructor(options: ElectionOptions, vote: PersistedVote, random: () => number, nowMs: number) {
    this.state = new ElectionState(options, vote, random, nowMs);
  }

  get role(): Role {
    const { leadership, isVoter, role } = this.state;
    if (leadership) return leadership.holdsLease ? "master" : "elected";
    return isVoter ? role : "observer";
  }

  get term(): number {
    return this.state.term;
  }

  /** The master that this voter follows, which may be itself. */
  get master(): string | undefined {
    const { leadership, self, lastHeartbeat } = this.state;
    return leadership?.holdsLease ? self : lastHeartbeat.master;
  }

  /** The newest electorate that this voter knows. It counts majorities by it. */
  get electorate(): Electorate {
    return this.state.electorate;
  }

  /** For the master: whether a majority has an electorate of this term on disk. */
  isCommitted(nowMs: number): boolean {
    return this.state.leadership?.isCommitted(nowMs) === true;
  }

  /** For the master: which electorate a voter has on disk, by its last answer. */
  acknowledged(voter: string): ElectorateId | undefined {
    return this.state.leadership?.electorateOf(voter);
  }

  /**
   * Whether this voter is the master and its lease holds. Check it before every act of a master.
   */
  mayAct(nowMs: number): boolean {
    return this.state.leadership?.mayAct(nowMs) === true;
  }

  receive(from: string, message: ElectionMessage, nowMs: number): ElectionEffect[] {
    const { state } = this;
    this.begin(nowMs);
    if (message.kind === "heartbeat-reply") state.liveness.answered(from, message);
    if (this.accepts(from, message)) this.handle(from, message, nowMs);
    else if (message.kind === "pre-vote" || message.kind === "vote") informFormerVoter(state, from);
    return this.finish();
  }

  tick(nowMs: number): ElectionEffect[] {
    const { state } = this;
    this.begin(nowMs);
    if (state.timerAtMs <= nowMs) {
      if (state.leadership) sendHeartbeats(state, state.leadership, nowMs);
      else if (state.isVoter) startPreVote(state, nowMs);
    }
    return this.finish();
  }

  /** When `tick` must be called next; Infinity for an observer. */
  deadlineMs(): number {
    const { leadership, isVoter, timerAtMs } = this.state;
    if (!leadership) return isVoter ? timerAtMs : Infinity;
    return Math.min(leadership.hasAudience ? timerAtMs : Infinity, leadership.deadlineMs());
  }

  /**
   * The vote in the last list of effects is not on disk, and nothing after it was done. Returns to
   * the state on disk. `deposed` needs no disk, so it is emitted again.
   */
  persistFailed(nowMs: number): readonly ElectionEffect[] {
    const { state } = this;
    const { term } = state;
    const hasActed = state.leadership?.hasActed === true;
    state.revert();
    // A master could not write its electorate. If a candidate could not write its vote, it has not
    // won.
    if (hasActed && state.term === term) state.stepDown("its disk cannot be written", nowMs);
    state.becomeFollower();
    state.deferCandidacy(nowMs);
    return [...this.lastDeposed, ...state.takeEffects()];
  }

  /** Ends this voter's leadership, and lets the others become candidates first. */
  stepDown(nowMs: number, reason: string): ElectionEffect[] {
    const { state } = this;
    state.persistent.markDurable();
    if (state.leadership) {
      state.stepDown(reason, nowMs);
      state.deferCandidacy(nowMs);
    }
    return this.finish();
  }

  /**
   * Transfers leadership to another voter. The master gets `lapsed` at once, then `deposed` when
   * the other becomes a candidate, or `resumed` if it does not in time. Does nothing without
   * leadership.
   */
  transfer(to: string, nowMs: number): ElectionEffect[] {
    const { state } = this;
    this.begin(nowMs);
    if (state.leadership?.holdsLease && state.others.includes(to)) {
      state.leadership.transferTo(to, nowMs);
      state.emit({ kind: "lapsed", term: state.term });
      sendHeartbeats(state, state.leadership, nowMs);
    }
    return this.finish();
  }

  /**
   * For the master: takes one step towards these voters, which are one more or one fewer than now,
   * or the same. `waits` says what must happen before the next call; undefined: the voters are
   * committed.
   * @throws Error for any other set, for more than 7 voters, and for one without this voter.
   */
  propose(
    voters: readonly string[],
    nowMs: number,
  ): { readonly effects: ElectionEffect[]; readonly waits: string | undefined } {
    this.begin(nowMs);
    const waits = propose(this.state, voters, nowMs);
    return { effects: this.finish(), waits };
  }

  /**
   * For the master: sends heartbeats to a future voter, so that its answers count from the start.
   */
  prepare(learner: string | undefined): void {
    const { leadership, electorate } = this.state;
    const isNew = learner !== undefined && !electorate.voters.includes(learner);
    if (leadership) leadership.learner = isNew ? learner : undefined;
  }

  /**
   * An operator replaces the voters, because a majority of them is lost for good. This begins a new
   * era of terms, in which the lost voters elect nobody. It is enough to tell one voter: the others
   * vote for it, and learn the electorate from it. `version` is random, so that two operators who
   * name different voters do not create the same electorate.
   * @throws Error if this node would not be a voter.
   */
  recover(voters: readonly string[], version: number, nowMs: number): ElectionEffect[] {
    const { state } = this;
    state.persistent.markDurable();
    if (!voters.includes(state.self))
      throw new Error(`${state.self} would not be a voter: recover on a node that will be one`);
    const term = nextEraAfter(state.persistent.nextTerm);
    state.enterTerm(term, nowMs, "an operator names other voters");
    state.setElectorate({ term, version, voters }, nowMs);
    state.timerAtMs = nowMs;
    return this.finish();
  }

  /**
   * Gossip or the store knows of this term, and perhaps its master: this voter's term does not stay
   * below.
   */
  observeTerm(term: number, nowMs: number, master?: string): ElectionEffect[] {
    const { state } = this;
    state.persistent.markDurable();
    if (!state.isVoter) return [];
    state.gossipedMaster = master ?? state.gossipedMaster;
    state.enterTerm(term, nowMs, `term ${term} has begun elsewhere`);
    state.persistent.abstain(term);
    return this.finish();
  }

  private begin(nowMs: number): void {
    this.state.persistent.markDurable();
    updateLease(this.state, nowMs);
  }

  private finish(): ElectionEffect[] {
    const effects = this.state.takeEffects();
    this.lastDeposed = effects.filter(({ kind }) => kind === "deposed");
    const vote = this.state.persistent.unsaved;
    return vote ? [{ kind: "persist", vote }, ...effects] : effects;
  }

  /**
   * Messages count from voters, from the learner, and from candidates with a newer electorate. A
   * heartbeat counts from anybody: voters that are not known here may have elected its sender.
   */
  private accepts(from: string, message: ElectionMessage): boolean {
    const { others, leadership, electorate, self } = this.state;
    if (from === self) return false;
    if (message.kind === "heartbeat" || others.includes(from)) return true;
    if (message.kind === "heartbeat-reply") return leadership?.learner === from;
    if (message.kind !== "pre-vote" && message.kind !== "vote") return false;
    return isNewer(message.electorate ?? declaredId, electorate);
  }

  private handle(from: string, message: ElectionMessage, nowMs: number): void {
    const { state } = this;
    const { kind } = message;
    if (kind === "pre-vote") answerPreVote(state, from, message, nowMs);
    else if (kind === "pre-vote-reply") countPreVote(state, from, message, nowMs);
    else if (kind === "vote") answerVote(state, from, message, nowMs);
    else if (kind === "vote-reply") countVote(state, from, message, nowMs);
    else if (kind === "heartbeat") answerHeartbeat(state, from, message, nowMs);
    else if (kind === "heartbeat-reply") countHeartbeatReply(state, from, message, nowMs);
    else answerStandNow(state, from, message, nowMs);
  }
}

/**
 * Heartbeats and what depends on them: the lease and changes of the electorate (thesis 4.1, 6.4.1).
 */
import { type ElectorateClaim, areSameVoters, declaredId } from "../../model/mesh/electorate";
import {
  electorateName,
  isNewer,
  isOneStep,
  isSameElectorate,
  maxVoters,
} from "../../model/mesh/electorate";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { Leadership } from "./leadership";
import { questionTerm } from "./master-liveness";
import type { ElectionState } from "./state";

type Heartbeat = Extract<ElectionMessage, { kind: "heartbeat" }>;
type Reply = Extract<ElectionMessage, { kind: "heartbeat-reply" }>;

export function sendHeartbeats(state: ElectionState, leadership: Leadership, nowMs: number): void {
  state.timerAtMs = nowMs + state.options.heartbeatMs;
  state.emit(...leadership.heartbeats(nowMs));
}

export function answerHeartbeat(
  state: ElectionState,
  from: string,
  heartbeat: Heartbeat,
  nowMs: number,
): void {
  const { term, round, electorate } = heartbeat;
  // Only a master answers the question whether it is one.
  if (term === questionTerm && !state.leadership) return;
  state.enterTerm(term, nowMs, `'${from}' is the master of term ${term}`);
  // A term has one master, so a master of the same term ignores the heartbeat.
  if (term === state.term && !state.leadership) {
    adoptElectorate(state, electorate, nowMs);
    const { counts, ask } = state.liveness.judge(from, heartbeat, nowMs);
    if (ask) state.send(from, ask);
    if (!counts) return;
    follow(state, from, round, nowMs);
  }
  // A former voter may have reached a higher term by asking other former voters. It may still learn
  // that it is none, which only makes it silent.
  else if (electorate?.voters?.includes(state.self) === false)
    adoptElectorate(state, electorate, nowMs);
  state.send(from, { kind: "heartbeat-reply", term: state.term, round, ...state.electorateField });
}

export function countHeartbeatReply(
  state: ElectionState,
  from: string,
  reply: Reply,
  nowMs: number,
): void {
  state.enterTerm(reply.term, nowMs, `voter '${from}' is in term ${reply.term}`);
  const { leadership } = state;
  if (!leadership || reply.term !== state.term) return;
  const has = reply.electorate ?? declaredId;
  leadership.answered(from, reply.round, has, nowMs);
  updateLease(state, nowMs);
  // A former master proposed that electorate and no majority has it. The voter would elect none of
  // the others until it gets an electorate of this term.
  if (leadership.holdsLease && isNewer(has, state.electorate)) renewElectorate(state, nowMs);
}

/** Runs first in each call, as this process may have slept until after the end of its lease. */
export function updateLease(state: ElectionState, nowMs: number): void {
  const change = state.leadership?.update(nowMs) ?? "none";
  if (change === "lost") state.stepDown("no majority of the voters answers", nowMs);
  else if (change !== "none") state.emit({ kind: change, term: state.term });
  if (change === "lapsed") state.timerAtMs = nowMs;
}

/**
 * A former voter that asks for votes does not know that it was removed. The master's heartbeat says
 * so.
 */
export function informFormerVoter(state: ElectionState, name: string): void {
  const { leadership, electorate } = state;
  if (!leadership?.holdsLease || !leadership.isAcknowledged) return;
  if (!isSameElectorate(electorate, declaredId)) state.emit(leadership.heartbeatTo(name));
}

/**
 * Takes one step towards `voters`, which differ from the present ones by one name or by none.
 * Returns what the step waits for; undefined if these are the voters and the electorate is
 * committed.
 *
 * INVARIANT (Ongaro's correction of single-server changes): the voters change only after an
 * electorate of the master's own term is committed. Otherwise two masters could change the same
 * electorate in different ways, and the majorities of the results might not overlap.
 */
export function propose(
  state: ElectionState,
  voters: readonly string[],
  nowMs: number,
): string | undefined {
  const { leadership, electorate } = state;
  if (!leadership?.holdsLease) return "this agent is not the acting master";
  if (electorate.term !== state.term) renewElectorate(state, nowMs);
  if (!leadership.isCommitted(nowMs))
    return `a majority has yet to keep electorate ${electorateName(state.electorate)} on disk for a second`;
  if (areSameVoters(electorate.voters, voters)) return undefined;
  checkChange(state, voters);
  if (!leadership.wouldHoldLease(voters, nowMs))
    return `no majority of ${[...voters].sort().join(", ")} answers the master's heartbeats`;
  proposeElectorate(state, voters, nowMs);
  return `electorate ${electorateName(state.electorate)} is proposed`;
}

/** Proposes the same voters in this master's own term. */
function renewElectorate(state: ElectionState, nowMs: number): void {
  if (state.electorate.term !== state.term)
    proposeElectorate(state, state.electorate.voters, nowMs);
}

function proposeElectorate(state: ElectionState, voters: readonly string[], nowMs: number): void {
  const { term, electorate } = state;
  state.setElectorate({ term, version: electorate.version + 1, voters }, nowMs);
}

/** @throws Error for a change that `master/operations` must not ask for. */
function checkChange({ electorate, self }: ElectionState, voters: readonly string[]): void {
  if (!isOneStep(electorate.voters, voters))
    throw new Error(
      `the voters ${electorate.voters.join()} can change by one at a time, not to ${voters.join()}`,
    );
  if (voters.length > maxVoters)
    throw new Error(`${voters.length} voters: there can be ${maxVoters} at most`);
  if (!voters.includes(self))
    throw new Error(`the master ${self} cannot remove itself: it must transfer leadership first`);
}

function adoptElectorate(
  state: ElectionState,
  claim: ElectorateClaim | undefined,
  nowMs: number,
): void {
  if (!claim?.voters || claim.term > state.term || !isNewer(claim, state.electorate)) return;
  const { term, version, voters } = claim;
  state.setElectorate({ term, version, voters }, nowMs);
}

function follow(state: ElectionState, master: string, round: number, nowMs: number): void {
  state.role = "follower";
  state.timerAtMs = nowMs + state.timeouts.electionMs();
  if (state.lastHeartbeat.accept(master, round, nowMs))
    state.emit({ kind: "follow", term: state.term, master });
}

/** How the voters elect a master: pre-vote, vote and transfer (thesis 3.4, 3.10, 4.2.3, 9.6). */
import { type ElectorateId, declaredId, isNewer } from "../../model/mesh/electorate";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import { sendHeartbeats, updateLease } from "./heartbeats";
import type { ElectionState } from "./state";

type Request = Extract<ElectionMessage, { kind: "pre-vote" | "vote" }>;
type Reply = Extract<ElectionMessage, { granted: boolean }>;
type StandNow = Extract<ElectionMessage, { kind: "stand-now" }>;

/**
 * How many terms one answer may move a joining voter ahead. It is so few that `runtime/vote-file.ts`
 * has always made its reservation long before a vote in these terms.
 */
const maxTermStep = 8;

/** Asks whether an election could be won. That disturbs nobody, and changes no term. */
export function startPreVote(state: ElectionState, nowMs: number): void {
  state.role = "pre-candidate";
  state.lastHeartbeat.forgetMaster();
  state.votes = new Set([state.self]);
  state.timerAtMs = nowMs + state.timeouts.retryMs();
  const { nextTerm } = state.persistent;
  const request = { kind: "pre-vote", term: nextTerm, ...state.electorateField } as const;
  state.sendToOthers(request);
  // All voters known here may have been replaced while this one was unavailable. The master tells
  // it so.
  const { gossipedMaster, others, self } = state;
  if (gossipedMaster !== undefined && gossipedMaster !== self && !others.includes(gossipedMaster))
    state.send(gossipedMaster, request);
  if (state.hasMajority) startElection(state, nowMs);
}

export function answerPreVote(
  state: ElectionState,
  from: string,
  { term, electorate }: Request,
  nowMs: number,
): void {
  const { persistent } = state;
  const isWilling = !state.hearsMaster(nowMs) && hasNewestElectorate(state, electorate);
  const granted = isWilling && persistent.mayVote(from, term);
  // The candidate counts on this voter, which must abstain from that term and does not know yet
  // that it is a voter. So it names a higher term.
  const isNeeded = isWilling && !granted && isNewer(electorate ?? declaredId, state.electorate);
  const wanted = isNeeded ? Math.min(persistent.nextTerm - 1, term + maxTermStep) : state.term;
  const known = Math.max(wanted, state.term);
  state.send(from, { kind: "pre-vote-reply", term: granted ? term : known, granted });
}

export function countPreVote(
  state: ElectionState,
  from: string,
  reply: Reply,
  nowMs: number,
): void {
  if (state.role !== "pre-candidate") return;
  if (!reply.granted) {
    state.enterTerm(reply.term, nowMs, `voter '${from}' is in term ${reply.term}`);
    return;
  }
  if (reply.term !== state.persistent.nextTerm) return;
  state.votes.add(from);
  if (state.hasMajority) startElection(state, nowMs);
}

/** The master transfers leadership to this voter, which needs no pre-vote. */
export function answerStandNow(
  state: ElectionState,
  from: string,
  { term, round }: StandNow,
  nowMs: number,
): void {
  const { lastHeartbeat } = state;
  if (!state.isVoter || term !== state.term) return;
  if (from !== lastHeartbeat.master || !lastHeartbeat.isReleasedBy(round)) return;
  lastHeartbeat.forgetMaster();
  startElection(state, nowMs, round);
}

export function answerVote(
  state: ElectionState,
  from: string,
  request: Extract<Request, { kind: "vote" }>,
  nowMs: number,
): void {
  const { term, transferRound, electorate } = request;
  const isReleased = term === state.term + 1 && state.lastHeartbeat.isReleasedBy(transferRound);
  // While a master is heard even the term is ignored, or a voter that is cut off could depose it.
  if (isReleased || !state.hearsMaster(nowMs)) {
    state.enterTerm(term, nowMs, `voter '${from}' is a candidate in term ${term}`);
    if (hasNewestElectorate(state, electorate) && state.persistent.mayVote(from, term)) {
      state.becomeFollower();
      state.persistent.vote(from, term);
      state.timerAtMs = nowMs + state.timeouts.electionMs();
      state.send(from, { kind: "vote-reply", term, granted: true });
      return;
    }
  }
  state.send(from, { kind: "vote-reply", term: state.term, granted: false });
}

export function countVote(state: ElectionState, from: string, reply: Reply, nowMs: number): void {
  state.enterTerm(reply.term, nowMs, `voter '${from}' is in term ${reply.term}`);
  if (state.role !== "candidate" || reply.term !== state.term || !reply.granted) return;
  state.votes.add(from);
  if (state.hasMajority) becomeLeader(state, nowMs);
}

function startElection(state: ElectionState, nowMs: number, transferRound?: number): void {
  const { persistent, self } = state;
  state.role = "candidate";
  persistent.vote(self, persistent.nextTerm);
  state.votes = new Set([self]);
  state.timerAtMs = nowMs + state.timeouts.retryMs();
  const { term } = persistent;
  state.sendToOthers({ kind: "vote", term, transferRound, ...state.electorateField });
  if (state.hasMajority) becomeLeader(state, nowMs);
}

function becomeLeader(state: ElectionState, nowMs: number): void {
  sendHeartbeats(state, state.becomeLeader(nowMs), nowMs);
  updateLease(state, nowMs);
}

/**
 * INVARIANT: a voter refuses a candidate whose electorate is older than its own. A majority of each
 * electorate has the next one on disk before the one after that is proposed, so voters that were
 * replaced elect nobody.
 */
function hasNewestElectorate(state: ElectionState, electorate: ElectorateId | undefined): boolean {
  return !isNewer(state.electorate, electorate ?? declaredId);
}

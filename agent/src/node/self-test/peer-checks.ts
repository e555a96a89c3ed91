/**
 * A node cannot see its own ports from outside, so it asks peers to connect to them. Their answers
 * also carry their clocks.
 */
import type { MemberRecord } from "../../model/mesh/member";
import { type NodeCheckResult, clockAheadMs, isFailure } from "../../model/node/self-test";
import { clockGap, clockRemedy } from "../../contract/text/clock";
import { type Clock, sleep } from "../../ports/clock";
import type { TcpTarget, TestedNetwork } from "../../ports/self-test";

/** The number of peers that a node asks about a failure. A healthy node asks one at a time, in turn. */
export const witnesses = 3;
const quietMs = 25_000;
/** By then the mesh suspects a peer that has died, and a restarted agent listens again. */
const confirmAfterMs = 10_000;
/** From here on, schedules and the signatures of S3 requests go visibly wrong. */
const clockErrorMs = 60_000;

export interface PeerWorld {
  readonly clock: Clock;
  readonly network: TestedNetwork;
  /** The other nodes that are alive and can call back. */
  readonly peers: () => readonly MemberRecord[];
}

interface Answer {
  readonly peer: MemberRecord;
  /** This node cannot connect to the peer's API. */
  readonly isUnreached: boolean;
  readonly closed: readonly number[];
  /** undefined: the peer did not answer. */
  readonly aheadMs?: number;
}

export function apiOf({ host, mesh, apiPort }: MemberRecord): TcpTarget {
  return { address: host ?? mesh.address, port: apiPort };
}

/**
 * The other members, beginning with the node's successor. Otherwise all nodes would ask the same three.
 * @param members in the order of their names
 */
export function peersOf(node: string, members: readonly MemberRecord[]): MemberRecord[] {
  return [
    ...members.filter(({ name }) => name > node),
    ...members.filter(({ name }) => name < node),
  ];
}

export class PeerChecks {
  results: readonly NodeCheckResult[] = [];
  private turn = 0;
  private dueMs = -Infinity;

  constructor(
    private readonly world: PeerWorld,
    private readonly own: { readonly address: string; readonly ports: readonly number[] },
  ) {}

  async check({ always }: { readonly always: boolean }): Promise<void> {
    const { clock } = this.world;
    const startMs = clock.nowMs();
    if (!always && startMs < this.dueMs) return;
    const known = this.results.filter(isFailure).map(({ check }) => check);
    let answers = await this.ask(always || known.length > 0 ? witnesses : 1);
    if (judge(answers).some((one) => isFailure(one) && !known.includes(one.check))) {
      await sleep(clock, confirmAfterMs);
      const first = answers;
      answers = (await this.ask(witnesses)).map((one) => confirmed(one, first));
    }
    this.results = judge(answers);
    if (this.results.some(isFailure)) return;
    this.turn += 1;
    this.dueMs = startMs + quietMs;
  }

  private async ask(count: number): Promise<Answer[]> {
    const all = this.world.peers();
    const first = this.turn % Math.max(1, all.length);
    const asked = [...all.slice(first), ...all.slice(0, first)].slice(0, count);
    const answers = await Promise.all(asked.map((peer) => this.askOne(peer)));
    const alive = new Set(this.world.peers().map(({ name }) => name));
    return answers.filter(({ peer }) => alive.has(peer.name));
  }

  private async askOne(peer: MemberRecord): Promise<Answer> {
    const { clock, network } = this.world;
    const { address, ports } = this.own;
    const askedMs = clock.wallMs();
    const answer = await network.askCallBack(apiOf(peer), ports).catch(() => undefined);
    // The kernel accepts a connection even for an agent that is too busy to answer.
    if (!answer)
      return { peer, closed: [], isUnreached: (await network.connect(apiOf(peer))) !== undefined };
    const aheadMs = clockAheadMs(askedMs, answer.wallMs, clock.wallMs());
    // No firewall is to blame for a port on which nobody listens, such as that of a Consul that is down.
    const here = await Promise.all(answer.closed.map((port) => network.connect({ address, port })));
    const closed = answer.closed.filter((_, index) => here[index] !== "ECONNREFUSED");
    return { peer, closed, aheadMs, isUnreached: false };
  }
}

function confirmed(answer: Answer, first: readonly Answer[]): Answer {
  const wasUnreached = first.some((one) => one.isUnreached && one.peer.name === answer.peer.name);
  return {
    ...answer,
    isUnreached: answer.isUnreached && wasUnreached,
    closed: answer.closed.filter((port) => first.some(({ closed }) => closed.includes(port))),
  };
}

function judge(answers: readonly Answer[]): NodeCheckResult[] {
  const heard = answers.filter(({ aheadMs }) => aheadMs !== undefined);
  return [
    { check: "peers", ...judgePorts(answers, heard) },
    { check: "clock", ...judgeClock(heard) },
  ];
}

type Verdict = Omit<NodeCheckResult, "check">;

const alone: Verdict = { status: "skipped", message: "no other node answers" };

function judgePorts(answers: readonly Answer[], heard: readonly Answer[]): Verdict {
  const shutOut = heard.filter(({ closed }) => closed.length > 0);
  const ports = [...new Set(shutOut.flatMap(({ closed }) => closed))].join(", ");
  const faults = [
    ...(ports === "" ? [] : [`${namesOf(shutOut)} cannot connect to its TCP port ${ports}`]),
    ...answers
      .filter(({ isUnreached }) => isUnreached)
      .map(({ peer }) => `it cannot connect to TCP port ${peer.apiPort} of ${peer.name}`),
  ];
  if (faults.length > 0)
    return {
      status: "error",
      message: `${faults.join(", and ")}: allow all traffic between the nodes, in the machines' firewalls and in your provider's`,
    };
  if (heard.length === 0) return alone;
  return { status: "ok", message: `${namesOf(heard)} connected to its ports` };
}

/** One wrong clock among three is a problem of that node alone. */
function judgeClock(heard: readonly Answer[]): Verdict {
  if (heard.length === 0) return alone;
  const differing = heard.filter(({ aheadMs }) => aheadMs !== 0);
  const agreeing = heard.filter(({ aheadMs }) => aheadMs === 0);
  if (agreeing.length >= differing.length)
    return { status: "ok", message: `its clock agrees with ${namesOf(agreeing)}` };
  const aheadMs = differing[0]?.aheadMs ?? 0;
  return {
    status: Math.abs(aheadMs) >= clockErrorMs ? "error" : "warning",
    message: `its clock is ${clockGap(aheadMs)} that of ${namesOf(differing)}: ${clockRemedy}`,
  };
}

function namesOf(answers: readonly Answer[]): string {
  return answers
    .map(({ peer }) => peer.name)
    .sort()
    .join(", ");
}

import type { ElectionMessage } from "../../model/mesh/mesh-message";

/**
 * A heartbeat with term 0, which nobody ever wins, asks its receiver whether it is master. A master
 * answers it like any other heartbeat, so every version does.
 */
export const questionTerm = 0;
/** A question is a random round below this, the largest number in a packet. */
const maxQuestion = 2 ** 48;

interface Master {
  readonly name: string;
  readonly term: number;
  /** The newest round that arrived. */
  round: number;
  atMs: number;
  /** Undefined once the master has proved that it is alive. */
  doubt: Doubt | undefined;
}

interface Doubt {
  readonly sinceMs: number;
  /** Random and asked for the first time: no recorded answer fits. */
  readonly question: number;
}

interface Verdict {
  /** False: the heartbeat does not count and must not be answered. */
  readonly counts: boolean;
  /** A question for the sender. */
  readonly ask?: ElectionMessage;
}

/**
 * Whether a master whose heartbeats arrive is alive. Someone who recorded the heartbeats of a dead
 * master could replay them to a voter that restarted since, and so prevent an election for ever. A
 * voter therefore accepts the heartbeats of a new master for `patienceMs`, and asks the master
 * meanwhile. A master that answers is trusted until it is silent for `patienceMs`.
 */
export class MasterLiveness {
  private master: Master | undefined;

  constructor(
    private readonly patienceMs: number,
    private readonly random: () => number,
  ) {}

  judge(
    name: string,
    heartbeat: { readonly term: number; readonly round: number },
    nowMs: number,
  ): Verdict {
    const { term, round } = heartbeat;
    const known = this.master;
    if (known?.name !== name || known.term !== term) {
      this.master = { name, term, round, atMs: nowMs, doubt: this.doubtFrom(nowMs) };
      return { counts: true };
    }
    if (round <= known.round) return { counts: false };
    if (!known.doubt && nowMs - known.atMs >= this.patienceMs) known.doubt = this.doubtFrom(nowMs);
    known.round = round;
    known.atMs = nowMs;
    if (!known.doubt) return { counts: true };
    const ask = { kind: "heartbeat", term: questionTerm, round: known.doubt.question } as const;
    return { counts: nowMs - known.doubt.sinceMs < this.patienceMs, ask };
  }

  answered(name: string, reply: { readonly term: number; readonly round: number }): void {
    const { master } = this;
    if (master?.name !== name || master.term !== reply.term) return;
    if (master.doubt?.question === reply.round) master.doubt = undefined;
  }

  private doubtFrom(sinceMs: number): Doubt {
    return { sinceMs, question: Math.floor(this.random() * maxQuestion) };
  }
}

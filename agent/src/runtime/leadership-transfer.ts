import type { MemberStatus } from "../model/mesh/member";
import type { Clock, Timer } from "../ports/clock";
import { ControlError } from "../ports/control";

/** Longer than an election takes: without a new master by then the transfer has failed. */
const timeoutMs = 5000;
/**
 * The pause before a second try. A voter cannot vote right after its start (see `vote-file.ts`), and
 * must hear a heartbeat again after the first try.
 */
const retryAfterMs = 300;

export interface ElectedMaster {
  readonly term: number;
  readonly name: string;
}

interface Pending {
  readonly to: string;
  readonly timer: Timer;
  readonly transfer: () => void;
  /** Set once the first try has failed. */
  retry?: Timer;
  readonly settle: (outcome: ElectedMaster | Error) => void;
}

/** A planned transfer of leadership, one at a time: waits until the outcome is known. */
export class LeadershipTransfer {
  private pending: Pending | undefined;

  constructor(private readonly clock: Clock) {}

  /**
   * Resolves when `to` is the master. Throws ControlError `conflict` if it does not become master.
   */
  begin(to: string, transfer: () => void): Promise<ElectedMaster> {
    if (this.pending)
      return Promise.reject(
        refusal(`leadership is already being transferred to ${this.pending.to}`),
      );
    return new Promise((resolve, reject) => {
      const settle = (outcome: ElectedMaster | Error): void => {
        this.pending?.timer.cancel();
        this.pending?.retry?.cancel();
        this.pending = undefined;
        if (outcome instanceof Error) reject(outcome);
        else resolve(outcome);
      };
      const late = `no master was elected within ${timeoutMs / 1000} s after the transfer to ${to} began`;
      const timer = this.clock.after(timeoutMs, () => settle(refusal(late)));
      this.pending = { to, timer, transfer, settle };
      transfer();
    });
  }

  /** Another agent is the master. */
  masterElected(master: ElectedMaster): void {
    const { pending } = this;
    if (!pending) return;
    const { name, term } = master;
    if (name === pending.to) pending.settle(master);
    else pending.settle(refusal(`${name} was elected in term ${term}, not ${pending.to}`));
  }

  /** A member that is gone will not become master. */
  memberChanged(name: string, status: MemberStatus): void {
    if (name === this.pending?.to && (status === "left" || status === "dead"))
      this.pending.settle(refusal(`${name} is ${status} and cannot become the master`));
  }

  /** This agent is the acting master again. */
  resumed(): void {
    const { pending } = this;
    if (!pending) return;
    if (pending.retry) pending.settle(noCandidate(pending.to));
    else pending.retry = this.clock.after(retryAfterMs, pending.transfer);
  }
}

function noCandidate(name: string): ControlError {
  return refusal(
    `${name} did not stand for election in time: this agent stays the master. Check the load, disk and log of ${name}, or choose another voter`,
  );
}

function refusal(message: string): ControlError {
  return new ControlError("conflict", message);
}

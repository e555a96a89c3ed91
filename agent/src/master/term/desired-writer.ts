import { backOffMs } from "../../model/back-off";
import type { DesiredChange, DesiredState } from "../../model/desired-state";
import { applyChange } from "../../model/desired-state";
import type { Member } from "../../model/mesh/member";
import { Semaphore } from "../../model/semaphore";
import { recall } from "../../model/stored/state";
import { isSameAdmission } from "../../model/node/node-info";
import type { Clock, Timer } from "../../ports/clock";
import { ControlError, RecordsForbidden } from "../../ports/control";
import type { StoreFigures } from "../../ports/control/figures";
import type { Records } from "../../ports/framework";
import type { Log } from "../../ports/log";
import type { CommitResult, Store } from "../../ports/store";
import { RestoringClaim } from "./restoring-claim";
import { refuseForOlder, refuseUnread } from "./unread-values";

/** The most writes that may wait. More are refused. */
const queueLimit = 256;
/** For each framework. Consul resets the connections of a client beyond 200. */
const recordCallsAtOnce = 12;
/** After this time a write counts as unanswered. Reading the store again shows what was written. */
const answerMs = 10_000;
const retries = { firstMs: 200, maxMs: 5000 };
/**
 * The store of a new cluster has neither a leader nor this agent's token for a while. Early writes
 * wait for it, for less time than clients do.
 */
const beginningMs = 4000;

type NotWritten = Exclude<CommitResult, { kind: "committed" }>;

export interface WriterEvents {
  /** Precedes `loaded`. Writes wait for it. */
  readAhead?(state: DesiredState): Promise<void>;
  /** The complete state of the store. Called after the first claim and after each outage. */
  loaded(state: DesiredState): void;
  committed(state: DesiredState, changes: readonly DesiredChange[]): void;
  /** The store has become unavailable. */
  unavailable(reason: string): void;
  fenced(term: number): void;
  /** The store has returned to an earlier content, so what the term has read is outdated. */
  setBack(): void;
}

/**
 * One term's access to the store. It claims the store, again after every outage, and writes one
 * change after the other under the term's fence. While the store is unavailable, all writes are
 * refused with the reason.
 */
export class DesiredWriter {
  private read = false;
  private hold: "first-claim" | "away" | "held" | "over" = "first-claim";
  private beginsUntilMs = -Infinity;
  private reason = "";
  private state: DesiredState;
  private readonly waiting: (() => void)[] = [];
  private queued = 0;
  private written = 0;
  private failed = 0;
  private last: Promise<unknown> = Promise.resolve();
  private retry: Timer | undefined;
  /** Made once, because each agent that attaches makes some framework ask. */
  private readonly reading = new ControlError(
    "recovering",
    "the master has just changed and is still reading the store: ask again in a moment",
  );
  private readonly claims: RestoringClaim;

  constructor(
    private readonly world: {
      readonly clock: Clock;
      readonly store: Store;
      readonly log: Log;
      members(): readonly Member[];
    },
    private readonly term: number,
    lastDesired: DesiredState,
    private readonly events: WriterEvents,
  ) {
    this.state = lastDesired;
    this.claims = new RestoringClaim(world.store, term, () => events.setBack());
  }

  get desired(): DesiredState {
    return this.state;
  }

  /** Whether the store has answered the last request. */
  get isHeld(): boolean {
    return this.hold === "held";
  }

  figures(): StoreFigures {
    const { queued: waiting, written, failed } = this;
    return { waiting, written, failed };
  }

  start(): void {
    if (Object.keys(this.state.nodes).length === 0)
      this.beginsUntilMs = this.world.clock.nowMs() + beginningMs;
    void this.claim(0);
  }

  stop(reason: string): void {
    if (this.hold === "over") return;
    this.hold = "over";
    this.reason = reason;
    this.retry?.cancel();
    this.wake();
  }

  /**
   * Resolves when `desired` comes from the store. Waits for the first claim's result, and a little
   * longer if the cluster is new.
   */
  async settled(): Promise<void> {
    while (this.isBeginning())
      await new Promise<void>((resolve) => void this.waiting.push(resolve));
    if (this.hold === "over") throw new ControlError("deposed", deposedMessage(this.reason));
    this.claimNow();
    if (this.hold !== "held") throw new ControlError("store-unavailable", awayMessage(this.reason));
  }

  /** Somebody wants to write, so the store is asked at once whether it is back. */
  private claimNow(): void {
    if (this.hold !== "away" || !this.retry) return;
    this.retry.cancel();
    this.retry = undefined;
    void this.claim(0);
  }

  private isBeginning(): boolean {
    if (this.hold !== "away") return this.hold === "first-claim";
    return !this.read && this.world.clock.nowMs() < this.beginsUntilMs;
  }

  /** Why `desired` may be old: the store has not been read in this term. */
  unread(): ControlError | undefined {
    if (this.read) return undefined;
    if (this.hold === "first-claim") return this.reading;
    return new ControlError("store-unavailable", awayMessage(this.reason, "read"));
  }

  async commit(changes: readonly DesiredChange[]): Promise<void> {
    if (this.queued >= queueLimit)
      throw new ControlError(
        "store-unavailable",
        `${queueLimit} writes are waiting for the store: try again in a moment`,
      );
    this.queued++;
    const turn = this.last.then(() => this.write(changes));
    this.last = turn.catch(() => undefined);
    try {
      await turn;
    } catch (error) {
      this.failed++;
      throw error;
    } finally {
      this.queued--;
    }
  }

  /** The records of a built-in framework. Their writes do not wait for those of the state. */
  records(framework: string): Records {
    const own = `${framework}/`;
    const { store } = this.world;
    const calls = new Semaphore(recordCallsAtOnce);
    return {
      read: async (folder) => {
        const found = await calls.run(() =>
          this.ofRecords(() => store.readRecords(this.term, own + folder)),
        );
        return new Map([...found.records].map(([name, text]) => [name.slice(own.length), text]));
      },
      write: async (changes) => {
        const named = new Map([...changes].map(([name, text]) => [own + name, text]));
        await calls.run(() => this.ofRecords(() => store.writeRecords(this.term, named)));
      },
    };
  }

  private async ofRecords<T extends { readonly kind: "read" | "committed" }>(
    ask: () => Promise<T | NotWritten>,
  ): Promise<T> {
    await this.settled();
    const result = await this.answer(ask);
    if (this.hold === "over") throw new ControlError("deposed", deposedMessage(this.reason));
    return result.kind === "fenced" || result.kind === "unavailable"
      ? this.refused(result)
      : result;
  }

  private async write(changes: readonly DesiredChange[]): Promise<void> {
    await this.settled();
    if (changes.every((change) => isRedundant(this.state, change))) return;
    refuseUnread(this.state, changes);
    refuseForOlder(this.state, changes, () => this.world.members());
    const result = await this.answer(() => this.world.store.commit(this.term, changes));
    this.settleCommit(result, changes);
  }

  private settleCommit(result: CommitResult, changes: readonly DesiredChange[]): void {
    if (this.hold === "over") throw new ControlError("deposed", deposedMessage(this.reason));
    switch (result.kind) {
      case "committed":
        this.written++;
        this.state = changes.reduce(applyChange, this.state);
        this.events.committed(this.state, changes);
        return;
      default:
        this.refused(result);
    }
  }

  private refused(result: NotWritten): never {
    if (result.kind === "fenced") {
      this.events.fenced(result.term);
      throw new ControlError("deposed", deposedMessage(`term ${result.term} has the store`));
    }
    if (result.onlyRecords) throw new RecordsForbidden(result.reason);
    this.becomeUnavailable(result.reason, 0);
    throw new ControlError("store-unavailable", awayMessage(result.reason));
  }

  private async claim(failures: number): Promise<void> {
    const result = await this.answer(() => this.claims.claim());
    if (result.kind === "claimed") await this.events.readAhead?.(result.state);
    if (this.hold === "over") return;
    switch (result.kind) {
      case "claimed":
        if (this.hold === "away") this.world.log.info("the store is back", { term: this.term });
        this.state = recall(result.state, this.state);
        this.hold = "held";
        this.read = true;
        this.events.loaded(this.state);
        break;
      case "fenced":
        this.events.fenced(result.term);
        break;
      case "unavailable":
        this.becomeUnavailable(result.reason, failures);
    }
    this.wake();
  }

  private becomeUnavailable(reason: string, failures: number): void {
    const news = this.hold !== "away";
    this.hold = "away";
    this.reason = reason;
    this.retry?.cancel();
    const next = this.isBeginning() ? 0 : failures + 1;
    this.retry = this.world.clock.after(backOffMs(retries, failures), () => {
      this.retry = undefined;
      void this.claim(next);
    });
    if (news) this.events.unavailable(reason);
  }

  private wake(): void {
    for (const resume of this.waiting.splice(0)) resume();
  }

  /** The store's answer, or `unavailable` if it throws or takes too long. */
  private answer<T>(
    ask: () => Promise<T>,
  ): Promise<T | { readonly kind: "unavailable"; readonly reason: string }> {
    return new Promise((resolve) => {
      const give = (reason: string) => {
        resolve({ kind: "unavailable", reason });
      };
      const timer = this.world.clock.after(answerMs, () =>
        give(`the store has not answered for ${answerMs / 1000} s`),
      );
      ask().then(
        (result) => {
          timer.cancel();
          resolve(result);
        },
        (error: unknown) => {
          timer.cancel();
          give(error instanceof Error ? error.message : String(error));
        },
      );
    });
  }
}

/**
 * Whether the change has nothing to write. Attaching nodes request their admission more than once.
 * The admission of a node that was declared gone meanwhile is not written alone.
 */
function isRedundant(state: DesiredState, change: DesiredChange): boolean {
  if (change.kind === "delete-gone") return !state.gone?.[change.name];
  if (change.kind !== "put-node") return false;
  if (state.gone?.[change.node.name]) return true;
  const stored = state.nodes[change.node.name];
  return stored !== undefined && isSameAdmission(stored, change.node);
}

function awayMessage(reason: string, what = "written"): string {
  return `the store cannot be ${what}: ${reason}. Running tasks are not affected. Try again when Consul answers`;
}

function deposedMessage(reason: string): string {
  return `this agent is no longer the master (${reason}): ask again, the new master will answer`;
}

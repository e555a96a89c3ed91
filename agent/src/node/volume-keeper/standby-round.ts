import type { LocalCopy } from "../../model/volume/order";
import {
  type Amount,
  isEmptied,
  type LocalStandby,
  type RoundAnswer,
  type RoundOutcome,
  type RoundRequest,
  settlesMs,
  type StandbySource,
} from "../../model/volume/standby";
import { sleep } from "../../ports/clock";
import type { VolumeWorld } from "./local-copies";

/** After a longer fetch, the source is scanned again, so that less is left for the pause. */
const shortFetchMs = 3000;
/** A round waits for larger files that are being written, such as an upload. */
const lightKiB = 32 * 1024;
const scansMax = 3;

export interface Follower {
  readonly copy: LocalCopy;
  readonly source: StandbySource;
  readonly state: LocalStandby["state"];
}

export function emptiedError({ volume }: LocalCopy): Error {
  return new Error(`volume '${volume}' has lost most of its data`);
}

/** Fetches the changes of a group of sources. It does not touch the data of a complete copy. */
export class Round {
  readonly id: string;
  /** When the sources were last asked for their state, monotonic. */
  askedMs = 0;

  constructor(
    private readonly world: VolumeWorld,
    private readonly followers: readonly Follower[],
    private readonly outcome: RoundOutcome,
    private readonly signal: AbortSignal,
  ) {
    this.id = world.random.hex(8);
  }

  /** Resolves to the sources' sizes when their changes are durable here. undefined: none has changed. */
  async fetch(): Promise<Amount[] | undefined> {
    let scanned = await this.ask("scan");
    this.outcome.scanMs = scanned.changes.reduce((sum, { scanMs = 0 }) => sum + scanMs, 0);
    if (scanned.changes.every(({ amount }) => !amount)) return undefined;
    try {
      for (const { copy, state } of this.followers)
        await this.world.driver.standby.prepare(copy, state === undefined);
      for (let scans = 1; ; scans++) {
        await this.receive(scanned, false);
        const isShort = this.world.clock.nowMs() - this.askedMs < shortFetchMs;
        const isLight = scanned.changes.every(({ changingKiB = 0 }) => changingKiB < lightKiB);
        if ((isShort && isLight) || scans === scansMax) break;
        if (!isLight) await sleep(this.world.clock, settlesMs + 1000, this.signal);
        scanned = await this.ask("scan");
      }
      const cut = await this.ask("cut");
      await this.receive(cut, true);
      return cut.changes.flatMap(({ amount }) => amount ?? []);
    } finally {
      // The source's next round clears up too.
      this.send("end").catch(() => undefined);
    }
  }

  private async receive({ changes }: RoundAnswer, isCut: boolean): Promise<void> {
    const { id: round, signal } = this;
    for (const [index, { copy, source, state }] of this.followers.entries()) {
      const { changedKiB: kiB = 0, isSent = false } = changes[index] ?? {};
      const step = { round, isCut, isFirst: !state, isSent, kiB, signal };
      await this.world.driver.standby.fetch(copy, source, step);
    }
  }

  private async ask(step: "scan" | "cut"): Promise<RoundAnswer> {
    this.askedMs = this.world.clock.nowMs();
    const answer = await unlessAborted(this.send(step), this.signal);
    this.outcome.pauseMs = answer.pauseMs;
    if (answer.failure !== undefined) throw new Error(answer.failure);
    const emptied = this.followers.filter(({ state }, index) => {
      const { amount } = answer.changes[index] ?? {};
      return state && amount && isEmptied(state, amount);
    });
    const [first] = emptied;
    if (!first) return answer;
    this.outcome.emptied = [...(this.outcome.emptied ?? []), ...emptied.map(({ copy }) => copy.id)];
    throw emptiedError(first.copy);
  }

  private send(step: RoundRequest["step"]): Promise<RoundAnswer> {
    const sources = this.followers.map(({ source, state }) => ({ ...source, base: state?.round }));
    return this.world.askSource(sources[0]?.node ?? "", { step, round: this.id, sources });
  }
}

/** A dead source closes no connection, and a takeover must not wait for the call's deadline. */
function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const end = (): void => reject(new Error("the update was given up"));
    if (signal.aborted) end();
    signal.addEventListener("abort", end);
    void work.then(resolve, reject).finally(() => signal.removeEventListener("abort", end));
  });
}

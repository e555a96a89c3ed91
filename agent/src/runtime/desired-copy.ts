import { isRestoring } from "../model/backup/backup";
import { emptyDesiredState, type DesiredState } from "../model/desired-state";
import { readCopy, recall } from "../model/stored/state";
import type { Clock, Timer } from "../ports/clock";
import type { Disk } from "../ports/disk";
import type { ReadAhead } from "../ports/framework";
import type { Log } from "../ports/log";
import { inSlices } from "../ports/slices";
import type { Store } from "../ports/store";

const copyFile = "desired";
/**
 * A state with so many services and items is also parsed for a later term. A smaller one takes a new
 * master only milliseconds, so its voters save the memory. Writing and parsing wait, so that many
 * changes share them, and so that they do not slow the change of master that has caused them.
 */
const large = { fromValues: 200, waitMs: 5000 } as const;

interface CopyWorld {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly store: Store;
  readonly log: Log;
  readonly readAhead: ReadAhead;
}

/**
 * A voter's copy of the desired state. A master that is elected while the store is down acts on it.
 * The copy is never written back to the store.
 */
export class DesiredCopy {
  private state: DesiredState;
  private later: Timer | undefined;
  private readonly watching = new AbortController();

  constructor(private readonly world: CopyWorld) {
    this.state = this.load();
  }

  start(): void {
    this.world.store.watch((state) => this.save(state), this.watching.signal);
  }

  stop(): void {
    this.watching.abort();
    this.later?.cancel();
    if (this.later) this.write();
  }

  get last(): DesiredState {
    return this.state;
  }

  private save(state: DesiredState): void {
    // A master must not act on half of a restore.
    if (isRestoring(state)) return;
    this.state = recall(state, this.state);
    const { services, items = {} } = state;
    if (Object.keys(services).length + Object.keys(items).length < large.fromValues) this.write();
    else this.later ??= this.world.clock.after(large.waitMs, () => void this.prepare());
  }

  private write(): void {
    // All voters write at each change. If they waited for a slow disk, no heartbeat would pass.
    this.world.disk.writeBehind(copyFile, this.state).catch((error: unknown) =>
      this.world.log.error("cannot write the copy of the desired state to disk", {
        error: String(error),
      }),
    );
  }

  private async prepare(): Promise<void> {
    const { clock, log, readAhead } = this.world;
    this.later = undefined;
    this.write();
    await inSlices(clock, readAhead(this.state)).catch((error: unknown) =>
      log.error("cannot parse the desired state in advance", { error: String(error) }),
    );
  }

  private load(): DesiredState {
    try {
      return readCopy(this.world.disk.read(copyFile)) ?? emptyDesiredState;
    } catch (error) {
      this.world.log.error(
        "the copy of the desired state on disk is unreadable: starting without it",
        {
          error: String(error),
        },
      );
      return emptyDesiredState;
    }
  }
}

import { isRestoring } from "../model/backup/backup";
import { emptyDesiredState, type DesiredState } from "../model/desired-state";
import { readCopy, recall } from "../model/stored/state";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";
import type { Store } from "../ports/store";

const copyFile = "desired";

/**
 * A voter's copy of the desired state. A master that is elected while the store is down acts on it.
 * The copy is never written back to the store.
 */
export class DesiredCopy {
  private state: DesiredState;
  private readonly watching = new AbortController();

  constructor(private readonly world: { disk: Disk; store: Store; log: Log }) {
    this.state = this.load();
  }

  start(): void {
    this.world.store.watch((state) => this.save(state), this.watching.signal);
  }

  stop(): void {
    this.watching.abort();
  }

  get last(): DesiredState {
    return this.state;
  }

  private save(state: DesiredState): void {
    // A master must not act on half of a restore.
    if (isRestoring(state)) return;
    this.state = recall(state, this.state);
    // All voters write at each change. If they waited for a slow disk, no heartbeat would pass.
    this.world.disk.writeBehind(copyFile, this.state).catch((error: unknown) =>
      this.world.log.error("cannot write the copy of the desired state to disk", {
        error: String(error),
      }),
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

import { type NodeReserved, readReserved } from "../model/sharing/reservations";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";

const copyFile = "reserved";

/**
 * This node's copy of its reservations, as the last master sent them. The next master may know
 * less, if it has only an old copy of the store.
 */
export class ReservedCopy {
  private kept: NodeReserved | undefined;

  constructor(private readonly world: { readonly disk: Disk; readonly log: Log }) {
    this.kept = this.load();
  }

  get last(): NodeReserved | undefined {
    return this.kept;
  }

  take(reserved: NodeReserved): void {
    if (reserved.version <= (this.kept?.version ?? 0)) return;
    this.kept = reserved;
    try {
      this.world.disk.write(copyFile, reserved);
    } catch (error) {
      const fields = { error: String(error) };
      this.world.log.error(
        "cannot write this node's reservations to disk; the store has them",
        fields,
      );
    }
  }

  private load(): NodeReserved | undefined {
    try {
      const found = this.world.disk.read(copyFile);
      return found === undefined ? undefined : readReserved(found);
    } catch (error) {
      this.world.log.error(
        "the copy of this node's reservations is unreadable; the store has them",
        {
          error: String(error),
        },
      );
      return undefined;
    }
  }
}

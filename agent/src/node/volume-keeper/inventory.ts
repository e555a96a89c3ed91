import { isRecord, listOf, text } from "../../model/option-readers";
import type { Disk } from "../../ports/disk";

const file = "volume-copies";

/**
 * The ids of the copies that this installation has had and has not removed. The list lies in the data
 * directory, apart from the volumes. So it tells a disk that is not mounted from a reinstalled node.
 */
export class Inventory {
  /** false: the file was damaged, so any copy may have been here. */
  readonly isWhole: boolean = true;
  private readonly ids = new Set<string>();
  private isSaved = true;

  constructor(private readonly disk: Disk) {
    try {
      const stored = disk.read(file) ?? { ids: [] };
      for (const id of listOf(text)(isRecord(stored) && stored["ids"], file)) this.ids.add(id);
    } catch {
      this.isWhole = false;
    }
  }

  all(): string[] {
    return [...this.ids];
  }

  /** A write that fails stops no volume. The next call repeats it. */
  note(id: string, isHere: boolean): void {
    if (this.isSaved && this.ids.has(id) === isHere) return;
    if (isHere) this.ids.add(id);
    else this.ids.delete(id);
    this.isSaved = true;
    this.disk.writeBehind(file, { ids: this.all() }).catch(() => (this.isSaved = false));
  }
}

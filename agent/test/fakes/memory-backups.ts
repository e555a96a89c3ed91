import { version } from "../../src/contract/version";
import { type Backup, type Contents, isSaved } from "../../src/model/backup/contents";
import { valuesOf } from "../../src/model/stored/state";
import type { BackupsWorld, BackupWorks } from "../../src/ports/backups";
import type { MemoryStore } from "./memory-store";

const absent = (): Promise<never> => Promise.reject(new Error("backups in memory have no files"));

/** The voters' backups without disks. All voters see the same ones, and none is pruned. */
export class MemoryBackups {
  readonly kept = new Map<string, Backup>();
  /** Why the disks take nothing. */
  fault: string | undefined;
  /** undefined: the backups are empty. */
  store: Pick<MemoryStore, "state" | "records"> | undefined;

  worldOf(self: string): BackupsWorld {
    const works: BackupWorks = {
      readContents: () => Promise.resolve(this.contents()),
      add: ({ records }) => {
        for (const [key, text] of records) this.store?.records.set(key, text);
        return Promise.resolve();
      },
      keep: (id, backup) =>
        this.fault === undefined
          ? Promise.resolve(void this.kept.set(id, backup))
          : Promise.reject(new Error(this.fault)),
      open: async (id) => this.kept.get(id) ?? absent(),
      upload: absent,
      readBlob: absent,
      hasBlob: absent,
    };
    const list = () => Promise.resolve([...this.kept.keys()].map((id) => ({ id, bytes: 0 })));
    return {
      self,
      identity: { cluster: "memory", version, passwords: "" },
      voters: () => [self],
      holderOn: () => ({ list, fetch: absent, read: absent }),
      works: () => Promise.resolve(works),
    };
  }

  private contents(): Contents {
    const texts = valuesOf({ ...this.store?.state }).map(
      ([place, value]) => [place, JSON.stringify(value)] as const,
    );
    const state = new Map(texts.filter((entry) => isSaved(...entry)));
    return { state, records: new Map(this.store?.records), keys: new Map() };
  }
}

import { backupsRole, isRestoring, itemOf, putItem } from "../../model/backup/backup";
import {
  inWrites,
  type Journal,
  type JournalMark,
  merged,
  pageKey,
} from "../../model/backup/journal";
import type { DesiredState } from "../../model/desired-state";
import { recordLimits } from "../../ports/framework";
import type { CommitResult, Store } from "../../ports/store";

type Claimed = Awaited<ReturnType<Store["claim"]>>;

/**
 * Claims the store for a term, and first finishes a restore that an earlier term has decided. So no
 * framework sees half of a restore, and none has records in memory that the restore has replaced.
 */
export class RestoringClaim {
  private hasClaimed = false;
  /** A large restore outlasts the writer's patience, and its next claim waits for the same work. */
  private finishing: Promise<Claimed> | undefined;

  constructor(
    private readonly store: Store,
    private readonly term: number,
    private readonly onSetBack: () => void,
  ) {}

  async claim(): Promise<Claimed> {
    const result = await (this.finishing ?? this.store.claim(this.term, this.onSetBack));
    if (result.kind !== "claimed") return result;
    if (!isRestoring(result.state)) {
      this.hasClaimed = true;
      return result;
    }
    // This term wrote the mark, and the answer was lost.
    if (this.hasClaimed) return { kind: "fenced", term: this.term };
    this.finishing ??= this.finish(result.state).finally(() => (this.finishing = undefined));
    return this.claim();
  }

  private async finish(state: DesiredState): Promise<Claimed> {
    const { store, term } = this;
    const { pages } = itemOf(state, "restoring") as JournalMark;
    const keys = Array.from({ length: pages }, (_, page) => `${backupsRole}/${pageKey(page)}`);
    let text = "";
    for (const key of keys) {
      const found = await store.readRecords(term, key);
      if (found.kind !== "read") return found;
      const page = found.records.get(key);
      if (page === undefined) throw new Error(`a restore lacks its record '${key}'`);
      text += page;
    }
    const { changes, records, seen } = JSON.parse(text) as Journal;
    const due = changes.flatMap((change) => merged(change, seen, state) ?? []);
    for (const write of this.writes(records, due, keys)) {
      const result = await write;
      if (result.kind !== "committed") return result;
    }
    return store.claim(term, this.onSetBack);
  }

  /** Each write is prepared when the one before has ended, so a large restore holds no turn for long. */
  private *writes(
    records: Journal["records"],
    changes: Journal["changes"],
    pageKeys: readonly string[],
  ): Generator<Promise<CommitResult>> {
    yield* this.recordWrites(records);
    for (const some of inWrites([...changes, putItem("restoring", undefined)], recordLimits))
      yield this.store.commit(this.term, some);
    yield* this.recordWrites(pageKeys.map((key) => [key]));
  }

  private *recordWrites(records: Journal["records"]): Generator<Promise<CommitResult>> {
    for (const some of inWrites(records, recordLimits))
      yield this.store.writeRecords(this.term, new Map(some.map(([key, text]) => [key, text])));
  }
}

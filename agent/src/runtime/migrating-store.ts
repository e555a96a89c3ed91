import { version } from "../contract/index";
import {
  foldersToRead,
  formatIn,
  formatItem,
  migrated,
  storeFormat,
  type StoredKeys,
  type Texts,
} from "../migrations/index";
import { isRestoring } from "../model/backup/backup";
import { inWrites } from "../model/backup/journal";
import { applyChange, type DesiredChange, type DesiredState } from "../model/desired-state";
import { errorMessage } from "../model/error-message";
import { agentsOf, type Member } from "../model/mesh/member";
import { isOlder } from "../model/node/version-order";
import { StoredState, valuesOf } from "../model/stored/state";
import { recordLimits } from "../ports/framework";
import type { Log } from "../ports/log";
import type { CommitResult, Store } from "../ports/store";

type Claimed = Awaited<ReturnType<Store["claim"]>>;
type NotWritten = Exclude<CommitResult, { kind: "committed" }>;
type RecordChanges = Map<string, string | undefined>;
type Found = StoredKeys & { readonly isWhole: boolean };

interface MigrationWorld {
  readonly store: Store;
  readonly log: Log;
  members(): readonly Member[];
  /** Backs up the store on this node. Rejects with the reason. */
  backUp(state: DesiredState): Promise<void>;
}

/**
 * Shows a master the store in today's format. The first claim of a term stores the migrations, if
 * all agents have this version. Until then they apply to what the master reads.
 */
export class MigratingStore implements Store {
  /** Migrated records that are not stored. */
  private unstored: RecordChanges = new Map();
  /** The frameworks of this term run, so a migration could overwrite what they write. */
  private begunTerm: number | undefined;
  /** A large store outlasts the master's patience, and its next claim waits for the same work. */
  private running: { readonly term: number; readonly work: Promise<Claimed> } | undefined;

  constructor(private readonly world: MigrationWorld) {}

  claim(term: number, onSetBack?: () => void): Promise<Claimed> {
    if (this.running?.term === term) return this.running.work;
    const work = this.claimAnew(term, onSetBack).finally(() => {
      if (this.running?.work === work) this.running = undefined;
    });
    this.running = { term, work };
    return work;
  }

  commit(term: number, changes: readonly DesiredChange[]): Promise<CommitResult> {
    return this.world.store.commit(term, changes);
  }

  async readRecords(term: number, folder: string): ReturnType<Store["readRecords"]> {
    const found = await this.world.store.readRecords(term, folder);
    if (found.kind !== "read" || this.unstored.size === 0) return found;
    const records = new Map(found.records);
    for (const [key, text] of this.unstored)
      if (text === undefined) records.delete(key);
      else if (key.startsWith(folder)) records.set(key, text);
    return { kind: "read", records };
  }

  async writeRecords(
    term: number,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<CommitResult> {
    const result = await this.world.store.writeRecords(term, changes);
    if (result.kind === "committed") for (const key of changes.keys()) this.unstored.delete(key);
    return result;
  }

  watch(listener: (state: DesiredState) => void, signal: AbortSignal): void {
    this.world.store.watch(listener, signal);
  }

  private async claimAnew(term: number, onSetBack?: () => void): Promise<Claimed> {
    const claimed = await this.world.store.claim(term, onSetBack);
    // The master finishes a restore first, and then claims the store again.
    if (claimed.kind !== "claimed" || isRestoring(claimed.state)) return claimed;
    const { state } = claimed;
    const isDue =
      formatIn(state.items?.[`${formatItem.framework}/${formatItem.name}`]) < storeFormat;
    if (!isDue) this.unstored = new Map();
    const result = isDue ? await this.migrate(term, state) : claimed;
    if (result.kind === "claimed") this.begunTerm = term;
    return result;
  }

  private async migrate(term: number, state: DesiredState): Promise<Claimed> {
    const before = await this.read(term, state);
    if ("kind" in before) return before;
    const after = migrated(before);
    const records = differenceOf(before.records, after.records);
    const changes = changesOf(differenceOf(before.state, after.state));
    const isStoring =
      before.isWhole && (await this.mayStore(term, state, records.size + changes.length));
    if (isStoring) {
      changes.push({ kind: "put-item", ...formatItem, item: { format: storeFormat } });
      const refusal = await this.write(term, records, changes);
      if (refusal) return refusal;
    }
    this.unstored = isStoring ? new Map<string, string>() : records;
    return { kind: "claimed", state: changes.reduce(applyChange, state) };
  }

  private async read(term: number, desired: DesiredState): Promise<Found | NotWritten> {
    const values = valuesOf({ ...desired }).filter(([place]) => !desired.unread?.[place]);
    const state = new Map(values.map(([place, value]) => [place, JSON.stringify(value)]));
    const records = new Map<string, string>();
    for (const folder of foldersToRead(state)) {
      const found = await this.world.store.readRecords(term, folder);
      // Services must work where Consul's policy forbids records.
      if (found.kind === "unavailable" && found.onlyRecords)
        return { state, records, isWhole: false };
      if (found.kind !== "read") return found;
      for (const [key, text] of found.records) records.set(key, text);
    }
    return { state, records, isWhole: true };
  }

  private async mayStore(term: number, state: DesiredState, changes: number): Promise<boolean> {
    const { log } = this.world;
    const versions = new Map(agentsOf(this.world.members()).map((one) => [one.name, one.version]));
    // A node that the mesh does not know may have any version.
    const isUpgraded = (node: string) => !isOlder(versions.get(node) ?? "0.0.0", version);
    if (term === this.begunTerm || !Object.keys(state.nodes).every(isUpgraded)) return false;
    if (changes === 0) return true;
    try {
      await this.world.backUp(state);
    } catch (error) {
      log.warn("the store keeps its format, because its backup failed", {
        error: errorMessage(error),
      });
      return false;
    }
    log.info("migrating the store", { format: storeFormat, changes });
    return true;
  }

  /** The last change is the format's number. */
  private async write(
    term: number,
    records: RecordChanges,
    changes: readonly DesiredChange[],
  ): Promise<NotWritten | undefined> {
    const { store } = this.world;
    for (const some of inWrites(records, recordLimits)) {
      const result = await store.writeRecords(term, new Map(some));
      if (result.kind !== "committed") return result;
    }
    for (const some of inWrites(changes, recordLimits)) {
      const result = await store.commit(term, some);
      if (result.kind !== "committed") return result;
    }
    return undefined;
  }
}

/** Deletions come last, so that nothing is taken away before its replacement is stored. */
function differenceOf(before: Texts, after: Texts): RecordChanges {
  return new Map<string, string | undefined>([
    ...[...after].filter(([key, text]) => before.get(key) !== text),
    ...[...before.keys()].filter((key) => !after.has(key)).map((key) => [key, undefined] as const),
  ]);
}

/** Migrations of the desired state have rewritten only services so far. */
function changesOf(texts: RecordChanges): DesiredChange[] {
  const stored = new StoredState();
  for (const [place, text] of texts) if (text !== undefined) stored.take(place, text);
  return Object.values(stored.state(0).services).map((spec) => ({ kind: "put-service", spec }));
}

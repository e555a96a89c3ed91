import type { ServiceVersionView } from "../../../contract/index";
import { needsNewContainers } from "../../../model/definition/field";
import { readStored } from "../../../model/definition/read";
import { serviceFields, type ServiceSpec, withoutSecrets } from "../../../model/service";
import type { Timer } from "../../../ports/clock";
import { recordLimits } from "../../../ports/framework";
import { type RecordHost, RecordReader, readTexts } from "../../kit/record-reader";
import { tolerate } from "../../kit/unexpected";
import { type Entry, historyRecords } from "./records";
import { asWritten, specVersion } from "./version";

const entriesKept = 10;
/** Changes within this time are written together: a deploy may change a thousand services. */
const gatherMs = 50;
/** Old entries are removed after so many new ones of a service. */
const pruneEvery = 5;

export interface Change {
  readonly before: ServiceSpec | undefined;
  readonly after: ServiceSpec;
  readonly by?: string | undefined;
  readonly note?: string | undefined;
  readonly tookBack?: string | undefined;
}

/**
 * The last changes of each service: who made them, when, and what they changed. They are written
 * soon after the change, so the last one may be missing if the master dies at that moment.
 */
export class History {
  readonly records: RecordReader<Entry>;
  private unwritten = new Map<string, string | undefined>();
  private written = Promise.resolve();
  private timer: Timer | undefined;
  private readonly noted = new Map<string, number>();
  private lastMs = 0;

  constructor(private readonly host: RecordHost) {
    this.records = new RecordReader(host, historyRecords);
  }

  note(change: Change): void {
    const { name } = change.after;
    const atMs = Math.max(this.host.clock.wallMs(), this.lastMs + 1);
    this.lastMs = atMs;
    this.unwritten.set(...historyRecord(change, atMs));
    const count = this.noted.get(name) ?? 0;
    this.noted.set(name, count + 1);
    this.timer ??= this.host.clock.after(gatherMs, () => void this.write());
    if (count % pruneEvery === 0)
      void this.prune(name, entriesKept).catch(tolerate(this.host, "pruning a history"));
  }

  /** Newest first. `lastGood`: the last version that is known to work. */
  async views(name: string, lastGood: string | undefined): Promise<ServiceVersionView[]> {
    const entries = await this.entries(name);
    // A version may have run well, and have failed only when it came back.
    const wasRolledBack = (version: string, index: number): boolean =>
      entries.slice(0, index).findLast((one) => one?.version !== version)?.tookBack === version;
    return entries.flatMap((one, index): ServiceVersionView | [] => {
      if (!one) return [];
      const { spec: _spec, tookBack: _tookBack, replaced: _replaced, ...entry } = one;
      return {
        ...entry,
        replacing: entry.changed.filter((path) =>
          needsNewContainers(serviceFields, path.split(".")),
        ),
        state:
          index === 0
            ? "current"
            : wasRolledBack(entry.version, index)
              ? "bad"
              : entry.version === lastGood
                ? "good"
                : "replaced",
      };
    });
  }

  /** The newest definition with this version. undefined: it is not kept. */
  async specOf(name: string, version: string): Promise<ServiceSpec | undefined> {
    const entries = await this.entries(name);
    const index = entries.findIndex((one) => one?.version === version);
    const found = entries[index];
    const next = entries[index - 1]?.replaced;
    const imageBuild = next?.version === version ? next.build : found?.spec.imageBuild;
    return found && { ...readStored(serviceFields, { ...found.spec, imageBuild }), version };
  }

  /** Newest first. The provision is left out, because it holds secrets. */
  async definitions(name: string): Promise<Omit<ServiceSpec, "provision">[]> {
    const entries = (await this.entries(name)).filter((one) => one !== undefined);
    return entries.map(({ spec: { provision: _provision, ...open } }) => withoutSecrets(open));
  }

  /** The service is no longer wanted. */
  forget(name: string): void {
    this.noted.delete(name);
    for (const key of this.unwritten.keys())
      if (key.startsWith(prefixOf(name))) this.unwritten.delete(key);
    void this.prune(name, 0).catch(tolerate(this.host, "deleting a history"));
  }

  /** Newest first. An entry that cannot be read keeps its place, as undefined. */
  private async entries(name: string): Promise<(Entry | undefined)[]> {
    await this.write();
    const { found, unread } = await this.records.read(`${name}/`);
    const names = [...found.keys(), ...unread.keys()].sort().reverse();
    return names.slice(0, entriesKept).map((one) => found.get(one));
  }

  private async prune(name: string, keep: number): Promise<void> {
    const keys = [...(await readTexts(this.host, prefixOf(name))).keys()].sort().reverse();
    const old = keys.slice(keep, keep + recordLimits.changes).map((key) => prefixOf(name) + key);
    if (old.length > 0) await this.host.records.write(new Map(old.map((key) => [key, undefined])));
  }

  /** Resolves when this write and all earlier ones have ended, so that a read finds them. */
  private write(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    const changes = this.unwritten;
    this.unwritten = new Map();
    this.written = Promise.all([this.written, this.store(changes)]).then(() => undefined);
    return this.written;
  }

  private async store(changes: ReadonlyMap<string, string | undefined>): Promise<void> {
    for (const batch of batches(changes))
      // Records that cannot be written now are lost, as if the master had died at that moment.
      await this.host.records.write(batch).catch(tolerate(this.host, "writing a history"));
  }
}

export function historyRecord(
  { before, after, by, note, tookBack }: Change,
  atMs: number,
): [key: string, text: string] {
  const { name, image } = after;
  const changed = before ? changedFields(before, after) : [];
  const entry: Entry = {
    version: specVersion(after),
    image,
    atMs,
    by,
    changed,
    note,
    tookBack,
    spec: after,
    replaced: before?.imageBuild && { version: specVersion(before), build: before.imageBuild },
  };
  return [keyOf(name, atMs), JSON.stringify(entry)];
}

function* batches(
  changes: ReadonlyMap<string, string | undefined>,
): Iterable<Map<string, string | undefined>> {
  let batch = new Map<string, string | undefined>();
  let bytes = 0;
  for (const [key, text = ""] of changes) {
    const size = key.length + Buffer.byteLength(text);
    if (
      batch.size === recordLimits.changes ||
      (batch.size > 0 && bytes + size > recordLimits.bytes)
    ) {
      yield batch;
      batch = new Map();
      bytes = 0;
    }
    batch.set(key, text);
    bytes += size;
  }
  if (batch.size > 0) yield batch;
}

const prefixOf = (name: string): string => `${historyRecords.folder}${name}/`;
/** Texts sort as their times do. */
const keyOf = (name: string, atMs: number): string =>
  `${prefixOf(name)}${String(atMs).padStart(15, "0")}`;

type Fields = Readonly<Record<string, unknown>>;

/** The fields that differ; of a field with fields of its own, those inside: `env.LEVEL`. */
export function changedFields(before: ServiceSpec, after: ServiceSpec): string[] {
  const names = differing(asWritten(before), asWritten(after));
  return names.flatMap((name) => {
    const [from, to] = [before, after].map((spec) => (spec as unknown as Fields)[name]);
    if (!isObject(from) || !isObject(to)) return [name];
    return differing(from, to).map((inner) => `${name}.${inner}`);
  });
}

export function differing(before: object, after: object): string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter(
      (name) =>
        JSON.stringify((before as Fields)[name]) !== JSON.stringify((after as Fields)[name]),
    )
    .sort();
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

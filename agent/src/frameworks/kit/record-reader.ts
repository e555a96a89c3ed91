/**
 * The one way to read a framework's records. A record that is damaged, or that only a newer version
 * can read, costs no other record, stays in the store, and is a standing problem.
 */
import type { RaisedProblem } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { FrameworkHost } from "../../ports/framework";
import { atOnce, inSlices, type Steps } from "../../ports/slices";
import { RetryLoop } from "./retry-loop";
import { tolerate } from "./unexpected";

/** Nobody watches records, so only another read finds that one was repaired or deleted. */
const readAgainMs = 10_000;
/** A problem names this many records, and a round of reads ends after this many that are still unreadable. */
const mostNamed = 5;

export interface RecordKind<T> {
  /** The framework that has the records. */
  readonly framework: string;
  /** Such as `good/`. A record's name is the rest of its key. */
  readonly folder: string;
  /** Ignores unknown fields. Throws an Error that names the field and quotes no value. */
  read(value: unknown): T;
  /** Completes "the record cannot be read, so ...". Absent: the framework reports the record itself. */
  readonly effect?: string;
  /** The subject of the problem. Absent: the folder in the store. */
  subject?(name: string): Pick<RaisedProblem<"store" | "image">, "kind" | "name">;
}

/** Both maps are by name. */
export interface ReadRecords<T> {
  readonly found: ReadonlyMap<string, T>;
  /** Why a record cannot be read. It is not a deletion: nothing may be removed or repeated because of it. */
  readonly unread: ReadonlyMap<string, string>;
}

export type RecordHost = Pick<FrameworkHost, "records" | "clock" | "after" | "report" | "log">;

/** Reads the records of one kind during one term. Reads throw ControlError if the store does. */
export class RecordReader<T> {
  private readonly faults = new Map<string, string>();
  private readonly rereads: RetryLoop;

  /** `onMended` is called when an unreadable record is found repaired or deleted. */
  constructor(
    private readonly host: RecordHost,
    private readonly kind: RecordKind<T>,
    private readonly onMended?: () => void,
  ) {
    this.rereads = new RetryLoop(host, {
      name: "reading damaged records again",
      pauseMs: readAgainMs,
      attempt: () => this.readAgain(),
      isLeft: () => this.faults.size > 0,
    });
    host.report?.(() => this.problems());
  }

  /** The records that were unreadable when they were last read, by name. */
  get unread(): ReadonlyMap<string, string> {
    return this.faults;
  }

  /** The records whose names begin so. */
  async read(prefix = ""): Promise<ReadRecords<T>> {
    const texts = await readTexts(this.host, this.kind.folder, prefix);
    const read = await inSlices(this.host.clock, parsing(this.kind, texts));
    const mended = [...this.faults.keys()].filter(
      (name) => name.startsWith(prefix) && !read.unread.has(name),
    );
    for (const name of mended) this.faults.delete(name);
    for (const [name, why] of read.unread) this.faults.set(name, why);
    this.rereads.soon();
    if (mended.length > 0) this.onMended?.();
    return read;
  }

  private async readAgain(): Promise<void> {
    let left = mostNamed;
    for (const name of [...this.faults.keys()]) {
      await this.read(name).catch(tolerate(this.host, "reading a damaged record again"));
      if (this.faults.has(name) && --left === 0) break;
    }
  }

  private problems(): RaisedProblem[] {
    const { kind, faults } = this;
    const [first] = faults.keys();
    if (first === undefined || kind.effect === undefined) return [];
    const folder = pathOf(kind, "").slice(0, -1);
    const subject = kind.subject?.(first) ?? { kind: "store", name: folder };
    const message = `${unreadSentence(kind, faults)}, so ${kind.effect}. ${repairSentence(kind, first)}`;
    const brief = `a record in '${folder}' cannot be read`;
    return [{ ...subject, cause: "unreadable", severity: "warning", message, brief }];
  }
}

/** For records that are plain texts, and so cannot be unreadable. By name. */
export async function readTexts(
  { records }: Pick<FrameworkHost, "records">,
  folder: string,
  prefix = "",
): Promise<Map<string, string>> {
  const found = await records.read(folder + prefix);
  return new Map([...found].map(([key, text]) => [key.slice(folder.length), text]));
}

/** For texts that are at hand, such as those of a backup. */
export function parseRecords<T>(
  kind: Pick<RecordKind<T>, "read">,
  texts: Iterable<readonly [name: string, text: string]>,
): ReadRecords<T> {
  return atOnce(parsing(kind, texts));
}

function* parsing<T>(
  kind: Pick<RecordKind<T>, "read">,
  texts: Iterable<readonly [name: string, text: string]>,
): Steps<ReadRecords<T>> {
  const found = new Map<string, T>();
  const unread = new Map<string, string>();
  for (const [name, text] of texts) {
    yield;
    try {
      found.set(name, kind.read(jsonOf(text)));
    } catch (error) {
      unread.set(name, errorMessage(error));
    }
  }
  return { found, unread };
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The parser's message quotes the text, which may hold secrets.
    throw new Error(`its ${text.length} characters are not JSON`);
  }
}

type Place = Pick<RecordKind<unknown>, "framework" | "folder">;

function pathOf({ framework, folder }: Place, name: string): string {
  return `${framework}/${folder}${name}`;
}

export function unreadSentence(kind: Place, unread: ReadonlyMap<string, string>): string {
  const named = [...unread]
    .slice(0, mostNamed)
    .map(([name, why]) => `'${pathOf(kind, name)}' (${why})`);
  const more = unread.size > mostNamed ? ` and ${unread.size - mostNamed} more` : "";
  return `the master cannot read the record${unread.size > 1 ? "s" : ""} ${named.join(", ")}${more}`;
}

export function repairSentence(kind: Place, name: string): string {
  return `If a newer Covey wrote it, upgrade the agents. Otherwise repair it in Consul, or run 'consul kv delete covey/CLUSTER.records/${pathOf(kind, name)}'`;
}

import { maySee, type Access } from "../../access/access";
import type { Collection } from "../../../contract/console";
import { inPieces } from "../../../model/json-pieces";
import type { Entry } from "./mirror";

export interface Wish {
  readonly access: Access;
  /** Only the tasks of this service. undefined: everything. */
  readonly service: string | undefined;
  /** Takes `Changes` as pieces of JSON, and resolves when it can take more. */
  take(json: readonly string[]): Promise<void>;
}

interface Unsent {
  readonly whole: boolean;
  /** By key. */
  readonly entries: Map<string, Entry>;
}

/**
 * What one reader has not been sent yet. While it is busy, a later change of an item replaces the
 * earlier one, so a slow reader gets fewer events instead of a growing queue.
 */
export class Reader {
  private readonly begun = new Set<Collection>();
  private readonly unsent = new Map<Collection, Unsent>();
  private problem: string | undefined;
  private toldProblem: string | undefined;
  private isBusy = false;

  constructor(private readonly wish: Wish) {}

  /** `all` is called only if the reader has never had this collection. */
  add(name: Collection, changed: readonly Entry[], all: () => readonly Entry[]): void {
    if (this.wish.service !== undefined && name !== "tasks" && name !== "ended") return;
    const whole = !this.begun.has(name);
    this.begun.add(name);
    const seen = (whole ? all() : changed).filter((entry) => this.sees(entry));
    if (!whole && seen.length === 0) return;
    const unsent = this.unsent.get(name) ?? { whole, entries: new Map<string, Entry>() };
    this.unsent.set(name, unsent);
    for (const entry of seen) unsent.entries.set(entry.key, entry);
  }

  /** Sends all that was added, as soon as the reader can take it. */
  flush(problem: string | undefined): void {
    this.problem = problem;
    if (!this.isBusy) void this.send();
  }

  private async send(): Promise<void> {
    this.isBusy = true;
    while (this.unsent.size > 0 || this.problem !== this.toldProblem) {
      const json = [...inPieces(this.unsentJson())];
      this.unsent.clear();
      this.toldProblem = this.problem;
      await this.wish.take(json);
    }
    this.isBusy = false;
  }

  private *unsentJson(): Generator<string> {
    let comma = "";
    yield "{";
    for (const [name, unsent] of this.unsent) {
      yield `${comma}"${name}":`;
      yield* jsonOf(unsent);
      comma = ",";
    }
    if (this.problem !== undefined) yield `${comma}"problem":${JSON.stringify(this.problem)}`;
    yield "}";
  }

  private sees({ role, thing, service }: Entry): boolean {
    return (this.wish.service ?? service) === service && maySee(this.wish.access, role, thing);
  }
}

/** A `CollectionChange`, from items that were written as JSON once for all readers. */
function* jsonOf({ whole, entries }: Unsent): Generator<string> {
  const removed: string[] = [];
  let count = 0;
  yield `{"whole":${String(whole)},"put":[`;
  for (const { key, json } of entries.values())
    if (json === undefined) removed.push(key);
    else yield count++ === 0 ? json : `,${json}`;
  yield `],"removed":${JSON.stringify(removed)}}`;
}

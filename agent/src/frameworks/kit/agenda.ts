import { Heap } from "./heap";

/** Longer than a group takes. */
const groupEveryMs = 25;

interface Due {
  readonly name: string;
  readonly atMs: number;
}

/**
 * Names of what a framework must look at: where something happened, and where a deadline has
 * passed.
 */
export class Agenda {
  /** These names are due, but `takeAtMost` has moved them to a later group. */
  readonly putOff = new Set<string>();
  private now = new Set<string>();
  /** By name. An entry of the heap that differs from this one is stale. */
  private readonly later = new Map<string, number>();
  private readonly heap = new Heap<Due>((a, b) => a.atMs < b.atMs);

  touch(name: string): void {
    this.now.add(name);
  }

  /** Replaces the earlier deadline; Infinity: there is none. */
  schedule(name: string, atMs: number): void {
    if ((this.later.get(name) ?? Infinity) === atMs) return;
    if (atMs === Infinity) this.later.delete(name);
    else {
      this.later.set(name, atMs);
      this.heap.push({ name, atMs });
    }
  }

  /** The names that must be looked at now. They stay on the agenda until `take`. */
  due(nowMs: number): ReadonlySet<string> {
    for (let next = this.next(); next && next.atMs <= nowMs; next = this.next()) {
      this.later.delete(next.name);
      this.now.add(next.name);
    }
    return this.now;
  }

  take(nowMs: number): ReadonlySet<string> {
    const due = this.due(nowMs);
    this.now = new Set();
    return due;
  }

  /** Puts the others off in groups of the same size, so that they do not hold the event loop together. */
  takeAtMost(most: number, nowMs: number): Iterable<string> {
    const due = this.take(nowMs);
    if (this.putOff.size > 0) for (const name of due) this.putOff.delete(name);
    if (due.size <= most) return due;
    const names = [...due];
    for (const [index, name] of names.splice(most).entries()) {
      this.putOff.add(name);
      this.schedule(name, nowMs + groupEveryMs * (1 + Math.floor(index / most)));
    }
    return names;
  }

  /** When the name is due, monotonic. -Infinity: something has happened to it. */
  dueMsOf(name: string): number {
    return this.now.has(name) ? -Infinity : (this.later.get(name) ?? Infinity);
  }

  nextMs(): number | undefined {
    return this.next()?.atMs;
  }

  private next(): Due | undefined {
    for (let top = this.heap.top(); top; top = this.heap.top()) {
      if (this.later.get(top.name) === top.atMs) return top;
      this.heap.pop();
    }
    return undefined;
  }
}

import type { OutputArchive } from "../../src/ports/output-copies";
import type { OutputQuery } from "../../src/ports/task-output";

/** One node's copies, and its knowledge of those on other nodes. */
export class ScriptedArchive implements OutputArchive {
  /** The node that has the copy, by task. */
  readonly holders = new Map<string, string>();
  readonly copies = new Map<string, string>();
  readonly queries: OutputQuery[] = [];
  readonly silent = new Set<string>();

  isSilent(node: string): Promise<boolean> {
    return Promise.resolve(this.silent.has(node));
  }

  holderOf(taskId: string): Promise<string | undefined> {
    return Promise.resolve(this.holders.get(taskId));
  }

  read(taskId: string, query: OutputQuery): Promise<AsyncIterable<Uint8Array> | undefined> {
    this.queries.push(query);
    const copy = this.copies.get(taskId);
    return Promise.resolve(copy === undefined ? undefined : textOf(copy));
  }
}

async function* textOf(copy: string): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(Buffer.from(copy));
}

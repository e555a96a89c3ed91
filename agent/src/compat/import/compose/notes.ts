import { type Fields, noted } from "../../../contract/text/typescript";
import type { Program } from "../program";

/** The remarks on one service or volume. Each is a line of the summary and a comment. */
export class Notes {
  private readonly said = new Set<string>();
  private pending: string[] = [];

  constructor(
    private readonly program: Program,
    private readonly owner: string,
  ) {}

  /** The key has no match or another effect, but the service should work. */
  add(key: string, why: string): void {
    const text = `${key}: ${why}`;
    if (!this.said.has(text)) this.pending.push(this.program.remark(this.owner, text));
    this.said.add(text);
  }

  /** The app behaves differently until the user acts. */
  todo(key: string, why: string): void {
    this.add(`TODO ${key}`, why);
  }

  /** Returns the remarks since the last call. */
  take(): string[] {
    return this.pending.splice(0);
  }

  /** Puts the remarks since the last call above these props. */
  above(fields: Fields): Fields {
    const comments = this.take();
    if (comments.length === 0) return fields;
    return { [`notes ${this.said.size}`]: noted(undefined, ...comments), ...fields };
  }
}

import type { DesiredChange, DesiredState } from "../model/desired-state";

export type CommitResult =
  | { readonly kind: "committed" }
  /** Another master has claimed a higher term, so this one is deposed. Nothing was written. */
  | { readonly kind: "fenced"; readonly term: number }
  /**
   * The store is unreachable, full, without a leader, ... As far as can be known, nothing was
   * written.
   */
  | {
      readonly kind: "unavailable";
      readonly reason: string;
      /** Only the records are, because Consul's policy forbids them. The state can be written. */
      readonly onlyRecords?: boolean;
    };

/** The durable desired state. Every write compares the stored term in the same transaction. */
export interface Store {
  /**
   * Claims the store for `term` and returns its content. `fenced`: a higher term has claimed it.
   * `onSetBack` is called once if the store loses a write or the claim of this term, as when a snapshot
   * is restored. The next write notices that, and so does a running `watch`.
   */
  claim(
    term: number,
    onSetBack?: () => void,
  ): Promise<
    | { readonly kind: "claimed"; readonly state: DesiredState }
    | Exclude<CommitResult, { kind: "committed" }>
  >;
  /** Writes all changes or none. Requires a `claim` of the same term. */
  commit(term: number, changes: readonly DesiredChange[]): Promise<CommitResult>;
  /**
   * Records of built-in frameworks (`Records` in `ports/framework.ts`), by names such as
   * `jobs/state/nightly`. `claim` and `watch` do not see them. Both methods require a `claim` of the
   * term, and belong to it: a later master's records are never read, and never overwritten.
   */
  readRecords(
    term: number,
    folder: string,
  ): Promise<
    | { readonly kind: "read"; readonly records: ReadonlyMap<string, string> }
    | Exclude<CommitResult, { kind: "committed" }>
  >;
  /** Writes all changes or none; undefined deletes a record. */
  writeRecords(
    term: number,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<CommitResult>;
  /**
   * Calls back with the whole state after each change, until the signal aborts. Each voter keeps a
   * copy on disk.
   */
  watch(listener: (state: DesiredState) => void, signal: AbortSignal): void;
}

import type { Refusal } from "../../../model/sharing/scheduler";

/** How a service's search for nodes stands. */
export interface SearchState {
  /** For how many instances it asks for offers. */
  readonly sought: number;
  /** The last offers had no place for the next instance. */
  readonly unplaced: boolean;
  /** By node: why the node was turned down. Nodes may be offered one by one, so the reasons add up. */
  readonly refusals: ReadonlyMap<string, Refusal>;
}

export class Search implements SearchState {
  sought = 0;
  unplaced = false;
  readonly refusals = new Map<string, Refusal>();

  /** A service that seeks nothing lacks nothing. */
  seek(count: number): void {
    this.sought = count;
    if (count === 0) this.notePlaced();
  }

  notePlaced(): void {
    this.unplaced = false;
    if (this.refusals.size > 0) this.refusals.clear();
  }

  noteUnplaced(refusals: readonly Refusal[]): void {
    this.unplaced = true;
    for (const one of refusals) this.refusals.set(one.node, one);
  }

  /** An instance ends and frees room, so only the next offers can tell whether a place is lacking. */
  noteRoomFreed(): void {
    this.unplaced = false;
  }
}

import { type Electorate, readElectorate } from "../../model/mesh/electorate";

/** A voter's state on disk: the highest term it has seen, its vote in that term, and the voters. */
export interface PersistedVote {
  readonly term: number;
  readonly votedFor: string | undefined;
  /** Undefined: the voters that the configuration declares. */
  readonly electorate?: Electorate | undefined;
}

const noVote: PersistedVote = { term: 0, votedFor: undefined };

/**
 * Reads the content of the file; `undefined`, for no file, is a voter that has never voted.
 * @throws Error for any other content: a guess could mean two votes in one term.
 */
export function parsePersistedVote(stored: unknown): PersistedVote {
  if (stored === undefined) return noVote;
  if (typeof stored !== "object" || stored === null) throw damaged(stored);
  const { term, votedFor, electorate } = stored as Record<string, unknown>;
  if (!isTerm(term)) throw damaged(stored);
  const found = electorateIn(electorate, term);
  if (found === "damaged") throw damaged(stored);
  const vote = votedFor ?? undefined;
  if (vote !== undefined && (typeof vote !== "string" || vote === "")) throw damaged(stored);
  return { term, votedFor: vote, ...(found && { electorate: found }) };
}

/**
 * The persisted vote, in memory and on disk. During one call of the election the memory may be
 * ahead of the disk; the call's first effect then makes them equal.
 */
export class PersistentState {
  /** The content of the disk, as far as this voter knows. */
  private durable: PersistedVote;

  /** `abstainsThrough`: up to this term the voter may have voted and lost the record of it. */
  constructor(
    private current: PersistedVote,
    private readonly declared: Electorate,
    private abstainsThrough: number,
  ) {
    this.durable = current;
  }

  get term(): number {
    return this.current.term;
  }

  get electorate(): Electorate {
    return this.current.electorate ?? this.declared;
  }

  /** The lowest term in which this voter may be a candidate. */
  get nextTerm(): number {
    return Math.max(this.term, this.abstainsThrough) + 1;
  }

  /**
   * For a term that has a master: it needs no more votes, and this voter may already have voted.
   */
  abstain(term: number): void {
    this.abstainsThrough = Math.max(this.abstainsThrough, term);
  }

  enterTerm(term: number): void {
    this.current = { ...this.current, term, votedFor: undefined };
  }

  vote(candidate: string, term: number): void {
    this.current = { ...this.current, term, votedFor: candidate };
  }

  setElectorate(electorate: Electorate): void {
    this.current = { ...this.current, electorate };
  }

  mayVote(candidate: string, term: number): boolean {
    if (term <= this.abstainsThrough) return false;
    if (term !== this.term) return term > this.term;
    return this.current.votedFor === undefined || this.current.votedFor === candidate;
  }

  /**
   * Called first in each call: the effects of the last one were carried out, so its vote is on
   * disk.
   */
  markDurable(): void {
    this.durable = this.current;
  }

  revert(): void {
    this.current = this.durable;
  }

  /** The vote, if it is not on disk. It must be persisted before effects that may depend on it. */
  get unsaved(): PersistedVote | undefined {
    const { current, durable } = this;
    const isSaved =
      current.term === durable.term &&
      current.votedFor === durable.votedFor &&
      current.electorate === durable.electorate;
    return isSaved ? undefined : current;
  }
}

function isTerm(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

function electorateIn(stored: unknown, ofTerm: number): Electorate | undefined | "damaged" {
  if (stored === undefined) return undefined;
  const electorate = readElectorate(stored);
  return electorate && electorate.term <= ofTerm ? electorate : "damaged";
}

function damaged(stored: unknown): Error {
  const shown = (JSON.stringify(stored) as string | undefined) ?? String(stored);
  return new Error(
    `the persisted vote ${shown.slice(0, 200)} is damaged: it must be {"term": whole number >= 0, "votedFor"?: name, ` +
      `"electorate"?: {"term": at most the vote's, "version", "voters": 1 to 7 names}}. ` +
      `Restore the file from a backup. Or remove it while no other voter holds an election: this voter then forgets its votes`,
  );
}

import { type PersistedVote, parsePersistedVote } from "../cluster/election/election";
import { type Electorate, declaredId, isNewer } from "../model/mesh/electorate";
import type { Clock } from "../ports/clock";
import type { Disk } from "../ports/disk";

/** The name that version 0.1.0 gave the file. */
const file = "ballot";
/** Terms that are reserved ahead. After a lost vote the term rises by this many; there are 2^48. */
const reservedTerms = 64;
/**
 * A file that the disk reports as written is safe from a power failure after this time. It is
 * shorter than the silence of a voter after its start, so no first vote waits for it.
 */
const durableAfterMs = 600;

interface Stored {
  /** The boot of the machine in which it was written. */
  readonly boot?: unknown;
  readonly reserved?: unknown;
}

/**
 * The persisted vote, safe even on a disk that reports "written" and then loses the data with the
 * power. The file also has a reservation: a term, written long before it is needed, above which no
 * vote is given. A vote from an earlier boot, or one older than other files of this node, may not
 * be the last one. The voter then gives no vote up to the reservation. The end of the process alone
 * loses nothing.
 */
export class VoteFile {
  /** As last written, as far as the disk can be trusted. */
  readonly vote: PersistedVote;
  /** Up to this term a vote may have been given and lost; undefined: none was. */
  readonly abstainsThrough: number | undefined;
  private reserved: number;
  /** The reservation that a power failure cannot take back. */
  private durable = 0;
  private reservedAtMs: number;
  private last: PersistedVote;

  /**
   * `known`: the highest term and the newest electorate in other files of this node.
   * @throws Error if the file cannot be read or holds no vote. The agent then must not start.
   */
  constructor(
    private readonly world: { readonly disk: Disk; readonly clock: Clock },
    known: { readonly term: number; readonly electorate?: Electorate | undefined },
  ) {
    const { disk, clock } = world;
    const stored = disk.read(file);
    const found = parsePersistedVote(stored);
    this.vote = withNewest(found, known.electorate);
    this.reserved = reservationIn(stored, Math.max(known.term, this.vote.term));
    this.last = this.vote;
    this.reservedAtMs = clock.nowMs();
    const isOfEarlierBoot = stored !== undefined && (stored as Stored).boot !== disk.boot;
    const mayHaveLostVote = isOfEarlierBoot || found.term < known.term;
    this.abstainsThrough = mayHaveLostVote ? this.reserved : undefined;
  }

  /** Call it once at the start, well before the first vote. Throws if the disk does. */
  reserve(): void {
    this.write(this.vote);
  }

  /**
   * True: the vote is durable. False: it is above the durable reservation, so a power failure could
   * lose both; the reservation is raised, and the vote can be written a little later. Throws if the
   * disk does. `isAlone`: there is no other voter who could elect another master.
   */
  write(vote: PersistedVote, isAlone = false): boolean {
    const { term, votedFor } = vote;
    const isNew = votedFor !== this.last.votedFor || term !== this.last.term;
    const isVote = votedFor !== undefined && isNew && !isAlone;
    const isTooEarly = isVote && term > this.durableReservation();
    const lowest = Math.max(term, this.abstainsThrough ?? 0) + reservedTerms / 2;
    const reserved = this.reserved < lowest ? lowest + reservedTerms / 2 : this.reserved;
    const { disk, clock } = this.world;
    const written = isTooEarly ? this.last : vote;
    if (!isTooEarly || reserved > this.reserved)
      disk.write(file, { ...written, reserved, boot: disk.boot });
    if (reserved > this.reserved) this.reservedAtMs = clock.nowMs();
    this.reserved = reserved;
    this.last = written;
    return !isTooEarly;
  }

  private durableReservation(): number {
    if (this.world.clock.nowMs() - this.reservedAtMs >= durableAfterMs)
      this.durable = this.reserved;
    return this.durable;
  }
}

/** An old file may count voters that were replaced, and must not help them to elect a master. */
function withNewest(vote: PersistedVote, known: Electorate | undefined): PersistedVote {
  if (!known || !isNewer(known, vote.electorate ?? declaredId)) return vote;
  if (known.term <= vote.term) return { ...vote, electorate: known };
  return { term: known.term, votedFor: undefined, electorate: known };
}

/** A file without a reservation counts as if it had the usual one. */
function reservationIn(stored: unknown, term: number): number {
  const reserved = stored === undefined ? undefined : (stored as Stored).reserved;
  if (typeof reserved === "number" && Number.isSafeInteger(reserved)) return reserved;
  return term === 0 ? 0 : term + reservedTerms;
}

import type { ZoneTerms } from "../model/dns";

/** All records of one name and type. */
export interface RecordSet {
  /** In lower case, without the last dot. */
  readonly name: string;
  /** Such as `A`. `ALIAS` stands for addresses that the provider works out by itself. */
  readonly type: string;
  /** undefined: the provider chooses it. */
  readonly ttlSeconds: number | undefined;
  /** Addresses as `canonicalAddress` spells them, and texts with their quotes. Empty for other types. */
  readonly values: readonly string[];
}

/** The two differ. undefined: the set does not exist. */
export interface SetChange {
  readonly before: RecordSet | undefined;
  readonly after: RecordSet | undefined;
}

/** The values before and after, in one call. Cloudflare's free plan takes 200, the others more. */
export const changedValuesMost = 180;

/** A larger zone is refused, because the master reads all of it. */
export const zoneRecordsMost = 50_000;

/** A zone at its provider. Both calls have a deadline, and reject with ZoneError. */
export interface DnsZone {
  read(): Promise<RecordSet[]>;
  /** Makes all changes or none. It is refused if a value of a `before` is gone. */
  change(changes: readonly SetChange[]): Promise<void>;
}

export type OpenZone = (terms: ZoneTerms, secret: string) => DnsZone;

interface Failure {
  /** The provider has changed nothing because of what was asked. Other changes may pass. */
  readonly isRefusal?: boolean;
  /** The provider answers nothing before. */
  readonly retryAfterMs?: number | undefined;
}

/** The message is a part of a sentence and contains no secret. */
export class ZoneError extends Error {
  readonly isRefusal: boolean;
  readonly retryAfterMs: number | undefined;

  constructor(message: string, { isRefusal = false, retryAfterMs }: Failure = {}) {
    super(message);
    this.name = "ZoneError";
    this.isRefusal = isRefusal;
    this.retryAfterMs = retryAfterMs;
  }
}

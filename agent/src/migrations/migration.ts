import { isRecord } from "../model/option-readers";

/** Texts by key. */
export type Texts = ReadonlyMap<string, string>;

/** The keys of the desired state, and those of the records that a migration has asked for. */
export interface StoredKeys {
  readonly state: Texts;
  readonly records: Texts;
}

/** The new texts. A record without a text is deleted. */
interface Rewrites {
  readonly state?: Iterable<readonly [place: string, text: string]>;
  readonly records?: Iterable<readonly [key: string, text: string | undefined]>;
}

/**
 * Brings stored keys from one format to the next. It describes two past formats, so it is never
 * changed, and shares no types with the code that reads today's.
 */
export interface Migration {
  /** The folders of records that `rewrite` needs. */
  reads(state: Texts): readonly string[];
  /**
   * A master may die between any two writes, and the next one begins anew. So the function must
   * finish what is half done, and leave what is done. It also leaves what it cannot read.
   */
  rewrite(keys: StoredKeys): Rewrites;
}

export type Json = Record<string, unknown>;

/** undefined: the text is no object in JSON. */
export function objectIn(text: string | undefined): Json | undefined {
  try {
    const value: unknown = JSON.parse(text ?? "");
    return isRecord(value) ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}

import { isRecord } from "../../../model/option-readers";
import { type ConsulAnswer, parseAnswer } from "../http";
import { parsePairs, type StoredPair } from "./layout";

/** One KV operation of Consul's /v1/txn; `value` is text. */
export interface Operation {
  readonly verb: "check-index" | "cas" | "set" | "delete" | "get" | "get-tree" | "check-not-exists";
  readonly key: string;
  readonly index?: number;
  readonly value?: string;
}

/** Consul's own limits (api docs of /v1/txn and `limits.txn_max_req_len`). */
const maxOperations = 64;
const maxRequestBytes = 512 * 1024;
const maxValueBytes = 512 * 1024;
/** The fence and the receipt are operations too. */
const maxChanges = maxOperations - 2;
const fenceAndReceiptBytes = 512;
/** The JSON around a value, rounded up. */
const operationOverheadBytes = 96;

/**
 * Throws Error, naming the largest value, where Consul would never accept these changes in one
 * write.
 */
export function checkSize(operations: readonly Operation[]): void {
  if (operations.length > maxChanges)
    throw new Error(
      `${operations.length} changes in one write, but at most ${maxChanges} are possible: use several writes`,
    );
  let total = fenceAndReceiptBytes;
  let largest = { key: "", bytes: 0 };
  for (const { key, value } of operations) {
    const bytes = Buffer.byteLength(value ?? "");
    if (bytes > largest.bytes) largest = { key, bytes };
    total += Math.ceil(bytes / 3) * 4 + Buffer.byteLength(key) + operationOverheadBytes;
  }
  if (largest.bytes > maxValueBytes)
    throw new Error(
      `${largest.key} would hold ${largest.bytes} bytes: Consul takes at most ${maxValueBytes}, make it smaller`,
    );
  if (total > maxRequestBytes)
    throw new Error(
      `a write has ${total} bytes as sent (the largest value is ${largest.key} with ${largest.bytes} before encoding): ` +
        `Consul accepts at most ${maxRequestBytes}; write less at a time`,
    );
}

/** The KV pairs in a listing, or in a transaction's results. Throws ConsulError. */
export function pairsIn(answer: ConsulAnswer): StoredPair[] {
  return parsePairs(rawPairsIn(answer));
}

/** With all of Consul's fields. */
export function rawPairsIn(answer: ConsulAnswer): unknown[] {
  if (answer.status === 404) return [];
  const body = parseAnswer(answer);
  const last = isRecord(body) ? body["Results"] : body;
  const all = (answer.parsed ?? []).concat(Array.isArray(last) ? last : []);
  return all.map((one) => (isRecord(one) && "KV" in one ? one["KV"] : one));
}

export function kvPath(key: string): string {
  return `/v1/kv/${key.split("/").map(encodeURIComponent).join("/")}`;
}

export function toWire(operation: Operation): unknown {
  const { verb, key, index, value } = operation;
  return {
    KV: {
      Verb: verb,
      Key: key,
      ...(index === undefined ? {} : { Index: index }),
      ...(value === undefined ? {} : { Value: Buffer.from(value).toString("base64") }),
    },
  };
}

import { isDeepStrictEqual } from "node:util";
import type { DesiredChange, DesiredState } from "../../../model/desired-state";
import { emptyDesiredState } from "../../../model/desired-state";
import { Semaphore } from "../../../model/semaphore";
import { sleep } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import type { CommitResult, Store } from "../../../ports/store";
import { inSlices, mapInSlices } from "../../../ports/slices";
import { systemClock } from "../../system/clock";
import type { ConsulAnswer, ConsulCall } from "../http";
import { ConsulError, createConsulCall, createRepeatableCall, explainAnswer } from "../http";
import type { ConsulAccess } from "../http";
import { type KeyReader, readDifference } from "./difference";
import { keyReader, onlyIndex } from "./key-reader";
import type { DecodedState, KeyChange, Layout, StoredPair } from "./layout";
import { decodeState, decodingState, encodeChange, encodeTerm, layoutOf } from "./layout";
import { Receipts } from "./receipts";
import type { Operation } from "./transaction";
import { checkSize, kvPath, pairsIn, toWire } from "./transaction";
import { watchPrefix } from "./watch";

/** `address` is that of this node's Consul agent. */
export interface ConsulStoreOptions extends ConsulAccess {
  readonly cluster: string;
  /** This node, which claims terms in its own name. */
  readonly node: string;
  /** Consul's datacenter that holds the state; undefined: the datacenter of the Consul agent. */
  readonly datacenter?: string | undefined;
  readonly log: Log;
}

/** Longer than Consul's own wait for a leader (7 s by default), so that its reason arrives here. */
const callDeadlineMs = 8_000;

/** How often a write is retried when the term key changed without a higher term. */
const maxConflicts = 5;

/** A restore of a snapshot wakes no watch, so a master that writes nothing has to ask. */
const receiptsEveryMs = 5_000;

const setBack = "an older snapshot of Consul was restored";

/** A store with fewer keys is read whole, in one call. */
const largeFromKeys = 500;

interface FoundTerm {
  readonly kind: "term";
  readonly term: number;
  /** The node that claimed the term. */
  readonly master: string | undefined;
  readonly index: number;
}

type Claimed = Awaited<ReturnType<Store["claim"]>>;
type NotWritten = Exclude<CommitResult, { kind: "committed" }>;
type Unavailable = Extract<CommitResult, { kind: "unavailable" }>;

interface Done {
  readonly kind: "done";
  readonly pairs: readonly StoredPair[];
}

type Outcome = Done | { readonly kind: "conflict"; readonly reason: string } | Unavailable;

/**
 * In the answer to a transaction with keys that the token may not read or write. Operation 0 is the
 * fence: a token that lacks the term's key lacks the whole state.
 */
const deniedByPolicy = /"OpIndex":\s*[1-9]\d*,\s*"What":\s*"Permission denied/;
const deniedFence = /"OpIndex":\s*0,/;

/**
 * The store in Consul's KV (Consul's transaction API, /v1/txn). Fencing: every write is one
 * transaction that begins with `check-index` on the term key, at the index at which this store
 * claimed it. A later claim changes that index, and Consul then applies nothing of the transaction.
 *
 * `commit` throws Error for what can never be written: more than 62 changes at once, a value that
 * is too large, a term that was not claimed.
 */
export function createConsulStore(options: ConsulStoreOptions): Store {
  return new ConsulStore(options);
}

class ConsulStore implements Store {
  private readonly call: ConsulCall;
  private readonly layout: Layout;
  private claimed: { readonly term: number; readonly index: number } | undefined;
  /** These belong to the last term that this node has asked for, until it sees a later one. */
  private receipts: Receipts | undefined;
  /** The state as last read; its values replace stored values that became unreadable. */
  private known: DesiredState = emptyDesiredState;
  /** The stored values from which `known` was read, by key. */
  private knownFrom: ReadonlyMap<string, string | null> = new Map();
  /** All pairs as last read. It may be old, so nothing uses it before Consul has confirmed its parts. */
  private snapshot: readonly StoredPair[] = [];
  private readonly reader: KeyReader;
  private readonly decoding = new Semaphore(1);
  private readonly reported = new Map<string, number>();

  constructor(private readonly options: ConsulStoreOptions) {
    this.call = createConsulCall(options);
    this.layout = layoutOf(options.cluster);
    this.reader = keyReader(createRepeatableCall(options), this.datacenter(), callDeadlineMs);
  }

  claim(term: number, onSetBack?: () => void): Promise<Claimed> {
    const isAgain = this.claimed?.term === term;
    if ((this.receipts?.term ?? -1) < term)
      this.receipts = new Receipts(this.layout, term, onSetBack);
    return this.orUnavailable(async () =>
      isAgain && (await this.isSetBack()) ? this.unavailable(setBack) : this.tryClaim(term),
    );
  }

  async commit(term: number, changes: readonly DesiredChange[]): Promise<CommitResult> {
    const writes = changes.map((change) => encodeChange(this.layout, change));
    const result = await this.write(term, writes, this.receipts);
    // A token that may not write records may not write receipts either.
    return isDeniedRecords(result) ? this.write(term, writes, undefined) : result;
  }

  async writeRecords(
    term: number,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<CommitResult> {
    const { records } = this.layout;
    const writes = [...changes].map(([name, value]) => ({ key: records + name, value }));
    return this.permitted(await this.write(term, writes, this.receipts));
  }

  async readRecords(term: number, folder: string): ReturnType<Store["readRecords"]> {
    const fenced = this.unclaimed(term);
    if (fenced) return fenced;
    const { records } = this.layout;
    const result = await this.orUnavailable(() =>
      this.inTerm(term, [
        // Without the right to read them, Consul would call the folder empty instead of refusing.
        { verb: "check-not-exists", key: `${records}.permitted` },
        { verb: "get-tree", key: records + folder },
      ]),
    );
    if (result.kind !== "done") return this.permitted(result);
    const found = result.pairs.filter(({ key }) => key.startsWith(records));
    const texts = await mapInSlices(systemClock, found, (one) => recordIn(one, records));
    return { kind: "read", records: new Map(texts) };
  }

  private async write(
    term: number,
    changes: readonly KeyChange[],
    receipts: Receipts | undefined,
  ): Promise<CommitResult> {
    const fenced = this.unclaimed(term);
    if (fenced) return fenced;
    if (changes.length === 0) return { kind: "committed" };
    const writes = changes.map(({ key, value }): Operation =>
      value === undefined ? { verb: "delete", key } : { verb: "set", key, value },
    );
    checkSize(writes);
    const result = await this.orUnavailable(() =>
      receipts
        ? receipts.lend((key) => this.withReceipt(term, writes, receipts, key))
        : this.inTerm(term, writes),
    );
    return result.kind === "done" ? { kind: "committed" } : result;
  }

  private async withReceipt(
    term: number,
    writes: readonly Operation[],
    receipts: Receipts,
    key: string,
  ): Promise<Done | NotWritten> {
    const before = receipts.indexOf(key);
    const result = await this.inTerm(term, [receipts.change(key), ...writes]);
    if (result.kind === "done") {
      const receipt = result.pairs.find((one) => one.key === key);
      if (receipt) receipts.note(key, receipt.modifyIndex);
    }
    if (result.kind !== "unavailable" || !result.reason.includes(key)) return result;
    if (await this.isSetBack()) return this.unavailable(setBack);
    // The answer to the last write with this receipt was lost.
    return receipts.indexOf(key) > before ? this.withReceipt(term, writes, receipts, key) : result;
  }

  private async isSetBack(): Promise<boolean> {
    const { term, receipts } = this.layout;
    const read = async (): Promise<readonly StoredPair[] | undefined> => {
      const found = await this.transact([term, receipts].map((key) => ({ verb: "get-tree", key })));
      return found.kind === "done" ? found.pairs : undefined;
    };
    return (await this.receipts?.check(read)) ?? false;
  }

  private async checkReceipts(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.orUnavailable(() => this.isSetBack());
      await sleep(systemClock, receiptsEveryMs, signal);
    }
  }

  /** Throws Error if this store has never claimed the term. undefined: the term is its last one. */
  private unclaimed(term: number): Extract<CommitResult, { kind: "fenced" }> | undefined {
    if (this.claimed === undefined || this.claimed.term < term)
      throw new Error(
        `commit for term ${term} without a claim of it: claim(${term}) must succeed first`,
      );
    return this.claimed.term > term ? { kind: "fenced", term: this.claimed.term } : undefined;
  }

  /** Tokens made for version 0.1.0 may write the state alone. */
  private permitted<T extends CommitResult>(result: T): T | Unavailable {
    if (!isDeniedRecords(result)) return result;
    const { records } = this.layout;
    const rule = `key_prefix "${records}" { policy = "write" }`;
    const reason = `Consul's policy forbids this agent's token the keys below ${records}, where jobs keep their runs: add the rule  ${rule}  to the policy`;
    return { kind: "unavailable", reason, onlyRecords: true };
  }

  watch(listener: (state: DesiredState) => void, signal: AbortSignal): void {
    const { log } = this.options;
    let told: DesiredState | undefined;
    let last = { index: 0, termIndex: 0 };
    let isLarge = false;
    const query = (): Record<string, string> => {
      isLarge = this.isLarge();
      return { ...this.datacenter(), ...(isLarge ? onlyIndex : { recurse: "true" }) };
    };
    const onPairs = async (answer: ConsulAnswer): Promise<void> => {
      const read = isLarge ? await this.readLarge() : done(answer);
      if (read.kind !== "done") throw new Error(read.reason);
      const decoded = await this.decode(read.pairs);
      if (signal.aborted) return;
      const isEarlier = answer.index < last.index && last.termIndex === this.claimed?.index;
      last = { index: answer.index, termIndex: decoded.termIndex };
      // Without a term, nobody has claimed this store or it was emptied. An empty state would
      // overwrite the copies from which the cluster can be restored.
      if (decoded.term === undefined) {
        if (told !== undefined)
          log.error("the store was emptied: the copies on the voters' disks are kept as they are", {
            path: this.layout.prefix,
          });
        return;
      }
      // Quick, because a value that has not changed is the same object.
      if (isDeepStrictEqual(decoded.state, told)) return;
      told = decoded.state;
      listener(decoded.state);
      // For a master without receipts. A lower index alone proves nothing: it also falls when Consul
      // forgets a deleted key.
      if (isEarlier) this.receipts?.reportSetBack();
    };
    const target = {
      call: this.call,
      address: this.options.address,
      path: kvPath(this.layout.prefix),
      query,
      isLong: true,
    };
    void watchPrefix(target, { onAnswer: onPairs, log, signal });
    void this.checkReceipts(signal);
  }

  private async tryClaim(term: number): Promise<Claimed> {
    for (let conflicts = 0; conflicts < maxConflicts; conflicts++) {
      const found = await this.readTerm();
      if (found.kind !== "term") return found;
      if (this.isFenced(term, found)) return { kind: "fenced", term: found.term };
      const outcome = await this.setTermAndRead(term, found.index);
      if (outcome.kind === "unavailable") return outcome;
      if (outcome.kind === "conflict") continue;
      const decoded = await this.decode(outcome.pairs);
      if (decoded.term !== undefined && decoded.term > term)
        return { kind: "fenced", term: decoded.term };
      if (decoded.term !== term)
        return this.unavailable(`the term just written to ${this.layout.term} does not read back`);
      this.claimed = { term, index: decoded.termIndex };
      this.receipts?.note(this.layout.term, decoded.termIndex);
      return { kind: "claimed", state: decoded.state };
    }
    return this.unavailable(`others keep changing ${this.layout.term}`);
  }

  /** The read comes after the fence, so it misses no write of an earlier master. */
  private async setTermAndRead(term: number, index: number): Promise<Outcome> {
    const value = encodeTerm(term, this.options.node);
    const set = { verb: "cas", key: this.layout.term, value, index } as const;
    if (this.isLarge()) {
      const outcome = await this.transact([set]);
      return outcome.kind === "done" ? this.readLarge() : outcome;
    }
    const outcome = await this.transact([set, { verb: "get-tree", key: this.layout.prefix }]);
    // The first result belongs to the cas: the term key without its value.
    return outcome.kind === "done" ? { ...outcome, pairs: outcome.pairs.slice(1) } : outcome;
  }

  private isLarge(): boolean {
    return this.snapshot.length >= largeFromKeys;
  }

  private async readLarge(): Promise<Outcome> {
    const { prefix } = this.layout;
    const pairs = await readDifference(this.reader, prefix, this.snapshot);
    return pairs ? { kind: "done", pairs } : this.transact([{ verb: "get-tree", key: prefix }]);
  }

  /** Performs all operations or none, and none after a later claim. */
  private async inTerm(term: number, operations: readonly Operation[]): Promise<Done | NotWritten> {
    for (let conflicts = 0; conflicts < maxConflicts; conflicts++) {
      const index = this.claimed?.term === term ? this.claimed.index : 0;
      const outcome = await this.transact([this.fence(index), ...operations]);
      if (outcome.kind !== "conflict") return outcome;
      const found = await this.readTerm();
      if (found.kind !== "term") return found;
      if (this.isFenced(term, found)) return { kind: "fenced", term: found.term };
      if (found.term < term) {
        await this.isSetBack();
        const now = found.index === 0 ? "gone" : `set back to term ${found.term}`;
        const reason = `${this.layout.term} is ${now}: the store was emptied or restored and must be claimed again`;
        return this.unavailable(reason);
      }
      if (found.index === index) return this.unavailable(`Consul refused: ${outcome.reason}`);
      // Our own term at another index: an earlier claim of ours succeeded, but its answer was lost.
      this.claimed = { term, index: found.index };
    }
    return this.unavailable(`others keep changing ${this.layout.term}`);
  }

  /** A term has at most one master, even after an election with wrongly declared voters. */
  private isFenced(term: number, found: FoundTerm): boolean {
    if (found.term !== term) return found.term > term;
    return found.master !== undefined && found.master !== this.options.node;
  }

  private fence(index: number): Operation {
    return { verb: "check-index", key: this.layout.term, index };
  }

  /** Linearizable. A missing term key means term 0 at index 0. */
  private async readTerm(): Promise<FoundTerm | NotWritten> {
    const answer = await this.call({
      method: "GET",
      path: kvPath(this.layout.term),
      query: { ...this.datacenter(), consistent: "true" },
      deadlineMs: callDeadlineMs,
    });
    if (answer.status === 404) return { kind: "term", term: 0, master: undefined, index: 0 };
    if (answer.status !== 200) return this.unavailable(explainAnswer(answer, this.options.address));
    const { term, master, termIndex } = decodeState(this.layout, pairsIn(answer));
    if (term === undefined)
      return this.unavailable(
        `the value of key ${this.layout.term} is not a term: write {"term":N} there, N not below the last term`,
      );
    return { kind: "term", term, master, index: termIndex };
  }

  private async transact(operations: readonly Operation[]): Promise<Outcome> {
    const answer = await this.call({
      method: "PUT",
      path: "/v1/txn",
      // Counts for transactions that only read.
      query: { ...this.datacenter(), consistent: "true" },
      body: operations.map(toWire),
      isLong: true,
      deadlineMs: callDeadlineMs,
    });
    if (answer.status === 200) return done(answer);
    if (answer.status === 409) return { kind: "conflict", reason: answer.text };
    return this.unavailable(explainAnswer(answer, this.options.address));
  }

  /** One answer after the other, so that the next one finds the values that have not changed. */
  private decode(pairs: readonly StoredPair[]): Promise<DecodedState> {
    return this.decoding.run(() => this.decodeNow(pairs));
  }

  private async decodeNow(pairs: readonly StoredPair[]): Promise<DecodedState> {
    const steps = decodingState(this.layout, pairs, this.known, this.knownFrom);
    const decoded = await inSlices(systemClock, steps);
    for (const { key, modifyIndex, why } of decoded.unreadable) {
      if (this.reported.get(key) === modifyIndex) continue;
      this.reported.set(key, modifyIndex);
      this.options.log.error(
        "a stored value cannot be read; it is not changed, and its last readable version stays valid",
        {
          path: key,
          why,
        },
      );
    }
    this.snapshot = pairs;
    if (decoded.term === undefined) return decoded;
    if (decoded.term > (this.receipts?.term ?? 0)) this.receipts = undefined;
    this.known = decoded.state;
    this.knownFrom = new Map(pairs.map(({ key, value }) => [key, value]));
    return decoded;
  }

  private datacenter(): Readonly<Record<string, string>> {
    return this.options.datacenter === undefined ? {} : { dc: this.options.datacenter };
  }

  private unavailable(reason: string): Unavailable {
    return { kind: "unavailable", reason };
  }

  private async orUnavailable<T>(act: () => Promise<T>): Promise<T | Unavailable> {
    try {
      return await act();
    } catch (error) {
      if (error instanceof ConsulError) {
        const unsure = error.code === "deadline" ? "; it may or may not have been written" : "";
        return this.unavailable(`${error.message}${unsure}`);
      }
      throw error;
    }
  }
}

function isDeniedRecords(result: CommitResult): boolean {
  if (result.kind !== "unavailable") return false;
  return deniedByPolicy.test(result.reason) && !deniedFence.test(result.reason);
}

function done(answer: ConsulAnswer): Done {
  return { kind: "done", pairs: pairsIn(answer) };
}

function recordIn({ key, value }: StoredPair, folder: string): [string, string] {
  return [key.slice(folder.length), Buffer.from(value ?? "", "base64").toString("utf8")];
}

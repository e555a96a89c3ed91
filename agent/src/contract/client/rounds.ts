import { backOffMs } from "../../model/back-off";
import type { ProblemCode } from "../problem";
import { requestOnce, type Call } from "./attempt";
import { Endpoints } from "./endpoints";
import {
  ApiError,
  explainFault,
  isCertificateFault,
  UnreachableError,
  type FailedAttempt,
} from "./errors";
import type { Exchange } from "./exchange";

export interface RoundsOptions {
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly exchange: Exchange;
  readonly timeoutMs: number;
  readonly recoveryMs?: number | undefined;
}

const retries = { firstMs: 100, maxMs: 2000 };
/** How long other calls wait for the first one to find the master. */
const findingMs = 250;

/** Temporary refusals, after which nothing was changed: worth another round. */
const passing: ReadonlySet<ProblemCode> = new Set(["no-master", "recovering", "deposed"]);

/** Sends a call in rounds over the endpoints until one answers. */
export class Rounds {
  readonly #options: RoundsOptions;
  readonly #endpoints: Endpoints;
  /** The first call to the master, until it has ended. */
  #finding: AbortSignal | undefined;

  constructor(options: RoundsOptions) {
    this.#options = options;
    this.#endpoints = new Endpoints(options.endpoints);
  }

  /** The answer's JSON; undefined if it has none. */
  async call(call: Call, deadline: AbortSignal | undefined): Promise<unknown> {
    if (call.of !== "master" || this.#finding?.aborted) return this.#inRounds(call, deadline);
    if (this.#finding) {
      // Otherwise each call of a burst would connect to an agent that only redirects it.
      const found = AbortSignal.any([this.#finding, ...(deadline ? [deadline] : [])]);
      await this.#options.exchange.pause(findingMs, found).catch(() => undefined);
      return this.#inRounds(call, deadline);
    }
    const first = new AbortController();
    this.#finding = first.signal;
    return this.#inRounds(call, deadline).finally(() => first.abort());
  }

  async #inRounds(call: Call, deadline: AbortSignal | undefined): Promise<unknown> {
    let earlier: Error | undefined;
    let patienceMs = this.#options.recoveryMs ?? 0;
    for (let round = 0; ; round++) {
      const failed = await this.#round(call, deadline);
      if (failed.kind === "done") return failed.value;
      const error = failed.error;
      const pauseMs = Math.min(
        Math.max(backOffMs(retries, round), failed.retryAfterMs),
        retries.maxMs,
      );
      const isAwaited = patienceMs > 0 && isRecovering(error);
      if (!isAwaited && (deadline === undefined || call.once || !failed.again)) throw error;
      patienceMs -= pauseMs;
      if (deadline?.aborted) throw clearer(error, earlier);
      earlier = error;
      await this.#pause(pauseMs, deadline, error);
    }
  }

  close(): void {
    this.#options.exchange.close();
  }

  async #round(call: Call, deadline: AbortSignal | undefined): Promise<RoundResult> {
    const { exchange, timeoutMs } = this.#options;
    const known = [...this.#endpoints.order(call.of === "master")];
    try {
      const ordered = exchange.order ? await exchange.order(known, timeoutMs, deadline) : known;
      return await this.#askEach(ordered, call, deadline);
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      return { kind: "failed", again: !isCertificateFault(error), retryAfterMs: 0, error };
    }
  }

  async #askEach(
    endpoints: readonly string[],
    call: Call,
    deadline: AbortSignal | undefined,
  ): Promise<RoundResult> {
    const attempts: FailedAttempt[] = [];
    let refused: { readonly error: ApiError; readonly retryAfterMs: number } | undefined;
    let cause: unknown = deadline?.reason;
    let again = false;
    const isForMaster = call.of === "master";
    for (const endpoint of endpoints) {
      if (deadline?.aborted === true) break;
      const asked: string[] = [];
      try {
        const answer = await requestOnce(endpoint, call, { ...this.#options, deadline, asked });
        if (answer.kind === "value") {
          this.#endpoints.answered(endpoint, answer.origin, isForMaster);
          return { kind: "done", value: answer.value };
        }
        const error = new ApiError(answer.problem, answer.origin);
        if (!passing.has(answer.problem.code)) throw error;
        refused = { error, retryAfterMs: answer.retryAfterMs };
        again = true;
      } catch (error) {
        if (error instanceof ApiError) throw error;
        this.#endpoints.failed(endpoint);
        attempts.push({ endpoint, reason: reasonOf(error, asked) });
        cause = error;
        again ||= !isCertificateFault(error);
      }
      if (call.once) break;
    }
    // A missing master explains more than another agent's silence.
    if (refused) return { kind: "failed", again, ...refused };
    return {
      kind: "failed",
      again,
      retryAfterMs: 0,
      error: new UnreachableError(attempts, { cause }),
    };
  }

  async #pause(delayMs: number, deadline: AbortSignal | undefined, error: Error): Promise<void> {
    try {
      await this.#options.exchange.pause(delayMs, deadline ?? new AbortController().signal);
    } catch {
      throw error;
    }
  }
}

/** A new master has done nothing with the request, so even one that must not be sent twice may be. */
function isRecovering(error: Error): boolean {
  return error instanceof ApiError && error.problem.code === "recovering";
}

/** A round that the deadline has cut short explains less than the whole one before it. */
function clearer(error: Error, earlier: Error | undefined): Error {
  return error instanceof ApiError ? error : (earlier ?? error);
}

function reasonOf(error: unknown, asked: readonly string[]): string {
  const target = asked.slice(1).at(-1);
  const fault = explainFault(error);
  return target === undefined ? fault : `redirects to ${target}: ${fault}`;
}

type RoundResult =
  | { readonly kind: "done"; readonly value: unknown }
  | {
      readonly kind: "failed";
      readonly error: ApiError | UnreachableError;
      readonly again: boolean;
      readonly retryAfterMs: number;
    };

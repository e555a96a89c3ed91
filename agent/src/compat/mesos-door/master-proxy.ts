import type { IncomingMessage } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { Endpoints, explainFault, UnreachableError } from "../../contract/index";
import type { FailedAttempt } from "../../contract/index";
import { checkTrust } from "../../client/handshake";
import type { Route } from "../../client/route";
import { AnswerLost, Sender } from "../../client/sender";

export interface MasterProxyOptions {
  /** `https://ADDRESS:PORT` of one or more agents; any agents will do. */
  readonly endpoints: readonly string[];
  /** PEM; the only trusted authority. */
  readonly ca: string;
  /** The credentials for the cluster: a token, or a client certificate in PEM. */
  readonly identity: { readonly token: string } | { readonly cert: string; readonly key: string };
  /** How long one agent may take to answer. */
  readonly timeoutMs: number;
  readonly route?: Route | undefined;
}

export interface ForwardedCall {
  readonly method: string;
  /** Includes the query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  /** Whether the call may be sent again when it is unknown whether the first one was accepted. */
  readonly repeatable: boolean;
  /** The answer may be a stream, which occupies a connection for as long as it lasts. */
  readonly lasting: boolean;
  /** How long to retry while there is no master; 0: ask every agent once. */
  readonly patienceMs: number;
  /** Ends the call and the reading of its answer. */
  readonly signal: AbortSignal;
}

const pauseMs = 250;
/** A scheduler sends acknowledgements by the hundred, so its calls share connections. */
const callSocketsMax = 16;

/**
 * Forwards requests to the agent that is master, and returns its answers unchanged. For requests
 * that are not part of the contract.
 */
export class MasterProxy {
  readonly #authorization: Readonly<Record<string, string>>;
  readonly #streams: Sender;
  readonly #calls: Sender;

  readonly #endpoints: Endpoints;

  /** Throws Error for an endpoint that is not an https URL, and for text that is not PEM. */
  constructor(private readonly options: MasterProxyOptions) {
    const { ca, identity, endpoints, route, timeoutMs } = options;
    const byToken = "token" in identity;
    this.#endpoints = new Endpoints(endpoints);
    this.#authorization = byToken ? { authorization: `Bearer ${identity.token}` } : {};
    const trust = { ca, ...(byToken ? {} : identity) };
    checkTrust(trust);
    const common = { trust, route, keepAlive: true, connectMs: timeoutMs };
    this.#streams = new Sender(common);
    this.#calls = new Sender({ ...common, maxSockets: callSocketsMax });
  }

  /**
   * Returns the answer before its body is read; 503 where the cluster has no master. Throws
   * UnreachableError where no agent answers, AnswerLost, and the signal's error.
   */
  async forward(call: ForwardedCall): Promise<IncomingMessage> {
    const endMs = performance.now() + call.patienceMs;
    for (;;) {
      const answer = await this.#round(call, endMs).catch((error: unknown) => {
        if (error instanceof UnreachableError) return error;
        throw error;
      });
      const isLast = performance.now() + pauseMs >= endMs;
      if (answer instanceof Error) {
        if (isLast) throw answer;
      } else if (answer.statusCode !== 503 || isLast) return answer;
      else answer.resume();
      await sleep(pauseMs, undefined, { signal: call.signal });
    }
  }

  close(): void {
    this.#streams.close();
    this.#calls.close();
  }

  async #round(call: ForwardedCall, endMs: number): Promise<IncomingMessage> {
    const failed: FailedAttempt[] = [];
    let refused: IncomingMessage | undefined;
    const { method, body, signal } = call;
    const sent = { method, body, signal, headers: { ...call.headers, ...this.#authorization } };
    const sender = call.lasting ? this.#streams : this.#calls;
    const known = [...this.#endpoints.order(true)];
    for (const endpoint of await sender.order(known, this.options.timeoutMs, signal)) {
      const timeoutMs = Math.min(this.options.timeoutMs, leftMs(call, endMs));
      try {
        const start = new URL(call.path, endpoint);
        const { message: answer, url } = await sender.follow(start, { ...sent, timeoutMs });
        refused?.resume();
        if (answer.statusCode !== 503 || !call.repeatable) {
          this.#endpoints.answered(endpoint, url.origin, true);
          return answer;
        }
        refused = answer;
      } catch (error) {
        call.signal.throwIfAborted();
        this.#endpoints.failed(endpoint);
        if (error instanceof AnswerLost && !call.repeatable) throw error;
        failed.push({ endpoint, reason: explainFault(error) });
      }
    }
    // A missing master explains more than another agent's silence.
    if (refused) return refused;
    throw new UnreachableError(failed);
  }
}

/** A call that cannot be repeated keeps its time, or nobody would know whether it was taken. */
function leftMs({ patienceMs, repeatable }: ForwardedCall, endMs: number): number {
  return patienceMs > 0 && repeatable ? Math.max(endMs - performance.now(), pauseMs) : Infinity;
}

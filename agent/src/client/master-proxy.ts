import { X509Certificate } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { createSecureContext, type SecureContext } from "node:tls";
import {
  Endpoints,
  errorMessage,
  explainFault,
  followRedirects,
  redirectTarget,
  UnreachableError,
} from "../contract/index";
import type { FailedAttempt } from "../contract/index";

export interface MasterProxyOptions {
  /** `https://ADDRESS:PORT` of one or more agents; any agents will do. */
  readonly endpoints: readonly string[];
  /** PEM; the only trusted authority. */
  readonly ca: string;
  /** The credentials for the cluster: a token, or a client certificate in PEM. */
  readonly identity: { readonly token: string } | { readonly cert: string; readonly key: string };
  /** How long one agent may take to answer. */
  readonly timeoutMs: number;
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

/** The connection broke after the call was sent: it may have been accepted, or not. */
export class AnswerLost extends Error {
  constructor(host: string, cause: unknown) {
    super(`${host} has not answered, and may have taken the call: ${explainFault(cause)}`, {
      cause,
    });
    this.name = "AnswerLost";
  }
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
  readonly #streams: Agent;
  readonly #calls: Agent;

  readonly #endpoints: Endpoints;

  /** Throws Error for an endpoint that is not an https URL, and for text that is not PEM. */
  constructor(private readonly options: MasterProxyOptions) {
    const { ca, identity, endpoints } = options;
    const byToken = "token" in identity;
    this.#endpoints = new Endpoints(endpoints);
    this.#authorization = byToken ? { authorization: `Bearer ${identity.token}` } : {};
    const secureContext = contextOf(ca, byToken ? {} : identity);
    this.#streams = new Agent({ secureContext, keepAlive: true });
    this.#calls = new Agent({ secureContext, keepAlive: true, maxSockets: callSocketsMax });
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
    this.#streams.destroy();
    this.#calls.destroy();
  }

  async #round(call: ForwardedCall, endMs: number): Promise<IncomingMessage> {
    const failed: FailedAttempt[] = [];
    let refused: IncomingMessage | undefined;
    for (const endpoint of this.#endpoints.order(true)) {
      // A call that cannot be repeated keeps its time, or nobody would know whether it was taken.
      const isHurried = call.patienceMs > 0 && call.repeatable;
      const leftMs = isHurried ? Math.max(endMs - performance.now(), pauseMs) : Infinity;
      const timeoutMs = Math.min(this.options.timeoutMs, leftMs);
      try {
        const { answer, origin } = await this.#follow(endpoint, call, timeoutMs);
        refused?.resume();
        if (answer.statusCode !== 503 || !call.repeatable) {
          this.#endpoints.answered(endpoint, origin, true);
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

  async #follow(
    endpoint: string,
    call: ForwardedCall,
    timeoutMs: number,
  ): Promise<{ readonly answer: IncomingMessage; readonly origin: string }> {
    const found = await followRedirects(new URL(call.path, endpoint), async (url) => {
      const answer = await this.#send(url, call, timeoutMs);
      if (answer.statusCode !== 307) return { answer, origin: url.origin };
      answer.resume();
      return redirectTarget(answer.headers.location, url);
    });
    if (!(found instanceof URL)) return found;
    throw new Error("the agents redirect in a cycle: a master is just being elected");
  }

  #send(url: URL, call: ForwardedCall, timeoutMs: number): Promise<IncomingMessage> {
    const { method, body, signal, lasting } = call;
    const agent = lasting ? this.#streams : this.#calls;
    const headers = { ...call.headers, ...this.#authorization };
    return new Promise((resolve, reject) => {
      const sent = request(url, { agent, method, headers, signal });
      let isConnected = false;
      let patience: NodeJS.Timeout | undefined;
      sent.once("socket", (socket) => {
        if (sent.reusedSocket) isConnected = true;
        else socket.once("secureConnect", () => (isConnected = true));
        const late = new Error(`no answer within ${Math.round(timeoutMs)} ms`);
        patience = setTimeout(() => sent.destroy(late), timeoutMs);
      });
      sent.once("response", (answer) => {
        clearTimeout(patience);
        resolve(answer);
      });
      sent.on("error", (cause) => {
        clearTimeout(patience);
        reject(isConnected ? new AnswerLost(url.host, cause) : cause);
      });
      sent.end(body);
    });
  }
}

function contextOf(ca: string, own: { cert?: string; key?: string }): SecureContext {
  try {
    // createSecureContext accepts any text as a CA, and would then trust nobody.
    new X509Certificate(ca);
    return createSecureContext({ ca, minVersion: "TLSv1.2", ...own });
  } catch (cause) {
    const why = errorMessage(cause);
    throw new Error(`the CA, the certificate or its key cannot be used: ${why}`, { cause });
  }
}

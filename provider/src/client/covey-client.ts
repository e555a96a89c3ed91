import { ApiClient, type Exchange } from "@covey/agent/contract";
import { httpsExchange } from "@covey/agent/client";
import type { Dial, Route } from "@covey/agent/client";

export interface CoveyClientOptions {
  /** `https://ADDRESS:PORT` of at least one agent. */
  readonly endpoints: readonly string[];
  readonly token: string;
  /** The cluster's CA certificate, PEM. */
  readonly ca: string;
  /** Limit for one request to one agent. */
  readonly timeoutMs?: number | undefined;
  /** undefined: it connects directly. */
  readonly dial?: Route | Dial | undefined;
}

const defaultTimeoutMs = 5000;

/**
 * The agent's API for resources and data sources. Connects when a method is called; `close` it when
 * done.
 */
export class CoveyClient extends ApiClient {
  readonly #exchange: Exchange;
  readonly #endpoints: readonly string[];

  constructor(options: CoveyClientOptions) {
    const exchange = httpsExchange(options.ca, options.dial);
    super({
      endpoints: options.endpoints,
      token: options.token,
      timeoutMs: options.timeoutMs ?? defaultTimeoutMs,
      exchange,
    });
    this.#exchange = exchange;
    this.#endpoints = options.endpoints;
  }

  /**
   * Whether any agent accepts a connection. Only a Route is tried: each try of a Dial would run a
   * command in a container.
   */
  async connects(timeoutMs: number): Promise<boolean> {
    try {
      await this.#exchange.order?.(this.#endpoints, timeoutMs);
      return true;
    } catch {
      return false;
    }
  }
}

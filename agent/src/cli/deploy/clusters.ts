import type { ApiClient, CallOptions } from "../../contract/index";
import { connect } from "../connection";
import type { Terminal } from "../terminal";

/** A dead server may cost the first half. */
const agentSeconds = 3;

/** Asks a stack's clusters, as any other command does. A deploy can do without each answer. */
export class Clusters {
  readonly #clients = new Map<string, ApiClient>();

  constructor(private readonly terminal: Terminal) {}

  async ask<T>(
    name: string,
    ask: (client: ApiClient, call: CallOptions) => Promise<T>,
  ): Promise<T> {
    const client = this.#clients.getOrInsertComputed(name, () =>
      connect({ cluster: name, timeout: agentSeconds }, this.terminal),
    );
    return ask(client, { signal: AbortSignal.timeout(2 * agentSeconds * 1000) });
  }

  /** The next question finds the clusters anew, because an apply may change their keys and voters. */
  close(): void {
    for (const client of this.#clients.values()) client.close();
    this.#clients.clear();
  }
}

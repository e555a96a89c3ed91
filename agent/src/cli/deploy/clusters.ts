import type { ApiClient, CallOptions } from "../../contract/index";
import { connect } from "../connection";
import type { Terminal } from "../terminal";

/** A dead server may cost the first half. */
const agentSeconds = 3;

/** Asks a stack's clusters, as any other command does. A deploy can do without each answer. */
export class Clusters {
  readonly #clients = new Map<string, ApiClient>();
  readonly #expected = new Set<string>();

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

  /** Logs in while Terraform works, which takes several round trips through SSH. */
  expect(name: string): void {
    if (this.#expected.has(name)) return;
    this.#expected.add(name);
    // The question that follows reports a failure.
    this.ask(name, (client, call) => client.health(call)).catch(() => undefined);
  }

  /** The next question finds the clusters anew, with their present keys and voters. */
  close(): void {
    for (const client of this.#clients.values()) client.close();
    this.#clients.clear();
    this.#expected.clear();
  }
}

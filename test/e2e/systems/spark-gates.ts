import { once } from "node:events";
import { createServer } from "node:http";
import type { Server, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { waitFor } from "../../../scripts/wait";
import { patience } from "./spark-lab";

/** The gates of spark-squares.py, in the order in which it reaches them. */
type Gate = "squaring" | "between" | "first-shuffle" | "second-shuffle";

/** Holds an application at places of the test's choice: `GET /GATE/NODE` ends when the gate is open. */
export class Gates {
  readonly #server: Server;
  readonly #waiting = new Map<string, ServerResponse[]>();
  #arrivals: { readonly gate: string; readonly node: string }[] = [];

  constructor() {
    this.#server = createServer((request, response) => {
      const [, gate = "", node = ""] = (request.url ?? "").split("/");
      this.#arrivals.push({ gate, node });
      const waiting = this.#waiting.get(gate);
      if (waiting) waiting.push(response);
      else response.end();
    });
  }

  get url(): string {
    const { address, port } = this.#server.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  async listen(address: string): Promise<void> {
    await once(this.#server.listen(0, address), "listening");
  }

  /** Begins a new run: forgets all arrivals, and closes these gates. */
  reset(...closed: Gate[]): void {
    this.#arrivals = [];
    for (const gate of closed) this.#waiting.set(gate, []);
  }

  open(gate: Gate): void {
    for (const response of this.#waiting.get(gate) ?? []) response.end();
    this.#waiting.delete(gate);
  }

  /** For each task that has reached the gate, its node. */
  arrivals(gate: Gate): string[] {
    return this.#arrivals.filter((one) => one.gate === gate).map(({ node }) => node);
  }

  reached(gate: Gate, nodes = 1): Promise<true> {
    return waitFor(
      `tasks of ${nodes} nodes at the gate '${gate}'`,
      patience,
      () => new Set(this.arrivals(gate)).size >= nodes,
    );
  }

  stop(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}

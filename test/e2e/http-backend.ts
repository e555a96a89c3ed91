import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text as textOf } from "node:stream/consumers";

/** Terraform's backend `http`, whose lock outlives its holder. */
export class HttpBackend {
  state = "";
  lock: string | undefined;
  readonly server = createServer((request, response) => {
    void textOf(request).then((body) => {
      const { method } = request;
      if (method === "LOCK" && this.lock) return response.writeHead(423).end(this.lock);
      if (method === "LOCK") this.lock = body;
      if (method === "UNLOCK") this.lock = undefined;
      if (method === "POST") this.state = body;
      return response.end(method === "GET" ? this.state : "");
    });
  });

  /** Starts the server, and returns the settings of the backend. */
  async settings(): Promise<Record<"address" | "lock_address" | "unlock_address", string>> {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    const address = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
    return { address, lock_address: address, unlock_address: address };
  }
}

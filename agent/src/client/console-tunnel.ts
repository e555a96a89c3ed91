import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { addAbortSignal } from "node:stream";
import type { TLSSocket } from "node:tls";
import { contextOf } from "./handshake";
import { Route } from "./route";

const loopback = "127.0.0.1";

/** An agent's API, and the only authority that may vouch for it (PEM). */
export interface TrustedAgent {
  readonly endpoint: string;
  readonly ca: string;
  readonly timeoutMs: number;
  readonly route?: Route | undefined;
}

/** The SHA-256 fingerprint of the agent's certificate, as browsers show it, once it is verified. */
export async function fingerprintOf(agent: TrustedAgent): Promise<string> {
  const socket = await connectTo(agent);
  try {
    return socket.getPeerCertificate().fingerprint256;
  } finally {
    socket.destroy();
  }
}

/**
 * Plain HTTP on this machine, which browsers trust, leading to one agent by verified TLS. It adds no
 * credentials, so whoever else connects gains nothing.
 */
export class ConsoleTunnel {
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer((browser) => this.join(browser));

  /** @param onFault gets the error of each connection that did not reach the agent */
  constructor(
    private readonly agent: TrustedAgent,
    private readonly onFault?: (error: unknown) => void,
  ) {}

  /** Returns the origin for the browser. `port` 0: any that is free. */
  async listen(port: number): Promise<string> {
    await once(this.server.listen(port, loopback), "listening");
    return `http://${loopback}:${(this.server.address() as AddressInfo).port}`;
  }

  async close(): Promise<void> {
    const closed = once(this.server.close(), "close");
    for (const socket of this.sockets) socket.destroy();
    await closed;
  }

  private join(browser: Socket): void {
    const gone = new AbortController();
    const cut = (): void => void browser.destroy();
    this.sockets.add(browser.setNoDelay().on("error", cut));
    browser.once("close", () => {
      this.sockets.delete(browser);
      gone.abort();
    });
    connectTo(this.agent, gone.signal).then(
      (agent) => {
        addAbortSignal(gone.signal, agent.on("error", cut));
        browser.pipe(agent).pipe(browser);
      },
      (error: unknown) => {
        if (!gone.signal.aborted) this.onFault?.(error);
        cut();
      },
    );
  }
}

function connectTo(agent: TrustedAgent, signal?: AbortSignal): Promise<TLSSocket> {
  const { endpoint, ca, timeoutMs, route = new Route() } = agent;
  return route.connect(endpoint, { secureContext: contextOf({ ca }), timeoutMs, signal });
}

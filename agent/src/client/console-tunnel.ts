import { once } from "node:events";
import { createServer, isIP, type AddressInfo, type Socket } from "node:net";
import { connect, type TLSSocket } from "node:tls";

const loopback = "127.0.0.1";

/** An agent's API, and the only authority that may vouch for it (PEM). */
export interface TrustedAgent {
  readonly endpoint: string;
  readonly ca: string;
  readonly timeoutMs: number;
}

/** The SHA-256 fingerprint of the agent's certificate, as browsers show it, once it is verified. */
export async function fingerprintOf(agent: TrustedAgent): Promise<string> {
  const socket = connectTo(agent);
  try {
    await once(socket, "secureConnect");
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

  constructor(private readonly agent: TrustedAgent) {}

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
    const agent = connectTo(this.agent);
    const cut = (): void => {
      browser.destroy();
      agent.destroy();
    };
    for (const socket of [browser, agent]) {
      this.sockets.add(socket);
      socket.setNoDelay().on("error", cut);
      socket.once("close", () => this.sockets.delete(socket));
    }
    browser.once("close", cut);
    // Nothing is sent before the certificate has been verified.
    agent.once("secureConnect", () => browser.pipe(agent).pipe(browser));
  }
}

function connectTo({ endpoint, ca, timeoutMs }: TrustedAgent): TLSSocket {
  const { hostname: host, port } = new URL(endpoint);
  const socket = connect({
    host,
    port: port === "" ? 443 : Number(port),
    ca,
    minVersion: "TLSv1.2",
    ...(isIP(host) === 0 && { servername: host }),
  });
  socket.setTimeout(timeoutMs, () => socket.destroy(new Error(`${endpoint} does not answer`)));
  socket.once("secureConnect", () => socket.setTimeout(0));
  return socket;
}

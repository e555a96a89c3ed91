import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { reset } from "../../lib/websocket/tcp-tunnel";

/** A port on both loopback addresses, because `localhost` may mean either. */
export class LoopbackPort {
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();

  constructor(private readonly accept: (socket: Socket) => void) {}

  /** Returns the port's number; 0 asks for any free one. Throws the system's error. */
  async listen(wanted: number): Promise<number> {
    const port = await this.#listenAt("127.0.0.1", wanted);
    await this.#listenAt("::1", port).catch((error: unknown) => {
      // Other errors mean that this machine has no IPv6.
      if ((error as NodeJS.ErrnoException).code === "EADDRINUSE") throw error;
    });
    return port;
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) reset(socket);
  }

  async #listenAt(host: string, port: number): Promise<number> {
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
      socket.on("error", () => undefined);
      this.accept(socket);
    });
    // An accept that fails, as for lack of file descriptors, must not end the other connections.
    server.on("error", () => undefined);
    await once(server.listen({ host, port }), "listening");
    this.#servers.push(server);
    return (server.address() as AddressInfo).port;
  }
}

import { on } from "node:events";
import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { keepAlive } from "./keep-alive";
import { send } from "./send";

type Message = [data: Buffer, isBinary: boolean];

/** What both ends must agree on: the size of a message with data, and the texts that end a connection. */
interface TunnelProtocol {
  readonly messageBytesMax: number;
  readonly end: string;
  readonly done: string;
}

/** Longer than an agent needs to store the audit entry and to connect. */
const firstWithinMs = 15_000;

/** Either end of a WebSocket that carries one TCP connection. */
export class TcpTunnel {
  readonly #messages: AsyncIterableIterator<Message>;
  #openHalves = 2;

  constructor(
    private readonly socket: WebSocket,
    private readonly protocol: TunnelProtocol,
  ) {
    keepAlive(socket);
    // The WebSocket is not read while more than `highWaterMark` messages wait.
    const options = { close: ["close"], highWaterMark: 4, lowWaterMark: 1 };
    this.#messages = on(socket, "message", options) as AsyncIterableIterator<Message>;
  }

  /** The other side's first message. undefined: it has left, or was silent for too long. */
  async first(): Promise<Buffer | undefined> {
    const timer = setTimeout(() => this.socket.terminate(), firstWithinMs);
    const next = await this.#messages.next().catch(() => undefined);
    clearTimeout(timer);
    return next?.done === false ? next.value[0] : undefined;
  }

  tell(message: object): void {
    this.socket.send(JSON.stringify(message));
  }

  /**
   * Passes data both ways until both have ended. If either side breaks, the other is reset, so that
   * nobody takes a part of the data for all of it. `tcp` must allow half-open connections.
   */
  async carry(tcp: Socket): Promise<void> {
    await new Promise<unknown>((over) => {
      this.socket.once("close", over);
      tcp.on("error", over);
      this.#sendFrom(tcp).catch(over);
      this.#receiveInto(tcp).then(over, over);
    });
    reset(tcp);
    this.close();
  }

  close(): void {
    void this.#messages.return?.();
    this.socket.resume();
    this.socket.close();
  }

  async #sendFrom(tcp: Socket): Promise<void> {
    const { messageBytesMax } = this.protocol;
    for await (const data of tcp.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>)
      for (let at = 0; at < data.length; at += messageBytesMax)
        await send(this.socket, data.subarray(at, at + messageBytesMax));
    this.socket.send(this.protocol.end);
    this.#endHalf();
  }

  async #receiveInto(tcp: Socket): Promise<void> {
    for await (const [data, isBinary] of this.#messages) {
      if (isBinary) await new Promise((written) => tcp.write(data, written));
      else if (data.toString() === this.protocol.end) {
        tcp.end();
        this.#endHalf();
      } else return;
    }
  }

  /** This side must not close yet: a slow reader at the other may still have data to fetch. */
  #endHalf(): void {
    if (--this.#openHalves === 0) this.socket.send(this.protocol.done);
  }
}

/** Closes a connection. Its peer gets an error, unless it has been sent all data. */
export function reset(tcp: Socket): void {
  // Node.js cannot reset a socket that is shutting down.
  if (tcp.writableEnded || tcp.destroyed) tcp.destroy();
  else tcp.resetAndDestroy();
}

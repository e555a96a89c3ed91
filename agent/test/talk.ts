import { once } from "node:events";
import type { Server } from "node:http";
import { type ClientOptions, WebSocket, WebSocketServer } from "ws";

/** The server answers each message of a WebSocket with this text. */
export function answerTalks(server: Server, text: string): void {
  new WebSocketServer({ server }).on("connection", (socket) =>
    socket.on("message", () => socket.send(text)),
  );
}

/** One WebSocket. It never connects again, so an answer proves that it was not cut. */
export class Talk {
  readonly #socket: WebSocket;
  readonly #opened: Promise<unknown>;
  readonly #cut: Promise<string>;

  constructor(url: string, options: ClientOptions) {
    this.#socket = new WebSocket(url, options);
    this.#cut = once(this.#socket, "close").then(([code]) => `cut with ${String(code)}`, String);
    this.#opened = once(this.#socket, "open").catch(() => undefined);
  }

  /** Resolves to the answer, or to the reason why the WebSocket has ended. */
  async say(text: string): Promise<string> {
    await this.#opened;
    const answer = once(this.#socket, "message").then(([data]) => String(data), String);
    this.#socket.send(text);
    return Promise.race([this.#cut, answer]);
  }

  end(): void {
    this.#socket.terminate();
  }
}

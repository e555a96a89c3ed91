import { on } from "node:events";
import type { RawData, WebSocket } from "ws";
import { ApiError, execStreams } from "../contract/index";
import type { ExecControl, ExecEnd, ExecInput } from "../contract/index";
import { type AnyReach, openWebSocket, type Reach } from "./web-socket";

export type { Reach };

export type ExecOutput =
  | { readonly stream: keyof typeof execStreams; readonly data: Uint8Array }
  | { readonly exitCode: number };

/** The command has no exit code: it has not started, or the connection has broken. */
export class CommandLost extends Error {}

/** The most bytes that wait to be sent; beyond it the writer waits. */
const unsentBytesMax = 256 * 1024;

/** A command that runs in a task's container, on whatever node the task is. */
export class ExecConnection {
  private constructor(
    readonly socket: WebSocket,
    private readonly origin: string,
    private readonly messages: AsyncIterable<[RawData, boolean]>,
    /** What becomes of the command if the connection breaks. */
    private readonly fate: string,
  ) {}

  /**
   * Throws ApiError if the cluster refuses, UnreachableError if no agent answers.
   * @param node the task's, which spares the way through the master
   */
  static async open(
    reach: AnyReach,
    task: string,
    input: ExecInput,
    node?: string,
  ): Promise<ExecConnection> {
    const at = node === undefined ? "" : `?at=${encodeURIComponent(node)}`;
    const socket = await openWebSocket(reach, `/v1/tasks/${encodeURIComponent(task)}/exec${at}`);
    socket.send(JSON.stringify(input));
    return ExecConnection.over(socket, "the command may still be running");
  }

  /** Starts a one-off whose container waits on this node. Throws like `open`. */
  static async attach(reach: Reach, task: string, node: string): Promise<ExecConnection> {
    const path = `/v1/tasks/${encodeURIComponent(task)}/attach?at=${encodeURIComponent(node)}`;
    return ExecConnection.over(await openWebSocket(reach, path), "its node ends the command");
  }

  private static over(socket: WebSocket, fate: string): ExecConnection {
    // Nothing more is read from the network while this many messages wait to be shown.
    const messages = on(socket, "message", {
      close: ["close"],
      highWaterMark: 64,
      lowWaterMark: 16,
    });
    const connection = new ExecConnection(
      socket,
      new URL(socket.url).host,
      messages as AsyncIterable<[RawData, boolean]>,
      fate,
    );
    socket.resume();
    return connection;
  }

  /**
   * The command's output, and last its exit code. Throws ApiError, or CommandLost where the connection
   * broke.
   */
  async *output(): AsyncGenerator<ExecOutput> {
    for await (const [raw, isBinary] of this.messages) {
      const data = Buffer.isBuffer(raw) ? raw : Buffer.concat([raw].flat().map(toBuffer));
      if (isBinary) {
        const stream = data[0] === execStreams.stderr ? "stderr" : "stdout";
        yield { stream, data: data.subarray(1) };
        continue;
      }
      const last = JSON.parse(data.toString("utf8")) as ExecEnd;
      if ("problem" in last) throw new ApiError(last.problem, `https://${this.origin}`);
      yield last;
      return;
    }
    throw new CommandLost(`the connection to ${this.origin} broke; ${this.fate}`);
  }

  /** Resolves when more data may be written. */
  write(data: Uint8Array): Promise<void> {
    return new Promise((resolve) => {
      if (this.socket.readyState !== this.socket.OPEN) {
        resolve();
        return;
      }
      const waits = this.socket.bufferedAmount > unsentBytesMax;
      this.socket.send(data, { binary: true }, waits ? () => resolve() : undefined);
      if (!waits) resolve();
    });
  }

  tell(control: ExecControl): void {
    if (this.socket.readyState === this.socket.OPEN) this.socket.send(JSON.stringify(control));
  }

  close(): void {
    this.socket.close();
  }
}

function toBuffer(part: Buffer | ArrayBuffer): Buffer {
  return Buffer.isBuffer(part) ? part : Buffer.from(part);
}

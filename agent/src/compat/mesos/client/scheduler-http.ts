import type { IncomingMessage } from "node:http";
import { Sender, type SenderOptions, type Sent } from "../../../client/sender";
import type { MesosCall } from "../messages";
import { RecordReader } from "../recordio";

export interface SchedulerHttpOptions {
  /** PEM of the cluster's own CA. */
  readonly ca: string;
  /** The cluster's token, or a principal's. */
  readonly token: string;
  /** How long an agent may take to answer. */
  readonly timeoutMs: number;
  readonly route?: SenderOptions["route"];
}

/** An open stream of events from an agent; calls are sent for this stream. */
export interface EventSource {
  readonly url: URL;
  readonly streamId: string;
  close(): void;
}

export interface EventEars {
  /** One event, as bytes. */
  record(bytes: Buffer): void;
  /** Called once, whoever closed the stream. */
  closed(): void;
}

/** An agent has answered, but refused the request. */
export class CallTurnedDown extends Error {
  constructor(
    readonly status: number,
    text: string,
    /** When to try again, if the answer said so. */
    readonly retryMs: number | undefined,
  ) {
    super(`${status} ${text.slice(0, 1000)}`);
    this.name = "CallTurnedDown";
  }
}

const path = "/api/v1/scheduler";

/** A client of Mesos' scheduler API, in JSON. */
export class SchedulerHttp {
  private readonly sender: Sender;

  constructor(private readonly options: SchedulerHttpOptions) {
    const { ca, route, timeoutMs } = options;
    this.sender = new Sender({ trust: { ca }, route, keepAlive: true, connectMs: timeoutMs });
  }

  /**
   * `endpoint` may be any agent; the others redirect to the master. Throws CallTurnedDown and the
   * network's errors.
   */
  async subscribe(endpoint: string, call: MesosCall, ears: EventEars): Promise<EventSource> {
    const { url, message } = await this.sender.follow(new URL(path, endpoint), this.post(call, {}));
    if (message.statusCode !== 200) throw await turnedDown(message);
    hear(message, ears);
    const streamId = String(message.headers["mesos-stream-id"]);
    return { url, streamId, close: () => message.destroy() };
  }

  /** Resolves when the call was accepted. Throws like `subscribe`. */
  async call({ url, streamId }: EventSource, call: MesosCall): Promise<void> {
    const sent = this.post(call, { "mesos-stream-id": streamId });
    const { message: answer } = await this.sender.send(url, sent);
    if (answer.statusCode !== 202) throw await turnedDown(answer);
    answer.resume();
  }

  close(): void {
    this.sender.close();
  }

  private post(call: MesosCall, more: Sent["headers"]): Sent {
    const { token, timeoutMs } = this.options;
    const type = "application/json";
    const headers = { authorization: `Bearer ${token}`, "content-type": type, accept: type };
    return {
      method: "POST",
      headers: { ...headers, ...more },
      body: JSON.stringify(call),
      timeoutMs,
    };
  }
}

function hear(answer: IncomingMessage, ears: EventEars): void {
  const reader = new RecordReader();
  answer.on("data", (chunk: Buffer) => {
    try {
      for (const record of reader.take(chunk)) ears.record(record);
    } catch (error) {
      answer.destroy(error as Error);
    }
  });
  // A broken connection also emits `close`.
  answer.on("error", () => undefined).once("close", () => ears.closed());
}

async function turnedDown(answer: IncomingMessage): Promise<CallTurnedDown> {
  const chunks: Buffer[] = [];
  for await (const chunk of answer) chunks.push(chunk as Buffer);
  const seconds = Number(answer.headers["retry-after"] ?? Number.NaN);
  const retryMs = Number.isFinite(seconds) ? seconds * 1000 : undefined;
  return new CallTurnedDown(answer.statusCode ?? 0, Buffer.concat(chunks).toString(), retryMs);
}

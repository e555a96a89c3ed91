import { setTimeout as sleep } from "node:timers/promises";
import { type ChannelModel, type ConfirmChannel, connect } from "amqplib";
import { waitFor } from "../../../scripts/wait";

/** Opens a connection to one of the brokers, as a client does that looks up their name each time. */
export type Dial = () => Promise<ChannelModel>;

export interface Login {
  readonly username: string;
  readonly password: string;
}

export async function connectTo(
  hostname: string,
  login: Login,
  port = 5672,
): Promise<ChannelModel> {
  const connection = await connect({ hostname, port, heartbeat: 5, ...login }, { timeout: 5000 });
  // The call that is under way fails with the same error.
  connection.on("error", () => undefined);
  return connection;
}

export async function withChannel<T>(
  dial: Dial,
  use: (channel: ConfirmChannel) => Promise<T>,
): Promise<T> {
  const connection = await dial();
  try {
    const channel = await connection.createConfirmChannel();
    channel.on("error", () => undefined);
    return await use(channel);
  } finally {
    await connection.close().catch(() => undefined);
  }
}

/** Takes this many messages from a queue, or reads them from the start of a stream. */
export function receive(
  dial: Dial,
  queue: string,
  count: number,
  options: { readonly isStream?: boolean } = {},
): Promise<string[]> {
  return withChannel(dial, async (channel) => {
    const texts: string[] = [];
    await channel.prefetch(500);
    await channel.consume(
      queue,
      (message) => {
        if (!message) return;
        texts.push(message.content.toString());
        channel.ack(message);
      },
      { arguments: options.isStream ? { "x-stream-offset": "first" } : {} },
    );
    const what = `${count} messages of ${queue}`;
    return waitFor({ what, deadlineMs: 120_000, everyMs: 100 }, () =>
      texts.length >= count ? texts : undefined,
    );
  });
}

const batchSize = 50;
/** The pause between two batches while nobody waits for more, and after a broken connection. */
const paceMs = 500;

/** Publishes numbers until it is stopped, connects again after each error, and notes what was confirmed. */
export class Publisher {
  readonly confirmed: number[] = [];
  #next = 0;
  #isHurried = false;
  #isStopped = false;
  #lastError = "none";
  readonly #running: Promise<void>;

  constructor(
    private readonly dial: Dial,
    private readonly queue: string,
  ) {
    this.#running = this.#run();
  }

  /** Publishes at full speed until this many messages are confirmed that are sent from now on. */
  async confirmMore(count: number): Promise<void> {
    const first = this.#next;
    this.#isHurried = true;
    try {
      await waitFor({ what: `${count} confirmations`, deadlineMs: 180_000, everyMs: 50 }, () => {
        const seen = this.confirmed.filter((number) => number >= first).length;
        if (seen < count) throw new Error(`${seen} came; the last error: ${this.#lastError}`);
        return true;
      });
    } finally {
      this.#isHurried = false;
    }
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#running;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped)
      await withChannel(this.dial, (channel) => this.#publishOn(channel)).catch(
        (error: unknown) => {
          this.#lastError = String(error);
          return sleep(paceMs);
        },
      );
  }

  async #publishOn(channel: ConfirmChannel): Promise<void> {
    while (!this.#isStopped) {
      for (let sent = 0; sent < batchSize; sent++) this.#send(channel, this.#next++);
      await channel.waitForConfirms();
      if (!this.#isHurried) await sleep(paceMs);
    }
  }

  #send(channel: ConfirmChannel, number: number): void {
    channel.sendToQueue(this.queue, Buffer.from(`${number}`), { persistent: true }, (error) => {
      if (!error) this.confirmed.push(number);
    });
  }
}

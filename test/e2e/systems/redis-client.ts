/** A Redis client that opens a connection for each batch, as one that follows a DNS name does. */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

export type Command = readonly string[];

const encoded = (words: Command): string =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join("")}`;

/** Resolves to the lines of all answers, in Redis' protocol, without that of the final QUIT. */
export async function send(host: string, commands: readonly Command[]): Promise<string[]> {
  const socket = connect({ host, port: 6379, signal: AbortSignal.timeout(4000) });
  socket.write([...commands, ["quit"]].map(encoded).join(""));
  return (await text(socket)).split("\r\n").slice(0, -2);
}

/** Adds numbers to the set `numbers` until it is stopped. */
export class Writer {
  /** The numbers that WAIT has found on a replica. */
  readonly confirmed: string[] = [];
  /** The addresses that have confirmed writes, with an entry for each change. */
  readonly primaries: string[] = [];
  #longestPauseMs = 0;
  #isStopped = false;
  readonly #done: Promise<void>;

  constructor(
    private readonly primary: () => Promise<string>,
    private readonly login: readonly Command[],
  ) {
    this.#done = this.#run();
  }

  takeLongestPauseMs(): number {
    const longest = this.#longestPauseMs;
    this.#longestPauseMs = 0;
    return longest;
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#done;
  }

  async #run(): Promise<void> {
    let lastMs = performance.now();
    for (let number = 0; !this.#isStopped; number++) {
      if (await this.#write(`${number}`).catch(() => false)) {
        this.#longestPauseMs = Math.max(this.#longestPauseMs, performance.now() - lastMs);
        lastMs = performance.now();
      }
      // The pause sets the rate of writes.
      await sleep(50);
    }
  }

  async #write(number: string): Promise<boolean> {
    const address = await this.primary();
    const commands = [...this.login, ["sadd", "numbers", number], ["wait", "1", "2000"]];
    const [added, copies] = (await send(address, commands)).slice(this.login.length);
    if (added !== ":1" || (copies !== ":1" && copies !== ":2")) return false;
    this.confirmed.push(number);
    if (this.primaries.at(-1) !== address) this.primaries.push(address);
    return true;
  }
}

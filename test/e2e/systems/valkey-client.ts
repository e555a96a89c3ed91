/** A Redis client that opens a connection for each batch of commands, and hides no error. */
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

export type Command = readonly string[];

export interface Server {
  readonly host: string;
  readonly port: number;
  readonly password: string;
}

export const encoded = (words: Command): string =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join("")}`;

/**
 * Resolves to the lines of all answers, in Redis' protocol.
 * @throws Error if the password is wrong, or the connection ends early
 */
export async function send(server: Server, ...commands: readonly Command[]): Promise<string[]> {
  const { host, port, password } = server;
  const socket = connect({ host, port, signal: AbortSignal.timeout(4000) });
  socket.write([["auth", password], ...commands, ["quit"]].map(encoded).join(""));
  const [login, ...lines] = (await text(socket)).split("\r\n");
  if (login !== "+OK") throw new Error(`${host}:${port} has answered the login with '${login}'`);
  if (lines.at(-2) !== "+OK") throw new Error(`${host}:${port} has cut the connection`);
  return lines.slice(0, -2);
}

/** The members of a set. */
export async function membersOf(server: Server, key: string): Promise<string[]> {
  return (await send(server, ["smembers", key])).filter((line) => !/^[*$]/.test(line));
}

/** Adds numbers to the set `numbers` until it is stopped. */
export class Writer {
  /** The numbers that the primary has confirmed. */
  readonly written: string[] = [];
  /** Those of them that WAIT has found on a replica. */
  readonly copied: string[] = [];
  #longestPauseMs = 0;
  #isStopped = false;
  readonly #done: Promise<void>;

  constructor(private readonly primary: () => Promise<Server>) {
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
      if (await this.#write(number).catch(() => false)) {
        this.#longestPauseMs = Math.max(this.#longestPauseMs, performance.now() - lastMs);
        lastMs = performance.now();
      }
      // The pause sets the rate of writes.
      await sleep(20);
    }
  }

  /** Most writes do not wait for a replica, so that a planned stop has some to lose. */
  async #write(number: number): Promise<boolean> {
    const wait = number % 4 === 0 ? [["wait", "1", "100"]] : [];
    const server = await this.primary();
    const [added, copies] = await send(server, ["sadd", "numbers", `${number}`], ...wait);
    if (added !== ":1") return false;
    this.written.push(`${number}`);
    if (copies === ":1" || copies === ":2") this.copied.push(`${number}`);
    return true;
  }
}

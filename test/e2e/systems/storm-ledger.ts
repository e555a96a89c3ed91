import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { createInterface } from "node:readline";

/** Only the topology with this word among its arguments gets messages. */
export const countingWord = "count";
const batch = 100;

/**
 * The source and the sink of CountingTopology.java, outside of the lab. Like a queue, it hands all
 * unacknowledged numbers to a new spout. It never repeats one to the same spout: Storm must do that.
 */
export class Ledger {
  /** How often a counter has reported each number. */
  readonly counted = new Map<number, number>();
  readonly acknowledged = new Set<number>();
  /** Storm has acknowledged these before any counter had them. */
  readonly acknowledgedEarly: number[] = [];
  /** Counters at these addresses get no answer, and their numbers are not recorded. */
  readonly stalled = new Set<string>();
  /** The numbers that stalled counters hold. */
  readonly held: number[] = [];
  /** The next counter reports this error to Storm. */
  error = "";

  readonly #server = createServer((socket) => this.#serve(socket));
  readonly #sockets = new Set<Socket>();
  #released = 0;
  #waiting: number[] = [];

  /** The first arguments of the topology. */
  get address(): string[] {
    const { address, port } = this.#server.address() as AddressInfo;
    return [address, `${port}`];
  }

  async listen(address: string): Promise<void> {
    await once(this.#server.listen(0, address), "listening");
  }

  /** Offers the messages up to this number. */
  release(last: number): void {
    while (this.#released < last) this.#waiting.push(++this.#released);
  }

  stop(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #serve(socket: Socket): void {
    this.#sockets.add(socket);
    const lines = createInterface({ input: socket });
    // Workers die without closing their connections.
    lines.on("error", () => socket.destroy());
    lines.on("line", (line) => {
      const [verb = "", word, number] = line.split(" ");
      if (verb === "count" && this.stalled.has(socket.remoteAddress ?? ""))
        this.held.push(Number(number));
      else socket.write(`${word === countingWord ? this.#answer(verb, Number(number)) : ""}\n`);
    });
  }

  #answer(verb: string, number: number): string {
    if (verb === "next") return this.#waiting.splice(0, batch).join(" ");
    if (verb === "count") {
      this.counted.set(number, (this.counted.get(number) ?? 0) + 1);
      const { error } = this;
      this.error = "";
      return error;
    }
    if (verb === "ack") {
      if (!this.counted.has(number)) this.acknowledgedEarly.push(number);
      this.acknowledged.add(number);
    }
    if (verb === "open") {
      const released = Array.from({ length: this.#released }, (_, index) => index + 1);
      this.#waiting = released.filter((one) => !this.acknowledged.has(one));
    }
    return "";
  }
}

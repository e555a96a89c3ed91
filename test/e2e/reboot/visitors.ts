import { ask } from "../traffic";

const everyMs = 150;

/** Reads the shop's greeting and places orders, at each living load balancer in turn. No request is retried. */
export class Visitors {
  /** The address whose host is being rebooted. */
  down: string | undefined;
  greetings = 0;
  readonly failedGreetings: string[] = [];
  readonly orders: string[] = [];
  longestPauseMs = 0;
  #orderedMs: number | undefined;
  #turn = 0;
  readonly #underWay = new Set<Promise<void>>();
  readonly #timer = setInterval(() => this.#visit(), everyMs);

  constructor(
    private readonly addresses: readonly string[],
    private readonly port: number,
  ) {}

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#underWay);
  }

  #visit(): void {
    const living = this.addresses.filter((one) => one !== this.down);
    const host = living[this.#turn++ % living.length]!;
    for (const request of [this.#greet(host), this.#order(host).catch(() => undefined)]) {
      this.#underWay.add(request);
      void request.then(() => this.#underWay.delete(request));
    }
  }

  async #greet(host: string): Promise<void> {
    const said = await ask({ host, port: this.port }).then(({ status }) => `${status}`, String);
    if (said === "200") this.greetings++;
    else if (host !== this.down)
      this.failedGreetings.push(`${host}, without ${this.down}: ${said}`);
  }

  async #order(host: string): Promise<void> {
    const signal = AbortSignal.timeout(10_000);
    const answer = await fetch(`http://${host}:${this.port}/orders`, { method: "POST", signal });
    const [, id] = /^order (\d+) taken/.exec(await answer.text()) ?? [];
    if (id === undefined) return;
    this.orders.push(id);
    const nowMs = performance.now();
    this.longestPauseMs = Math.max(this.longestPauseMs, nowMs - (this.#orderedMs ?? nowMs));
    this.#orderedMs = nowMs;
  }
}

/** Steady requests to all routes of the shop, and the list of the writes that it has confirmed. */
import { randomUUID } from "node:crypto";
import { Agent } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { errorMessage } from "../../../agent/src/model/error-message";
import { ask, type Asked } from "../traffic";
import type { FailedRequest, Missing } from "./checker";

type Store = keyof Missing;

const routeOf: Record<Store, string> = { database: "orders", files: "uploads" };
/** Leaves processor time to the servers, which run on the same machine. */
const pauseMs = 150;

class RequestFailed extends Error {
  constructor(
    readonly at: FailedRequest["at"],
    message: string,
  ) {
    super(message.replaceAll(/\s+/g, " ").slice(0, 200));
  }
}

/** @throws RequestFailed */
export async function visit(shop: Asked, route: string): Promise<string> {
  const { status, text } = await ask({ ...shop, path: `/cgi-bin/shop/${route}` }).catch(
    (error: unknown) => {
      throw new RequestFailed("balancer", errorMessage(error));
    },
  );
  if (status !== 200) throw new RequestFailed("web", `answered ${status}`);
  const [, at] = /failed at (orders|database|files)/.exec(text) ?? [];
  if (at !== undefined) throw new RequestFailed(at as FailedRequest["at"], text);
  return text;
}

export class Customers {
  answered = 0;
  written = 0;
  #failures: FailedRequest[] = [];
  #isGoing = true;
  readonly #confirmed = { database: new Set<string>(), files: new Set<string>() };
  readonly #kept = new Agent({ keepAlive: true });
  readonly #underWay = new Set<Promise<void>>();
  readonly #clients: Promise<void>[];

  /** @param front the load balancer, which may be another for each request */
  constructor(
    private readonly front: () => Asked,
    stores: readonly Store[],
  ) {
    this.#clients = [
      () => visit(front(), "page"),
      () => visit({ ...front(), agent: this.#kept }, "page"),
      ...stores.map((store) => () => this.#write(store)),
    ].map((request) => this.#repeat(request));
  }

  /** The failures since the last call, including those of the requests that are under way. */
  async takeFailures(): Promise<FailedRequest[]> {
    await Promise.all(this.#underWay);
    const failures = this.#failures;
    this.#failures = [];
    return failures;
  }

  /** Each missing write is returned once, so that a loss counts against one edit. */
  async takeMissing(store: Store): Promise<string[]> {
    const confirmed = [...this.#confirmed[store]];
    const lines = (await visit(this.front(), routeOf[store])).split("\n");
    if (lines.at(-1) !== "listed") throw new Error(`the list of ${store} was cut off`);
    const found = new Set(lines);
    const missing = confirmed.filter((id) => !found.has(id));
    for (const id of missing) this.#confirmed[store].delete(id);
    return missing;
  }

  async stop(): Promise<void> {
    this.#isGoing = false;
    await Promise.all(this.#clients);
    this.#kept.destroy();
  }

  async #write(store: Store): Promise<void> {
    const id = randomUUID();
    const text = await visit(this.front(), `${routeOf[store]}?${id}`);
    if (text !== "stored") throw new RequestFailed("web", `answered '${text}'`);
    this.#confirmed[store].add(id);
    this.written++;
  }

  async #repeat(request: () => Promise<unknown>): Promise<void> {
    while (this.#isGoing) {
      const ended = request().then(
        () => {
          this.answered++;
        },
        (error: unknown) => {
          const { at, message } = error as RequestFailed;
          this.#failures.push({ at, error: message });
        },
      );
      this.#underWay.add(ended);
      await ended;
      this.#underWay.delete(ended);
      await sleep(pauseMs);
    }
  }
}

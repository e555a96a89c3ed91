/** Clients that write numbered files into Redmine and Gitea, and remember which were confirmed when. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { domains } from "../no-flags/project";
import { password } from "../no-flags/sites";

/** A load balancer, and the authority of its certificates. */
export interface Door {
  readonly address: string;
  readonly ca: string;
}

export interface App {
  readonly service: string;
  readonly volume: string;
  readonly domain: string;
  /** Resolves to the path at which the content can be read. */
  write(door: Door, content: string): Promise<string>;
  readonly user: string;
}

interface Sent {
  readonly type: string;
  readonly body: string;
}

async function ask(app: App, { address, ca }: Door, path: string, sent?: Sent): Promise<string> {
  const asking = request({
    ...{ host: address, servername: app.domain, ca, path, agent: false },
    method: sent ? "POST" : "GET",
    auth: `${app.user}:${password}`,
    headers: { host: app.domain, ...(sent && { "content-type": sent.type }) },
    signal: AbortSignal.timeout(20_000),
  });
  const [answer] = (await once(asking.end(sent?.body), "response")) as [IncomingMessage];
  const body = await text(answer);
  if ((answer.statusCode ?? 500) >= 300) throw new Error(`${path}: ${answer.statusCode}`);
  return body;
}

const work = "/api/v1/repos/ann/work";

export const apps: readonly App[] = [
  {
    ...{ service: "redmine", volume: "files", domain: domains.redmine, user: "admin" },
    async write(door: Door, body: string): Promise<string> {
      const sent = { type: "application/octet-stream", body };
      const said = await ask(this, door, `/uploads.json?filename=${body}.txt`, sent);
      return `/attachments/download/${(JSON.parse(said) as { upload: { id: number } }).upload.id}.json`;
    },
  },
  {
    ...{ service: "gitea", volume: "repositories", domain: domains.gitea, user: "ann" },
    async write(door: Door, content: string): Promise<string> {
      const body = JSON.stringify({ content: Buffer.from(content).toString("base64") });
      await ask(this, door, `${work}/contents/${content}.txt`, { type: "application/json", body });
      return `${work}/raw/${content}.txt`;
    },
  },
];

export interface Confirmed {
  readonly content: string;
  readonly path: string;
  readonly beganMs: number;
  readonly confirmedMs: number;
}

export class Writer {
  readonly confirmed: Confirmed[] = [];
  /** The times at which the failed writes began. */
  readonly failedMs: number[] = [];
  #isStopped = false;
  readonly #writing: Promise<void>;

  constructor(
    readonly app: App,
    private readonly door: Door,
    prefix: string,
  ) {
    this.#writing = this.#write(prefix);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#writing;
  }

  /** The first confirmed write that began after this time. */
  firstAfter(ms: number): Confirmed | undefined {
    return this.confirmed.find(({ beganMs }) => beganMs > ms);
  }

  /** The confirmed writes that the application does not give back as they were. */
  async lost(): Promise<Confirmed[]> {
    const lost: Confirmed[] = [];
    for (const one of this.confirmed) {
      const found = await ask(this.app, this.door, one.path).catch(() => undefined);
      if (found !== one.content) lost.push(one);
    }
    return lost;
  }

  async #write(prefix: string): Promise<void> {
    for (let number = 0; !this.#isStopped; number++) {
      const [content, beganMs] = [`${prefix}-${number}`, Date.now()];
      await this.app.write(this.door, content).then(
        (path) => this.confirmed.push({ content, path, beganMs, confirmedMs: Date.now() }),
        () => this.failedMs.push(beganMs),
      );
      // The pace of an ordinary site.
      await sleep(2000);
    }
  }
}

/** The app that keeps uploads in a bucket, and a user of it who remembers what it has confirmed. */
import { createHash, randomBytes } from "node:crypto";
import { request } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { condaPrefix, ensureSystemImage } from "../../../scripts/images/system-image";
import { waitFor } from "../../../scripts/wait";
import { ensureNpmPackages } from "./npm-packages";

const packages = ["@aws-sdk/client-s3@3.1203.0", "@aws-sdk/lib-storage@3.1203.0"];

export async function ensureUploadsImage(): Promise<string> {
  const modules = await ensureNpmPackages(packages);
  const image = {
    name: "covey-uploads:1",
    describedIn: [__filename],
    users: [],
    condaPackages: ["nodejs=26"],
    files: { [modules]: "/node_modules", [join(__dirname, "uploads-app.cjs")]: "/app.cjs" },
    instructions: [`ENTRYPOINT ["${condaPrefix}/bin/node", "/app.cjs"]`],
  };
  return ensureSystemImage(image, () => undefined);
}

export interface Site {
  readonly address: string;
  readonly port: number;
  readonly domain?: string;
}

export interface Answer {
  readonly status: number;
  readonly body: Buffer;
  readonly headers: Readonly<Record<string, unknown>>;
}

/** Each request has a connection of its own, so that none outlives its host. */
export function ask(site: Site, method: string, path: string, body?: Buffer): Promise<Answer> {
  const { address: host, port, domain = host } = site;
  const options = { host, port, method, path, headers: { host: domain }, agent: false };
  return new Promise((resolve, reject) => {
    request({ ...options, signal: AbortSignal.timeout(90_000) }, (response) => {
      const { statusCode: status = 0, headers } = response;
      buffer(response).then((all) => resolve({ status, headers, body: all }), reject);
    })
      .on("error", reject)
      .end(body);
  });
}

export const digestOf = (bytes: Buffer): string => createHash("sha256").update(bytes).digest("hex");

/** Empty, within the row, one block, a stream of several blocks, and several parts. */
export const sizes = [0, 100, 70_000, 2_200_000, 5_500_000];

export class Uploader {
  /** The digest of each confirmed upload, by its name. */
  readonly confirmed = new Map<string, string>();
  #count = 0;

  /** @param sites where the app answers at present */
  constructor(private readonly sites: () => readonly Site[]) {}

  /** Resolves to the status, or to 0 if there was no answer. */
  async upload(bytes: number, name = `folder/nr ${this.#count} ü`): Promise<number> {
    // Garage compresses one half of the uploads.
    const body = this.#count % 2 ? randomBytes(bytes) : Buffer.alloc(bytes, randomBytes(16));
    const { status } = await this.ask("PUT", name, body).catch(() => ({ status: 0 }));
    if (status === 200) this.confirmed.set(name, digestOf(body));
    return status;
  }

  async uploadEachSize(): Promise<number[]> {
    const statuses: number[] = [];
    for (const bytes of sizes) statuses.push(await this.upload(bytes));
    return statuses;
  }

  /** Uploads until the work has ended. */
  async during<T>(work: () => Promise<T>, everyMs = 300): Promise<T> {
    let [isOver, turn] = [false, 0];
    const uploading = waitFor("the work's end", { deadlineMs: 3_600_000, everyMs }, async () => {
      await this.upload(sizes[++turn % 20] ?? 70_000);
      return isOver;
    });
    try {
      return await work();
    } finally {
      isOver = true;
      await uploading;
    }
  }

  /** The digest of each object in the bucket, by its name. */
  async stored(): Promise<Map<string, string>> {
    const all = new Map<string, string>();
    for (const name of JSON.parse(String(await this.#read(""))) as string[])
      all.set(name, digestOf(await this.#read(name)));
    return all;
  }

  /** The names of the uploads that the bucket lacks, or has with other bytes. */
  async lost(wanted: ReadonlyMap<string, string> = this.confirmed): Promise<string[]> {
    const stored = await this.stored();
    return [...wanted].filter(([name, digest]) => stored.get(name) !== digest).map(([one]) => one);
  }

  ask(method: string, name: string, body?: Buffer): Promise<Answer> {
    const sites = this.sites();
    const site = sites[this.#count++ % sites.length];
    if (!site) return Promise.reject(new Error("no host is up"));
    return ask(site, method, `/uploads/${encodeURIComponent(name)}`, body);
  }

  async #read(name: string): Promise<Buffer> {
    const { status, body } = await this.ask("GET", name);
    if (status !== 200) throw new Error(`'${name}' has the status ${status}: ${String(body)}`);
    return body;
  }
}

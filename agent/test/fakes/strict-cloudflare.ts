import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

interface StoredRecord {
  readonly id: string;
  readonly name: string;
  readonly type: string;
  readonly content: string;
  readonly ttl: number;
  readonly proxied: boolean;
}

interface Batch {
  readonly deletes?: readonly { readonly id: string }[];
  readonly patches?: readonly Partial<StoredRecord>[];
  readonly posts?: readonly Omit<StoredRecord, "id">[];
}

class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly code: number,
    message: string,
  ) {
    super(message);
  }
}

const records = "/client/v4/zones/z1/dns_records";

/**
 * Cloudflare's API for the zone example.test on the free plan, with the rules of its documentation:
 * pages, one transaction of at most 200 records, the limits of the TTL, and quoted texts.
 */
export class StrictCloudflare {
  readonly token = "the-token";
  records: StoredRecord[] = [];
  /** Every request gets 429. */
  isBlocked = false;
  private ids = 0;
  private readonly server = createServer((request, response) => {
    void text(request).then((body) => {
      try {
        response.end(JSON.stringify({ success: true, errors: [], ...this.answer(request, body) }));
      } catch (error) {
        const { status, code, message } = error as Refusal;
        response.writeHead(status, status === 429 ? { "retry-after": "120" } : {});
        response.end(JSON.stringify({ success: false, errors: [{ code, message }], result: null }));
      }
    });
  });

  /** Resolves to its origin. */
  async start(): Promise<string> {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  add(record: Pick<StoredRecord, "name" | "type" | "content"> & Partial<StoredRecord>): void {
    this.records.push({ ttl: 300, proxied: false, ...record, id: `r${++this.ids}` });
  }

  private answer({ method, url = "", headers }: IncomingMessage, body: string): object {
    if (this.isBlocked) throw new Refusal(429, 971, "Please wait and consider throttling");
    if (headers.authorization !== `Bearer ${this.token}`)
      throw new Refusal(403, 10_000, "Authentication error");
    const { pathname, searchParams: query } = new URL(url, "http://api");
    if (method === "POST" && pathname === `${records}/batch`)
      return { result: this.change(JSON.parse(body) as Batch) };
    if (method === "GET" && pathname === "/client/v4/zones")
      return { result: query.get("name") === "example.test" ? [{ id: "z1" }] : [] };
    if (method !== "GET" || pathname !== records) throw new Refusal(404, 7003, "No route");
    return this.page(query);
  }

  private page(query: URLSearchParams): object {
    const [page, size] = [Number(query.get("page") ?? 1), Number(query.get("per_page") ?? 100)];
    return {
      result: this.records.slice((page - 1) * size, page * size),
      result_info: { page, per_page: size, total_pages: Math.ceil(this.records.length / size) },
    };
  }

  private change({ deletes = [], patches = [], posts = [] }: Batch): object {
    if (deletes.length + patches.length + posts.length > 200)
      throw new Refusal(400, 9207, "The batch is too large");
    const next = new Map(this.records.map((one) => [one.id, one]));
    const find = (id = ""): StoredRecord => {
      const found = next.get(id);
      if (!found) throw new Refusal(404, 81_044, "Record does not exist.");
      return found;
    };
    const put = (record: StoredRecord): StoredRecord => {
      refuseWrong(record, [...next.values()]);
      next.set(record.id, record);
      return record;
    };
    for (const { id } of deletes) next.delete(find(id).id);
    for (const patch of patches) put({ ...find(patch.id), ...patch });
    const made = posts.map((post) => put({ ...post, id: `r${++this.ids}` }));
    this.records = [...next.values()];
    return { posts: made.length > 0 ? made : null };
  }
}

function refuseWrong(record: StoredRecord, all: readonly StoredRecord[]): void {
  const { id, name, type, content, ttl, proxied } = record;
  const beside = all.filter((one) => one.name === name && one.id !== id);
  if (ttl !== 1 && (proxied || !(ttl >= 60 && ttl <= 86_400)))
    throw new Refusal(400, 9021, "Invalid TTL");
  if (type === "TXT" && !/^".*"$/.test(content)) throw new Refusal(400, 9000, "Quotes are missing");
  if (beside.some((one) => one.type === "CNAME"))
    throw new Refusal(400, 81_054, "A CNAME record with that host already exists.");
  if (beside.some((one) => one.type === type && one.content === content))
    throw new Refusal(400, 81_058, "An identical record already exists.");
}

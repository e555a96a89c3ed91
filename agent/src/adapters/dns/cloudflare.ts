/** A zone of Cloudflare, by version 4 of its API. It knows single records, each by an id. */
import * as z from "zod";
import type { ZoneTerms } from "../../model/dns";
import { canonicalAddress } from "../../model/node/public-addresses";
import { type DnsZone, type RecordSet, type SetChange, ZoneError } from "../../ports/dns-zone";
import { type Answer, PacedApi } from "../http/paced-api";
import { differenceOf, keyOf, refuseLarger, setsOf } from "./record-sets";

const perPage = 1000;
/** Whoever passes the limit of requests is blocked for this time. */
const blockedMs = 300_000;
/** The TTL that Cloudflare chooses, as it does for every proxied record. */
const automatic = 1;

const recordSchema = z
  .object({
    id: z.string(),
    name: z.string().toLowerCase(),
    type: z.string(),
    content: z.string().catch(""),
    ttl: z.number(),
    proxied: z.boolean().catch(false),
  })
  .transform(({ content, ...record }) => {
    // The dashboard has stored texts without their quotes.
    const isBare = record.type === "TXT" && !content.startsWith('"');
    return { ...record, value: isBare ? JSON.stringify(content) : canonicalAddress(content) };
  });
type Known = z.output<typeof recordSchema>;

const zonesSchema = z.object({ result: z.array(z.object({ id: z.string().regex(/^\w+$/) })) });
const pageSchema = z.object({
  result: z.array(recordSchema),
  result_info: z.object({ total_pages: z.number() }),
});
const batchSchema = z.object({ result: z.object({ posts: z.array(recordSchema).nullish() }) });
const errorsSchema = z.object({
  errors: z.array(z.object({ code: z.number(), message: z.string() })),
});

export class CloudflareZone implements DnsZone {
  private readonly api: PacedApi;
  private zoneId: string | undefined;
  /** By `idKey`. */
  private known = new Map<string, Known>();

  constructor(
    private readonly terms: ZoneTerms,
    private readonly token: string,
    origin = "https://api.cloudflare.com",
  ) {
    this.api = new PacedApi(new URL(origin), ZoneError);
  }

  async read(): Promise<RecordSet[]> {
    const path = await this.recordsPath();
    const found: Known[] = [];
    for (let [page, pages] = [1, 1]; page <= pages; page++) {
      const answer = await this.ask(pageSchema, `${path}?per_page=${perPage}&page=${page}`);
      refuseLarger(found.push(...answer.result));
      pages = answer.result_info.total_pages;
    }
    this.known = new Map(found.map((one) => [idKey(one, one.value), one]));
    return setsOf(
      [...this.known.values()].map((one) => ({
        ...one,
        ttlSeconds: one.proxied ? undefined : one.ttl,
      })),
    );
  }

  /** A batch is one transaction, and fails if one of its ids is gone. */
  async change(changes: readonly SetChange[]): Promise<void> {
    const parts = changes.map((change) => this.partsOf(change));
    const deletes = parts.flatMap((one) => one.deletes);
    const batch = {
      deletes: deletes.map(({ id }) => ({ id })),
      patches: parts.flatMap((one) => one.patches),
      posts: parts.flatMap((one) => one.posts),
    };
    const { result } = await this.ask(batchSchema, `${await this.recordsPath()}/batch`, batch);
    for (const one of deletes) this.known.delete(idKey(one, one.value));
    for (const one of result.posts ?? []) this.known.set(idKey(one, one.value), one);
  }

  private partsOf(change: SetChange) {
    const { before, after } = change;
    const { removed, kept, added } = differenceOf(change);
    const find = (value: string): Known => {
      const found = before && this.known.get(idKey(before, value));
      if (found) return found;
      throw new ZoneError("Cloudflare has other records than expected", { isRefusal: true });
    };
    // A person has switched Cloudflare's proxy on for this name, and a new address must not pass it by.
    const proxied = before !== undefined && before.ttlSeconds === undefined;
    const ttl = proxied ? automatic : after?.ttlSeconds;
    const patched = before?.ttlSeconds === after?.ttlSeconds ? [] : kept;
    return {
      deletes: removed.map(find),
      patches: patched.map((value) => ({ id: find(value).id, ttl })),
      posts: added.map((content) => ({
        name: after?.name,
        type: after?.type,
        content,
        ttl,
        proxied,
      })),
    };
  }

  private async recordsPath(): Promise<string> {
    const { zone } = this.terms;
    this.zoneId ??= (await this.ask(zonesSchema, `?name=${zone}`)).result[0]?.id;
    if (this.zoneId !== undefined) return `/${this.zoneId}/dns_records`;
    throw new ZoneError(
      `Cloudflare shows the token no zone ${zone}: give it the permissions 'Zone Read' and 'DNS Edit' for that zone`,
    );
  }

  private async ask<T>(schema: z.ZodType<T>, path: string, body?: object): Promise<T> {
    const answer = await this.api.ask({
      method: body ? "POST" : "GET",
      path: `/client/v4/zones${path}`,
      headers: { authorization: `Bearer ${this.token}`, "content-type": "application/json" },
      body: body && JSON.stringify(body),
    });
    const { data } = schema.safeParse(parsed(answer.text));
    if (answer.status === 200 && data) return data;
    throw errorOf(answer, body !== undefined);
  }
}

function idKey(set: Pick<RecordSet, "name" | "type">, value: string): string {
  return `${keyOf(set)} ${value}`;
}

/** A proxy before the API answers with HTML. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function errorOf({ status, text, retryAfterMs }: Answer, isChange: boolean): ZoneError {
  const [first] = errorsSchema.safeParse(parsed(text)).data?.errors ?? [];
  const said = first ? `: ${first.message.slice(0, 300)} (${first.code})` : "";
  const message = `Cloudflare answers ${status}${said}`;
  if (status === 429) return new ZoneError(message, { retryAfterMs: retryAfterMs ?? blockedMs });
  return new ZoneError(message, { isRefusal: isChange && [400, 404, 409].includes(status) });
}

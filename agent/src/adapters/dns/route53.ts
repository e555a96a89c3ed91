/** A hosted zone of Amazon Route 53, by its API of 2013-04-01. */
import { sign } from "aws4";
import { XMLParser } from "fast-xml-parser";
import * as z from "zod";
import type { ZoneTerms } from "../../model/dns";
import { type DnsZone, type RecordSet, type SetChange, ZoneError } from "../../ports/dns-zone";
import { type Answer, PacedApi } from "../http/paced-api";
import { refuseLarger, setsOf, type SingleRecord } from "./record-sets";

const lists = ["ResourceRecordSet", "ResourceRecord"];
const parser = new XMLParser({
  parseTagValue: false,
  isArray: (name) => lists.includes(name),
});

const setSchema = z.object({
  Name: z.string(),
  Type: z.string(),
  TTL: z.coerce.number().optional(),
  SetIdentifier: z.string().optional(),
  AliasTarget: z.unknown().optional(),
  ResourceRecords: z
    .object({ ResourceRecord: z.array(z.object({ Value: z.string() })) })
    .catch({ ResourceRecord: [] }),
});

const pageSchema = z.object({
  ListResourceRecordSetsResponse: z.object({
    ResourceRecordSets: z.object({ ResourceRecordSet: z.array(setSchema) }).or(z.literal("")),
    IsTruncated: z.stringbool(),
    NextRecordName: z.string().optional(),
    NextRecordType: z.string().optional(),
    NextRecordIdentifier: z.string().optional(),
  }),
});

/** Route 53 gives these the status 400 too, but they say nothing about the change. */
const busy = ["Throttling", "ThrottlingException", "PriorRequestNotComplete"];
const refusals = ["InvalidChangeBatch", "InvalidInput"];

export class Route53Zone implements DnsZone {
  private readonly api: PacedApi;

  constructor(
    private readonly terms: ZoneTerms,
    private readonly secret: string,
    origin = "https://route53.amazonaws.com",
  ) {
    this.api = new PacedApi(new URL(origin), ZoneError);
  }

  /** A page has at most 300 sets, and names the first set of the next one. */
  async read(): Promise<RecordSet[]> {
    const found: SingleRecord[] = [];
    for (let from: Record<string, string> | undefined = {}; from;) {
      const query = new URLSearchParams({ ...from, maxitems: "300" }).toString();
      const page = pageIn(await this.ask("GET", `?${query}`));
      const sets = page.ResourceRecordSets === "" ? [] : page.ResourceRecordSets.ResourceRecordSet;
      refuseLarger(found.push(...sets.flatMap(recordsOf)));
      const { NextRecordName: name = "", NextRecordType: type = "" } = page;
      const identifier = page.NextRecordIdentifier;
      from = page.IsTruncated ? { name, type, ...(identifier && { identifier }) } : undefined;
    }
    const { zone, hostedZoneId } = this.terms;
    const apex = found.find(({ type }) => type === "SOA")?.name ?? zone;
    if (apex !== zone)
      throw new ZoneError(`the hosted zone ${hostedZoneId} is ${apex}: correct 'hostedZoneId'`);
    return setsOf(found);
  }

  /** UPSERT would overwrite whatever is there. DELETE needs the present values, and CREATE none. */
  async change(changes: readonly SetChange[]): Promise<void> {
    const actions = changes.flatMap(({ before, after }) => [
      before ? actionOf("DELETE", before) : "",
      after ? actionOf("CREATE", after) : "",
    ]);
    const batch = tag("ChangeBatch", tag("Changes", actions.join("")));
    const body = `<ChangeResourceRecordSetsRequest xmlns="https://route53.amazonaws.com/doc/2013-04-01/">${batch}</ChangeResourceRecordSetsRequest>`;
    await this.ask("POST", "/", body);
  }

  private async ask(method: "GET" | "POST", rest: string, body?: string): Promise<string> {
    const { hostedZoneId, accessKeyId = "" } = this.terms;
    const request = {
      method,
      host: this.api.origin.host,
      path: `/2013-04-01/hostedzone/${hostedZoneId}/rrset${rest}`,
      ...(body !== undefined && { body, headers: { "Content-Type": "application/xml" } }),
    };
    const { headers = {}, path = request.path } = sign(
      { ...request, service: "route53", region: "us-east-1" },
      { accessKeyId, secretAccessKey: this.secret },
    );
    const answer = await this.api.ask({ method, path, headers, body });
    if (answer.status === 200) return answer.text;
    throw errorOf(answer);
  }
}

function pageIn(xml: string): z.output<typeof pageSchema>["ListResourceRecordSetsResponse"] {
  const { data } = pageSchema.safeParse(parser.parse(xml));
  if (!data) throw new ZoneError("Route 53 answers with something else than a list of records");
  return data.ListResourceRecordSetsResponse;
}

function recordsOf(set: z.output<typeof setSchema>): SingleRecord[] {
  // Route 53 spells a wildcard's star as \052.
  const name = set.Name.replace(/^\\052/, "*")
    .replace(/\.$/, "")
    .toLowerCase();
  const isPlain = set.AliasTarget === undefined && set.SetIdentifier === undefined;
  const type = isPlain || !["A", "AAAA", "TXT"].includes(set.Type) ? set.Type : "ALIAS";
  const values = set.ResourceRecords.ResourceRecord.map(({ Value }) => Value);
  return (isPlain ? values : [""]).map((value) => ({ name, type, ttlSeconds: set.TTL, value }));
}

function tag(name: string, content: string): string {
  return `<${name}>${content}</${name}>`;
}

function actionOf(action: string, { name, type, ttlSeconds, values }: RecordSet): string {
  const records = values.map((value) =>
    tag("ResourceRecord", tag("Value", value.replaceAll("&", "&amp;").replaceAll("<", "&lt;"))),
  );
  const head = tag("Name", `${name}.`) + tag("Type", type) + tag("TTL", String(ttlSeconds));
  const set = tag("ResourceRecordSet", head + tag("ResourceRecords", records.join("")));
  return tag("Change", tag("Action", action) + set);
}

/** A refused batch comes as `ErrorResponse`, or as `InvalidChangeBatch` with a list of messages. */
function errorOf({ status, text, retryAfterMs }: Answer): ZoneError {
  const first = (name: string): string | undefined =>
    new RegExp(`<${name}>([^<]*)`).exec(text)?.[1];
  const code = text.includes("<InvalidChangeBatch") ? "InvalidChangeBatch" : first("Code");
  // After its first line, the answer to a wrong signature quotes the whole request.
  const [said = ""] = (first("Message") ?? "").trim().split("\n");
  const message = `Route 53 answers ${code ?? status}${said && `: ${said.slice(0, 300)}`}`;
  if (code !== undefined && busy.includes(code))
    return new ZoneError(message, { retryAfterMs: retryAfterMs ?? 1000 });
  return new ZoneError(message, { isRefusal: code !== undefined && refusals.includes(code) });
}

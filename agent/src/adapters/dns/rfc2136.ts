/** A zone on a server that takes dynamic updates (RFC 2136) and allows zone transfers (RFC 5936). */
import { randomInt } from "node:crypto";
import { connect } from "node:net";
import type { ZoneTerms } from "../../model/dns";
import { type DnsZone, type RecordSet, type SetChange, ZoneError } from "../../ports/dns-zone";
import { classes, counted, dataOf, decodeMessage, encodeMessage } from "./dns-message";
import { type Message, types, valueOf, type WireRecord } from "./dns-message";
import { differenceOf, refuseLarger, setsOf } from "./record-sets";
import { SignedExchange, type TsigKey } from "./tsig";

const opcodes = { query: 0, update: 5 };
/** A server that hangs must leave time for another attempt, because a dead node's address waits. */
const silenceMs = 5000;
const deadlineMs = 60_000;
/** A message has at most 65,535 bytes, with its signature. */
const updateBytesMost = 65_000;

const typeNames = new Map(Object.entries(types).map(([name, number]) => [number, name]));

/** By response code. Those of 6 to 8 say that a prerequisite has failed. */
const refusals: Readonly<Record<number, string>> = {
  1: "cannot read the request (FORMERR)",
  2: "has failed (SERVFAIL): see its log",
  4: "takes no dynamic updates (NOTIMP)",
  5: "refuses it (REFUSED): allow the key to update and to transfer the zone",
  6: "has other records than expected (YXDOMAIN)",
  7: "has other records than expected (YXRRSET)",
  8: "has other records than expected (NXRRSET)",
  9: "does not have the zone (NOTAUTH): correct 'zone' or 'server'",
  10: "has the name in another zone (NOTZONE)",
};

export class Rfc2136Zone implements DnsZone {
  private readonly key: TsigKey;

  constructor(
    private readonly terms: ZoneTerms,
    secret: string,
  ) {
    const { keyName: name = "", algorithm = "hmac-sha256" } = terms;
    this.key = { name, algorithm, secret: Buffer.from(secret, "base64") };
  }

  /** A question for one name cannot tell its own records from those of a wildcard. */
  async read(): Promise<RecordSet[]> {
    const question = { name: this.terms.zone, type: types.AXFR };
    const found: WireRecord[] = [];
    await this.ask(encodeMessage(headOf(opcodes.query), question), ({ answers }) => {
      refuseLarger(found.push(...answers));
      // The zone begins and ends with its SOA record.
      return found.length > 1 && found.at(-1)?.type === types.SOA;
    });
    return setsOf(
      found.map((one) => {
        const type = typeNames.get(one.type) ?? `TYPE${one.type}`;
        return { name: one.name, type, ttlSeconds: one.ttl, value: valueOf(one) };
      }),
    );
  }

  async change(changes: readonly SetChange[]): Promise<void> {
    const zone = { name: this.terms.zone, type: types.SOA };
    const sections = [changes.flatMap(prerequisitesOf), changes.flatMap(updatesOf)] as const;
    const update = encodeMessage(headOf(opcodes.update), zone, sections);
    if (update.length > updateBytesMost)
      throw new ZoneError("the update is too large for one message", { isRefusal: true });
    await this.ask(update, () => true);
  }

  /** @param take returns whether this was the last answer */
  private async ask(request: Buffer, take: (answer: Message) => boolean): Promise<void> {
    const { server = "" } = this.terms;
    const exchange = new SignedExchange(this.key);
    try {
      for await (const bytes of answersTo(counted(exchange.sign(request), 2), server)) {
        const answer = decodeMessage(bytes);
        const objection = exchange.check(bytes, answer);
        if (objection !== undefined) throw new ZoneError(`${server} ${objection}`);
        if (answer.code !== 0) throw refusalOf(server, answer.code);
        if (!take(answer)) continue;
        if (exchange.isProven) return;
        throw new ZoneError(`${server} answers without a signature: give it the key`);
      }
    } catch (error) {
      if (error instanceof ZoneError) throw error;
      const { code, message } = error as NodeJS.ErrnoException;
      throw new ZoneError(`${server} does not answer by TCP (${code ?? message})`);
    }
    throw new ZoneError(`${server} has closed the connection before the end of its answer`);
  }
}

function headOf(opcode: number): { id: number; opcode: number } {
  return { id: randomInt(65_536), opcode };
}

function refusalOf(server: string, code: number): ZoneError {
  const why = refusals[code] ?? `answers with the code ${code}`;
  // BIND answers SERVFAIL to a record that breaks a limit of its zone, too.
  return new ZoneError(`${server} ${why}`, { isRefusal: code !== 4 && code !== 9 });
}

async function* answersTo(request: Buffer, server: string): AsyncGenerator<Buffer> {
  const { hostname, port } = new URL(`dns://${server}`);
  const place = { host: hostname.replaceAll(/[[\]]/g, ""), port: Number(port || 53) };
  const socket = connect({ ...place, timeout: silenceMs, signal: AbortSignal.timeout(deadlineMs) });
  socket.on("timeout", () => socket.destroy(new Error(`silent for ${silenceMs / 1000} s`)));
  socket.write(request);
  let rest = Buffer.alloc(0);
  for await (const part of socket as AsyncIterable<Buffer>) {
    rest = Buffer.concat([rest, part]);
    while (rest.length >= 2 && rest.length >= 2 + rest.readUInt16BE(0)) {
      const end = 2 + rest.readUInt16BE(0);
      yield rest.subarray(2, end);
      rest = rest.subarray(end);
    }
  }
}

function recordsOf(set: RecordSet, values: readonly string[], kind: number, ttl = 0): WireRecord[] {
  const type = types[set.type as keyof typeof types];
  return values.map((value) => ({
    name: set.name,
    type,
    class: kind,
    ttl,
    data: dataOf(type, value),
  }));
}

/** The set is exactly as it was read (2.4.2), or it does not exist (2.4.3). */
function prerequisitesOf({ before, after }: SetChange): WireRecord[] {
  if (before) return recordsOf(before, before.values, classes.IN);
  if (!after) return [];
  const absent = { name: after.name, class: classes.NONE, ttl: 0, data: Buffer.alloc(0) };
  // A server ignores a record beside a CNAME without a word (3.4.2.2).
  return [types[after.type as keyof typeof types], types.CNAME].map((type) => ({
    ...absent,
    type,
  }));
}

/** A record that is added again gives its TTL to the whole set. */
function updatesOf(change: SetChange): WireRecord[] {
  const { before, after } = change;
  const { removed, kept, added } = differenceOf(change);
  const again = before?.ttlSeconds === after?.ttlSeconds ? [] : kept;
  return [
    ...(before ? recordsOf(before, removed, classes.NONE) : []),
    ...(after ? recordsOf(after, [...again, ...added], classes.IN, after.ttlSeconds) : []),
  ];
}

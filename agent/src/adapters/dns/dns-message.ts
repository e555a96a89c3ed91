/** The wire format of DNS messages (RFC 1035, 4), as far as updates and zone transfers need it. */
import { canonicalAddress } from "../../model/node/public-addresses";
import { ZoneError } from "../../ports/dns-zone";

export const types = { A: 1, NS: 2, CNAME: 5, SOA: 6, TXT: 16, AAAA: 28, TSIG: 250, AXFR: 252 };
export const classes = { IN: 1, NONE: 254, ANY: 255 };
export const headerBytes = 12;

export interface WireRecord {
  readonly name: string;
  readonly type: number;
  readonly class: number;
  readonly ttl: number;
  readonly data: Buffer;
}

export interface Message {
  readonly code: number;
  readonly answers: readonly WireRecord[];
  /** The last record if it is a signature, and where it begins. */
  readonly signature: (WireRecord & { readonly at: number }) | undefined;
}

export function uint(value: number, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer.writeUIntBE(value, 0, bytes);
  return buffer;
}

export function counted(data: Buffer, bytes: number): Buffer {
  return Buffer.concat([uint(data.length, bytes), data]);
}

export function encodeName(name: string): Buffer {
  if (name.length > 253)
    throw new ZoneError(`${name} is longer than 253 characters`, { isRefusal: true });
  const labels = [...name.toLowerCase().split(".").filter(Boolean), ""];
  return Buffer.concat(labels.map((label) => counted(Buffer.from(label, "latin1"), 1)));
}

export function encodeRecord(record: WireRecord): Buffer {
  const head = [uint(record.type, 2), uint(record.class, 2), uint(record.ttl, 4)];
  return Buffer.concat([encodeName(record.name), ...head, counted(record.data, 2)]);
}

/** An update has its prerequisites in the first section, and its changes in the second. */
export function encodeMessage(
  { id, opcode }: { readonly id: number; readonly opcode: number },
  question: { readonly name: string; readonly type: number },
  [first, second]: readonly [readonly WireRecord[], readonly WireRecord[]] = [[], []],
): Buffer {
  const header = [id, opcode << 11, 1, first.length, second.length, 0].map((one) => uint(one, 2));
  const asked = [encodeName(question.name), uint(question.type, 2), uint(classes.IN, 2)];
  return Buffer.concat([...header, ...asked, ...[...first, ...second].map(encodeRecord)]);
}

/** Throws RangeError if the message is cut short. */
export function decodeMessage(message: Buffer): Message {
  const count = (section: number): number => message.readUInt16BE(4 + 2 * section);
  let at = headerBytes;
  for (let left = count(0); left > 0; left--) at = readName(message, at).end + 4;
  const records = Array.from({ length: count(1) + count(2) + count(3) }, () => {
    const { name, end } = readName(message, at);
    const record = {
      at,
      name,
      type: message.readUInt16BE(end),
      class: message.readUInt16BE(end + 2),
      ttl: message.readUInt32BE(end + 4),
      data: message.subarray(end + 10, end + 10 + message.readUInt16BE(end + 8)),
    };
    at = end + 10 + record.data.length;
    return record;
  });
  const last = records.at(-1);
  const signature = last?.type === types.TSIG ? last : undefined;
  return { code: message.readUInt8(3) & 15, answers: records.slice(0, count(1)), signature };
}

export function readName(message: Buffer, begin: number): { name: string; end: number } {
  const labels: string[] = [];
  let [at, end]: [number, number?] = [begin];
  // A name has at most 127 labels, so a longer walk follows pointers in a circle.
  for (let steps = 0; steps < 256; steps++) {
    const length = message.readUInt8(at);
    if (length === 0) return { name: labels.join(".").toLowerCase(), end: end ?? at + 1 };
    if (length >= 0xc0) {
      end ??= at + 2;
      at = message.readUInt16BE(at) & 0x3fff;
    } else {
      labels.push(message.toString("latin1", at + 1, at + 1 + length));
      at += 1 + length;
    }
  }
  throw new RangeError("a name has no end");
}

/** A record's data as `RecordSet.values` spells it. */
export function valueOf({ type, data }: WireRecord): string {
  if (type === types.A) return data.join(".");
  if (type === types.AAAA)
    return canonicalAddress(data.toString("hex").replaceAll(/(.{4})(?!$)/g, "$1:"));
  const texts: string[] = [];
  for (let at = 0; type === types.TXT && at < data.length; at += 1 + data.readUInt8(at))
    texts.push(JSON.stringify(data.toString("latin1", at + 1, at + 1 + data.readUInt8(at))));
  return texts.join(" ");
}

export function dataOf(type: number, value: string): Buffer {
  if (type === types.A) return Buffer.from(value.split(".").map(Number));
  if (type === types.TXT) {
    const texts = [...value.matchAll(/"(\\.|[^"\\])*"/g)].map(([one]) => JSON.parse(one) as string);
    return Buffer.concat(texts.map((text) => counted(Buffer.from(text, "latin1"), 1)));
  }
  const [head = [], tail = []] = value.split("::").map((part) => part.split(":").filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  return Buffer.concat(groups.map((group) => uint(Number.parseInt(group, 16), 2)));
}

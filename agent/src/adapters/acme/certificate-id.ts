import { X509Certificate } from "node:crypto";

/** A value in DER (X.690). */
interface Element {
  readonly tag: number;
  readonly content: Buffer;
}

const tags = { integer: 0x02, keyIdentifier: 0x80, extensions: 0xa3 } as const;
/** 2.5.29.35 */
const authorityKeyIdentifier = Buffer.from([0x55, 0x1d, 0x23]);

/**
 * The name of a chain's first certificate at its authority (RFC 9773, 4.1). undefined: it does not
 * name its issuer's key. Node.js does not show that extension, so this reads the DER.
 */
export function certificateId(chain: string): string | undefined {
  const [whole] = elementsIn(new X509Certificate(chain).raw);
  const fields = partsOf(partsOf(whole)[0]);
  const serial = fields.find(({ tag }) => tag === tags.integer);
  const [extensions] = partsOf(fields.find(({ tag }) => tag === tags.extensions));
  const extension = partsOf(extensions)
    .map(partsOf)
    .find(([id]) => id?.content.equals(authorityKeyIdentifier));
  const [value] = partsOf(extension?.at(-1));
  const key = partsOf(value).find(({ tag }) => tag === tags.keyIdentifier);
  if (!key || !serial) return undefined;
  return `${key.content.toString("base64url")}.${serial.content.toString("base64url")}`;
}

function partsOf(element: Element | undefined): Element[] {
  return element ? elementsIn(element.content) : [];
}

function elementsIn(bytes: Buffer): Element[] {
  const found: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const first = bytes.readUInt8(at + 1);
    // From 128 on, the first byte counts the bytes of the length.
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    const length = lengthBytes === 0 ? first : bytes.readUIntBE(at + 2, lengthBytes);
    const start = at + 2 + lengthBytes;
    found.push({ tag: bytes.readUInt8(at), content: bytes.subarray(start, start + length) });
    at = start + length;
  }
  return found;
}

/**
 * A service between agents is a table of its calls. `serve` answers them, and `PeerClient` makes
 * them. Both ends have shown a certificate of the cluster's CA.
 */
import type { status } from "@grpc/grpc-js";
import type { BlobPart } from "../../model/image/blob";

export type CallTypes<Calls> = Record<keyof Calls, [request: unknown, answer: unknown]>;

type CallTable<Calls extends CallTypes<Calls>> = {
  readonly [Name in keyof Calls]: PeerCall<Calls[Name][0], Calls[Name][1]>;
};

/** Older agents use the same table, so calls and fields may be added but not changed. */
export interface PeerService<Calls extends CallTypes<Calls>, Streams = unknown> {
  /** As gRPC names it: `covey.images.v1.Blobs`. */
  readonly name: string;
  readonly calls: CallTable<Calls>;
  /** Streams of bytes in both directions, each with the header that carries its request as JSON. */
  readonly streams?: Readonly<Record<keyof Streams, string>>;
  /** Its answers have megabytes. */
  readonly isBulk?: boolean;
  /** The status of a call whose handler fails. Default: UNAVAILABLE. */
  readonly failsWith?: status;
}

export interface PeerCall<Request, Answer> {
  readonly request: Codec<Request>;
  readonly answer: Codec<Answer>;
  /** The time that the other agent may take beyond the usual deadline. */
  readonly workMs?: (request: Request) => number;
  /** The answer `undefined` travels as the status NOT_FOUND, with this text. */
  readonly notFound?: string;
}

interface Codec<T> {
  readonly encode: (value: T) => Buffer;
  readonly decode: (bytes: Buffer) => T;
}

export const json = {
  encode: (value: unknown): Buffer => Buffer.from(JSON.stringify(value ?? {})),
  decode: (bytes: Buffer | string): never => JSON.parse(bytes.toString()) as never,
};

export const jsonCall = { request: json, answer: json };

const sizeBytes = 8;

/** The file's size and then the data. It is empty if there is no such file. */
export const filePart: Codec<BlobPart | undefined> = {
  encode: (part) => {
    if (!part) return Buffer.alloc(0);
    const size = Buffer.alloc(sizeBytes);
    size.writeDoubleBE(part.bytes);
    return Buffer.concat([size, part.data]);
  },
  decode: (bytes) =>
    bytes.length === 0
      ? undefined
      : { bytes: bytes.readDoubleBE(), data: bytes.subarray(sizeBytes) },
};

export function pathOf(service: { readonly name: string }, call: PropertyKey): string {
  return `/${service.name}/${String(call)}`;
}

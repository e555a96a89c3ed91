import { Duplex } from "node:stream";

export const unchanged = (bytes: Buffer): Buffer => bytes;

/** The library's streams are Node's, but their types do not say so. */
export function duplexOf(stream: object): Duplex {
  if (stream instanceof Duplex) return stream;
  throw new Error("the call is not a stream");
}

import { isUtf8 } from "node:buffer";
import type { Reader, Writer } from "protobufjs";
import { base64From, booleanFrom, doubleFrom, textFrom, wholeFrom } from "./json-scalar";
import type { Place } from "./place";
import type { ScalarType } from "./shape";

/** How values of one scalar type are read and written, in JSON and in bytes. */
export interface Scalar {
  /** The low bits of the field's tag: a varint, eight bytes, or a length with that many bytes. */
  readonly wireType: 0 | 1 | 2;
  /** Throws MesosCodecError. */
  readonly fromJson: (value: unknown, place: Place) => unknown;
  /** Throws MesosCodecError, and the reader's error at the end of the bytes. */
  readonly read: (reader: Reader, place: Place) => unknown;
  readonly write: (writer: Writer, value: never) => unknown;
}

/**
 * The greatest number in a signed 64-bit integer. The greatest exact one, 2^53 - 1, would not do:
 * times are in nanoseconds since 1970, and passed that value in April 1970. They are exact to 256
 * ns.
 */
const greatestLong = 2 ** 63 - 1024;

export const scalars: Readonly<Record<ScalarType, Scalar>> = {
  double: {
    wireType: 1,
    fromJson: doubleFrom,
    read: (reader, place) => {
      const value = reader.double();
      if (Number.isNaN(value)) throw place.refusal(value, "must be a number");
      return value;
    },
    write: (writer, value: number) => writer.double(value),
  },
  int32: {
    wireType: 0,
    fromJson: wholeFrom("of 32 bits", -(2 ** 31), 2 ** 31 - 1),
    read: (reader) => reader.int32(),
    write: (writer, value: number) => writer.int32(value),
  },
  uint32: {
    wireType: 0,
    fromJson: wholeFrom("of 32 bits and not negative", 0, 2 ** 32 - 1),
    read: (reader) => reader.uint32(),
    write: (writer, value: number) => writer.uint32(value),
  },
  int64: {
    wireType: 0,
    fromJson: wholeFrom("of 64 bits", -(2 ** 63), 2 ** 63, greatestLong),
    read: (reader) => numberOf(reader.int64(), greatestLong),
    write: (writer, value: number) => writer.int64(value),
  },
  uint64: {
    wireType: 0,
    fromJson: wholeFrom("of 64 bits and not negative", 0, 2 ** 64),
    read: (reader) => numberOf(reader.uint64(), Number.MAX_SAFE_INTEGER),
    write: (writer, value: number) => writer.uint64(value),
  },
  bool: {
    wireType: 0,
    fromJson: booleanFrom,
    read: (reader) => reader.bool(),
    write: (writer, value: boolean) => writer.bool(value),
  },
  string: {
    wireType: 2,
    fromJson: textFrom,
    read: (reader, place) => {
      const { buffer, start, end } = nextBytes(reader);
      const text = buffer.toString("utf8", start, end);
      // This character replaces invalid UTF-8, but can also be part of the text.
      if (text.includes("\ufffd") && !isUtf8(buffer.subarray(start, end)))
        throw place.refusal(text, "must be UTF-8");
      return text;
    },
    write: (writer, value: string) => writer.string(value),
  },
  bytes: {
    wireType: 2,
    fromJson: base64From,
    read: (reader) => {
      const { buffer, start, end } = nextBytes(reader);
      return buffer.toString("base64", start, end);
    },
    write: (writer, value: string) => writer.bytes(Buffer.from(value, "base64")),
  },
};

/** Usually a Long, but a number where protobufjs does not find the package `long`. */
function numberOf(value: unknown, greatest: number): number {
  const number = typeof value === "number" ? value : (value as { toNumber(): number }).toNumber();
  return Math.min(Math.max(number, -greatest), greatest);
}

/** Reads a length, and returns the position of that many bytes. */
function nextBytes(reader: Reader): { buffer: Buffer; start: number; end: number } {
  const length = reader.uint32();
  const start = reader.pos;
  reader.skip(length);
  return { buffer: reader.buf as Buffer, start, end: reader.pos };
}

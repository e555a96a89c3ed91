import type { MesosCall, MesosEvent } from "./messages";
import { readBinary } from "./wire/binary-reader";
import { writeBinary } from "./wire/binary-writer";
import { readJson } from "./wire/json-reader";
import { writeJson } from "./wire/json-writer";
import { shapes } from "./wire/shapes";

export type MediaType = "application/json" | "application/x-protobuf";

/**
 * Decodes a call and checks its shape: the types of all fields, and that required ones are present.
 * Unknown fields are dropped; null counts as absent. Throws MesosCodecError. The body has at most
 * `limits.mesosCallBytes`.
 *
 * Defaults are not filled in. Unknown enum values are absent. Whole numbers beyond 2^53 become the
 * nearest number that a double holds exactly; doubles may be infinite, but are never NaN.
 */
export type DecodeCall = (type: MediaType, body: Buffer) => MesosCall;

/** Encodes an event without RecordIO's length; JSON is ASCII on one line. */
export type EncodeEvent = (type: MediaType, event: MesosEvent) => Buffer;

// Anything in the shape of the .proto's Call is a MesosCall.
export const decodeCall: DecodeCall = (type, body) =>
  type === "application/json" ? readJson(shapes().call, body) : readBinary(shapes().call, body);

export const encodeEvent: EncodeEvent = (type, event) =>
  type === "application/json" ? writeJson(event) : writeBinary(shapes().event, event);

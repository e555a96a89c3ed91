import type { MediaType } from "../codec";
import { readBinary } from "../wire/binary-reader";
import { writeBinary } from "../wire/binary-writer";
import { readJson } from "../wire/json-reader";
import { writeJson } from "../wire/json-writer";
import { operatorShapes } from "../wire/shapes";
import type { OperatorCall } from "./messages";

/** Like `decodeCall` of the scheduler API. Throws MesosCodecError. */
export function decodeOperatorCall(type: MediaType, body: Buffer): OperatorCall {
  const { call } = operatorShapes();
  return type === "application/json" ? readJson(call, body) : readBinary(call, body);
}

export function encodeOperatorResponse(type: MediaType, response: object): Buffer {
  return type === "application/json"
    ? writeJson(response)
    : writeBinary(operatorShapes().response, response);
}

export function encodeOperatorEvent(type: MediaType, event: object): Buffer {
  return type === "application/json"
    ? writeJson(event)
    : writeBinary(operatorShapes().event, event);
}

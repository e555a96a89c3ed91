import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type { KeyRing } from "../../model/mesh/key-ring";
import type { AgentMessage, MasterMessage } from "../../ports/master-link";
import { linkDescriptor } from "./descriptor";
import {
  decodeAgentMessage,
  decodeKeyRing,
  decodeMasterMessage,
  encodeAgentMessage,
  encodeMasterMessage,
} from "./message-codec";
import { methodOf } from "../../lib/protobuf/method";
import { WireError, WireMessage } from "./wire";

/**
 * A received message, or the reason why it is unreadable. The fault is a value, so that the
 * stream's owner can answer with a reason.
 */
export type Received<T> = T | WireError;

/**
 * Room for an `attach` with some ten thousand tasks of the usual 1 KiB, which is the largest
 * message. All others are little larger than the API's limit for a service (256 KiB).
 */
const defaultMaxMessageBytes = 16 * 1024 * 1024;

/**
 * Messages that may wait on one stream for a peer that does not read. More than a burst, in which a
 * master launches or acknowledges ten thousand tasks on one agent. Beyond it the stream is closed,
 * and the agent attaches again with all its tasks.
 */
export const maxQueuedMessages = 16_384;

/**
 * A silently vanished peer is noticed after twice this time: a ping goes unanswered for as long.
 */
const defaultKeepaliveMs = 2000;

export function channelOptions(limits: {
  readonly maxMessageBytes?: number;
  readonly keepaliveMs?: number;
}): Record<string, number> {
  const { maxMessageBytes = defaultMaxMessageBytes, keepaliveMs = defaultKeepaliveMs } = limits;
  return {
    "grpc.keepalive_time_ms": keepaliveMs,
    "grpc.keepalive_timeout_ms": keepaliveMs,
    "grpc.keepalive_permit_without_calls": 1,
    "grpc.max_receive_message_length": maxMessageBytes,
    "grpc.max_send_message_length": maxMessageBytes,
  };
}

/** Converts plain objects to bytes and back, without checks. */
export const wireMethod = readDescriptor("Attach");
const wireKeys = readDescriptor("Keys");

/** grpc-js' MethodDefinition for both ends, which differ in what they send and may receive. */
interface AttachMethod {
  readonly path: string;
  readonly requestStream: true;
  readonly responseStream: true;
  readonly requestSerialize: (message: AgentMessage) => Buffer;
  readonly requestDeserialize: (bytes: Buffer) => Received<AgentMessage>;
  readonly responseSerialize: (message: MasterMessage) => Buffer;
  readonly responseDeserialize: (bytes: Buffer) => Received<MasterMessage>;
}

export const attachMethod: AttachMethod = {
  path: wireMethod.path,
  requestStream: true,
  responseStream: true,
  requestSerialize: (message) => wireMethod.requestSerialize(encodeAgentMessage(message)),
  requestDeserialize: (bytes) => received(bytes, wireMethod.requestDeserialize, decodeAgentMessage),
  responseSerialize: (message) => wireMethod.responseSerialize(encodeMasterMessage(message)),
  responseDeserialize: (bytes) =>
    received(bytes, wireMethod.responseDeserialize, decodeMasterMessage),
};

/** The same for the only call that is not a stream. */
interface KeysMethod {
  readonly path: string;
  readonly requestStream: false;
  readonly responseStream: false;
  readonly requestSerialize: (question: object) => Buffer;
  readonly requestDeserialize: (bytes: Buffer) => object;
  readonly responseSerialize: (ring: KeyRing) => Buffer;
  readonly responseDeserialize: (bytes: Buffer) => Received<KeyRing>;
}

export const keysMethod: KeysMethod = {
  path: wireKeys.path,
  requestStream: false,
  responseStream: false,
  requestSerialize: wireKeys.requestSerialize,
  requestDeserialize: wireKeys.requestDeserialize,
  responseSerialize: wireKeys.responseSerialize,
  responseDeserialize: (bytes) =>
    received(bytes, wireKeys.responseDeserialize, (value) =>
      decodeKeyRing(new WireMessage(value, "KeyRing")),
    ),
};

/** The master decodes a message when its turn has come, because an `attach` may have thousands of tasks. */
export const linkService: ServiceDefinition = {
  Attach: { ...attachMethod, requestDeserialize: (bytes: Buffer) => bytes },
  Keys: keysMethod,
};

function received<T>(
  bytes: Buffer,
  read: (bytes: Buffer) => unknown,
  decode: (value: unknown) => T,
): Received<T> {
  try {
    return decode(read(bytes));
  } catch (error) {
    if (error instanceof WireError) return error;
    return new WireError("the received data is not a protobuf message of this protocol", {
      cause: error,
    });
  }
}

function readDescriptor(name: "Attach" | "Keys"): MethodDefinition<object, object> {
  return methodOf(linkDescriptor, "covey.link.v1.MasterLink", name);
}

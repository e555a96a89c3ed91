import type { MethodDefinition } from "@grpc/grpc-js";
import { Root, type IConversionOptions, type INamespace, type Type } from "protobufjs";

/** Messages and services in the JSON form of protobufjs. */
export type Descriptor = INamespace;

/** Plain objects with all fields; enums by name, and 64-bit integers as numbers. */
const plain: IConversionOptions = {
  longs: Number,
  enums: String,
  defaults: true,
  arrays: true,
  oneofs: true,
};

const roots = new WeakMap<Descriptor, Root>();

/**
 * A method of a gRPC service that converts plain objects to bytes and back, without checks.
 * `@grpc/proto-loader` would also encode a description of every message, which nobody reads and
 * which takes a seventh of the time to load the agent.
 */
export function methodOf<Response = object>(
  descriptor: Descriptor,
  service: string,
  name: string,
): MethodDefinition<object, Response> {
  const root = roots.get(descriptor) ?? rootOf(descriptor);
  roots.set(descriptor, root);
  const method = root.lookupService(service).methods[name];
  method?.resolve();
  const { resolvedRequestType: request, resolvedResponseType: response } = method ?? {};
  if (!method || !request || !response) throw new Error(`the descriptor has no ${service}.${name}`);
  return {
    path: `/${service}/${name}`,
    requestStream: method.requestStream === true,
    responseStream: method.responseStream === true,
    requestSerialize: (value) => encode(request, value),
    requestDeserialize: (bytes) => decode(request, bytes),
    responseSerialize: (value) => encode(response, value as object),
    responseDeserialize: (bytes) => decode(response, bytes) as Response,
  };
}

/** A package at the top may have dots in its name, which `Root.fromJSON` would not find again. */
function rootOf({ nested = {} }: Descriptor): Root {
  const root = new Root();
  for (const [name, inner] of Object.entries(nested))
    root.define(name, "nested" in inner ? inner.nested : undefined);
  return root;
}

function encode(type: Type, value: object): Buffer {
  // On Node.js, protobufjs writes into a Buffer.
  return type.encode(type.fromObject(value)).finish() as Buffer;
}

function decode(type: Type, bytes: Buffer): object {
  return type.toObject(type.decode(bytes), plain);
}

/** Calls between agents whose messages are JSON. Both ends have shown a certificate of the cluster's CA. */
import { type handleUnaryCall, type MethodDefinition, status } from "@grpc/grpc-js";
import { errorMessage } from "../../model/error-message";
import { certifiedName } from "./arrived-stream";

const toJson = (value: object): Buffer => Buffer.from(JSON.stringify(value));
export const fromJson = (bytes: Buffer | string): never => JSON.parse(bytes.toString()) as never;

export function jsonMethod<Request extends object, Response extends object>(
  path: string,
): MethodDefinition<Request, Response> {
  return {
    path,
    requestStream: false,
    responseStream: false,
    requestSerialize: toJson,
    requestDeserialize: fromJson,
    responseSerialize: toJson,
    responseDeserialize: fromJson,
  };
}

export function starting(): Promise<never> {
  return Promise.reject(new Error("this agent is still starting"));
}

export function refusal(error: unknown): { code: status; details: string } {
  return { code: status.UNAVAILABLE, details: errorMessage(error) };
}

/** `from`: the node that calls. */
export function unary<Request, Response>(
  work: (from: string, request: Request) => Promise<Response>,
): handleUnaryCall<Request, Response> {
  return (call, answer) => {
    work(certifiedName(call), call.request).then(
      (result) => answer(null, result),
      (error: unknown) => answer(refusal(error)),
    );
  };
}

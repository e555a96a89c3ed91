import type { Duplex } from "node:stream";
import {
  type handleBidiStreamingCall,
  type handleUnaryCall,
  type Server,
  status,
} from "@grpc/grpc-js";
import { errorMessage } from "../../model/error-message";
import { certifiedName } from "./arrived-stream";
import { duplexOf, unchanged } from "./byte-stream";
import { type CallTypes, json, pathOf, type PeerCall, type PeerService } from "./peer-service";

/** `from`: the node that calls, as its certificate says. */
type Handler<Request, Answer> = (request: Request, from: string) => Promise<Answer>;
type StreamHandler<Request> = (request: Request, peer: Duplex) => Promise<void>;

/** A service with its handlers, which `startGrpc` adds to its server. */
export type Served = (server: Server) => void;

export function serve<Calls extends CallTypes<Calls>, Streams>(
  service: PeerService<Calls, Streams>,
  calls: NoInfer<{ readonly [Name in keyof Calls]: Handler<Calls[Name][0], Calls[Name][1]> }>,
  streams?: NoInfer<{ readonly [Name in keyof Streams]: StreamHandler<Streams[Name]> }>,
): Served {
  const code = service.failsWith ?? status.UNAVAILABLE;
  return (server) => {
    for (const name in service.calls) {
      const call = service.calls[name];
      const handle = unary(call, calls[name], code);
      server.register(
        pathOf(service, name),
        handle,
        call.answer.encode,
        call.request.decode,
        "unary",
      );
    }
    if (!streams || !service.streams) return;
    for (const name of Object.keys(streams) as (keyof Streams)[]) {
      const handle = streaming(service.streams[name], streams[name], code);
      server.register(pathOf(service, name), handle, unchanged, unchanged, "bidi");
    }
  };
}

function unary<Request, Answer>(
  { notFound }: PeerCall<Request, Answer>,
  handler: Handler<Request, Answer>,
  code: status,
): handleUnaryCall<Request, Answer> {
  return (call, reply) => {
    const work = async (): Promise<Answer> => handler(call.request, certifiedName(call));
    work().then(
      (answer) => {
        if (answer !== undefined || notFound === undefined) reply(null, answer);
        else reply({ code: status.NOT_FOUND, details: notFound });
      },
      (error: unknown) => reply({ code, details: errorMessage(error) }),
    );
  };
}

function streaming(
  header: string,
  handler: StreamHandler<never>,
  code: status,
): handleBidiStreamingCall<Buffer, Buffer> {
  return (call) => {
    const work = async (): Promise<void> =>
      handler(json.decode(call.metadata.get(header)[0] ?? ""), duplexOf(call));
    work().catch((error: unknown) => call.emit("error", { code, details: errorMessage(error) }));
  };
}

/** A real gRPC server without TLS, and a client with TLS, whose messages are plain texts. */
import { EventEmitter } from "node:events";
import * as grpc from "@grpc/grpc-js";

const encode = (text: string): Buffer => Buffer.from(text);
const decode = (bytes: Buffer): string => bytes.toString();

/** All methods are below this path. */
export const echoPath = "/test.Echo";
/** The status with which each chat ends. It travels in HTTP/2's trailers. */
export const endOfChat = { code: grpc.status.NOT_FOUND, details: "no more" };

/** Repeats each message, but "later" only after `delayMs`, and "never" not at all. */
export class EchoServer {
  /** Emits "waits" with each call that gets no answer. */
  readonly events = new EventEmitter();
  readonly #server = new grpc.Server();

  constructor(delayMs: number) {
    const say: grpc.handleUnaryCall<string, string> = (call, answer) => {
      if (call.request === "never") this.events.emit("waits", call);
      else answer(null, call.request);
    };
    const chat: grpc.handleBidiStreamingCall<string, string> = (call) => {
      call.on("data", (text: string) => {
        if (text === "later") setTimeout(() => call.write(text), delayMs);
        else call.write(text);
      });
      call.on("end", () => call.emit("error", endOfChat));
    };
    this.#server.register(`${echoPath}/Say`, say, encode, decode, "unary");
    this.#server.register(`${echoPath}/Chat`, chat, encode, decode, "bidi");
  }

  listen(address: string): Promise<void> {
    const insecure = grpc.ServerCredentials.createInsecure();
    return new Promise((resolve, reject) => {
      this.#server.bindAsync(address, insecure, (error) => (error ? reject(error) : resolve()));
    });
  }

  close(): void {
    this.#server.forceShutdown();
  }
}

export class EchoClient {
  readonly #client: grpc.Client;

  /** `certificate` (PEM) must be valid for `host`. */
  constructor(address: string, host: string, certificate: string) {
    this.#client = new grpc.Client(address, grpc.credentials.createSsl(Buffer.from(certificate)), {
      "grpc.ssl_target_name_override": host,
      "grpc.enable_http_proxy": 0,
    });
  }

  say(text: string, done: (answer: unknown) => void): grpc.ClientUnaryCall {
    return this.#client.makeUnaryRequest(`${echoPath}/Say`, encode, decode, text, (error, answer) =>
      done(error ?? answer),
    );
  }

  chat(): grpc.ClientDuplexStream<string, string> {
    return this.#client.makeBidiStreamRequest(`${echoPath}/Chat`, encode, decode);
  }

  close(): void {
    this.#client.close();
  }
}

/**
 * The part of gRPC that go-plugin needs: unary calls. It uses no gRPC library, because loading one
 * takes longer than everything else before the handshake, and Terraform starts a provider several
 * times per command.
 */
import { createServer, type IncomingHttpHeaders, type ServerHttp2Stream } from "node:http2";
import type { Server } from "node:net";
import { createServer as createTlsServer, type TLSSocket } from "node:tls";

/**
 * Handles one call: encoded request in, encoded response out. If it throws, the call fails with
 * status INTERNAL. Errors of the provider are not thrown but returned as diagnostics.
 */
export type UnaryMethod = (request: Uint8Array) => Promise<Uint8Array>;

export interface GrpcTls {
  readonly certificatePem: string;
  readonly keyPem: string;
  /** The only client certificate that is accepted, in DER format. */
  readonly clientCertificateDer: Uint8Array;
}

/** The same limit as in plugins written in Go. */
const MAX_MESSAGE_BYTES = 256 * 1024 * 1024;

const PREFIX_BYTES = 5;

/** Larger than nearly every message, so that Terraform rarely waits before it sends more. */
const WINDOW_BYTES = 4 * 1024 * 1024;

/**
 * Node.js refuses new calls while the unsent answers of a connection exceed this. Its default of
 * 10 MB would let one large state fail the calls beside it.
 */
const SESSION_MEMORY_MB = 4096;

const RESPONSE = { ":status": 200, "content-type": "application/grpc" } as const;

const STATUS = { ok: 0, resourceExhausted: 8, unimplemented: 12, internal: 13 } as const;
type Status = (typeof STATUS)[keyof typeof STATUS];

class GrpcFailure extends Error {
  constructor(
    readonly status: Status,
    message: string,
  ) {
    super(message);
  }
}

/**
 * Creates a server for `methods`, whose keys are paths such as "/tfplugin6.Provider/ReadResource".
 * Calls of other paths fail with status UNIMPLEMENTED. Without `tls` the server uses plain text.
 */
export function createGrpcServer(
  methods: ReadonlyMap<string, UnaryMethod>,
  tls: GrpcTls | undefined,
  maxMessageBytes = MAX_MESSAGE_BYTES,
): Server {
  const server = createServer({
    maxSessionMemory: SESSION_MEMORY_MB,
    settings: { maxConcurrentStreams: 1000, initialWindowSize: WINDOW_BYTES },
  });
  server.on("session", (session) => {
    session.setLocalWindowSize(WINDOW_BYTES);
  });
  server.on("stream", (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
    const method = methods.get(headers[":path"] ?? "");
    const chunks: Buffer[] = [];
    let bytes = -PREFIX_BYTES;
    stream.on("error", () => {
      // The client has cancelled the call or is gone, so nobody waits for the answer.
    });
    stream.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= maxMessageBytes) chunks.push(chunk);
    });
    stream.on("end", () => {
      if (bytes <= maxMessageBytes) void answer(stream, method, Buffer.concat(chunks));
      else fail(stream, STATUS.resourceExhausted, `more than ${maxMessageBytes} bytes`);
    });
  });
  return tls === undefined
    ? server
    : secureServer(tls, (socket) => server.emit("connection", socket));
}

function secureServer(tls: GrpcTls, serve: (socket: TLSSocket) => void): Server {
  const server = createTlsServer({
    cert: tls.certificatePem,
    key: tls.keyPem,
    // The client is recognised by its exact certificate (see below), so no certificate authority is
    // trusted. Naming the certificate here would make Node.js load all public authorities first,
    // which takes as long as its own start.
    ca: [],
    requestCert: true,
    rejectUnauthorized: false,
    minVersion: "TLSv1.2",
    ALPNProtocols: ["h2"],
  });
  server.on("secureConnection", (socket: TLSSocket) => {
    // TLS has already proven that the client holds the private key of its certificate.
    const shown = socket.getPeerX509Certificate();
    if (shown?.raw.equals(tls.clientCertificateDer) === true) serve(socket);
    else socket.destroy();
  });
  server.on("tlsClientError", () => {
    // The client presented no certificate, and its connection is already closed.
  });
  return server;
}

async function answer(
  stream: ServerHttp2Stream,
  method: UnaryMethod | undefined,
  body: Buffer,
): Promise<void> {
  try {
    if (method === undefined) throw new GrpcFailure(STATUS.unimplemented, "unknown method");
    const response = framed(await method(unframe(body)));
    if (isOver(stream)) return;
    stream.respond(RESPONSE, { waitForTrailers: true });
    stream.once("wantTrailers", () => {
      stream.sendTrailers({ "grpc-status": STATUS.ok });
    });
    stream.end(response);
  } catch (error) {
    const status = error instanceof GrpcFailure ? error.status : STATUS.internal;
    fail(stream, status, error instanceof Error ? error.message : String(error));
  }
}

/** Node.js throws if a stream that the client has reset gets an answer. */
function isOver(stream: ServerHttp2Stream): boolean {
  return stream.closed || stream.destroyed;
}

/**
 * Extracts the message from its frame: one byte for compression, four for the length, the message.
 */
function unframe(data: Buffer): Uint8Array {
  if (data.length < PREFIX_BYTES) throw new GrpcFailure(STATUS.internal, "no message");
  if (data[0] !== 0) throw new GrpcFailure(STATUS.unimplemented, "compression is not supported");
  const message = data.subarray(PREFIX_BYTES);
  if (data.readUInt32BE(1) !== message.length) {
    throw new GrpcFailure(STATUS.internal, "expected exactly one message");
  }
  return message;
}

function framed(message: Uint8Array): Uint8Array {
  const out = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  out[0] = 0;
  out.writeUInt32BE(message.length, 1);
  out.set(message, PREFIX_BYTES);
  return out;
}

/** Long error texts are cut, because clients may refuse large headers. */
const MAX_REASON_LETTERS = 2000;

function fail(stream: ServerHttp2Stream, status: Status, reason: string): void {
  if (isOver(stream)) return;
  // The conversion to bytes replaces half a surrogate pair at the cut, which would make
  // encodeURIComponent throw.
  const message = encodeURIComponent(Buffer.from(reason.slice(0, MAX_REASON_LETTERS)).toString());
  const headers = { ...RESPONSE, "grpc-status": status, "grpc-message": message };
  stream.respond(headers, { endStream: true });
}

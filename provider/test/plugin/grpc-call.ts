/** One unary gRPC call over a unix socket, by a client that may be refused. */
import { connect, type ClientHttp2Session, type IncomingHttpHeaders } from "node:http2";
import { connect as connectTls } from "node:tls";

export interface ClientIdentity {
  /** As PEM. */
  readonly pem: string;
  readonly key: string;
}

export interface Connection {
  readonly socket: string;
  /** The server's expected certificate, as PEM. */
  readonly server: string;
  /** If undefined, the client has no certificate. */
  readonly client: ClientIdentity | undefined;
}

export interface GrpcAnswer {
  /** gRPC's status, "0" for success. */
  readonly status: string;
  /** Includes gRPC's five leading bytes. */
  readonly body: Buffer;
}

/** Rejects if the server refuses the client, or ends the call without a status. */
export async function grpcCall(
  { socket, server, client }: Connection,
  method: string,
  message: Uint8Array = new Uint8Array(0),
): Promise<GrpcAnswer> {
  const connection = connectTls({
    path: socket,
    servername: "localhost",
    ca: server,
    ALPNProtocols: ["h2"],
    ...(client === undefined ? {} : { cert: client.pem, key: client.key }),
  });
  const session = connect("https://localhost", { createConnection: () => connection });
  try {
    return await unary(session, method, message);
  } finally {
    session.destroy();
    // If the server hangs up early, Node.js does not close the session, and the process would never
    // end.
    connection.destroy();
  }
}

/** One call on a connection that is open. */
export function unary(
  session: ClientHttp2Session,
  method: string,
  message: Uint8Array,
): Promise<GrpcAnswer> {
  return new Promise((resolve, reject) => {
    session.once("error", reject);
    session.once("close", () => {
      reject(new Error("closed"));
    });
    const stream = session.request({ ":method": "POST", ":path": method });
    const chunks: Buffer[] = [];
    let status = "";
    stream.on("response", (headers) => (status = String(headers["grpc-status"] ?? "")));
    stream.on("trailers", (headers: IncomingHttpHeaders) => {
      status = String(headers["grpc-status"]);
    });
    stream.on("data", (chunk: Buffer) => chunks.push(chunk));
    stream.on("error", reject);
    stream.on("end", () => {
      if (status === "") reject(new Error("closed without a status"));
      else resolve({ status, body: Buffer.concat(chunks) });
    });
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(message.length, 1);
    stream.end(Buffer.concat([prefix, message]));
  });
}

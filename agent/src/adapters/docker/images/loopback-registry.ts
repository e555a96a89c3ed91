/**
 * The part of the OCI distribution API that a pull needs. Docker accepts plain HTTP on 127.0.0.1, and
 * asks only for the layers that it lacks.
 */
import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { errorMessage } from "../../../model/error-message";
import type { OpenBlob, OpenClusterBlob } from "../../../ports/images";

const asked = /^\/v2\/[^/]+\/(manifests|blobs)\/(sha256:[0-9a-f]{64})$/;
const manifestBytesMost = 4 * 1024 * 1024;

export interface LoopbackRegistry {
  /** `127.0.0.1:PORT` */
  readonly host: string;
  /** Other programs of the machine can reach the port, so it demands a login. */
  readonly auth: { readonly username: string; readonly password: string };
  /** Why a request has failed last. undefined: none has. */
  readonly fault: string | undefined;
  close(): void;
}

/** Listens on a port that the kernel picks, because several nodes may share a machine. */
export async function serveImages(open: OpenClusterBlob): Promise<LoopbackRegistry> {
  const auth = { username: "covey", password: randomBytes(24).toString("hex") };
  const login = Buffer.from(`Basic ${btoa(`${auth.username}:${auth.password}`)}`);
  let fault: string | undefined;
  const server = createServer((request, response) => {
    const given = Buffer.from(request.headers.authorization ?? "");
    if (given.length !== login.length || !timingSafeEqual(given, login)) {
      response.writeHead(401, { "www-authenticate": 'Basic realm="covey"' }).end();
      return;
    }
    answer(open, request, response).catch((error: unknown) => {
      fault = errorMessage(error);
      if (response.headersSent) response.destroy();
      else response.writeHead(404).end();
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    host: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    auth,
    get fault() {
      return fault;
    },
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

async function answer(
  open: OpenClusterBlob,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const [path = ""] = (request.url ?? "").split("?");
  const [, kind, digest] = asked.exec(path) ?? [];
  if (digest === undefined) {
    response.writeHead(path === "/v2/" ? 200 : 404).end();
    return;
  }
  const range = kind === "blobs" ? /^bytes=(\d{1,15})-$/.exec(request.headers.range ?? "") : null;
  const offset = Number(range?.[1] ?? 0);
  const blob = await open(digest, offset);
  if (!blob) throw new Error(`no available node has ${digest}`);
  response.setHeader("docker-content-digest", digest);
  if (kind === "manifests") await sendManifest(blob, response);
  else await sendBlob(blob, offset, response);
}

async function sendManifest({ bytes, data }: OpenBlob, response: ServerResponse): Promise<void> {
  if (bytes > manifestBytesMost) throw new Error("the digest is not that of a manifest");
  const text = await buffer(data);
  const { mediaType } = JSON.parse(text.toString()) as { readonly mediaType: string };
  response.writeHead(200, { "content-type": mediaType, "content-length": bytes }).end(text);
}

async function sendBlob(blob: OpenBlob, offset: number, response: ServerResponse): Promise<void> {
  const { bytes, data } = blob;
  if (offset > 0 && offset >= bytes) {
    response.writeHead(416).end();
    return;
  }
  response.writeHead(offset > 0 ? 206 : 200, {
    "content-type": "application/octet-stream",
    "content-length": bytes - offset,
    ...(offset > 0 && { "content-range": `bytes ${offset}-${bytes - 1}/${bytes}` }),
  });
  if (response.req.method === "HEAD") response.end();
  else await pipeline(data, response);
}

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { WebSocket, WebSocketServer } from "ws";
import { forwardProtocol } from "../../contract/forward";
import { TcpTunnel } from "./tcp-tunnel";

/** Unix sockets stand in for TCP, whose buffers grow to many megabytes. */
const folder = mkdtempSync(join(tmpdir(), "covey-tunnel-"));
const [plainPath, httpPath] = [join(folder, "plain"), join(folder, "http")];
const plain = createServer({ allowHalfOpen: true }).listen(plainPath);
const http = createHttpServer().listen(httpPath);
const webSockets = new WebSocketServer({ server: http });

afterAll(() => {
  for (const server of [plain, http]) server.close();
  rmSync(folder, { recursive: true });
});

async function endOf(socket: WebSocket): Promise<{ outer: Socket; over: Promise<void> }> {
  const outer = connect({ path: plainPath, allowHalfOpen: true });
  const [inner] = (await once(plain, "connection")) as [Socket];
  return { outer, over: new TcpTunnel(socket, forwardProtocol).carry(inner) };
}

/** The reader has closed its half, and has not read yet. */
async function startSending(data: Buffer) {
  const client = new WebSocket(`ws+unix:${httpPath}`);
  const [[server]] = await Promise.all([
    once(webSockets, "connection") as Promise<[WebSocket]>,
    once(client, "open"),
  ]);
  const [from, to] = [await endOf(server), await endOf(client)];
  const over = Promise.all([from.over, to.over]);
  return { writer: from.outer.resume().end(data), reader: to.outer.end(), over };
}

it("holds the writer up while the other side does not read, and loses nothing", async () => {
  const data = randomBytes(4 * 2 ** 20);
  const held = await startSending(data);
  // Twice as much passes a second tunnel meanwhile.
  await buffer((await startSending(Buffer.concat([data, data]))).reader);
  expect(held.writer.writableFinished).toBe(false);
  expect(data.equals(await buffer(held.reader))).toBe(true);
  await held.over;
}, 60_000);

import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect as connectHttp2, constants, type ClientHttp2Session } from "node:http2";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { unary } from "../../../test/plugin/grpc-call";
import { createGrpcServer, type UnaryMethod } from "./grpc-server";

const folder = mkdtempSync(join(tmpdir(), "grpc-"));
const path = join(folder, "socket");
const maxMessageBytes = 12 * 1024 * 1024;
const nothing = new Uint8Array(0);
/** `/wait` emits "begun", and ends with "go" or fails with "error". */
const waiting = new EventEmitter();

const methods = new Map<string, UnaryMethod>([
  ["/echo", (request) => Promise.resolve(request)],
  ["/fail", () => Promise.reject(new Error("😀".repeat(50_000).slice(1)))],
  [
    "/wait",
    async () => {
      const go = once(waiting, "go");
      waiting.emit("begun");
      await go;
      return nothing;
    },
  ],
]);
const server = createGrpcServer(methods, undefined, maxMessageBytes);
let session: ClientHttp2Session;

beforeAll(() => new Promise<void>((resolve) => server.listen(path, resolve)));
beforeEach(() => {
  const options = { createConnection: () => connect(path), maxSessionMemory: 100 };
  session = connectHttp2("http://localhost", options);
  session.setMaxListeners(0);
});
afterEach(() => {
  session.destroy();
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true, force: true });
});

it("answers many calls at a time", async () => {
  const sizes = Array.from({ length: 300 }, (_, index) => index);
  const all = await Promise.all(sizes.map((size) => unary(session, "/echo", Buffer.alloc(size))));
  expect(all.map(({ body }) => body.length - 5)).toEqual(sizes);
});

it("answers other calls while the client has not read a large answer", async () => {
  const large = session.request({ ":method": "POST", ":path": "/echo" });
  const sent = Buffer.alloc(5 + maxMessageBytes, 3);
  sent.writeUInt8(0, 0);
  sent.writeUInt32BE(maxMessageBytes, 1);
  large.end(sent);
  await once(large, "response");
  expect((await unary(session, "/echo", nothing)).status).toBe("0");
  expect(Buffer.concat(await large.toArray()).equals(sent)).toBe(true);
});

it("refuses a message that is too large, and goes on", async () => {
  expect((await unary(session, "/echo", Buffer.alloc(maxMessageBytes + 1))).status).toBe("8");
  expect((await unary(session, "/echo", nothing)).status).toBe("0");
});

it("reports an error as INTERNAL, however long and broken its text is", async () => {
  expect((await unary(session, "/fail", nothing)).status).toBe("13");
});

it.each(["go", "error"])("drops the result of a cancelled call (%s), and goes on", async (end) => {
  const cancelled = session.request({ ":method": "POST", ":path": "/wait" });
  cancelled.end(Buffer.alloc(5));
  await once(waiting, "begun");
  cancelled.close(constants.NGHTTP2_CANCEL);
  // The server has seen the reset once it answers a later call.
  await unary(session, "/echo", nothing);
  waiting.emit(end, new Error("too late"));
  expect((await unary(session, "/echo", nothing)).status).toBe("0");
});

it("hangs up on a client that does not speak HTTP/2, and goes on", async () => {
  const other = connect(path).on("error", () => undefined);
  other.resume().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await new Promise((resolve) => other.once("close", resolve));
  expect((await unary(session, "/echo", nothing)).status).toBe("0");
});

import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import type { ProbeFault } from "../../ports/prober";
import { createProber } from "./prober";

const prober = createProber();
const servers: Server[] = [];
const sockets: Socket[] = [];
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) server.close();
});

async function listening(server: Server): Promise<number> {
  servers.push(server);
  server.on("connection", (socket: Socket) => sockets.push(socket));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

async function unusedPort(): Promise<number> {
  const server = createServer();
  const port = await listening(server);
  server.close();
  await once(server, "close");
  return port;
}

const tcp = (port: number): Promise<ProbeFault | undefined> => prober.tcp("127.0.0.1", port, 2000);

describe("a tcp check", () => {
  it("is content with who holds the connection, or speaks at once", async () => {
    expect(await tcp(await listening(createServer()))).toBeUndefined();
    const speaks = createServer((socket) => socket.end("220 ready\r\n"));
    expect(await tcp(await listening(speaks))).toBeUndefined();
  });

  it("is not content with a proxy that takes the connection and finds nothing behind it", async () => {
    const closes = createServer((socket) => socket.end());
    expect(await tcp(await listening(closes))).toBe(
      "the connection was accepted and closed at once",
    );
    const resets = createServer((socket) => socket.resetAndDestroy());
    expect(await tcp(await listening(resets))).toBe("connection reset");
  });

  it("says that nothing listens", async () => {
    expect(await tcp(await unusedPort())).toBe("connection refused");
  });
});

describe("an http check", () => {
  const status = async (code: number): Promise<ProbeFault | undefined> => {
    const server = createHttpServer((_, response) => response.writeHead(code).end("x"));
    return prober.http("127.0.0.1", await listening(server), "/", 2000);
  };

  it.each([
    [200, undefined],
    [302, undefined],
    [404, "answered 404"],
    [503, "answered 503"],
  ])("of an answer %d says %p", async (code, said) => {
    expect(await status(code)).toBe(said);
  });

  it("sends the headers it is given, Host and its own name too", async () => {
    const server = createHttpServer(({ headers }, response) => {
      const right = headers.host === "web.example" && headers["user-agent"] === "me";
      response.writeHead(right && headers["x-a"] === "1" ? 200 : 400).end();
    });
    const port = await listening(server);
    const headers = { Host: "web.example", "User-Agent": "me", "X-A": "1" };
    expect(await prober.http("127.0.0.1", port, { path: "/", headers }, 2000)).toBeUndefined();
    expect(await prober.http("127.0.0.1", port, "/", 2000)).toBe("answered 400");
  });

  it("comes on a connection of its own, which ends with it", async () => {
    const closed: Promise<unknown>[] = [];
    const server = createHttpServer((request, response) =>
      response.end(request.headers.connection),
    );
    server.on("connection", (socket: Socket) => closed.push(once(socket, "close")));
    const port = await listening(server);
    for (let time = 0; time < 2; time++)
      expect(await prober.http("127.0.0.1", port, "/", 2000)).toBeUndefined();
    await Promise.all(closed);
    expect(closed).toHaveLength(2);
  });

  it("says that no answer came, and when it gave up", async () => {
    const silent = await listening(createServer());
    expect(await prober.http("127.0.0.1", silent, "/", 50)).toEqual({
      late: "no answer within 50 ms",
    });
    const closes = await listening(createServer((socket) => socket.resume().end()));
    expect(await prober.http("127.0.0.1", closes, "/", 2000)).toMatch(/hang up|reset|closed/);
  });
});

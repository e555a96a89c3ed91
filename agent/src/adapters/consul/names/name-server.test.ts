import { createSocket } from "node:dgram";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { createServer } from "node:net";
import { framed, framesOf } from "./exchange";
import type { Server } from "./exchange";
import { emptyAnswer, questionOf } from "./message";
import { NameServer } from "./name-server";
import type { OwnName } from "./own-names";

const opened: { close(): unknown }[] = [];
afterEach(() => {
  for (const one of opened.splice(0)) one.close();
});

/**
 * A port that the kernel picks for UDP may belong to another test's TCP connection. The kernel picks
 * none below 32768.
 */
let lastPort = 15_300;
const freePort = (): number => (lastPort += 1);

/** Answers every name it knows with its address, and others with `otherwise`; by UDP and TCP. */
async function nameServer(
  names: Record<string, string>,
  otherwise = 3,
  family: 4 | 6 = 4,
): Promise<Server> {
  const answer = (message: Buffer): Buffer => {
    const { labels, end } = questionOf(message) ?? { labels: [], end: 0 };
    const found = names[labels.join(".")];
    const answered = emptyAnswer(message, end, found === undefined ? otherwise : 0);
    if (found === undefined) return answered;
    answered.writeUInt16BE(1, 6);
    const record = [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...found.split(".").map(Number)];
    return Buffer.concat([answered, Buffer.from(record)]);
  };
  const address = family === 4 ? "127.0.0.1" : "::1";
  const udp = createSocket(family === 4 ? "udp4" : "udp6");
  udp.on("message", (message, from) => udp.send(answer(message), from.port, from.address));
  const port = freePort();
  udp.bind(port, address);
  await once(udp, "listening");
  const tcp = createServer((socket) => {
    void (async () => {
      for await (const message of framesOf(socket)) socket.write(framed(answer(message)));
    })().catch(() => undefined);
  });
  tcp.listen(port, address);
  await once(tcp, "listening");
  opened.push(udp, tcp);
  return { address, port };
}

async function serve(options: {
  readonly consul?: Server;
  readonly resolvers?: () => readonly Server[];
  readonly isKnown?: boolean;
  readonly own?: OwnName;
}): Promise<{ readonly ask: Resolver; readonly at: Server }> {
  const at = { address: "127.0.0.1", port: freePort() };
  let nowMs = 0;
  const server = new NameServer({
    time: { nowMs: () => nowMs, pause: (ms) => Promise.resolve(void (nowMs += ms)) },
    at,
    consul: options.consul ?? (await nameServer({ "web.service.consul": "10.0.0.1" })),
    resolvers: options.resolvers ?? (() => []),
    ownName: () => Promise.resolve(options.own),
    isKnown: () => Promise.resolve(options.isKnown ?? true),
  });
  await server.listen("udp");
  await server.listen("tcp");
  opened.push(server);
  const ask = new Resolver({ timeout: 3000, tries: 1 });
  ask.setServers([`${at.address}:${at.port}`]);
  return { ask, at };
}

describe("the name server of a node", () => {
  test("answers a stranger for the cluster's names, and refuses all others", async () => {
    const outside = await nameServer({ "example.org": "192.0.2.1" });
    const { ask } = await serve({ isKnown: false, resolvers: () => [outside] });
    expect(await ask.resolve4("WEB.service.consul")).toEqual(["10.0.0.1"]);
    await expect(ask.resolve4("example.org")).rejects.toMatchObject({ code: "EREFUSED" });
    await expect(ask.resolve4("consul.example.org")).rejects.toMatchObject({ code: "EREFUSED" });
    await expect(ask.reverse("192.0.2.1")).rejects.toMatchObject({ code: "ENOTFOUND" });
  });

  test.each([
    [false, "241.0.0.1"],
    [true, "192.0.2.1"],
  ])("answers a link that yields (%s) and is known outside with %s", async (yields, address) => {
    const outside = await nameServer({ nas: "192.0.2.1" });
    const { ask } = await serve({
      own: { address: "241.0.0.1", yields },
      resolvers: () => [outside],
    });
    expect(await ask.resolve4("nas")).toEqual([address]);
    expect(await ask.resolve4("DB")).toEqual(["241.0.0.1"]);
    await expect(ask.resolve6("db")).rejects.toMatchObject({ code: "ENODATA" });
  });

  test("uses the resolvers that there are when it is asked", async () => {
    let resolvers: Server[] = [];
    const { ask } = await serve({ resolvers: () => resolvers });
    await expect(ask.resolve4("example.org")).rejects.toMatchObject({ code: "ESERVFAIL" });
    resolvers = [await nameServer({ "example.org": "192.0.2.1" })];
    expect(await ask.resolve4("example.org")).toEqual(["192.0.2.1"]);
    resolvers = [await nameServer({ "example.org": "192.0.2.2" }, 3, 6)];
    expect(await ask.resolve4("example.org")).toEqual(["192.0.2.2"]);
  });

  test("asks the next resolver where one fails, and believes one that says there is no such name", async () => {
    const failing = await nameServer({}, 2);
    const denying = await nameServer({});
    const knowing = await nameServer({ "example.org": "192.0.2.1" });
    const dead = { address: "127.0.0.1", port: freePort() };
    const { ask } = await serve({ resolvers: () => [dead, failing, knowing] });
    expect(await ask.resolve4("example.org")).toEqual(["192.0.2.1"]);
    const believing = await serve({ resolvers: () => [denying, knowing] });
    await expect(believing.ask.resolve4("example.org")).rejects.toMatchObject({
      code: "ENOTFOUND",
    });
  });

  test("says that it failed while Consul is unavailable", async () => {
    const { ask } = await serve({ consul: { address: "127.0.0.1", port: freePort() } });
    await expect(ask.resolve4("web.service.consul")).rejects.toMatchObject({ code: "ESERVFAIL" });
  });

  test("answers by TCP too, one question after the other", async () => {
    const outside = await nameServer({ "example.org": "192.0.2.1" });
    const { at } = await serve({ resolvers: () => [outside] });
    const { connect } = await import("node:net");
    const socket = connect({ host: at.address, port: at.port });
    opened.push({ close: () => socket.destroy() });
    socket.write(
      Buffer.concat([framed(query("example.org")), framed(query("web.service.consul"))]),
    );
    const found: string[] = [];
    for await (const answer of framesOf(socket)) {
      found.push([...answer.subarray(-4)].join("."));
      if (found.length === 2) break;
    }
    expect(found).toEqual(["192.0.2.1", "10.0.0.1"]);
  });

  test("survives whatever comes", async () => {
    const { ask, at } = await serve({});
    const socket = createSocket("udp4");
    opened.push(socket);
    const good = query("web.service.consul");
    for (let length = 0; length < good.length; length++)
      socket.send(good.subarray(0, length), at.port, at.address);
    const pointer = Buffer.from(good);
    pointer[12] = 0xc0;
    socket.send(pointer, at.port, at.address);
    expect(await ask.resolve4("web.service.consul")).toEqual(["10.0.0.1"]);
  });
});

function query(name: string): Buffer {
  const labels = name.split(".").flatMap((one) => [one.length, ...Buffer.from(one)]);
  return Buffer.from([0, 7, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...labels, 0, 0, 1, 0, 1]);
}

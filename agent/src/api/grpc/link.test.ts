import { once } from "node:events";
import type { KeyRing } from "../../model/mesh/key-ring";
import type { AgentMessage, MasterMessage } from "../../ports/master-link";
import { TestAuthority } from "../../../test/fakes/certificates";
import {
  address,
  attach,
  attached,
  authority,
  closeAll,
  cuttableWire,
  dial,
  muteServer,
  rawCall,
  runningOn,
  spec,
  startMaster,
} from "../../../test/benches/link-bench";
import { createMasterDialer } from "./dialer";
import { startGrpc } from "./gate";
import { wireMethod } from "./link-service";
import { encodeAgentMessage } from "./message-codec";
import { silentLog as log } from "../../../test/fakes/silent-log";

afterEach(closeAll);

test("an agent attaches, and messages pass both ways in order", async () => {
  const { master, server } = await startMaster();
  const agent = await dial(server, "n2");
  agent.stream.send(attach("n2"));
  agent.stream.send({ kind: "health", unhealthy: "docker is gone" });
  expect(await master.next()).toEqual({ node: "n2", message: attach("n2") });
  expect(await master.next()).toMatchObject({ message: { kind: "health" } });
  const [connection] = master.connections;
  connection?.send({ kind: "attached", term: 7 });
  connection?.send({ kind: "launch", term: 7, spec });
  expect(await agent.next()).toEqual({ kind: "attached", term: 7 });
  expect(await agent.next()).toEqual({ kind: "launch", term: 7, spec });
});

test("a burst beyond what is sent ahead arrives in order, and before the stream's end", async () => {
  const { master, server } = await startMaster();
  const agent = await attached(server, master, "n2");
  const burst = Array.from({ length: 600 }, (_, index): MasterMessage => ({
    kind: "launch",
    term: 7,
    spec: { ...spec, id: `t${index}` },
  }));
  for (const message of burst) master.connections[0]?.send(message);
  master.connections[0]?.close("enough");
  for (const message of burst) expect(await agent.next()).toEqual(message);
  expect(await agent.closed).toContain("enough");
});

test("any agent tells any node of the cluster the mesh's keys, and nobody else", async () => {
  const { server } = await startMaster();
  server.gate.serve(undefined);
  const ask = async (from: TestAuthority): Promise<KeyRing> =>
    createMasterDialer({ tls: await from.issue("n9", address), log }).askKeys(address, server.port);
  await expect(ask(await authority)).rejects.toThrow("this agent is still starting");
  const ring: KeyRing = { version: 4, keys: ["ab".repeat(32)], step: "added" };
  server.gate.tellKeys(() => ring);
  expect(await ask(await authority)).toEqual(ring);
  await expect(ask(await TestAuthority.make())).rejects.toThrow();
});

test("an attach with three thousand tasks fits", async () => {
  const { master, server } = await startMaster();
  const agent = await dial(server, "n2");
  const tasks = Array.from({ length: 3000 }, (_, index) => ({
    spec: { ...spec, id: `web.${index}`, env: { BIG: "x".repeat(1000) } },
    status: { ...runningOn("n2"), taskId: `web.${index}` },
  }));
  agent.stream.send({ ...attach("n2"), tasks });
  const { message } = await master.next();
  expect(message.kind === "attach" && message.tasks.length).toBe(3000);
});

test("each side hears once when the agent closes", async () => {
  const { master, server } = await startMaster();
  const agent = await attached(server, master, "n2");
  agent.stream.close();
  agent.stream.close();
  expect(await agent.closed).toBe("closed by this agent");
  expect(await master.closed).toMatch(/closed the stream/);
  expect(agent.closedCalls()).toBe(1);
});

test("each side hears once, with the reason, when the master closes", async () => {
  const { master, server } = await startMaster();
  const agent = await attached(server, master, "n2");
  master.connections[0]?.close("node n2 was forgotten");
  expect(await agent.closed).toContain("node n2 was forgotten");
  expect(await master.closed).toBe("node n2 was forgotten");
  expect(agent.closedCalls()).toBe(1);
});

test("what the master said before it closed arrives, however much it is", async () => {
  const { master, server } = await startMaster();
  const agent = await attached(server, master, "n2");
  const kills = Array.from(
    { length: 2000 },
    (_, index) => ({ kind: "kill", term: 7, taskId: `web.${index}`, reason: "node-gone" }) as const,
  );
  for (const kill of kills) master.connections[0]?.send(kill);
  master.connections[0]?.close("the node was declared gone");
  for (const kill of kills) expect(await agent.next()).toEqual(kill);
  expect(await agent.closed).toContain("declared gone");
});

test("who stops being master sends its agents away, and refuses new ones", async () => {
  const { master, server } = await startMaster();
  const first = await attached(server, master, "n2");
  server.gate.serve(undefined);
  expect(await first.closed).toContain("no longer the master");
  const second = await dial(server, "n2");
  second.stream.send(attach("n2"));
  expect(await second.closed).toContain("does not accept agents: this agent is not the master");
});

test("a killed server ends the stream once", async () => {
  const { master, server } = await startMaster();
  const agent = await attached(server, master, "n2");
  await server.close();
  expect(await agent.closed).toMatch(/127\.77\.5\.2:\d+/);
  agent.stream.send({ kind: "health", unhealthy: undefined });
  expect(agent.closedCalls()).toBe(1);
});

describe("certificates", () => {
  test("a server of another CA is not trusted", async () => {
    const other = await TestAuthority.make("other");
    const { server } = await startMaster({ tls: await other.issue("n1", address) });
    const agent = await dial(server, "n2");
    agent.stream.send(attach("n2"));
    expect(await agent.closed).toMatch(/certificate|self.signed|verif/i);
  });

  test("a server that is at another address than its certificate says is not trusted", async () => {
    const { server } = await startMaster({
      tls: await (await authority).issue("n1", "127.77.5.250"),
    });
    expect(await (await dial(server, "n2")).closed).toMatch(/altnames|does not match/i);
  });

  test("a client of another CA is refused", async () => {
    const { master, server } = await startMaster();
    const other = await TestAuthority.make("other");
    const foreign = { ...(await other.issue("n2", address)), ca: (await authority).ca };
    const agent = await dial(server, "n2", { tls: foreign });
    agent.stream.send(attach("n2"));
    expect(await agent.closed).toMatch(/cannot be reached, or has ended/);
    expect(master.connections).toEqual([]);
  });

  test("a client without a certificate is refused", async () => {
    const { master, server } = await startMaster();
    const call = await rawCall(server.port);
    const [error] = (await once(call, "error")) as [Error];
    expect(error.message).toMatch(/UNAVAILABLE/);
    expect(master.connections).toEqual([]);
  });

  test.each<[string, AgentMessage[]]>([
    ["attaches as another node", [attach("n3")]],
    ["brings another node's tasks", [attach("n2", "n3")]],
  ])("an agent that %s is refused, with both names", async (_what, messages) => {
    const { master, server } = await startMaster();
    const agent = await dial(server, "n2");
    for (const message of messages) agent.stream.send(message);
    expect(await agent.closed).toContain("node 'n3', but its certificate is of 'n2'");
    expect(master.connections).toEqual([]);
  });

  test("an attached agent that reports for another node is refused", async () => {
    const { master, server } = await startMaster();
    const agent = await attached(server, master, "n2");
    agent.stream.send({ kind: "status", status: runningOn("n3"), spec });
    expect(await agent.closed).toContain("'n3'");
    expect(await master.closed).toContain("'n3'");
  });
});

test("what only a newer version says is left out, and what it says besides is heard", async () => {
  const { master, server } = await startMaster();
  const tls = await (await authority).issue("n2", address);
  const call = await rawCall(server.port, tls, wireMethod.requestSerialize);
  call.on("error", () => undefined);
  const health: AgentMessage = { kind: "health", unhealthy: "docker is gone" };
  for (const message of [encodeAgentMessage(attach("n2")), {}, encodeAgentMessage(health)])
    call.write(message);
  expect(await master.next()).toMatchObject({ message: { kind: "attach" } });
  expect(await master.next()).toMatchObject({ message: health });
});

test("a peer that vanishes without a word is noticed by both sides", async () => {
  const { master, server } = await startMaster({ keepaliveMs: 50 });
  const wire = await cuttableWire(server.port);
  const agent = await attached(wire, master, "n2", { keepaliveMs: 50 });
  wire.cut();
  expect(await agent.closed).toMatch(/cannot be reached, or has ended/);
  expect(await master.closed).toMatch(/vanished/);
});

describe("limits", () => {
  test("a stream that begins with anything but attach is refused", async () => {
    const { server } = await startMaster();
    const agent = await dial(server, "n2");
    agent.stream.send({ kind: "health", unhealthy: undefined });
    expect(await agent.closed).toContain("first message must be attach");
  });

  test("a stream that never attaches is ended", async () => {
    const { server } = await startMaster({ attachTimeoutMs: 50 });
    expect(await (await dial(server, "n2")).closed).toContain("no attach within 50 ms");
  });

  test("an agent more than there may be is sent away, and may come when another has gone", async () => {
    const { master, server } = await startMaster({ maxStreams: 1 });
    const first = await attached(server, master, "n2");
    const second = await dial(server, "n3");
    expect(await second.closed).toContain("1 agents are attached already");
    first.stream.close();
    await master.closed;
    const third = await dial(server, "n3");
    third.stream.send(attach("n3"));
    expect(await master.next()).toMatchObject({ node: "n3" });
  });

  test("a message that is too large ends the stream with the reason", async () => {
    const { master, server } = await startMaster({ maxMessageBytes: 10_000 });
    const agent = await attached(server, master, "n2");
    agent.stream.send({ kind: "health", unhealthy: "x".repeat(20_000) });
    expect(await agent.closed).toMatch(/larger|limit/);
  });

  test("an agent that does not read is given up when its queue is full", async () => {
    const { master, server } = await startMaster({ maxQueued: 50 });
    const call = await rawCall(server.port, await (await authority).issue("n2", address));
    call.on("error", () => undefined);
    call.write(attach("n2"));
    await master.next();
    const big: MasterMessage = {
      kind: "launch",
      term: 1,
      spec: { ...spec, image: "x".repeat(100_000) },
    };
    for (let index = 0; index < 60; index++) master.connections[0]?.send(big);
    expect(await master.closed).toContain("does not read: 50 messages");
  });

  test("an address where nobody listens is said at once", async () => {
    const agent = await dial({ port: 1 }, "n2");
    expect(await agent.closed).toMatch(/127.77.5.2:1 cannot be reached.*ECONNREFUSED/);
  });

  test("a peer that accepts and then says nothing is given up after the connect deadline", async () => {
    const mute = await muteServer();
    const agent = await dial(mute, "n2", { connectTimeoutMs: 100 });
    expect(await agent.closed).toContain("did not answer within 100 ms");
  });

  test.each([
    [250, 250],
    [10, 100],
  ])("a dial with a patience of %i ms waits %i ms for a mute peer", async (patienceMs, waitsMs) => {
    const agent = await dial(await muteServer(), "n2", { connectTimeoutMs: 100 }, patienceMs);
    expect(await agent.closed).toContain(`did not answer within ${waitsMs} ms`);
  });

  test("an address that is taken is said in a sentence", async () => {
    const { server } = await startMaster();
    const tls = await (await authority).issue("n1", address);
    await expect(startGrpc({ address, port: server.port, tls, log })).rejects.toThrow(
      /cannot listen for agents on 127.77.5.2:\d+ .*ports.grpc/,
    );
  });
});

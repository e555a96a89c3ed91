import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { createGunzip } from "node:zlib";
import { WebSocket } from "ws";
import { waitFor } from "../../../../scripts/wait";
import { AgentClient, HeardEvents } from "../../../test/benches/console-client";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { samplePrincipal } from "../../../test/fakes/principals";
import { consolePaths } from "../../contract/console";
import { relayLimits } from "./relay";

const followedLog = "/console/api/v1/tasks/web.1/logs?follow=true";
let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
  agents.principals.take([
    samplePrincipal("reader", { read: ["/"] }),
    samplePrincipal("ann", { operate: ["/"] }),
  ]);
});

afterEach(() => agents.close());

/** At n3, which is not the master and has no task. */
async function browserOf(principal: string): Promise<AgentClient> {
  const browser = AgentClient.browser(agents.at("n3").url, agents.ca);
  await browser.signIn({ token: `token-of-${principal}` });
  return browser;
}

function terminalOf({ url, ca, headers }: AgentClient, origin = url): WebSocket {
  const address = `${url.replace("https", "wss")}/console/api/v1/tasks/web.1/exec`;
  return new WebSocket(address, { ca, origin, headers: { cookie: headers.cookie } });
}

test("a change reaches the master with its body, as the session's principal", async () => {
  const drain = { method: "POST", body: { deadlineMs: 5 } };
  const path = "/console/api/v1/nodes/n2/drain";
  expect(await (await browserOf("reader")).ask(path, drain)).toMatchObject({
    status: 403,
    body: { detail: expect.stringContaining("principal 'reader' may not drain") as unknown },
  });
  expect(await (await browserOf("ann")).ask(path, drain)).toEqual({ status: 204 });
  expect(agents.at("n1").control.calls).toEqual(["drain n2 5"]);
  expect(agents.at("n1").control.noted).toMatchObject([{ by: "ann", text: "drained node 'n2'" }]);
});

test("a token in the browser's own headers adds nothing to its session", async () => {
  const headers = { authorization: `Bearer ${agents.token}` };
  const path = "/console/api/v1/principals";
  expect(await (await browserOf("reader")).ask(path, { headers })).toMatchObject({ status: 403 });
  const stranger = AgentClient.browser(agents.at("n3").url, agents.ca);
  expect(await stranger.ask(path, { headers })).toMatchObject({ status: 401 });
});

test.each(["/console/api/v1/../../../metrics", "/console/api/v1/%2e%2e/state"])(
  "%s does not lead out of /v1",
  async (path) => {
    expect(await (await browserOf("ann")).ask(path)).toMatchObject({ status: 404 });
  },
);

test("the session goes on under another master, and a dead one is named", async () => {
  const browser = await browserOf("reader");
  await agents.at("n1").api.close();
  expect(await browser.ask("/console/api/v1/nodes")).toMatchObject({
    status: 503,
    body: { code: "unreachable", detail: expect.stringContaining("127.77.5.20") as unknown },
  });
  agents.elect("n2");
  expect(await browser.ask("/console/api/v1/nodes")).toMatchObject({ status: 200 });
});

test("a followed log comes from its node as text that cannot run, and stops with the browser", async () => {
  const answer = await (await browserOf("reader")).send(followedLog);
  expect(answer.headers).toMatchObject({
    "content-type": "text/plain; charset=utf-8",
    "x-content-type-options": "nosniff",
    "content-security-policy": expect.stringContaining("sandbox") as unknown,
  });
  expect(String(await once(answer, "data"))).toContain("one\n");
  answer.destroy();
  await agents.at("n2").output.ended;
});

test("events are compressed, and still arrive at once", async () => {
  const headers = { "accept-encoding": "gzip" };
  const answer = await (await browserOf("reader")).send("/console/api/v1/events", { headers });
  expect(String(await once(answer.pipe(createGunzip()), "data"))).toMatch(/^event: cluster\n/);
  answer.destroy();
});

test("signing out cuts the session's streams", async () => {
  const browser = await browserOf("reader");
  const log = new HeardEvents(await browser.send(followedLog), agents.clock);
  await browser.ask(consolePaths.session, { method: "DELETE" });
  await log.ended();
  await expect(agents.at("n2").output.ended).resolves.toBeUndefined();
});

test("one session cannot take all connections", async () => {
  const browser = await browserOf("reader");
  agents.at("n3").output.said.set("web.3", []);
  const streams: IncomingMessage[] = [];
  while (streams.length < relayLimits.ofOneSession)
    streams.push(await browser.send("/console/api/v1/tasks/web.3/lines"));
  expect(streams.filter(({ statusCode }) => statusCode !== 200)).toEqual([]);
  const status = "/console/api/v1/status";
  expect(await browser.ask(status)).toMatchObject({ status: 409 });
  expect(await (await browserOf("ann")).ask(status)).toMatchObject({ status: 200 });
  for (const stream of streams) stream.destroy();
  await waitFor("room again", async () => (await browser.ask(status)).status === 200);
});

describe("a terminal", () => {
  test("reaches the task's node, and is in the activity without its command", async () => {
    const socket = terminalOf(await browserOf("ann"));
    await once(socket, "open");
    socket.send(JSON.stringify({ command: ["login", "hunter2"], stdin: true }));
    socket.send(Buffer.from("hello"));
    expect(String((await once(socket, "message"))[0])).toBe("\u0001hello");
    socket.send(JSON.stringify({ endOfInput: true }));
    expect(String((await once(socket, "message"))[0])).toBe('{"exitCode":0}');
    const entry = await waitFor("the entry", () => agents.at("n1").control.noted[0]);
    expect(entry).toMatchObject({
      by: "ann",
      role: "services",
      text: "ran a command in task 'web.1'",
    });
    expect(JSON.stringify(entry)).not.toContain("hunter2");
  });

  test("tells a reader why it is refused", async () => {
    const [message] = (await once(terminalOf(await browserOf("reader")), "message")) as [Buffer];
    expect(JSON.parse(String(message))).toMatchObject({ problem: { code: "forbidden" } });
    expect(agents.at("n2").exec.requests).toEqual([]);
  });

  test("does not open for another site, or without a session", async () => {
    const foreign = terminalOf(await browserOf("ann"), "https://other.example");
    await expect(once(foreign, "open")).rejects.toThrow("403");
    const stranger = new AgentClient(agents.at("n3").url, agents.ca, { cookie: "covey.demo.n3=x" });
    await expect(once(terminalOf(stranger), "open")).rejects.toThrow("401");
  });

  test("closes when its token is removed", async () => {
    const socket = terminalOf(await browserOf("ann"));
    await once(socket, "open");
    socket.send(JSON.stringify({ command: ["sh"], stdin: true }));
    await waitFor("the command", () => agents.at("n2").exec.sessions[0]);
    agents.principals.take([]);
    agents.clock.advance(1000);
    await once(socket, "close");
    await expect(agents.at("n2").exec.aborted).resolves.toBeUndefined();
  });
});

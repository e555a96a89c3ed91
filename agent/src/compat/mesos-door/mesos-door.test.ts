import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { text } from "node:stream/consumers";
import { failFast, waitFor } from "../../../../scripts/wait";
import { TestAuthority } from "../../../test/fakes/certificates";
import { MesosClient, sparkInfo } from "../../../test/benches/mesos-client";
import { samplePrincipal, sha256 } from "../../../test/fakes/principals";
import { dockerTask, SchedulerBench } from "../../../test/benches/scheduler-bench";
import { ThreeAgents } from "../../../test/benches/three-agents";
import { limits } from "../../contract/index";
import { MesosDoor, type DoorOptions } from "./mesos-door";

const host = "127.77.30.40";
const json = "application/json";
let bench: SchedulerBench;
let door: MesosDoor;
let port: number;

async function open(more: Partial<DoorOptions> = {}): Promise<void> {
  const { server } = bench;
  door = new MesosDoor({
    endpoints: [`https://${server.host}:${server.port}`],
    ca: server.ca,
    identity: { token: server.token },
    timeoutMs: 10_000,
    anyName: false,
    ...more,
  });
  port = await door.listen(host, 0);
}

beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.41");
});
afterEach(async () => {
  await door.close();
  await bench.close();
});

/** A scheduler without TLS or a valid token. */
const scheduler = (): MesosClient =>
  new MesosClient({ host, port, ca: undefined, token: "none of this cluster" });

async function ask(
  method: string,
  path: string,
  headers: Record<string, string> = {},
): Promise<{ status: number; headers: IncomingMessage["headers"]; said: string }> {
  const sent = request({ host, port, method, path, headers, agent: false }).end();
  const [answer] = (await once(sent, "response")) as [IncomingMessage];
  return { status: answer.statusCode ?? 0, headers: answer.headers, said: await text(answer) };
}

/** Advances both clocks: the agent's is virtual, the door's is real. */
const patience = {
  ...failFast(Infinity),
  everyMs: 1,
  afterPause: () => bench.cluster.clock.advanceSettled(1),
};

async function subscribed(info = sparkInfo): Promise<MesosClient> {
  const client = scheduler();
  expect(await bench.during(client.subscribe(info))).toEqual({ status: 200, text: "" });
  await waitFor("offers", patience, () => client.of("OFFERS").at(0));
  return client;
}

describe("a framework that speaks plain HTTP and has no token", () => {
  it("subscribes, is offered the nodes and launches; each event is a chunk of its own", async () => {
    await open();
    const client = await subscribed();
    const [offer] = bench.offers(client);
    const launch = { task_infos: [dockerTask("one", offer?.agent_id.value ?? "")] };
    const accept = {
      offer_ids: [offer?.id ?? { value: "" }],
      operations: [{ type: "LAUNCH" as const, launch }],
    };
    expect(await client.call({ type: "ACCEPT", accept })).toMatchObject({ status: 202 });
    await waitFor("its task to run", patience, () => client.states().includes("one TASK_RUNNING"));
    expect(client.chunks).toHaveLength(client.events.length);
  });

  it("has its stream ended in good order when the master changes, and subscribes again", async () => {
    await open();
    const client = await subscribed();
    bench.changeMaster();
    await waitFor("its end", patience, () => (client.ended ? true : undefined));
    expect(client.stream?.complete).toBe(true);
    const again = await subscribed({ ...sparkInfo, id: { value: client.frameworkId } });
    expect(again.frameworkId).toBe(client.frameworkId);
  });

  it("waits for a master where there is none", async () => {
    await open();
    bench.isMaster = false;
    const asked = jest.spyOn(bench.agent, "master").mockReturnValue(undefined);
    const client = scheduler();
    const answer = client.subscribe();
    await waitFor("it to be turned away", patience, () => asked.mock.calls.length > 0);
    asked.mockRestore();
    bench.isMaster = true;
    await waitFor("its subscription", patience, () => client.of("SUBSCRIBED").at(0));
    expect(await answer).toMatchObject({ status: 200 });
  });

  it("is told 503 where none comes, or no agent answers", async () => {
    await open({ patienceMs: 1 });
    bench.isMaster = false;
    bench.agent.knownMaster = undefined;
    expect(await scheduler().subscribe()).toMatchObject({
      status: 503,
      text: expect.stringMatching(/^No leader elected/) as string,
    });
    await door.close();
    await open({ patienceMs: 1, endpoints: ["https://127.77.30.42:1"] });
    expect(await scheduler().subscribe()).toMatchObject({
      status: 503,
      text: expect.stringMatching(/connection refused/) as string,
    });
  });

  it("is who the door's client certificate says", async () => {
    const { cert, key } = await (await TestAuthority.make("spark's own")).issue("spark", host);
    const certificates = [sha256(new X509Certificate(cert).raw)];
    const rights = { register: ["/"], launch: ["/"] } as const;
    bench.principals.take([samplePrincipal("spark", rights, { certificates })]);
    await open({ identity: { cert, key } });
    const client = await subscribed();
    const own = bench.acting.control.frameworks().find(({ id }) => id === client.frameworkId);
    expect(own).toMatchObject({ info: { principal: "spark" } });
  });
});

describe("the door", () => {
  it.each(["/redirect", "/master/redirect"])("%s leads to itself", async (path) => {
    await open();
    const { status, headers } = await ask("GET", path);
    expect({ status, location: headers.location }).toEqual({
      status: 307,
      location: `//${host}:${port}/`,
    });
  });

  it("is the leader in what tools read, which ask there next", async () => {
    await open();
    const { said } = await ask("GET", "/master/state");
    expect(JSON.parse(said)).toMatchObject({ leader: `master@${host}:${port}`, hostname: host });
  });

  it("answers what the master answers, whichever agents it was given, and never sends away", async () => {
    const agents = await ThreeAgents.start();
    try {
      const endpoints = [agents.at("n3").url, agents.at("n1").url];
      await open({ endpoints, ca: agents.ca, identity: { token: agents.token } });
      for (const path of ["/state?limit=1", "/master/state", "/metrics/snapshot"]) {
        const { status, headers, said } = await ask("GET", path);
        expect([status, headers.location, headers["content-type"]]).toEqual([
          200,
          undefined,
          "application/json; charset=utf-8",
        ]);
        expect(JSON.parse(said)).toBeInstanceOf(Object);
      }
      expect(await ask("HEAD", "/health")).toMatchObject({ status: 200, said: "" });
    } finally {
      await agents.close();
    }
  });

  it("leads nowhere but to Mesos' API", async () => {
    await open();
    expect(await ask("GET", "/v1/nodes")).toMatchObject({ status: 404 });
  });

  it.each([
    ["evil.example:5050", 403],
    ["127.0.0.1.evil.example", 403],
    ["localhost:5050", 307],
    ["leader.mesos:5050", 307],
  ])(
    "called %s answers %d: a page in a browser could have its name lead here",
    async (name, status) => {
      await open();
      expect(await ask("GET", "/redirect", { host: name })).toMatchObject({ status });
    },
  );

  it("refuses a call that is larger than agents take", async () => {
    await open();
    const answer = await scheduler().send(Buffer.alloc(limits.mesosCallBytes + 1, " "));
    expect(answer).toMatchObject({ status: 413 });
  });

  it("sends a call once where the connection breaks: it may have been taken", async () => {
    const authority = await TestAuthority.make();
    const tls = await authority.issue("n1", host);
    let heard = 0;
    const breaking = createTlsServer(tls, ({ socket }) => {
      heard += 1;
      socket.destroy();
    });
    breaking.listen(0, host);
    await once(breaking, "listening");
    const { port: there } = breaking.address() as { port: number };
    const endpoint = `https://${host}:${there}`;
    await open({ endpoints: [endpoint], ca: tls.ca, patienceMs: 1 });
    const answer = await scheduler().send("{}", { "content-type": json, "mesos-stream-id": "x" });
    expect([answer.status, heard]).toEqual([502, 1]);
    breaking.close();
  });
});

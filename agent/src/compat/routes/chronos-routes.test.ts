import { request } from "node:http";
import { request as httpsRequest } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { systemClock } from "../../adapters/system/clock";
import { OpenApi, readAnswer, token, type Asked } from "../../../test/benches/open-api";
import { TestAuthority } from "../../../test/fakes/certificates";
import { FakeControl } from "../../../test/fakes/control";
import { silentLog } from "../../../test/fakes/silent-log";
import { MesosDoor } from "../mesos-door/mesos-door";
import { ControlError, stillRecovering } from "../../ports/control";
import type { ChronosRequest } from "../../ports/control/chronos-door";
import { type Api, createApi } from "../../api/http/api";
import { compatRoutes } from "./compat-routes";

const address = "127.77.5.31";
const password = Buffer.from(`:${token}`).toString("base64");
const basic = { token: undefined, headers: { authorization: `Basic ${password}` } };

let api: OpenApi;
let asked: ChronosRequest[];

beforeAll(async () => {
  api = await OpenApi.prepare(address);
});
beforeEach(async () => {
  await api.open();
  asked = [];
  api.chronos = {
    answer: (one) => {
      asked.push(one);
      return Promise.resolve(one.method === "GET" ? [{ name: "a" }] : undefined);
    },
  };
});
afterEach(() => api.close());

it("a client of Chronos logs in by HTTP Basic, with the token as password", async () => {
  expect(await api.ask("GET", "/v1/scheduler/jobs", basic)).toMatchObject({
    status: 200,
    json: [{ name: "a" }],
  });
  expect((await api.ask("GET", "/v1/scheduler/jobs", { token: undefined })).status).toBe(401);
  expect((await api.ask("GET", "/v1/services", basic)).status).toBe(401);
});

it("a request reaches Chronos' API with its path, query and body, also without /v1", async () => {
  const body = { name: "b" };
  expect((await api.ask("POST", "/scheduler/iso8601", { body })).status).toBe(204);
  await api.ask("PUT", "/v1/scheduler/job/a%20b?arguments=-x%201");
  expect(asked).toMatchObject([
    { method: "POST", path: ["iso8601"], body },
    { method: "PUT", path: ["job", "a b"], body: undefined },
  ]);
  expect(asked[1]?.query.get("arguments")).toBe("-x 1");
});

it("a request may name the type of a body that it lacks", async () => {
  const headers = { "content-type": "application/json", "content-length": "0" };
  expect((await api.ask("PUT", "/v1/scheduler/job/a", { headers })).status).toBe(204);
});

it("a refusal has Chronos' form and status", async () => {
  api.chronos = { answer: () => Promise.reject(new ControlError("not-found", "no job 'a'")) };
  expect(await api.ask("PUT", "/v1/scheduler/job/a")).toMatchObject({
    status: 400,
    json: { status: "Bad Request", message: "no job 'a'" },
  });
  expect(await api.ask("POST", "/v1/scheduler/iso8601", { raw: "{" })).toMatchObject({
    status: 400,
    json: { message: "the body is not valid JSON, or is incomplete" },
  });
});

it("/metrics is Chronos' for its clients, and stays Prometheus' for all others", async () => {
  const prometheus = { accept: "application/openmetrics-text;version=1.0.0,text/plain;q=0.5" };
  const scraped = { token: undefined, headers: { ...basic.headers, ...prometheus } };
  expect((await api.ask("GET", "/metrics")).status).toBe(200);
  expect((await api.ask("GET", "/metrics", scraped)).status).toBe(200);
  // chronos-python sends its password only after this challenge.
  expect(await api.ask("GET", "/metrics", { token: undefined })).toMatchObject({
    status: 401,
    headers: { "www-authenticate": expect.stringContaining("Basic") as string },
  });
  expect(asked).toEqual([]);
  await api.ask("GET", "/metrics", basic);
  await api.ask("GET", "/metrics", { headers: { "covey-mesos-door": "127.0.0.1:4400" } });
  expect(asked).toMatchObject([
    { path: ["metrics"] },
    { path: ["metrics"], leader: "127.0.0.1:4400" },
  ]);
});

describe("an agent that is not the master", () => {
  const other = "127.77.5.33";
  const post = (port: number, body: object, more = {}): Promise<Asked> => {
    const headers = { ...basic.headers, ...more, "content-type": "application/json" };
    const path = "/v1/scheduler/iso8601";
    const sent = httpsRequest({
      host: other,
      port,
      ca: authority.ca,
      method: "POST",
      path,
      headers,
    });
    sent.end(JSON.stringify(body));
    return readAnswer(sent);
  };
  let authority: TestAuthority;
  let agents: Api[];
  /** Of the agent that was opened last. */
  let control: FakeControl;

  /** Opens the API of an agent that takes the one at this URL for the master. */
  async function agent(address: string, master: string | undefined): Promise<number> {
    const own = (control = new FakeControl(address));
    control.isMaster = master === undefined;
    if (master !== undefined) control.knownMaster = { name: "n1", address, api: master };
    const opened = createApi({
      clock: systemClock,
      token,
      frameworks: [],
      log: silentLog,
      tls: await authority.issue("n1", address),
      control: () => own.control(),
      extension: compatRoutes({
        chronos: () => Promise.resolve({ answer: (...one) => api.chronos.answer(...one) }),
      }),
    });
    agents.push(opened);
    await opened.listen(address, 0);
    return opened.port();
  }

  beforeEach(async () => {
    agents = [];
    authority = await TestAuthority.make();
  });
  afterEach(() => Promise.all(agents.map((one) => one.close())));

  it("asks the master itself, with the sender's password", async () => {
    const port = await agent(other, `https://127.77.5.34:${await agent("127.77.5.34", undefined)}`);
    expect((await post(port, { name: "b" })).status).toBe(204);
    expect(asked).toMatchObject([{ path: ["iso8601"], body: { name: "b" } }]);
    api.chronos = { answer: () => Promise.reject(new ControlError("invalid", "no name")) };
    expect(await post(port, {})).toMatchObject({ status: 400, json: { message: "no name" } });
  });

  it("never lets a request travel in a cycle", async () => {
    const lost = await agent("127.77.5.34", `https://127.77.5.34:1`);
    const port = await agent(other, `https://127.77.5.34:${lost}`);
    // An agent does not wait for the door, which waits by itself.
    expect(await post(port, {}, { "covey-mesos-door": "127.0.0.1:4400" })).toMatchObject({
      status: 503,
      json: { message: expect.stringContaining("the master has just changed") as string },
    });
  });

  it("waits while the master is dead, while there is none, and while the next recovers", async () => {
    const next = `https://127.77.5.34:${await agent("127.77.5.34", undefined)}`;
    const port = await agent(other, "https://127.77.5.34:1");
    const look = jest.spyOn(control, "control");
    look.mockImplementation(() => {
      const looks = look.mock.calls.length;
      if (looks > 3)
        control.knownMaster = looks > 6 ? { name: "n2", address, api: next } : undefined;
      return FakeControl.prototype.control.call(control);
    });
    const answer = jest.fn().mockRejectedValueOnce(stillRecovering()).mockResolvedValue(undefined);
    api.chronos = { answer };
    expect((await post(port, {})).status).toBe(204);
    expect(answer).toHaveBeenCalledTimes(2);
  });

  it("answers 502 to a change that may have been stored, and does not send it again", async () => {
    const port = await agent(other, `https://127.77.5.34:${await agent("127.77.5.34", undefined)}`);
    const answer = jest.fn().mockRejectedValue(new ControlError("deposed", "no longer the master"));
    api.chronos = { answer };
    expect(await post(port, {})).toMatchObject({
      status: 502,
      json: { message: "no longer the master" },
    });
    expect(answer).toHaveBeenCalledTimes(1);
  });
});

it("covey mesos-door lets clients in that know neither TLS nor tokens", async () => {
  const door = new MesosDoor({
    endpoints: [`https://${address}:${api.port}`],
    ca: api.ca,
    identity: { token },
    timeoutMs: 10_000,
    anyName: false,
  });
  const port = await door.listen(address, 0);
  const ask = (method: string, path: string): Promise<Asked> =>
    readAnswer(request({ host: address, port, method, path, agent: false }).end());
  expect(await ask("GET", "/v1/scheduler/jobs")).toMatchObject({ status: 200 });
  expect((await ask("PUT", "/scheduler/job/a")).status).toBe(204);
  expect(asked.map(({ path }) => path)).toEqual([["jobs"], ["job", "a"]]);
  await door.close();
});

it("the door awaits the answer to a change, even after its time to wait for a master", async () => {
  // The door gives a request that it may repeat 250 ms once that time is over.
  api.chronos = { answer: () => sleep(500, undefined) };
  const endpoints = [`https://${address}:${api.port}`];
  const reach = { endpoints, ca: api.ca, identity: { token }, timeoutMs: 10_000 };
  const door = new MesosDoor({ ...reach, anyName: false, patienceMs: 1 });
  const url = `http://${address}:${await door.listen(address, 0)}/v1/scheduler/job/a`;
  try {
    const sent = request(url, { method: "PUT", agent: false }).end();
    expect((await readAnswer(sent)).status).toBe(204);
  } finally {
    await door.close();
  }
});

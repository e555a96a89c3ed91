import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { request as httpsRequest } from "node:https";
import { systemClock } from "../../adapters/system/clock";
import { readAnswer, token, type Asked } from "../../../test/benches/open-api";
import { TestAuthority } from "../../../test/fakes/certificates";
import { FakeControl } from "../../../test/fakes/control";
import { silentLog } from "../../../test/fakes/silent-log";
import { MesosDoor } from "../mesos-door/mesos-door";
import { ControlError, stillRecovering } from "../../ports/control";
import type { MarathonAnswer, MarathonRequest } from "../../ports/control/marathon-door";
import { type Api, createApi } from "../../api/http/api";
import { compatRoutes } from "./compat-routes";

const address = "127.77.137.1";
const bearer = `Bearer ${token}`;

let authority: TestAuthority;
let open: Pick<Api, "close">[];
let asked: MarathonRequest[];
let answer: (request: MarathonRequest) => MarathonAnswer;

interface Agent {
  readonly api: Api;
  readonly url: string;
  readonly control: FakeControl;
}

async function agent(master?: Agent): Promise<Agent> {
  const control = new FakeControl(address);
  const api = createApi({
    clock: systemClock,
    token,
    frameworks: [],
    log: silentLog,
    tls: await authority.issue("n1", address),
    control: () => control.control(),
    extension: compatRoutes({
      marathon: () =>
        Promise.resolve({
          answer: (one) => {
            asked.push(one);
            return Promise.resolve(one).then(answer);
          },
        }),
    }),
  });
  open.push(api);
  await api.listen(address, 0);
  const made = { api, url: `https://${address}:${api.port()}`, control };
  if (master) follow(made, master);
  return made;
}

function follow({ control }: Agent, { url }: Agent): void {
  control.isMaster = false;
  control.knownMaster = { name: url, address, api: url };
}

function ask({ url }: Agent, line: string, body?: string, authorization = bearer): Promise<Asked> {
  const [method, path = ""] = line.split(" ");
  const headers = { authorization, "content-type": "application/json" };
  return readAnswer(
    httpsRequest(url + path, { method, headers, ca: authority.ca, agent: false }).end(body),
  );
}

beforeAll(async () => {
  authority = await TestAuthority.make();
});
beforeEach(() => {
  open = [];
  asked = [];
  answer = () => ({ status: 201, body: { id: "/a" } });
});
afterEach(() => Promise.all(open.map((one) => one.close())));

it("every agent takes the token in each form of Marathon's clients, and no other", async () => {
  const other = await agent(await agent());
  const basic = `Basic ${Buffer.from(`:${token}`).toString("base64")}`;
  for (const form of [bearer, basic, `token=${token}`])
    expect(await ask(other, "GET /v2/apps", undefined, form)).toMatchObject({
      status: 201,
      json: { id: "/a" },
    });
  expect(await ask(other, "GET /service/marathon/v2/apps", undefined, "token=wrong")).toMatchObject(
    {
      status: 401,
      headers: { "content-type": expect.stringMatching(/^application\/json/) as string },
      json: { message: expect.stringContaining("token") as string },
    },
  );
  expect(asked).toHaveLength(3);
});

it("a request reaches the master with its path, query and body", async () => {
  const other = await agent(await agent());
  await ask(other, "PATCH /service/marathon/v2/apps//a%2Fb/?force=True", '{"instances":2}');
  expect(asked).toMatchObject([
    { method: "PATCH", path: ["apps", "a", "b"], body: { instances: 2 } },
  ]);
  expect(asked[0]?.query.get("force")).toBe("True");
  expect((await ask(other, "POST /v2/apps", "{")).status).toBe(400);
});

it("a text stays a text", async () => {
  answer = () => ({ body: "web\t10000\n" });
  const { url } = await agent(await agent());
  const options = { headers: { authorization: bearer }, ca: authority.ca, agent: false };
  const sent = httpsRequest(`${url}/v2/tasks`, options).end();
  const [given] = (await once(sent, "response")) as [IncomingMessage];
  expect(given.headers["content-type"]).toMatch(/^text\/plain/);
  expect((await given.toArray()).join("")).toBe("web\t10000\n");
});

it("a change waits for the next master, and then until that knows its tasks", async () => {
  const [dead, next] = [await agent(), await agent()];
  const other = await agent(dead);
  await dead.api.close();
  const look = jest.spyOn(other.control, "control");
  look.mockImplementation(() => {
    if (look.mock.calls.length > 4) follow(other, next);
    return FakeControl.prototype.control.call(other.control);
  });
  answer = () => {
    if (asked.length < 3) throw stillRecovering();
    return { body: {} };
  };
  expect((await ask(other, "POST /v2/apps", "{}")).status).toBe(200);
});

it("a change that may have been stored is not sent again", async () => {
  answer = () => {
    throw new ControlError("deposed", "no longer the master");
  };
  expect((await ask(await agent(await agent()), "PUT /v2/groups", "{}")).status).toBe(502);
  expect(asked).toHaveLength(1);
});

it("events pass the door, and go on with the next master without a torn one", async () => {
  const [first, next] = [await agent(), await agent()];
  const other = await agent(first);
  const ended: Promise<unknown>[] = [];
  answer = ({ query }) => ({
    stream: async function* (signal) {
      ended.push(once(signal, "abort"));
      yield query.has("resumed") ? "data: 2\n\n" : "data: 1\n\ndata: to";
      await ended.at(-1);
    },
  });
  const identity = { token };
  const door = new MesosDoor({
    endpoints: [other.url],
    ca: authority.ca,
    identity,
    timeoutMs: 10_000,
    anyName: false,
  });
  open.push(door);
  const sent = request(
    `http://${address}:${await door.listen(address, 0)}/service/marathon/v2/events`,
  ).end();
  const [events] = (await once(sent, "response")) as [IncomingMessage];
  expect(events.headers["content-type"]).toBe("text/event-stream");
  let text = "";
  for await (const chunk of events) {
    text += String(chunk);
    if (text.includes("2")) break;
    follow(other, next);
  }
  expect(text).toBe("data: 1\n\ndata: 2\n\n");
  await Promise.all(ended);
});

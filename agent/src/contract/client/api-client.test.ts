import { once } from "node:events";
import { Readable } from "node:stream";
import { ApiClient } from "./api-client";
import type { Exchange } from "./exchange";
import { Rounds } from "./rounds";

const unused = (): Promise<never> => Promise.reject(new Error("nothing is sent"));
const exchange = { send: unused, pause: unused, close: () => undefined };
const endpoints = ["https://10.0.0.1:7440"];
const client = new ApiClient({ endpoints, token: "t", exchange, timeoutMs: 1 });
const call = { signal: new AbortController().signal };
const role = { name: "eng/web" };

afterEach(() => jest.restoreAllMocks());

it("names the agent that fails after a redirect", async () => {
  const location = "https://10.0.0.2:7440/v1/tasks";
  const send: Exchange["send"] = ({ url }) =>
    url.href === location
      ? Promise.reject(new Error("refused"))
      : Promise.resolve({ status: 307, location, retryAfter: undefined, body: Readable.from([]) });
  const options = { endpoints, token: "t", exchange: { ...exchange, send }, timeoutMs: 60_000 };
  await expect(new ApiClient(options).tasks(undefined, {})).rejects.toThrow(
    "(https://10.0.0.1:7440: redirects to https://10.0.0.2:7440: refused)",
  );
});

it("follows one redirect for a burst of calls to the master", async () => {
  const location = "https://10.0.0.2:7440/v1/tasks";
  const send = jest.fn(({ url }: { url: URL }) => {
    const body = Readable.from([Buffer.from("[]")]);
    return Promise.resolve({
      status: url.href === location ? 200 : 307,
      location,
      retryAfter: undefined,
      body,
    });
  });
  const pause: Exchange["pause"] = (_ms, signal) => once(signal, "abort").then(() => undefined);
  const own = new ApiClient({
    endpoints,
    token: "t",
    exchange: { ...exchange, send, pause },
    timeoutMs: 60_000,
  });
  await Promise.all(Array.from({ length: 10 }, () => own.tasks()));
  expect(send).toHaveBeenCalledTimes(11);
});

it.each<[string, () => Promise<unknown>, object]>([
  ["GET /v1/status", () => client.status(call), { of: "agent", body: undefined }],
  ["GET /v1/tasks", () => client.tasks(undefined, call), { of: "master", once: false }],
  ["DELETE /v1/roles/eng%2Fweb", () => client.deleteRole(role.name, call), { body: undefined }],
  ["PUT /v1/roles/eng%2Fweb", () => client.putRole(role, call), { body: role }],
  ["POST /v1/keys/rotate", () => client.rotateKeys(call), { body: {}, once: true }],
  ["POST /v1/nodes/n1/drain", () => client.drain("n1", 5, call), { body: { deadlineMs: 5 } }],
  [
    "GET /v1/jobs/etl/runs/r%3A1/output?tail=3",
    () => client.runOutput("etl", "r:1", { tail: 3, since: undefined }, call),
    { of: "task", stream: true },
  ],
])("sends %s with the caller's deadline", async (line, send, traits) => {
  const sent = jest.spyOn(Rounds.prototype, "call").mockResolvedValue("answer");
  expect(await send()).toBe("answer");
  const [method, path] = line.split(" ");
  expect(sent.mock.calls).toMatchObject([[{ method, path, ...traits }, call.signal]]);
});

describe("a client that waits for a new master", () => {
  /** Refuses `times` requests with this code, and answers the next. */
  function refusing(code: string, times: number) {
    const seen = { requests: 0, pausedMs: 0 };
    const send: Exchange["send"] = () => {
      const isRefused = seen.requests++ < times;
      const body = Readable.from([Buffer.from(JSON.stringify({ code, detail: code }))]);
      const status = isRefused ? 503 : 200;
      return Promise.resolve({ status, location: undefined, retryAfter: undefined, body });
    };
    const pause = (ms: number) => Promise.resolve(void (seen.pausedMs += ms));
    const options = { endpoints, token: "t", timeoutMs: 60_000, recoveryMs: 20_000 };
    return { seen, own: new ApiClient({ ...options, exchange: { ...exchange, send, pause } }) };
  }

  it.each<[string, (own: ApiClient) => Promise<unknown>]>([
    ["a question", (own) => own.tasks()],
    ["a change", (own) => own.putRole(role)],
    ["a change that must not happen twice", (own) => own.rotateKeys()],
  ])("gets the answer to %s without a deadline", async (_kind, ask) => {
    const { own, seen } = refusing("recovering", 3);
    await ask(own);
    expect(seen.requests).toBe(4);
  });

  it("gives up with the master's words", async () => {
    const { own, seen } = refusing("recovering", Infinity);
    await expect(own.tasks()).rejects.toThrow("refused: recovering");
    expect(Math.floor(seen.pausedMs / 10_000)).toBe(2);
  });

  it.each(["no-master", "store-unavailable"])(
    "reports %s at once, as it may last",
    async (code) => {
      const { own, seen } = refusing(code, 1);
      await expect(own.tasks()).rejects.toThrow(code);
      expect(seen.requests).toBe(1);
    },
  );
});

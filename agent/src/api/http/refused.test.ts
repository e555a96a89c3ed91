import { connect as connectTcp } from "node:net";
import { connect as connectTls } from "node:tls";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { limits, type Problem } from "../../contract/index";
import { ControlError } from "../../ports/control";
import { hasty, OpenApi, type Asked } from "../../../test/benches/open-api";

const address = "127.77.5.1";
const web = { name: "web", image: "nginx", instances: 2, cpus: 0.5, memMiB: 64 };

let api: OpenApi;
const ask: OpenApi["ask"] = (...asked) => api.ask(...asked);

beforeAll(async () => {
  api = await OpenApi.prepare(address);
});
beforeEach(() => api.open());
afterEach(() => api.close());

async function reopenHasty(): Promise<void> {
  await api.close();
  await api.open(hasty);
}

function detailOf(answer: Asked): string {
  return (answer.json as Problem).detail;
}

describe("bad input is refused with field, value and rule", () => {
  test.each([
    [{ ...web, instances: -1 }, "instances", "instances is -1"],
    [{ ...web, ports: [{ name: "Web_1", containerPort: 80 }] }, "ports[0].name", "'Web_1'"],
    [{ ...web, imgae: "x" }, "imgae", "imgae"],
    [{ name: "web" }, "image", "image"],
    [{ ...web, health: { kind: "http", port: "www" } }, "health.port", "'www' is no port"],
    [[], "body", "body"],
  ])("%j", async (body, field, detail) => {
    const answer = await ask("PUT", "/v1/services/web", { body });
    expect(answer).toMatchObject({
      status: 400,
      json: { code: "bad-request", field, rule: expect.any(String) as string },
    });
    expect(detailOf(answer)).toContain(detail);
    expect(api.fake.calls).toEqual([]);
  });

  test("never with a value of the environment or a word of the command", async () => {
    const body = {
      ...web,
      env: { PASSWORD: 1234567, "BAD-NAME": "hunter2" },
      command: [7654321],
    };
    const answer = await ask("PUT", "/v1/services/web", { body });
    expect(answer.status).toBe(400);
    expect(answer.text).toContain("env.PASSWORD");
    expect(answer.text).not.toMatch(/1234567|hunter2|7654321/);
  });

  test("a long value is cut short", async () => {
    const answer = await ask("PUT", "/v1/services/web", {
      body: { ...web, name: "X".repeat(5000) },
    });
    expect(answer.status).toBe(400);
    expect(answer.text.length).toBeLessThan(1000);
  });

  test("two names that differ", async () => {
    const answer = await ask("PUT", "/v1/services/www", { body: web });
    expect(answer).toMatchObject({ status: 400, json: { field: "name" } });
    expect(detailOf(answer)).toContain("'www', the body 'web'");
  });

  test.each(["/v1/services/..%2f..%2fetc", "/v1/services/Web", "/v1/nodes/a_b"])(
    "a path that holds no name: %s",
    async (path) => {
      expect(await ask("GET", path)).toMatchObject({ status: 400, json: { field: "name" } });
    },
  );

  test("a path that cannot be decoded", async () => {
    expect(await ask("GET", "/v1/services/%zz")).toMatchObject({
      status: 400,
      json: { code: "bad-request" },
    });
  });

  test("a body that is no JSON, without repeating it", async () => {
    const answer = await ask("PUT", "/v1/services/web", { raw: '{"env":{"KEY":"hunter2"' });
    expect(answer.status).toBe(400);
    expect(answer.text).not.toContain("hunter2");
  });

  test("another content type", async () => {
    const answer = await ask("PUT", "/v1/services/web", { raw: "name: web", type: "text/yaml" });
    expect(answer).toMatchObject({ status: 415, json: { code: "bad-request" } });
    expect(detailOf(answer)).toContain("application/json");
  });

  test("no such route, and no such method on a route", async () => {
    const answer = await ask("GET", "/v1/nothing");
    expect(answer).toMatchObject({ status: 404, json: { code: "not-found" } });
    expect(detailOf(answer)).toContain("/v1/nothing");
    expect(await ask("POST", "/v1/services/web")).toMatchObject({
      status: 405,
      headers: { allow: "GET, PUT, DELETE" },
      json: { code: "method-not-allowed" },
    });
  });
});

describe("a body beyond the limit is refused unread", () => {
  const size = 100 * 1024 * 1024;

  test.each(["said beforehand", "said nothing of"])("100 MB, %s", async (how) => {
    const headers = how === "said beforehand" ? { "content-length": String(size) } : {};
    const answer = await api.pour(size, headers);
    expect(answer.sent).toBeLessThan(size / 4);
    if (answer.json) expect(answer).toMatchObject({ status: 413, json: { code: "too-large" } });
    expect((await ask("GET", "/v1/status")).status).toBe(200);
  });

  test("one byte above it, in one piece", async () => {
    const raw = JSON.stringify("x".repeat(limits.bodyBytes - 1));
    expect(await ask("PUT", "/v1/services/web", { raw })).toMatchObject({
      status: 413,
      json: { code: "too-large" },
    });
  });
});

describe("what the master refuses", () => {
  test.each([
    ["not-found", 404, undefined],
    ["conflict", 409, undefined],
    ["store-unavailable", 503, "5"],
    ["deposed", 503, "1"],
    ["recovering", 503, "1"],
  ] as const)("%s is %i", async (fault, status, retryAfter) => {
    api.fake.fails = new ControlError(fault, "said in a sentence");
    const answer = await ask("PUT", "/v1/services/web", { body: web });
    expect(answer).toMatchObject({ status, json: { code: fault, detail: "said in a sentence" } });
    expect(answer.headers["retry-after"]).toBe(retryAfter);
    expect(answer.headers["content-type"]).toContain("application/problem+json");
  });

  test("a fault of ours is 500 without its inside, which is logged", async () => {
    api.fake.fails = new TypeError("x is undefined");
    const answer = await ask("PUT", "/v1/services/web", { body: web });
    expect(answer).toMatchObject({ status: 500, json: { code: "internal" } });
    expect(answer.text).not.toContain("undefined");
    expect(JSON.stringify(api.lines)).toContain("x is undefined");
  });

  test("what takes too long is 503", async () => {
    await reopenHasty();
    api.fake.putService = () => new Promise(() => undefined);
    expect((await ask("PUT", "/v1/services/web", { body: web })).status).toBe(503);
  });

  test.each([100, hasty.handlerMs])(
    "a slow answer outlasts an idle limit of %i ms",
    async (idleMs) => {
      await api.close();
      await api.open({ ...hasty, idleMs });
      api.fake.putService = () => new Promise(() => undefined);
      expect((await ask("PUT", "/v1/services/web", { body: web })).status).toBe(503);
    },
  );
});

describe("connections that lead nowhere are ended", () => {
  beforeEach(reopenHasty);

  test("opened without a TLS handshake", async () => {
    const socket = connectTcp(api.port, address);
    socket.on("error", () => undefined);
    await once(socket.resume(), "close");
    expect(socket.destroyed).toBe(true);
  });

  test("with a request that stops half way", async () => {
    const socket = connectTls({ host: address, port: api.port, ca: api.ca });
    socket.write("GET /v1/health HTTP/1.1\r\nHost: x\r\nX-Slow: ");
    expect(await text(socket)).toMatch(/^HTTP\/1.1 408 /);
  });

  test("that speak no HTTP", async () => {
    const socket = connectTls({ host: address, port: api.port, ca: api.ca });
    socket.write("\0\0 what is this\r\n\r\n");
    expect(await text(socket)).toMatch(/^HTTP\/1.1 400 [^]*problem\+json/);
  });

  test("below TLS 1.2 are not even begun", async () => {
    const socket = connectTls({
      host: address,
      port: api.port,
      ca: api.ca,
      maxVersion: "TLSv1.1",
      minVersion: "TLSv1",
    });
    const [error] = (await once(socket, "error")) as [Error];
    expect(error.message).toMatch(/version|protocol|alert/i);
  });

  test("and do not keep close() waiting", async () => {
    const socket = connectTcp(api.port, address);
    await once(socket, "connect");
    const closed = once(socket.on("error", () => undefined).resume(), "close");
    await api.close();
    await closed;
    expect(socket.destroyed).toBe(true);
  });
});

test("an address that is taken is said in a sentence", async () => {
  const other = api.another();
  await expect(other.listen(address, api.port)).rejects.toThrow(
    /cannot listen on 127.77.5.1:\d+ .*ports.api/,
  );
  await other.close();
});

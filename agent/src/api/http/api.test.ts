import { type Problem } from "../../contract/index";
import { OpenApi, token, type Asked } from "../../../test/benches/open-api";

const address = "127.77.5.1";
const web = { name: "web", image: "nginx", instances: 2, cpus: 0.5, memMiB: 64 };

let api: OpenApi;
const ask: OpenApi["ask"] = (...asked) => api.ask(...asked);

beforeAll(async () => {
  api = await OpenApi.prepare(address);
});
beforeEach(() => api.open());
afterEach(() => api.close());

function detailOf(answer: Asked): string {
  return (answer.json as Problem).detail;
}

describe("every agent answers for itself", () => {
  test("health, without a token", async () => {
    const answer = await ask("GET", "/v1/health", { token: undefined });
    expect(answer).toMatchObject({ status: 200, json: { ok: true, node: "n1" } });
  });

  test.each([
    ["/v1/status", { cluster: "demo", term: 7 }],
    ["/v1/agent", { node: "n1", pid: 4242 }],
  ])("%s", async (path, expected) => {
    api.fake.isMaster = false;
    expect(await ask("GET", path)).toMatchObject({ status: 200, json: expected });
  });

  test("members", async () => {
    expect((await ask("GET", "/v1/members")).json).toMatchObject([{ name: "n1" }, { name: "n4" }]);
  });

  test("leave: 202 first, then it leaves", async () => {
    const answer = await ask("POST", "/v1/agent/leave", { body: { stopTasks: true } });
    expect(answer.status).toBe(202);
    expect(await api.fake.left).toEqual({ stopTasks: true });
  });
});

describe("the master", () => {
  test.each([
    ["GET", "/v1/nodes", "nodes"],
    ["GET", "/v1/tasks", "tasks"],
    ["GET", "/v1/services", "services"],
    ["GET", "/v1/services/web/why", "why web"],
  ])("%s %s", async (method, path, call) => {
    expect((await ask(method, path)).status).toBe(200);
    expect(api.fake.calls).toEqual([call]);
  });

  test.each([
    ["POST", "/v1/nodes/n2/drain", { deadlineMs: 5 }, "drain n2 5"],
    ["POST", "/v1/nodes/n2/drain", undefined, "drain n2 30000"],
    ["POST", "/v1/nodes/n2/drain", { deadlineMs: 5, untilRestart: true }, "drain n2 5 restart"],
    ["DELETE", "/v1/nodes/n2/drain", undefined, "undrain n2"],
    ["DELETE", "/v1/nodes/n2", undefined, "forget n2"],
  ])("%s %s with %j", async (method, path, body, call) => {
    expect((await ask(method, path, { body })).status).toBe(204);
    expect(api.fake.calls).toEqual([call]);
  });

  test("the office is handed over, to a voter named or to any", async () => {
    const answer = await ask("POST", "/v1/master/transfer", { body: { to: "n3" } });
    expect(answer).toMatchObject({ status: 200, json: { name: "n3", term: 8 } });
    expect((await ask("POST", "/v1/master/transfer")).json).toEqual({ name: "n2", term: 8 });
    expect(await ask("POST", "/v1/master/transfer", { body: { node: "n3" } })).toMatchObject({
      status: 400,
      json: { field: "node" },
    });
  });

  test("voters are shown, and wanted: 1, 3, 5 or 7 different ones", async () => {
    expect((await ask("GET", "/v1/voters")).json).toMatchObject({
      electorate: { term: 7, version: 2 },
      voters: [{ name: "n1", state: "voter" }, { state: "leaving" }, {}, { state: "joining" }],
    });
    const put = (names: unknown): Promise<Awaited<ReturnType<typeof ask>>> =>
      ask("PUT", "/v1/voters", { body: { names } });
    expect(await put(["n1", "n2", "n5"])).toMatchObject({
      status: 200,
      json: { wanted: ["n1", "n2", "n5"] },
    });
    const rule = expect.stringContaining("must be 1, 3, 5 or 7 names") as string;
    for (const wrong of [[], ["n1", "n2"], "a,b,c,d,e,f,g,h,i".split(",")])
      expect(await put(wrong)).toMatchObject({ status: 400, json: { field: "names", rule } });
    expect(await put(["n1", "n1", "n2"])).toMatchObject({
      status: 400,
      json: { field: "names", rule: "must not name a node twice" },
    });
    expect(await put(["n1", "N2", "n3"])).toMatchObject({ json: { field: "names[1]" } });
  });

  test("roles are said of, listed and forgotten; their names may be paths", async () => {
    const role = { name: "eng/web", weight: 2, limit: { cpus: 4 } };
    const put = await ask("PUT", "/v1/roles/eng%2Fweb", { body: role });
    expect(put).toMatchObject({ status: 200, json: { ...role, guarantee: {} } });
    expect((await ask("GET", "/v1/roles")).json).toMatchObject([{ name: "eng/web" }]);
    expect((await ask("DELETE", "/v1/roles/eng%2Fweb")).status).toBe(204);
    const { status, json } = await ask("PUT", "/v1/roles/eng", { body: role });
    expect([status, json]).toMatchObject([400, { rule: "must equal the name in the path" }]);
  });

  test("frameworks are listed, and torn down by their id", async () => {
    expect((await ask("GET", "/v1/frameworks")).json).toEqual([]);
    await ask("DELETE", "/v1/frameworks/f7-1");
    expect(api.fake.calls.at(-1)).toBe("teardown f7-1");
  });

  test("one node, and a node that is not there", async () => {
    expect((await ask("GET", "/v1/nodes/n2")).json).toMatchObject({ name: "n2" });
    expect(await ask("GET", "/v1/nodes/n9")).toMatchObject({
      status: 404,
      json: { code: "not-found", detail: expect.stringContaining("'n9'") as string },
    });
  });

  test("tasks of one service", async () => {
    expect((await ask("GET", "/v1/tasks?service=api")).json).toMatchObject([{ id: "api.1" }]);
    expect(await ask("GET", "/v1/tasks?servcie=api")).toMatchObject({
      status: 400,
      json: { field: "servcie" },
    });
  });

  test("a service is tried, put, read, and deleted", async () => {
    expect((await ask("POST", "/v1/services/web/dry-run", { body: web })).status).toBe(200);
    const put = await ask("PUT", "/v1/services/web", { body: web });
    expect(put).toMatchObject({
      status: 200,
      json: { spec: { name: "web", killGraceMs: 30_000 } },
    });
    expect((await ask("GET", "/v1/services/web")).json).toMatchObject({ spec: { name: "web" } });
    expect((await ask("DELETE", "/v1/services/web")).status).toBe(204);
    expect((await ask("DELETE", "/v1/services/web")).status).toBe(404);
    expect((await ask("GET", "/v1/services/web")).status).toBe(404);
  });
});

describe("not the master", () => {
  beforeEach(() => {
    api.fake.isMaster = false;
  });

  test("307 to the master with path and query, before the body is judged", async () => {
    api.fake.knownMaster = { name: "n2", address: "127.77.5.2", api: "https://127.77.5.2:7440" };
    expect(await ask("GET", "/v1/tasks?service=web")).toMatchObject({
      status: 307,
      headers: { location: "https://127.77.5.2:7440/v1/tasks?service=web" },
    });
    expect((await ask("PUT", "/v1/services/web", { body: { bad: 1 } })).status).toBe(307);
  });

  test("503 naming the missing voters where none can be elected", async () => {
    api.fake.statusVoters = [
      { name: "n1", status: "alive" },
      { name: "n2", status: "dead" },
      { name: "n3", status: "unknown" },
    ];
    const answer = await ask("GET", "/v1/nodes");
    expect(answer).toMatchObject({
      status: 503,
      headers: { "retry-after": "2" },
      json: { code: "no-master" },
    });
    expect(detailOf(answer)).toContain("2 of 3 voters must be alive to elect one and 1 are");
    expect(detailOf(answer)).toContain("n2 (dead), n3 (unknown)");
  });

  test("503 no-master where an election is on its way", async () => {
    expect(detailOf(await ask("GET", "/v1/nodes"))).toContain("one is being elected");
  });

  test("503 recovering, never a redirect to itself, where it is elected but not up", async () => {
    api.fake.knownMaster = { name: "n1", address, api: `https://${address}:7440` };
    expect(await ask("GET", "/v1/nodes")).toMatchObject({
      status: 503,
      headers: { "retry-after": "1" },
      json: { code: "recovering" },
    });
  });
});

describe("the token", () => {
  test.each([
    ["none", undefined, "the request has no token"],
    ["another", "not-the-token-of-this-test", "does not belong to this cluster"],
    ["a longer one", `${token}x`, "does not belong to this cluster"],
  ])("%s is refused, and the connection closed", async (_name, wrong, detail) => {
    const answer = await ask("GET", "/v1/status", { token: wrong });
    expect(answer).toMatchObject({
      status: 401,
      headers: { connection: "close", "www-authenticate": expect.any(String) as string },
      json: { code: "unauthorized" },
    });
    expect(detailOf(answer)).toContain(detail);
  });

  test("guards what is no route too, and what was given stays out of the log", async () => {
    expect((await ask("GET", "/v1/secret", { token: "wrong-token" })).status).toBe(401);
    expect(api.lines).toEqual([expect.objectContaining({ message: expect.any(String) as string })]);
    expect(JSON.stringify(api.lines)).not.toContain("wrong-token");
  });
});

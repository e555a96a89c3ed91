import { systemClock } from "../../adapters/system/clock";
import { builtInFrameworks } from "../../frameworks/built-in";
import { X509Certificate } from "node:crypto";
import { request as httpsRequest } from "node:https";
import { TestAuthority } from "../../../test/fakes/certificates";
import { FakeControl } from "../../../test/fakes/control";
import { frameworkInfo } from "../../../test/benches/kernel-bench";
import { knownPrincipals, samplePrincipal, sha256 } from "../../../test/fakes/principals";
import { sampleOffer } from "../../../test/samples/views";
import { silentLog } from "../../../test/fakes/silent-log";
import type { Problem } from "../../contract/index";
import type { PrincipalCache } from "../access/principal-cache";
import { compatRoutes } from "../../compat/routes/compat-routes";
import { createApi, type Api } from "./api";

const address = "127.77.5.9";
const token = "the-token-of-this-test";

let tls: Awaited<ReturnType<TestAuthority["issue"]>>;
let fake: FakeControl;
let book: PrincipalCache;
let api: Api;

beforeAll(async () => {
  tls = await (await TestAuthority.make()).issue("n1", address);
});

beforeEach(async () => {
  fake = new FakeControl();
  book = knownPrincipals(
    samplePrincipal("ann", { read: ["services"] }),
    samplePrincipal("bob", { launch: ["services"], operate: ["eng"] }),
    samplePrincipal("eve", {}),
    samplePrincipal("root", { operate: ["/"] }),
    samplePrincipal("prometheus", { read: ["/"] }),
  );
  api = createApi({
    extension: compatRoutes({}),
    clock: systemClock,
    frameworks: builtInFrameworks,
    control: () => fake.control(),
    token,
    principals: book,
    tls,
    log: silentLog,
  });
  await api.listen(address, 0);
});

afterEach(() => api.close());

interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly json: unknown;
}

async function ask(
  method: string,
  path: string,
  as: string | undefined,
  more: { readonly body?: unknown; readonly client?: { cert: string; key: string } } = {},
): Promise<Answer> {
  const given = as === undefined ? {} : { authorization: `Bearer ${as}` };
  const headers = { ...given, ...(more.body ? { "content-type": "application/json" } : {}) };
  const { cert, key } = more.client ?? {};
  return new Promise((resolve, reject) => {
    const sent = httpsRequest(
      {
        host: address,
        port: api.port(),
        ca: tls.ca,
        agent: false,
        method,
        path,
        headers,
        cert,
        key,
      },
      (answer) => {
        const chunks: Buffer[] = [];
        answer.on("data", (chunk: Buffer) => chunks.push(chunk));
        answer.on("end", () => {
          const text = Buffer.concat(chunks).toString();
          const isJson = (answer.headers["content-type"] ?? "").includes("json");
          const json: unknown = isJson ? JSON.parse(text) : text;
          resolve({ status: answer.statusCode ?? 0, headers: answer.headers, json });
        });
      },
    );
    sent.once("error", reject);
    sent.end(more.body === undefined ? undefined : JSON.stringify(more.body));
  });
}

const web = { name: "web", image: "nginx", instances: 2, cpus: 0.5, memMiB: 64 };
const role = (name: string): unknown => ({ name, weight: 2 });
const principal = { name: "new", rights: { read: ["eng"] }, tokens: [sha256("x")] };

describe("a principal may do by HTTP what its rights say", () => {
  test.each([
    ["GET", "/v1/status", "eve", undefined, 200],
    ["GET", "/v1/nodes", "eve", undefined, 200],
    ["GET", "/metrics", "ann", undefined, 403],
    ["GET", "/metrics", "prometheus", undefined, 200],
    ["GET", "/metrics/snapshot", "ann", undefined, 403],
    ["GET", "/metrics/snapshot", "prometheus", undefined, 200],
    ["POST", "/v1/agent/leave", "bob", {}, 403],
    ["POST", "/v1/agent/leave", "root", {}, 202],
    ["POST", "/v1/nodes/n2/drain", "bob", {}, 403],
    ["POST", "/v1/nodes/n2/drain", "root", {}, 204],
    ["DELETE", "/v1/nodes/n2/drain", "bob", undefined, 403],
    ["DELETE", "/v1/nodes/n2", "bob", undefined, 403],
    ["POST", "/v1/master/transfer", "bob", {}, 403],
    ["POST", "/v1/keys/rotate", "bob", {}, 403],
    ["PUT", "/v1/voters", "bob", { names: ["n1"] }, 403],
    ["PUT", "/v1/services/web", "ann", web, 403],
    ["PUT", "/v1/services/web", "bob", web, 200],
    ["DELETE", "/v1/services/web", "ann", undefined, 403],
    ["GET", "/v1/services/web", "eve", undefined, 403],
    ["GET", "/v1/services/web", "ann", undefined, 404],
    ["GET", "/v1/roles/eng", "eve", undefined, 403],
    ["GET", "/v1/roles/eng%2Fnone", "bob", undefined, 404],
    ["GET", "/v1/jobs/report", "ann", undefined, 403],
    ["GET", "/v1/volumes/data", "ann", undefined, 403],
    ["GET", "/v1/services/web/why", "eve", undefined, 403],
    ["POST", "/v1/services/web/dry-run", "eve", web, 403],
    ["PUT", "/v1/roles/eng%2Fweb", "bob", role("eng/web"), 200],
    ["PUT", "/v1/roles/ads", "bob", role("ads"), 403],
    ["DELETE", "/v1/roles/ads", "bob", undefined, 403],
    ["GET", "/v1/principals", "bob", undefined, 403],
    ["PUT", "/v1/principals/new", "bob", principal, 403],
    ["PUT", "/v1/principals/new", "root", principal, 200],
    ["DELETE", "/v1/principals/ann", "bob", undefined, 403],
    ["DELETE", "/v1/principals/ann", "root", undefined, 204],
  ])("%s %s as %s", async (...row) => {
    const [method, path, name, body, status] = row;
    const answer = await ask(method, path, `token-of-${name}`, { body });
    expect(answer.status).toBe(status);
    if (status !== 403) return;
    expect(answer.json).toMatchObject({ code: "forbidden" });
    const { detail } = answer.json as Problem;
    expect(detail).toMatch(new RegExp(`^principal '${name}' may not .*: it needs the right '`));
    expect(fake.calls.filter((call) => !["figures", "frameworks"].includes(call))).toEqual([]);
  });

  test("lists show it what is in the roles it may read", async () => {
    const listed = async (as: string): Promise<unknown[]> =>
      (await ask("GET", "/v1/tasks", as)).json as unknown[];
    expect(await listed("token-of-ann")).toHaveLength(2);
    expect(await listed("token-of-eve")).toEqual([]);
    expect((await ask("GET", "/state", "token-of-eve")).json).toMatchObject({
      frameworks: [],
      tasks_page: { total: 0 },
    });
  });

  test("of offers it sees its own frameworks', and those in the roles it may read", async () => {
    const info = frameworkInfo({ principal: "eve" });
    const view = { info, builtIn: false, connected: true, removedAtMs: undefined };
    fake.frameworkViews = [{ ...view, id: "f7-1", tasks: 0, offers: 1 }];
    fake.offerViews = [
      sampleOffer("7-1"),
      sampleOffer("7-2", { framework: "f7-2", role: "services" }),
    ];
    for (const [name, id] of Object.entries({ eve: "7-1", ann: "7-2" }))
      expect((await ask("GET", "/v1/offers", `token-of-${name}`)).json).toMatchObject({
        offers: [{ id }],
        total: 1,
      });
  });

  test("of the supply a framework sees its own, and not for whom else something is reserved", async () => {
    const info = frameworkInfo({ principal: "eve", roles: ["ads"] });
    const view = { info, builtIn: false, connected: true, removedAtMs: undefined };
    fake.frameworkViews = [{ ...view, id: "f7-1", tasks: 0, offers: 1 }];
    const supply = (name: string): Promise<Answer> =>
      ask("GET", "/v1/frameworks/f7-1/supply?role=ads", `token-of-${name}`);
    const of = (...reservedFor: string[]) => ({
      status: 200,
      json: { nodes: [{ node: "n1", reservedFor }], refusals: [{ node: "n2" }] },
    });
    expect(await supply("eve")).toMatchObject(of());
    expect(await supply("prometheus")).toMatchObject(of("ads", "eng"));
    expect(await supply("ann")).toMatchObject({
      status: 403,
      json: { detail: expect.stringContaining("may not see framework 'f7-1'") as string },
    });
    expect(fake.calls.filter((call) => call.startsWith("supply"))).toEqual([
      "supply f7-1 in ads",
      "supply f7-1 in ads",
    ]);
  });

  test("voters it names may be unknown yet, as where Terraform makes them afterwards", async () => {
    const body = { names: ["n9"], awaitUnknown: true };
    expect((await ask("PUT", "/v1/voters", "token-of-root", { body })).status).toBe(200);
    expect(fake.calls).toEqual(["voters n9, known or not"]);
  });
});

describe("who asks", () => {
  test("is told apart from nobody by the agent that is asked, before it says who is master", async () => {
    fake.isMaster = false;
    fake.knownMaster = { name: "n2", address, api: "https://127.0.0.1:1" };
    expect((await ask("GET", "/v1/tasks", "token-of-ann")).status).toBe(307);
    expect((await ask("GET", "/v1/tasks", "token-of-nobody")).status).toBe(401);
  });

  test("may have been made a moment ago, by another agent", async () => {
    const answer = ask("GET", "/v1/status", "token-of-new");
    book.take([samplePrincipal("new", {})]);
    expect((await answer).status).toBe(200);
  });

  test("is known by a client certificate, whoever has signed it", async () => {
    const mine = await (await TestAuthority.make("other")).issue("carol", "127.0.0.1");
    const certificates = [sha256(new X509Certificate(mine.cert).raw)];
    book.take([samplePrincipal("carol", { operate: ["eng"] }, { tokens: [], certificates })]);
    const put = (client: typeof mine, as?: string): Promise<Answer> =>
      ask("PUT", "/v1/roles/eng", as, { body: role("eng"), client });
    expect((await put(mine)).status).toBe(200);
    // The first certificate is from the cluster's own CA, but belongs to no principal. The second
    // request has a valid certificate and a wrong token.
    expect((await put(tls)).status).toBe(401);
    expect((await put(mine, "wrong")).status).toBe(401);
  });

  test("sends a service's secrets with a token, for their digests are made with it", async () => {
    const mine = await (await TestAuthority.make("other")).issue("carol", "127.0.0.1");
    const certificates = [sha256(new X509Certificate(mine.cert).raw)];
    book.take([samplePrincipal("carol", { launch: ["services"] }, { tokens: [], certificates })]);
    const body = { ...web, secrets: { KEY: { value: "s", env: "KEY" } } };
    const answer = await ask("PUT", "/v1/services/web", undefined, { body, client: mine });
    expect(answer).toMatchObject({ status: 400 });
  });
});

test("calls beyond a principal's rate wait, and beyond its queue they are 429 with Retry-After", async () => {
  const rate = { callsPerSecond: 2, queue: 1 };
  book.take([samplePrincipal("ann", {}, { rate }), samplePrincipal("bob", {})]);
  const fast = (name: string): Promise<Answer> => ask("GET", "/v1/status", `token-of-${name}`);
  const answers = await Promise.all([1, 2, 3, 4].map(() => fast("ann")));
  const refused = answers.filter(({ status }) => status === 429);
  expect(answers.filter(({ status }) => status === 200)).toHaveLength(2);
  expect(refused).toHaveLength(2);
  for (const { headers, json } of refused) {
    expect(headers["retry-after"]).toBe("1");
    expect(json).toMatchObject({ code: "too-fast" });
  }
  expect((await fast("bob")).status).toBe(200);
});

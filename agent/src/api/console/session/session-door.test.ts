import { AgentClient } from "../../../../test/benches/console-client";
import { type Name, ThreeAgents } from "../../../../test/benches/three-agents";
import { samplePrincipal } from "../../../../test/fakes/principals";
import { consolePaths, type TicketView } from "../../../contract/console";
import { sessionLimits } from "./sessions";
import { ticketLimits } from "./tickets";

const { session } = consolePaths;
const ann = samplePrincipal("ann", { read: ["services"] });
let agents: ThreeAgents;

beforeEach(async () => {
  agents = await ThreeAgents.start();
  agents.principals.take([ann]);
});

afterEach(() => agents.close());

const browserAt = (name: Name) => AgentClient.browser(agents.at(name).url, agents.ca);

async function signedIn(token = "token-of-ann"): Promise<AgentClient> {
  const browser = browserAt("n3");
  expect(await browser.signIn({ token })).toBe(200);
  return browser;
}

async function ticketOfAnn(): Promise<string> {
  const client = AgentClient.withToken(agents.at("n3").url, agents.ca, "token-of-ann");
  const { body } = await client.ask("/v1/console/tickets", { method: "POST" });
  return (body as TicketView).ticket;
}

describe("a ticket", () => {
  test("signs its principal in once, and only where it was made", async () => {
    const ticket = await ticketOfAnn();
    const browser = browserAt("n3");
    expect(await browserAt("n2").signIn({ ticket })).toBe(401);
    expect(await browser.signIn({ ticket })).toBe(200);
    expect(await browser.ask(session)).toMatchObject({ body: { principal: "ann", node: "n3" } });
    expect(await browserAt("n3").signIn({ ticket })).toBe(401);
  });

  test("is void after its time, and when its token is removed", async () => {
    const old = await ticketOfAnn();
    agents.clock.advance(ticketLimits.validForMs);
    expect(await browserAt("n3").signIn({ ticket: old })).toBe(401);
    const ticket = await ticketOfAnn();
    agents.principals.take([]);
    expect(await browserAt("n3").signIn({ ticket })).toBe(401);
  });

  test("gives way to newer ones of the same token", async () => {
    const tickets: string[] = [];
    while (tickets.length <= ticketLimits.ofOneToken) tickets.push(await ticketOfAnn());
    expect(await browserAt("n3").signIn({ ticket: tickets[0]! })).toBe(401);
    expect(await browserAt("n3").signIn({ ticket: tickets[1]! })).toBe(200);
  });

  test("is given neither without a token nor to a session", async () => {
    const post = { method: "POST" };
    const browser = await signedIn(agents.token);
    expect(await browser.ask("/v1/console/tickets", post)).toMatchObject({ status: 401 });
    for (const path of ["/console/api/v1/console/tickets", "/console/api/v1/console/%74ickets"])
      expect(await browser.ask(path, post)).toMatchObject({ status: 403 });
  });
});

describe("a session", () => {
  test("is a cookie that scripts and other sites do not get", async () => {
    const answer = await browserAt("n3").send(session, {
      method: "POST",
      body: { token: " token-of-ann\n" },
    });
    expect(answer.resume().headers["set-cookie"]).toEqual([
      expect.stringMatching(
        /^covey\.demo\.n3=[\w-]{43}; Path=\/console\/api; Max-Age=14400; HttpOnly; Secure; SameSite=Strict$/,
      ),
    ]);
  });

  test.each([
    { token: "a-wrong-secret" },
    { token: "a-wrong-secret", ticket: "t" },
    { token: 7 },
    {},
  ])("does not begin with %j, and the refusal repeats no secret", async (body) => {
    const answer = await browserAt("n3").ask(session, { method: "POST", body });
    expect([400, 401]).toContain(answer.status);
    expect(JSON.stringify(answer.body)).not.toContain("a-wrong-secret");
  });

  test("survives a restart, while the disk holds neither token nor cookie", async () => {
    const browser = await signedIn();
    await agents.at("n3").restart();
    expect(await browser.ask(session)).toMatchObject({ status: 200 });
    const stored = JSON.stringify(agents.at("n3").disk.read("console-sessions"));
    expect(stored).toContain("sealedToken");
    expect(stored).not.toContain("token-of-ann");
    expect(stored).not.toContain(String(browser.headers.cookie).split("=")[1]);
  });

  test("needs no master, no room on the disk, and no readable file", async () => {
    agents.elect(undefined);
    agents.at("n3").disk.write("console-sessions", { damaged: true });
    agents.at("n3").disk.failing = true;
    expect(await (await signedIn()).ask(session)).toMatchObject({ status: 200 });
  });

  test("that is ended stays ended, also for a copy of its cookie and after a restart", async () => {
    const browser = await signedIn();
    expect(await browser.ask(session, { method: "DELETE" })).toEqual({ status: 204 });
    expect(await browser.ask(session)).toMatchObject({ status: 401 });
    await agents.at("n3").restart();
    expect(await browser.ask(session)).toMatchObject({ status: 401 });
  });

  test("ends at its time", async () => {
    const browser = await signedIn();
    agents.clock.advance(sessionLimits.lastsMs - 1);
    expect(await browser.ask(session)).toMatchObject({ status: 200 });
    agents.clock.advance(1);
    expect(await browser.ask(session)).toMatchObject({ status: 401 });
  });

  test("has its principal's present rights, and ends with its token", async () => {
    const browser = await signedIn();
    expect(await browser.ask(session)).toMatchObject({ body: { may: { restartService: false } } });
    agents.principals.take([{ ...ann, rights: { launch: ["services"] } }]);
    expect(await browser.ask(session)).toMatchObject({ body: { may: { restartService: true } } });
    agents.principals.take([{ ...ann, tokens: samplePrincipal("other", {}).tokens }]);
    expect(await browser.ask(session)).toMatchObject({ status: 401 });
  });

  test("gives way to newer ones of its own principal only", async () => {
    const other = await signedIn(agents.token);
    const oldest = await signedIn();
    const second = await signedIn();
    for (let count = 2; count <= sessionLimits.ofOnePrincipal; count++) await signedIn();
    const statuses = [other, oldest, second].map(async (one) => (await one.ask(session)).status);
    expect(await Promise.all(statuses)).toEqual([200, 401, 200]);
  });

  test("opens nothing outside the console's paths", async () => {
    expect(await (await signedIn()).ask("/v1/status")).toMatchObject({ status: 401 });
  });
});

describe.each([
  ["another site", { origin: "https://other.example", "sec-fetch-site": "cross-site" }],
  [
    "another port of the node",
    { origin: "https://127.77.5.22:31000", "sec-fetch-site": undefined },
  ],
  ["a sandboxed frame", { origin: "null", "sec-fetch-site": undefined }],
  ["a page that hides its origin", { origin: undefined, "sec-fetch-site": "same-site" }],
])("a request from %s", (_from, headers) => {
  test("can neither sign in or out, nor read, nor act", async () => {
    const browser = await signedIn(agents.token);
    const answers = await Promise.all([
      browser.ask(session, { method: "POST", headers, body: { token: agents.token } }),
      browser.ask(session, { method: "DELETE", headers }),
      browser.ask("/console/api/v1/nodes", { headers }),
      browser.ask("/console/api/v1/nodes/n2/drain", { method: "POST", headers }),
    ]);
    expect(answers.map(({ status }) => status)).toEqual([403, 403, 403, 403]);
    expect(agents.at("n1").control.calls).toEqual([]);
  });
});

test("a change that names no origin is refused", async () => {
  const headers = { origin: undefined, "sec-fetch-site": undefined };
  const browser = await signedIn(agents.token);
  const answer = await browser.ask("/console/api/v1/nodes/n2/drain", { method: "POST", headers });
  expect(answer).toMatchObject({ status: 403 });
});

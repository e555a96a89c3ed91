import { buffer, text } from "node:stream/consumers";
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from "node:zlib";
import { AgentClient } from "../../../test/benches/console-client";
import { ThreeAgents } from "../../../test/benches/three-agents";

let agents: ThreeAgents;
let stranger: AgentClient;

beforeAll(async () => {
  agents = await ThreeAgents.start();
  agents.files.set("index.html", { type: "text/html", brotli: brotliCompressSync("the page") });
  agents.files.set("assets/main-1.js", {
    type: "text/javascript",
    brotli: brotliCompressSync("code"),
  });
  stranger = new AgentClient(agents.at("n3").url, agents.ca, {});
});

afterAll(() => agents.close());

test.each(["/console", "/console/", "/console/services/web?tab=why"])(
  "%s is the page, without a token, and may run only its own scripts",
  async (path) => {
    const answer = await stranger.send(path);
    expect(await text(answer)).toBe("the page");
    expect(answer.headers["cache-control"]).toBe("no-cache");
    const policy = answer.headers["content-security-policy"];
    expect(policy).toMatch(/^default-src 'none'; script-src 'self';.*frame-ancestors 'none'/);
    expect(policy).not.toContain("unsafe");
  },
);

test("an asset is kept for good, and comes in an encoding that the client accepts", async () => {
  const fetch = (encodings: string) =>
    stranger.send("/console/assets/main-1.js", { headers: { "accept-encoding": encodings } });
  const brotli = await fetch("gzip, br");
  expect(brotli.headers).toMatchObject({ "content-encoding": "br", vary: "accept-encoding" });
  expect(brotli.headers["cache-control"]).toContain("immutable");
  expect(brotliDecompressSync(await buffer(brotli)).toString()).toBe("code");
  expect(gunzipSync(await buffer(await fetch("gzip, br;q=0"))).toString()).toBe("code");
});

test("a browser that has the page is not sent it again", async () => {
  const { etag } = (await stranger.send("/console")).resume().headers;
  expect(await stranger.ask("/console", { headers: { "if-none-match": etag } })).toEqual({
    status: 304,
  });
});

test.each(["/console/assets/main-0.js", "/console/api/other"])(
  "%s is not the page",
  async (path) => {
    expect(await stranger.ask(path)).toMatchObject({ status: 404, body: { code: "not-found" } });
  },
);

test("a path that only begins like the console's opens no door of the API", async () => {
  expect(await stranger.ask("/consoles")).toMatchObject({ status: 401 });
  expect(await text(await stranger.send("/console/../v1/status"))).toBe("the page");
});

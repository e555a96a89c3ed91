import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { CommandLine } from "../../test/benches/command-line";
import { AgentClient } from "../../test/benches/console-client";
import { ThreeAgents } from "../../test/benches/three-agents";
import { ConsoleTunnel } from "../client/console-tunnel";
import { consolePaths } from "../contract/console";

let covey: CommandLine;
let tls: { readonly ca: string; readonly cert: string };

beforeAll(async () => {
  covey = await CommandLine.at("127.77.5.61");
  ({ tls } = JSON.parse(covey.configuration()) as { tls: typeof tls });
});
beforeEach(() => covey.start());
afterEach(() => covey.close());

const ticketIn = (link: string): string => new URL(link).hash.replace("#ticket=", "");

test("it prints a link that signs in, and the fingerprint that the browser will show", async () => {
  const { code, out, error } = await covey.run("console");
  const api = covey.env["COVEY_API"]!;
  expect([code, out]).toEqual([0, `${api}/console#ticket=${ticketIn(out)}\n`]);
  expect(error).toContain(new X509Certificate(tls.cert).fingerprint256);
  expect(out + error).not.toContain(covey.env["COVEY_TOKEN"]);
  expect(await AgentClient.browser(api, tls.ca).signIn({ ticket: ticketIn(out) })).toBe(200);
});

test("the browser gets the link in a private file, and not the token", async () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-browser-"));
  const browser = join(folder, "browser");
  writeFileSync(browser, '#!/bin/sh\necho "$1 [$COVEY_TOKEN]" >> "$0.opened"\n', { mode: 0o700 });
  covey.env["BROWSER"] = browser;
  covey.env["XDG_CACHE_HOME"] = folder;
  const page = join(folder, "covey/console.html");
  try {
    await covey.run("console", "--no-open");
    const { out } = await covey.run("console");
    const opened = await waitFor(
      "the browser",
      () => readFileSync(`${browser}.opened`, "utf8") || undefined,
    );
    expect(opened).toBe(`file://${page} []\n`);
    expect(readFileSync(page, "utf8")).toContain(`url=${out.trim()}"`);
    expect(statSync(page).mode & 0o777).toBe(0o600);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("it prefers an agent that answers and is not the master", async () => {
  const agents = await ThreeAgents.start();
  try {
    await agents.at("n2").api.close();
    const endpoints = (["n1", "n2", "n3"] as const).map((name) => agents.at(name).url);
    covey.files = { "/ca.pem": agents.ca };
    covey.env["COVEY_API"] = endpoints.join(",");
    expect((await covey.run("console")).out).toContain(agents.at("n3").url);
  } finally {
    covey.files = {};
    await agents.close();
  }
});

test("the tunnel serves the console on loopback until Ctrl-C, and adds no rights", async () => {
  const shown = new Promise<string>((resolve) => (covey.onShown = resolve));
  const free = await holdPort();
  await free.release();
  const running = covey.run("console", "--tunnel", String(free.port));
  expect(await shown).toContain("until you press Ctrl-C");
  const origin = `http://127.0.0.1:${free.port}`;
  const signIn = await fetch(origin + consolePaths.session, {
    method: "POST",
    headers: { origin, "content-type": "application/json" },
    body: JSON.stringify({ token: covey.env["COVEY_TOKEN"] }),
  });
  expect([signIn.status, (await fetch(`${origin}/v1/status`)).status]).toEqual([200, 401]);
  covey.interrupt();
  expect(await running).toMatchObject({
    code: 0,
    out: expect.stringContaining(`${origin}/console#ticket=`) as unknown,
  });
  await expect(fetch(`${origin}/health`)).rejects.toThrow("fetch failed");
});

test("the tunnel says what to do when its agent has gone", async () => {
  const shown = new Promise<string>((resolve) => (covey.onShown = resolve));
  const free = await holdPort();
  await free.release();
  const running = covey.run("console", "--tunnel", String(free.port));
  await shown;
  await covey.close();
  await expect(fetch(`http://127.0.0.1:${free.port}/health`)).rejects.toThrow("fetch failed");
  covey.interrupt();
  expect((await running).error).toContain("run 'covey console' again");
  await covey.start();
});

test("the tunnel passes nothing to an agent of another authority", async () => {
  const other = await ThreeAgents.start();
  const tunnel = new ConsoleTunnel({ endpoint: other.at("n1").url, ca: tls.ca, timeoutMs: 20_000 });
  await expect(fetch(`${await tunnel.listen(0)}/health`)).rejects.toThrow("fetch failed");
  await Promise.all([tunnel.close(), other.close()]);
});

test("a port that is taken or is none, and a wrong token, are explained", async () => {
  const taken = await holdPort();
  expect((await covey.run("console", "--tunnel", String(taken.port))).error).toContain(
    "cannot listen on port",
  );
  await taken.release();
  expect((await covey.run("console", "--tunnel", "http")).error).toContain("It must be a port");
  covey.env["COVEY_TOKEN"] = "wrong";
  expect(await covey.run("console")).toMatchObject({ code: 1, out: "" });
});

async function holdPort(): Promise<{ port: number; release(): Promise<unknown> }> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    port: (server.address() as AddressInfo).port,
    release: () => once(server.close(), "close"),
  };
}

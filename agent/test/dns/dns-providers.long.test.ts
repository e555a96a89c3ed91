/** The adapters for RFC 2136 and Route 53, against Debian's BIND and against moto, on loopback. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../../scripts/command";
import { ensureBind, NameServer } from "../../../scripts/lab/name-server";
import { cacheDir } from "../../../scripts/paths";
import { waitFor } from "../../../scripts/wait";
import { Rfc2136Zone } from "../../src/adapters/dns/rfc2136";
import { Route53Zone } from "../../src/adapters/dns/route53";
import type { ZoneTerms } from "../../src/model/dns";
import { fencesMasters, fillers, keepsTheContract, set } from "./zone-contract";

jest.setTimeout(900_000);

const numbers = Array.from({ length: fillers }, (_, n) => n);
const common = { zone: "example.test", ttlSeconds: 60 };

describe("BIND", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-bind-"));
  const records = [...numbers.map((n) => `filler-${n} A 192.0.2.1`), "www CNAME ns", "@ MX 1 ns"];
  const bind = new NameServer({ folder, address: "127.0.0.1", port: 25_353, records });
  const { server, keyName } = bind;
  const open = (changes: Partial<ZoneTerms> = {}, secret = bind.secret) =>
    new Rfc2136Zone({ ...common, provider: "rfc2136", server, keyName, ...changes }, secret);

  beforeAll(async () => {
    await ensureBind();
    await bind.start();
  });
  afterAll(async () => {
    await bind.stop();
    rmSync(folder, { recursive: true });
  });

  keepsTheContract(open);
  fencesMasters(open);

  it("answers other programs with what was written", async () => {
    expect(await bind.resolve("shop.example.test", "AAAA")).toEqual([
      "2001:db8:0:1:2:3:4:5",
      "2001:db8::1",
    ]);
  });

  it.each(["www", "filler-1"])("refuses addresses at %s, which has other records", async (name) => {
    const change = { before: undefined, after: set(name, "A", "203.0.113.1") };
    await expect(open().change([change])).rejects.toMatchObject({ isRefusal: true });
  });

  it("refuses an update that no message holds, so that the master halves it", async () => {
    const long = (n: number) => set(`${n}.${"long-name.".repeat(22)}x`, "A", "203.0.113.1");
    const made = numbers.slice(0, 100).map((n) => ({ before: undefined, after: long(n) }));
    await expect(open().change(made)).rejects.toMatchObject({ isRefusal: true });
    await open().change(made.slice(50));
  });

  it.each([
    [{}, "d3Jvbmc=", "correct the secret"],
    [{ keyName: "other" }, undefined, "correct 'keyName'"],
    [{ algorithm: "hmac-sha512" }, undefined, "correct 'keyName' or 'algorithm'"],
    [{ zone: "other.test" }, undefined, "correct 'zone'"],
    [{ server: "127.0.0.1:25354" }, undefined, "does not answer by TCP (ECONNREFUSED)"],
  ] as const)("names the mistake in %j %s", async (changes, secret, said) => {
    await expect(open(changes, secret).read()).rejects.toThrow(said);
  });
});

describe("moto's Route 53", () => {
  const origin = "http://127.0.0.1:25355";
  const tools = join(cacheDir, "moto");
  let moto: ChildProcess | undefined;
  let hostedZoneId: string;
  const open = (changes: Partial<ZoneTerms> = {}) => {
    const access = { provider: "route53", hostedZoneId, accessKeyId: "A".repeat(20) } as const;
    return new Route53Zone({ ...common, ...access, ...changes }, "secret", origin);
  };

  beforeAll(async () => {
    const program = join(tools, "bin/moto_server");
    if (!existsSync(program)) {
      await run("python3", ["-m", "venv", tools]);
      const install = ["install", "moto[route53]", "flask", "flask-cors"];
      await run(join(tools, "bin/pip"), install, { deadlineMs: 600_000 });
    }
    moto = spawn(program, ["-H", "127.0.0.1", "-p", new URL(origin).port], { stdio: "ignore" });
    const body = `<CreateHostedZoneRequest xmlns="https://route53.amazonaws.com/doc/2013-04-01/"><Name>example.test.</Name><CallerReference>test</CallerReference></CreateHostedZoneRequest>`;
    // moto finds the service by this header.
    const authorization = "AWS4-HMAC-SHA256 Credential=A/20270101/us-east-1/route53/aws4_request";
    const request = { method: "POST", body, headers: { authorization } };
    hostedZoneId = await waitFor("moto", { deadlineMs: 120_000, everyMs: 250 }, async () => {
      const answer = await fetch(`${origin}/2013-04-01/hostedzone`, request);
      return /hostedzone\/(\w+)/.exec(await answer.text())?.[1];
    });
    const made = numbers.map((n) => ({
      before: undefined,
      after: set(`filler-${n}`, "A", "192.0.2.1"),
    }));
    for (let at = 0; at < made.length; at += 700) await open().change(made.slice(at, at + 700));
  });
  afterAll(async () => {
    if (moto?.kill("SIGKILL")) await once(moto, "exit");
  });

  // moto deletes a set by any values that it has ever had, so it cannot show the fence.
  keepsTheContract(open);

  it.each([
    [{ hostedZoneId: "ZNONE" }, "NoSuchHostedZone"],
    [{ zone: "other.test" }, "is example.test: correct 'hostedZoneId'"],
  ])("names the mistake in %j", async (changes, said) => {
    await expect(open(changes).read()).rejects.toThrow(said);
  });
});

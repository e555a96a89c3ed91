import { X509Certificate } from "node:crypto";
import { problem, StrictAcme } from "../../../test/fakes/strict-acme";
import type { CertificateOrder, IssuedCertificate } from "../../ports/authority";
import { acmeAuthority } from "./acme";

/** From RFC 9773, 4.1. The serial number has its highest bit set, so DER puts a zero before it. */
const idOfExample = "aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE";

let server: StrictAcme;

beforeEach(async () => {
  server = new StrictAcme();
  await server.start();
});
afterEach(() => server.stop());

const place = () => ({ directory: server.url("directory"), directoryCa: server.ca });
const timesAsked = (path: string): number => server.asked.filter((one) => one === path).length;

async function order(changes: Partial<CertificateOrder> = {}): Promise<IssuedCertificate> {
  return acmeAuthority.order({
    ...place(),
    domains: ["shop.test"],
    emails: [],
    accountKey: await acmeAuthority.newKey(),
    certificateKey: await acmeAuthority.newKey(),
    replaces: undefined,
    url: undefined,
    placed: () => Promise.resolve(),
    ...changes,
  });
}

describe("an order", () => {
  it("for 100 domains stays within the limits of Let's Encrypt", async () => {
    const domains = Array.from({ length: 100 }, (_, index) => `shop-${index}.test`);
    const { chain } = await order({ domains });
    expect(new X509Certificate(chain).subjectAltName?.split(", ")).toHaveLength(100);
    expect(timesAsked("new-nonce")).toBe(1);
  }, 120_000);

  it("reads only those authorizations again that are pending", async () => {
    const pending = { body: { status: "pending", challenges: [] } };
    server.intercept = (path) =>
      path === "authz/slow.test" && timesAsked(path) === 2 ? pending : undefined;
    await order({ domains: ["fast.test", "slow.test"] });
    expect([timesAsked("authz/fast.test"), timesAsked("authz/slow.test")]).toEqual([2, 3]);
  });

  it("waits out a short pause, and leaves a long one to the master", async () => {
    const busy = (seconds: number) => ({ status: 503, headers: { "retry-after": `${seconds}` } });
    server.intercept = (path) =>
      path === "finalize" && timesAsked(path) === 1 ? busy(1) : undefined;
    await expect(order()).resolves.toHaveProperty("chain");
    server.intercept = (path) => (path === "new-order" ? busy(3600) : undefined);
    await expect(order()).rejects.toMatchObject({ retryAfterMs: 3_600_000 });
  });

  it.each(["new-account", "new-order", "authz", "challenge", "order", "finalize", "certificate"])(
    "goes on after an internal error of the authority at the step %s",
    async (step) => {
      let failed = 0;
      server.intercept = (path) =>
        path.startsWith(step) && failed++ === 0
          ? problem(500, "serverInternal", "oops")
          : undefined;
      await expect(order()).resolves.toHaveProperty("chain");
      expect(failed).toBeGreaterThan(0);
      expect(timesAsked("new-order")).toBe(step === "new-order" ? 2 : 1);
    },
  );

  it("leaves a lasting internal error to the master, after four attempts", async () => {
    server.intercept = (path) =>
      path === "new-order" ? problem(500, "serverInternal", "oops") : undefined;
    await expect(order()).rejects.toThrow("refuses: oops");
    expect(timesAsked("new-order")).toBe(4);
  });

  it.each([30, 300])("that is refused in %d words keeps the link to the way out", async (words) => {
    const link = `https://portal.example.org/unpause?jwt=${"x".repeat(600)}`;
    const detail = `${"paused ".repeat(words)}Please visit: ${link}`;
    server.intercept = (path) =>
      path === "new-order" ? problem(429, "rateLimited", detail) : undefined;
    const message = await order().then(String, String);
    expect(message.endsWith(` ${link}`)).toBe(true);
    expect(message.length).toBeLessThan(link.length + 500);
  });
});

describe("a renewal", () => {
  it.each([
    ["names the old certificate", true, idOfExample],
    ["names none to an authority without renewal information", false, undefined],
  ])("%s", async (_, hasRenewalInfo, id) => {
    server.hasRenewalInfo = hasRenewalInfo;
    await order({ replaces: (await order()).chain });
    expect(server.replaced).toEqual([undefined, id]);
  });

  it.each([
    [409, "alreadyReplaced"],
    [403, "unauthorized"],
    [400, "malformed"],
  ])("is ordered as a new certificate after %d %s", async (status, type) => {
    server.intercept = (_, { replaces }) => (replaces ? problem(status, type, "no") : undefined);
    await order({ replaces: (await order()).chain });
    expect(server.replaced).toEqual([undefined, idOfExample, undefined]);
  });

  const [start, end] = ["2030-01-01T00:00:00Z", "2030-01-03T00:00:00Z"];
  const window = { startMs: Date.parse(start), endMs: Date.parse(end), retryAfterMs: 21_600_000 };

  it.each([
    [{ suggestedWindow: { start, end } }, window],
    [{ suggestedWindow: { start: end, end: start } }, undefined],
    [{ suggestedWindow: { start } }, undefined],
    ["<html>", undefined],
  ])("takes from the advice %j the window %j", async (body, expected) => {
    const { chain } = await order();
    const headers = { "retry-after": "21600" };
    server.intercept = (path) =>
      path === `renewal-info/${idOfExample}` ? { headers, body } : undefined;
    expect(await acmeAuthority.renewalWindow({ ...place(), chain })).toEqual(expected);
  });
});

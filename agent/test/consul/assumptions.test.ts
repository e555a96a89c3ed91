import { Resolver } from "node:dns/promises";
import { waitFor } from "../../../scripts/wait";
import { failedAssumption, type TrialPlace } from "../../src/adapters/consul/assumptions";
import { type ConsulCall, createConsulCall } from "../../src/adapters/consul/http";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { dnsPort, ManagedServers, net } from "./managed-servers";

jest.setTimeout(60_000);

describeWith("consul", consulProbe, "the trial of Covey's assumptions", () => {
  const host = `${net}.11`;
  const servers = new ManagedServers([host]);
  const address = servers.url(0);
  const call = createConsulCall({ address, token: servers.token });
  const hasAddress = (name: string): Promise<boolean> => {
    const resolver = new Resolver();
    resolver.setServers([`${host}:${dnsPort}`]);
    return resolver.resolve4(name).then(Boolean, () => false);
  };
  const comesTo = (name: string, wanted: boolean) =>
    waitFor("DNS", async () => (await hasAddress(name)) === wanted);
  const attempt = (more: Partial<TrialPlace> = {}) =>
    failedAssumption({
      ...{ call, address, datacenter: {}, prefix: "covey/trial/", service: "covey-trial" },
      ...{ comesTo, ...more },
    });
  /** A Consul that changes its answers or overlooks parts of a request. */
  const odd = (change: (request: Parameters<ConsulCall>[0]) => ReturnType<ConsulCall>) =>
    attempt({ call: change });

  beforeAll(async () => {
    await servers.start(await servers.options(0));
    await waitFor("a leader", () => attempt().then(() => true));
  });
  afterAll(() => servers.close());

  it("passes, and leaves no key and no service behind", async () => {
    expect(await attempt()).toBeUndefined();
    const get = (path: string, query = {}) =>
      call({ method: "GET", path, query, deadlineMs: 5000 });
    expect((await get("/v1/kv/covey/trial/", { keys: "true" })).status).toBe(404);
    expect((await get("/v1/agent/services")).text).not.toContain("covey-trial");
  });

  it("names a Consul that takes only small transactions", async () => {
    const found = await odd(async (request) =>
      JSON.stringify(request.body ?? "").length > 100_000
        ? { status: 413, text: "too large", index: 0 }
        : call(request),
    );
    expect(found).toBe("a transaction takes a large value");
  });

  it("names a Consul that overlooks a fence", async () => {
    const isFence = (one: unknown) => JSON.stringify(one).includes("check-index");
    const found = await odd(({ body, ...request }) =>
      call({ ...request, body: Array.isArray(body) ? body.filter((one) => !isFence(one)) : body }),
    );
    expect(found).toBe("a transaction with an outdated index changes nothing");
  });

  it("names a DNS that keeps a failed instance", async () => {
    expect(await attempt({ comesTo: (_, wanted) => Promise.resolve(wanted) })).toContain(
      "fails its check",
    );
  });

  it("gives no verdict without the right to write", async () => {
    const stranger = createConsulCall({ address, token: "0a1b2c3d-0000-4000-8000-000000000000" });
    await expect(attempt({ call: stranger })).rejects.toThrow("403");
  });
});

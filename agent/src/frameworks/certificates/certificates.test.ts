import { DeployBench } from "../../../test/benches/deploy-bench";
import { taskStatus } from "../../../test/samples/specs";
import { AuthorityError } from "../../ports/authority";
import { serviceProblems } from "../services/views/problems";
import { certificatesFramework } from "./certificates";
import { certificateMetrics } from "./metrics";
import { checkAgainMs, mayDoubt, renewalMs } from "./pace";

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;
const shop = "shop.example.org";
const web = { instances: 2, certificate: { domains: [shop] } };
const pace = { intervalMs: 1000, timeoutMs: 1000, graceMs: 0, maxFailures: 3 };
const health = { kind: "command", command: ["true"], port: "", path: "", ...pace } as const;

let bench: DeployBench;
let authority: DeployBench["cluster"]["authority"];
/** Domains that lead to the service. */
let led: Set<string>;

beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
  ({ authority } = bench.cluster);
  led = new Set([shop]);
  bench.cluster.notifier.read = (text) => {
    const { host, pathname } = new URL(text);
    return led.has(host)
      ? Promise.resolve(`${pathname.split("/").at(-1)}.thumbprint-1`)
      : Promise.reject(new Error(`${host} answered 404`));
  };
});

/** The order from which each instance has its certificate. */
function served(): (string | undefined)[] {
  const tasks = [...bench.cluster.agents.values()].flatMap((agent) => [...agent.tasks.values()]);
  return tasks.map(({ spec }) => /order-\d+/.exec(JSON.stringify(spec.provision))?.[0]);
}

function reportFirstInstance(healthy: boolean): void {
  const id = bench.cluster.tasks()[0]!;
  const agent = bench.cluster.agent(bench.cluster.nodesOf(id)[0]!);
  const uuid = String(Number(healthy)).padStart(32, "c");
  const status = taskStatus(id, agent.name, "TASK_RUNNING", { healthy, uuid });
  agent.say({ kind: "status", spec: agent.tasks.get(id)!.spec, status });
}

async function deploy(...service: Parameters<DeployBench["deploy"]>): Promise<void> {
  await bench.deploy(...service);
  await bench.pass(25_000);
}

describe("a certificate", () => {
  it("is ordered once and reaches all instances; no answer shows its key", async () => {
    await deploy(web);
    const { version } = bench.view();
    await deploy(web);
    expect(served()).toEqual(["order-1", "order-1"]);
    expect(bench.view()).toMatchObject({ version, certificate: { delivered: true } });
    const history = await bench.cluster.settled(bench.services.serviceHistory("web"));
    const shown = [bench.view(), history, bench.cluster.control.tasks()];
    expect(JSON.stringify(shown)).not.toContain("PRIVATE");
  });

  it.each([
    ["until all instances are ready", true, 1000],
    ["for a minute at most, if an instance stays unready", false, minuteMs],
  ])("is not checked or ordered %s", async (_, healthy, withinMs) => {
    led.clear();
    await bench.deploy({ ...web, health });
    reportFirstInstance(false);
    await bench.pass(20_000);
    expect(bench.view().certificate?.problem).toBeUndefined();
    led.add(shop);
    await bench.pass(20_000);
    expect(authority.orders).toHaveLength(0);
    reportFirstInstance(healthy);
    await bench.pass(withinMs);
    expect(authority.orders).toHaveLength(1);
  });

  it("waits for unready instances before each order, also if the last wait ran out", async () => {
    led.clear();
    await bench.deploy({ ...web, health });
    reportFirstInstance(false);
    await bench.pass(20_000);
    led.add(shop);
    await bench.pass(2 * minuteMs);
    expect(authority.orders).toHaveLength(1);
    reportFirstInstance(false);
    await bench.cluster.settled(bench.services.renewCertificate("web"));
    await bench.pass(20_000);
    expect(authority.orders).toHaveLength(1);
    await bench.pass(minuteMs);
    expect(authority.orders).toHaveLength(2);
  });

  it("outlives its service and the master", async () => {
    await deploy(web);
    await bench.cluster.settled(bench.services.deleteService("web"));
    await bench.cluster.changeMaster();
    await deploy(web);
    expect(served()).toEqual(["order-1", "order-1"]);
    expect(authority.orders).toHaveLength(1);
  });

  it("is renewed with a third of its time left, without waiting for a promotion", async () => {
    authority.lifetimeMs = 9 * minuteMs;
    await deploy({ ...web, update: { canary: 1, promote: "manual" } });
    await bench.pass(5 * minuteMs);
    expect(served()).toEqual(["order-1", "order-1"]);
    await bench.pass(2 * minuteMs);
    expect(served()).toEqual(["order-2", "order-2"]);
  });

  it("is a standing problem while it is not served, until the advised renewal", async () => {
    const problems = () =>
      serviceProblems(bench.view()).filter(({ cause }) => cause === "certificate");
    const renew = async (): Promise<void> => {
      await bench.cluster.settled(bench.services.renewCertificate("web"));
      for (let round = 0; round < 100 && served().length === 2; round++) await bench.pass(250);
    };
    await deploy(web);
    await renew();
    await bench.crash(bench.view().version, 12, 1000);
    await bench.pass(25_000);
    expect(served()).toEqual(["order-1", "order-1"]);
    expect(problems()[0]?.message).toContain("'covey renew web'");
    await renew();
    await bench.pass(25_000);
    expect([served(), problems()]).toEqual([["order-3", "order-3"], []]);
  });

  it("stays when the service goes back to a version that had none", async () => {
    const { version } = await bench.deploy(web);
    await bench.pass(25_000);
    await deploy({ ...web, image: "web:2" });
    await bench.cluster.settled(bench.services.rollbackService("web", version));
    await bench.pass(25_000);
    expect([bench.view().spec.image, ...served()]).toEqual(["web:1", "order-1", "order-1"]);
  });

  it("is fetched by the next master if one dies during the order", async () => {
    authority.answer = () => new Promise(() => undefined);
    await deploy(web);
    authority.answer = () => undefined;
    await bench.cluster.changeMaster();
    await bench.pass(25_000);
    expect(served()).toEqual(["order-1", "order-1"]);
  });

  it.each(["order", "answer"] as const)(
    "behind NAT is fetched by the next master if one dies before the authority's %s",
    async (step) => {
      led.clear();
      bench.cluster.dns.set(shop, ["192.0.2.7"]);
      const hanging = jest
        .spyOn(authority, step)
        .mockReturnValue(new Promise<never>(() => undefined));
      await deploy(web);
      await bench.pass(minuteMs);
      expect(hanging).toHaveBeenCalledTimes(1);
      hanging.mockRestore();
      await bench.cluster.changeMaster();
      await bench.pass(minuteMs);
      expect(served()).toEqual(["order-1", "order-1"]);
    },
  );

  it("behind NAT is asked for only hourly if the authority refuses to take the order", async () => {
    led.clear();
    bench.cluster.dns.set(shop, ["192.0.2.7"]);
    const order = jest.spyOn(authority, "order").mockRejectedValue(new AuthorityError("refused"));
    await deploy(web);
    await bench.pass(50 * minuteMs);
    expect(order).toHaveBeenCalledTimes(1);
  });

  it("is not ordered for a domain that leads elsewhere; the other domains keep theirs", async () => {
    await deploy(web);
    const www = "www.example.org";
    bench.cluster.dns.set(www, ["192.0.2.7"]);
    await deploy({ ...web, certificate: { domains: [shop, www] } });
    expect(bench.view().certificate?.problem).toContain(`${www} leads to 192.0.2.7, not to`);
    expect(served()).toEqual(["order-1", "order-1"]);
    led.add(www);
    await bench.pass(minuteMs);
    expect(served()).toEqual(["order-2", "order-2"]);
  });

  it.each([
    ["less and less often", {}, 4],
    ["not before the time that the authority names", { retryAfterMs: 60 * minuteMs }, 1],
  ])("that is refused is asked for %s, by any master", async (_, refusal, times) => {
    const answer = jest.fn(() => Promise.reject(new AuthorityError("too many orders", refusal)));
    authority.answer = answer;
    await deploy(web);
    for (let round = 0; round < 5; round++) {
      await bench.cluster.changeMaster();
      await bench.pass(2 * minuteMs);
    }
    expect(answer).toHaveBeenCalledTimes(times);
    expect(bench.view().certificate?.problem).toBe("too many orders");
  });

  it("is renewed at once on command, with a new key, also by the next master", async () => {
    await deploy(web);
    const first = authority.last;
    await bench.cluster.settled(bench.services.renewCertificate("web"));
    await bench.cluster.changeMaster();
    await bench.pass(25_000);
    expect(served()).toEqual(["order-2", "order-2"]);
    expect(authority.last?.replaces).toContain("order-1");
    expect(authority.last?.certificateKey).not.toBe(first?.certificateKey);
  });

  it.each([
    ["ends the cluster's own pause", { isFinal: true }, 2],
    ["keeps the pause that the authority has named", { retryAfterMs: dayMs }, 1],
  ])("that is refused: the command %s", async (_, refusal, times) => {
    const answer = jest.fn(() => Promise.reject(new AuthorityError("no", refusal)));
    authority.answer = answer;
    await deploy(web);
    await bench.cluster.settled(bench.services.renewCertificate("web"));
    await bench.pass(5000);
    expect(answer).toHaveBeenCalledTimes(times);
  });

  it("cannot be renewed for a service without one", async () => {
    await deploy({ instances: 1 });
    await expect(bench.cluster.settled(bench.services.renewCertificate("web"))).rejects.toThrow(
      "gets no certificate for service 'web'",
    );
  });

  it.each([
    ["at once if the authority has revoked it", -dayMs, "order-2"],
    ["no earlier if the authority's window is far", 50 * dayMs, "order-1"],
  ])("is renewed %s", async (_, inMs, order) => {
    await deploy(web);
    const startMs = (bench.view().certificate?.notAfterMs ?? NaN) - authority.lifetimeMs + inMs;
    const window = { startMs, endMs: startMs + minuteMs, retryAfterMs: undefined };
    const asked = jest.fn(() => Promise.resolve(window));
    authority.renewalWindow = asked;
    await bench.cluster.changeMaster();
    await bench.pass(2 * minuteMs);
    expect(served()).toEqual([order, order]);
    expect(asked).toHaveBeenCalledTimes(1);
  });

  it("that cannot be renewed is in the metrics, and a warning until it expires", async () => {
    authority.lifetimeMs = 6 * minuteMs;
    const commands = bench.cluster.control.commandsOf(certificatesFramework);
    const figures = () => [...certificateMetrics.samples(commands)].map(({ value }) => value);
    await deploy(web);
    const expirySeconds = Math.round((bench.view().certificate?.notAfterMs ?? NaN) / 1000);
    expect(figures()).toEqual([expirySeconds, 0]);
    authority.answer = () => Promise.reject(new AuthorityError("no"));
    await bench.pass(5 * minuteMs);
    expect(figures()).toEqual([expirySeconds, 1]);
    expect(serviceProblems(bench.view())).toMatchObject([{ severity: "warning" }]);
    await bench.pass(minuteMs);
    expect(serviceProblems(bench.view())).toMatchObject([
      { severity: "error", message: "its certificate has expired: it could not be renewed: no" },
    ]);
  });

  it("that is refused for a domain with an IPv6 address names the AAAA record", async () => {
    bench.cluster.dns.set(shop, ["2001:db8::1"]);
    const objections = [{ domain: shop, reason: "404" }];
    authority.answer = () => Promise.reject(new AuthorityError("not accepted", { objections }));
    await deploy(web);
    expect(bench.view().certificate?.problem).toMatch(/2001:db8::1.*AAAA record.*; not accepted$/);
  });

  it("for a domain that leads elsewhere for a year is asked for about once a day", () => {
    const askedMs: number[] = [];
    for (let failures = 1, nowMs = 0; nowMs < 365 * dayMs; nowMs += checkAgainMs(failures++)) {
      const stored = { directory: "", domains: [shop], doubtedMs: askedMs.at(-1) };
      if (mayDoubt(stored, failures, nowMs)) askedMs.push(nowMs);
    }
    expect(askedMs[1]).toBeLessThan(75 * minuteMs);
    expect(askedMs.length).toBeGreaterThan(360);
    expect(askedMs.length).toBeLessThan(380);
  });

  it.each([0, 70, 1000])("is never due at once, with a calendar %d minutes ahead", (ahead) => {
    const dueMs = renewalMs({ notBeforeMs: 0, notAfterMs: 90 * minuteMs }, ahead * minuteMs, 0);
    expect(dueMs / minuteMs - ahead).toBeGreaterThanOrEqual(30);
  });
});

/** A release makes one path of a Flask shop answer 500. The alert's text leads to the traceback, and Prometheus agrees with the clients. */
import { loadavg } from "node:os";
import { Size } from "@covey/constructs";
import type { RawAgentConfig } from "../../../agent/src/contract/index";
import { StrictReceivers } from "../../../agent/test/fakes/strict-receivers";
import { coveyApi } from "../../../scripts/covey";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { blockOf } from "../guide-blocks";
import { expectDone } from "../terraform-project";
import { ask, Traffic } from "../traffic";
import { addShop, patience, type Release, Site } from "./site";

jest.setTimeout(900_000);

const site = new Site({ diskMib: 16_384, logs: { budget: Size.mebibytes(64) } });
const receivers = new StrictReceivers();
const port = 8080;
const privateWord = "for-nobody-to-see";
let customers: Traffic[] = [];
let access: { readonly token: string; readonly ca: string };
let alert = "";

const say = (line: string) => process.stderr.write(`${line}\n`);
const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);
const apiAddresses = () => site.nodes.map(({ address }) => `${address}:7440`);
const moreOrders = () =>
  Promise.all(
    customers.filter(({ failures }) => failures.length === 0).map((one) => one.flows(50)),
  );

async function deploy(release: Release, { accessLog = false } = {}): Promise<void> {
  const outcome = await site.deploy((cluster) => {
    const listeners = [{ port, service: addShop(cluster, release, 2) }];
    cluster.addLoadBalancer("edge", { listeners, everywhere: true, accessLog });
  });
  expectDone(outcome);
}

async function startPrometheus(): Promise<void> {
  const scrapes = blockOf("../reference/metrics.md", "scrape_configs").replace(
    /targets: \[.*?\]/,
    `targets: ${JSON.stringify(apiAddresses())}`,
  );
  await site.serve("prometheus", {
    "/etc/prometheus/prometheus.yml": `global: { scrape_interval: 5s }\n${scrapes}`,
    "/etc/prometheus/covey-ca.pem": access.ca,
    "/etc/prometheus/covey-token": access.token,
  });
}

/** NaN: Prometheus has no such series. */
async function scraped(query: string): Promise<number> {
  const path = `/api/v1/query?query=${encodeURIComponent(query)}`;
  const { text } = await ask({ host: site.monitor.address, port: 9090, path });
  const { data } = JSON.parse(text) as { data: { result: { value: [number, string] }[] } };
  return Number(data.result[0]?.value[1]);
}

const ofShop = (metric: string) => scraped(`sum(covey_service_${metric}{service="shop"})`);

async function charted(): Promise<{ requests: number; errors: number }> {
  const endpoints = apiAddresses().map((address) => `https://${address}`);
  const api = coveyApi({ ...access, endpoints, timeoutMs: 30_000 });
  const { requests = [] } = await api
    .serviceUsage("shop", { range: "day" })
    .finally(() => api.close());
  return {
    requests: sum(requests.map((step) => step.requests)),
    errors: sum(requests.map((step) => step.errors)),
  };
}

/** Types the alert's commands and nothing else. */
async function expectAlertToLeadToTraceback(): Promise<void> {
  const [, id = "the alert names no id"] = /covey logs shop --grep (\S+)/.exec(alert) ?? [];
  const [byId = "", byTime = ""] = alert.split("If the app logs no request ids");
  expect(await site.follow(byTime, "logs")).toContain("KeyError");
  const output = await site.follow(byId, "logs");
  expect(output).toMatch(new RegExp(`id=${id} service=shop status=500 .*path=/checkout `));
  expect(output).toMatch(
    new RegExp(`\\[${id}\\] Exception on /checkout[^]*?shop\\.py[^]*?KeyError: 'EUR'`),
  );
}

beforeAll(async () => {
  await site.open(3);
  await receivers.listen(site.lab.plan.machine);
  const notify = { receivers: [{ url: receivers.url("json"), format: "json" }] } as const;
  site.options = { ...site.options, notify };
  await deploy("good");
  const config = await site.lab.host("h1").shell("cat /var/lib/covey/lab/h1/agent.json");
  const { token, tls } = JSON.parse(config) as RawAgentConfig;
  access = { token, ca: tls.ca };
  await startPrometheus();
  const headers = { host: "shop.example.test", cookie: `session=${privateWord}` };
  customers = site.nodes.flatMap(({ address: host }) => [
    new Traffic({ host, port, headers }, 400),
    new Traffic({ host, port, headers, path: `/checkout?coupon=${privateWord}` }, 1600),
  ]);
});
afterAll(async () => {
  await Promise.all(customers.map((one) => one.stop()));
  receivers.close();
  await site.down();
});

it("alerts within 3 minutes of a release that passes its health check and fails on one path", async () => {
  await moreOrders();
  expect(customers.flatMap(({ failures }) => failures)).toEqual([]);
  expect(receivers.texts("json")).toEqual([]);
  const fromMs = performance.now();
  await deploy("bad");
  alert = await waitFor("the alert", patience, () =>
    receivers.texts("json").find((text) => text.includes("service shop (requests-fail)")),
  );
  const seconds = (performance.now() - fromMs) / 1000;
  say(`${seconds.toFixed(0)} s after the deploy began, at a load of ${loadavg()[0]}:\n${alert}`);
  expect(seconds).toBeLessThan(180);
  expect(alert).toContain("/checkout");
  const [, version] = (await site.running("shop"))[0]?.split(".") ?? [];
  expect(alert).toContain(version);
});

it("leads from the alert's text to the request and its traceback", async () => {
  await expectAlertToLeadToTraceback();
});

it("shows the rate and the share of errors in covey top", async () => {
  const top = await site.shown("covey top shop");
  const [, rate, share] = /^shop +([\d.]+)\S* +([\d.]+) ?%/m.exec(top) ?? [];
  // Without any delay, the customers would send 37.5 requests a second, a fifth of them to the checkout.
  expect(Math.abs(Number(rate) - 30)).toBeLessThan(10);
  expect(Math.abs(Number(share) - 20)).toBeLessThan(10);
});

it("keeps the problem through a change of master and a new HAProxy on each node", async () => {
  const [{ master }, balancers] = [await site.covey.json("status"), await site.running("edge")];
  await site.covey("master", "transfer");
  await deploy("bad", { accessLog: true });
  await moreOrders();
  expect((await site.covey.json("status")).master?.name).not.toBe(master?.name);
  expect((await site.running("edge")).filter((id) => balancers.includes(id))).toEqual([]);
  expect(await site.covey.json("problems")).toMatchObject([{ cause: "requests-fail" }]);
  expect(receivers.texts("json")).toEqual([alert]);
});

it("logs no query string and no cookie", async () => {
  const log = await site.covey("logs", "edge", "--grep", "request ", "--since", "1h");
  for (const status of [200, 500]) expect(log).toContain(`status=${status}`);
  expect(log + alert).not.toMatch(new RegExp(`coupon|${privateWord}`));
});

it("ends the problem after a good release", async () => {
  const fromMs = performance.now();
  await deploy("good", { accessLog: true });
  await waitFor("the problem's end", { ...patience, deadlineMs: 600_000 }, () =>
    receivers.texts("json").join().includes("RESOLVED: service shop (requests-fail)"),
  );
  say(`resolved ${((performance.now() - fromMs) / 1000).toFixed(0)} s after the deploy began`);
  expect(await site.covey.json("problems")).toEqual([]);
});

it("still leads to the traceback when the instances and their containers are gone", async () => {
  await site.removeEndedContainers();
  await expectAlertToLeadToTraceback();
});

it("has counted what the customers counted, within 1 %, in Prometheus and for the charts", async () => {
  await Promise.all(customers.map((one) => one.stop()));
  // A load balancer reports once a second.
  const reportedAt = Date.now() / 1000 + 2;
  await waitFor(
    "a later scrape of each node",
    patience,
    async () => (await scraped("min(timestamp(up))")) > reportedAt,
  );
  const failures = customers.flatMap((one) => one.failures);
  const errors = failures.filter((text) => /answered 5\d\d/.test(text)).length;
  const sent = { requests: sum(customers.map((one) => one.answered)) + errors, errors };
  await waitToPass("the same counts", patience, async () => {
    const prometheus = {
      requests: await ofShop("requests_total"),
      errors: await ofShop("request_errors_total"),
    };
    const all = { prometheus, charts: await charted() };
    for (const figures of Object.values(all))
      for (const kind of ["requests", "errors"] as const)
        if (!(Math.abs(figures[kind] / sent[kind] - 1) <= 0.01))
          throw new Error(JSON.stringify({ sent, ...all }));
    say(JSON.stringify({ sent, unanswered: failures.length - errors, ...all }));
  });
  expect(await scraped("sum(resets(covey_service_requests_total[1h]))")).toBe(0);
  expect((await ofShop("response_seconds_count")) / sent.requests).toBeCloseTo(1, 1);
  expect(await ofShop("cpu_seconds_total")).toBeGreaterThan(1);
  expect(await ofShop("memory_bytes")).toBeGreaterThan(20 * 2 ** 20);
  expect(await ofShop("restarts_total")).toBe(0);
});

it("names a stopped node in a search, and shows what the others have", async () => {
  const { master } = await site.covey.json("status");
  const stopped = master?.name === "h3" ? "h2" : "h3";
  await site.lab.host(stopped).kill();
  const { stdout, stderr } = await site.covey.tries("logs", "edge", "--grep", "status=500");
  say(stderr);
  expect(stdout).toContain("path=/checkout");
  expect(stderr).toContain(stopped);
});

/** The guide's recipe for shipping logs, with Debian's rsyslog and the current Docker: wrong options, a late switch, a dead receiver. */
import { runInNewContext } from "node:vm";
import type { Cluster, ClusterProps, Logs } from "@covey/constructs";
import { ensureOldPostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { blockOf } from "../guide-blocks";
import { expectDone, type Outcome } from "../terraform-project";
import { ask } from "../traffic";
import { addShop, patience, quietly, Site } from "./site";

jest.setTimeout(900_000);

const site = new Site({ voters: 1, docker: "current", diskMib: 16_384 });

function program(cluster: Cluster): void {
  const listeners = [{ port: 8080, service: addShop(cluster, "bad", 1) }];
  cluster.addLoadBalancer("edge", { listeners });
  const backup = { ...site.repository("", site.monitor.name), image: "restic:1" };
  cluster.addPostgres("orders", { image: "postgres:15", members: 1, size: "1GiB", backup });
}

async function deploy(logs: Logs): Promise<Outcome> {
  site.options = { ...site.options, logs };
  const { code, text } = await site.deploy(program);
  return { code, text: text.replaceAll(/[\s│]+/g, " ") };
}

function logsOfGuide(protocol: "udp" | "tcp"): Logs {
  const code = blockOf("../reference/logs.md", "new Cluster").replace(
    "udp://10.0.0.9",
    `${protocol}://${site.monitor.address}`,
  );
  function Cluster(_stack: unknown, _id: string, props: ClusterProps): ClusterProps {
    return props;
  }
  const json = runInNewContext(`${code} JSON.stringify(cluster.logs)`, {
    Cluster,
    stack: {},
  }) as string;
  return JSON.parse(json) as Logs;
}

const received = (files: string) =>
  site.monitor.shell(`docker exec rsyslogd sh -c 'cat /var/log/covey/${files}.log'`);

async function warning(): Promise<string> {
  const problems = await site.covey.json("problems");
  return problems.find(({ cause }) => cause === "self-test-logs")?.message ?? "";
}

const warns = (text: string) =>
  waitFor(`the warning '${text}'`, patience, async () => (await warning()).includes(text));

/** Makes a request fail, and returns its id from `covey logs`. */
async function failedRequest(): Promise<string> {
  const since = new Date().toISOString();
  return waitFor("a failed request in the shop's log", patience, async () => {
    await ask({ host: site.lab.host("h1").address, port: 8080, path: "/checkout" });
    const { stdout, stderr } = await site.covey.tries("logs", "shop", "--since", since);
    return /ERROR \[(\S{8,})\]/.exec(stdout + stderr)?.[1];
  });
}

async function replaceShop(): Promise<void> {
  const [former] = await site.running("shop");
  await site.covey("restart", "shop");
  await waitToPass("the former instance's end", patience, () =>
    site.lab.host("h1").shell(`docker inspect ended-covey-${former}`),
  );
  expect(await site.running("shop")).toHaveLength(1);
}

async function expectShipping(): Promise<void> {
  await waitFor("the warning's end", patience, async () => (await warning()) === "");
  await waitToPass("a request's lines at the receiver", patience, async () => {
    const id = await failedRequest();
    expect(await received("edge")).toContain(`id=${id} service=shop status=500`);
    expect(await received("shop")).toMatch(new RegExp(` shop\\.\\w+\\.\\w+.* ERROR \\[${id}`));
  });
}

beforeAll(async () => {
  await site.open(1, {
    "postgres:15": await ensureOldPostgresImage(quietly),
    "restic:1": await ensureResticImage(quietly),
  });
  await site.serve("rsyslogd -n -iNONE", {
    "/etc/rsyslog.d/covey.conf": blockOf("../reference/logs.md", "imtcp"),
  });
  expectDone(await site.deploy(program));
});
afterAll(() => site.down());

it.each([
  ["sislog", {}, 'plugin "sislog" not found'],
  ["splunk", { "splunk-token": "t0p-s3cret", url: "x" }, "unknown log opt 'url'"],
  ["splunk", { "splunk-token": "t0p-s3cret", "cache-disabled": "true" }, "without cache-disabled"],
])("refuses the driver %s with %j, and leaves the node as it is", async (name, options, reason) => {
  const { code, text } = await deploy({ driver: { name, options } });
  expect(text).toContain(reason);
  expect(code).toBe(1);
  expect(text).not.toContain("t0p-s3cret");
  const config = await site.lab.host("h1").shell("cat /var/lib/covey/lab/h1/agent.json");
  expect(JSON.parse(config)).not.toHaveProperty("logs");
});

it("restarts nothing for a new driver, and ships all tasks' lines after the deploy's advice", async () => {
  const before = await site.running("shop");
  const deployed = await deploy(logsOfGuide("udp"));
  expectDone(deployed);
  expect(deployed.text).toContain("Running tasks keep their former log driver");
  expect(await site.running("shop")).toEqual(before);
  expectDone(await site.project.plan());

  await site.follow(deployed.text.slice(deployed.text.indexOf("fails its self-test")), "restart");
  await expectShipping();
  expect(await received("orders")).toContain("ready to accept connections");
  await site.covey("volumes", "backup", "orders");
  await waitToPass("restic's lines", patience, async () => {
    expect(await received("*")).toMatch(/snapshot \w+ saved/);
  });
  process.stderr.write(
    await site.monitor.shell("docker exec rsyslogd sh -c 'tail -n3 /var/log/covey/*'"),
  );
});

it("names the services to restart after a change to TCP", async () => {
  expectDone(await deploy(logsOfGuide("tcp")));
  await warns("'covey restart edge', 'covey restart orders', 'covey restart shop'");
  await site.follow(await warning(), "restart");
  await expectShipping();
});

it("keeps the logs and starts tasks while the receiver is down, and says what to do afterwards", async () => {
  await site.monitor.shell("docker stop rsyslogd");
  await failedRequest();
  const id = await failedRequest();
  await replaceShop();
  await warns("connection refused");
  await site.removeEndedContainers();
  expect(await site.shown(`covey logs shop --grep ${id}`)).toContain("Exception on /checkout");

  await site.monitor.shell("docker start rsyslogd");
  await warns("covey restart shop");
  await site.follow(await warning(), "restart");
  await expectShipping();
});

it("starts and stops tasks while the receiver's machine drops all packets", async () => {
  site.monitor.drop("in");
  await replaceShop();
  await warns("does not start");
  expect(await warning()).toMatch(/no answer within 20 s|no route to host/);
  await failedRequest();
});

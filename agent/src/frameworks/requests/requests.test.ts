import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import type { ServiceVersionView } from "../../contract/index";
import { balancerEnv } from "../../model/balancer/balancer";
import type { FailedRequest } from "../../model/requests";
import { RecentRequests } from "../../node/history/requests/recent-requests";
import { noticeOf } from "../alerts/message";
import { problemOf } from "./problem";
import { RequestsFramework } from "./requests";

const startMs = Date.parse("2026-01-01T12:00:00Z");
const failure: FailedRequest = {
  atMs: startMs,
  tookMs: 5,
  id: "a1",
  status: 500,
  method: "GET",
  path: "/cart",
};

function deploy(version: string, atMs: number, ...changed: string[]): ServiceVersionView {
  return { version, atMs, changed, image: "shop", by: undefined, state: "good" };
}

/** Two nodes with the load balancer `front`, and a master. */
class Site {
  readonly clock = new VirtualClock();
  readonly nodes = [new RecentRequests(this.clock), new RecentRequests(this.clock)];
  readonly asked = jest.fn(() => Promise.resolve(this.nodes.flatMap((node) => node.all())));
  versions = Promise.resolve([
    deploy("v2", startMs, "instances"),
    deploy("v2", startMs - 60_000, "image", "provision.files"),
    deploy("v1", 0),
  ]);
  attributes: object = {};
  master = this.elect();

  constructor() {
    this.clock.setWallMs(startMs);
  }

  elect(): RequestsFramework {
    const { clock } = this;
    const env = () => balancerEnv(this.attributes, { reportsSocket: "" });
    const desired = () =>
      ({ services: { front: { name: "front", env: env() }, web: { env: {} } } }) as never;
    const master = new RequestsFramework(
      { clock, log: silentLog, after: (...given) => clock.after(...given), desired },
      { recentCounts: this.asked, readyOn: () => [], versionsOf: () => this.versions },
    );
    master.desired();
    return master;
  }

  /** Each node serves ten requests a second, and `errors` of those at the first node fail. */
  async serve(
    seconds: number,
    errors: number,
    balancer = "front",
    service = "web",
  ): Promise<string[]> {
    for (let second = 0; second < seconds; second++) {
      const failures =
        errors > 0 ? [{ ...failure, atMs: this.clock.wallMs(), id: `id${second}` }] : [];
      const report = { service, totalMs: 10, buckets: [10] };
      this.nodes[0]?.add(balancer, { ...report, errors, failures });
      this.nodes[1]?.add(balancer, { ...report, errors: 0, failures: [] });
      await this.clock.advanceSettled(1000);
    }
    return this.master.commands.problems().map(({ message }) => message);
  }
}

test("lasting errors are a problem with the deploy, the last requests and the commands", async () => {
  const site = new Site();
  expect(await site.serve(60, 2)).toEqual([]);
  expect(await site.serve(20, 2)).toMatchInlineSnapshot(`
   [
     "10 % of its requests fail: 160 of 1600 in the last 1 min 30 s. The deploy before them was version v2 at 2026-01-01T11:59:00Z, which changed image, files. The last one was GET /cart with 500 at 2026-01-01T12:01:19Z (id id19). 'covey logs front --grep id19 --since 2026-01-01T11:56:19Z' shows that request, and 'covey logs web --grep id19 --since 2026-01-01T11:56:19Z --context 100' the app's output about it. If the app logs no request ids, use 'covey logs web --since 2026-01-01T12:01:17Z --until 2026-01-01T12:01:22Z'. Earlier ones: GET /cart with 500 at 2026-01-01T12:01:18Z (id id18); GET /cart with 500 at 2026-01-01T12:01:17Z (id id17)",
   ]
  `);
});

test("a deploy that tries to mend it is not blamed, and good requests end it", async () => {
  const site = new Site();
  await site.serve(90, 2);
  site.versions = Promise.resolve([deploy("v3", site.clock.wallMs(), "image")]);
  expect(await site.serve(30, 2)).toEqual([expect.stringContaining("version v2")]);
  expect(await site.serve(80, 0)).toEqual([]);
});

test("a new master finds it at its first look, also while the store hangs", async () => {
  const site = new Site();
  await site.serve(90, 2);
  site.versions = new Promise(() => undefined);
  site.master = site.elect();
  expect(await site.serve(13, 2)).toHaveLength(1);
});

test("errors at a further port of a service lead to that service's log", async () => {
  const messages = await new Site().serve(90, 10, "front", "web--admin");
  expect(messages).toEqual([expect.stringContaining("'covey logs web --grep")]);
});

test("errors at another load balancer raise nothing", async () => {
  expect(await new Site().serve(200, 10, "inner")).toEqual([]);
});

test("with errorAlert: false the problem ends, and the master asks no node", async () => {
  const site = new Site();
  await site.serve(90, 10);
  site.attributes = { error_alert: { enabled: false } };
  site.asked.mockClear();
  expect(await site.serve(60, 10)).toEqual([]);
  expect(site.asked).not.toHaveBeenCalled();
});

test.each([
  ["Root=1-5759e988%3BSampled=1", "Root=1-5759e988"],
  ["%7C4bf92f35.00f067aa.", "4bf92f35.00f067aa."],
  ["~root%20a", "root"],
  ["--follow", "follow"],
])("the client's id %s is searched as %s, which both logs have", (id, part) => {
  const found = { balancer: "front", service: "web", requests: 1, errors: 1, withinMs: 0 };
  const { message } = problemOf({ ...found, failures: [{ ...failure, id }] }, undefined);
  expect(message.match(/(?<=--grep )\S+/g)).toEqual([part, part]);
});

test("an alert has room for all commands, with the longest names and texts", () => {
  const [name, text] = ["n".repeat(63), "%20".repeat(300)];
  const long = {
    ...failure,
    id: text,
    path: text,
    method: text,
    status: 502,
    cause: "c".repeat(82),
  };
  const found = { balancer: name, service: name, requests: 1e8, errors: 1e8, withinMs: 285_000 };
  const version = { ...deploy("27x0gfcqw3cmn", 0, text), by: name };
  const problem = problemOf({ ...found, failures: [long, long, long] }, version);
  expect(noticeOf({ problem, sinceMs: 0, owed: [] }, []).message).toMatch(/--until \S+'/);
});

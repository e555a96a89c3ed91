/**
 * The streams of the console before real schedulers and a real election, on simulated machines and
 * at the pace of the real clock: they show the shop as its story says, and outlive the master.
 */
import type { ClusterEvents, LogEvents } from "../../src/contract/console";
import { AgentClient, HeardEvents } from "../benches/console-client";
import { startSimulatedCluster, type SimulatedCluster } from "../benches/simulated-cluster";

const withinMs = 180_000;
let cluster: SimulatedCluster;

beforeAll(async () => {
  cluster = await startSimulatedCluster({ size: "shop" });
}, withinMs);

afterAll(() => cluster.close());

test(
  "a reader sees the shop, and its streams go on when the master is killed",
  async () => {
    const browser = AgentClient.browser(cluster.url, cluster.ca);
    await browser.signIn({ token: cluster.readerToken });
    const events = new HeardEvents<ClusterEvents>(await browser.send("/console/api/v1/events"));
    const logs = new HeardEvents<LogEvents>(
      await browser.send("/console/api/v1/services/payments/lines"),
    );

    const { services, nodes } = await events.first("changes");
    const named = (name: string) => services?.put.find(({ spec }) => spec.name === name);
    expect(named("web")?.canary?.state).toBe("waits");
    expect(named("search")?.phase).toBe("unplaceable");
    expect(named("payments")).toMatchObject({ phase: "failing", healthy: 3 });
    expect(nodes?.put.filter(({ draining }) => draining)).toMatchObject([{ name: "n5" }]);
    await events.first(
      "changes",
      ({ jobs }) => jobs?.put.some(({ results }) => results.length >= 12) === true,
    );
    await logs.first("lines", (lines) =>
      lines.some(({ text }) => text.includes("GATEWAY_URL is not set")),
    );

    const killed = await cluster.killMaster();
    events.clear();
    await events.first("cluster", ({ master }) => master !== undefined && master.name !== killed);
    const { activity } = await events.first(
      "changes",
      (changes) => changes.activity?.whole === true,
    );
    expect(activity?.put).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ by: "ann", text: "drained node 'n5'" }),
        expect.objectContaining({
          text: expect.stringContaining("became master in term 2") as unknown,
        }),
      ]),
    );
    logs.clear();
    await logs.first("lines");
    expect([events.isOver, logs.isOver]).toEqual([false, false]);
  },
  withinMs,
);

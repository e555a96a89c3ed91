import { servicesOf } from "../../../../test/benches/master-bench";
import { SchedulerBench } from "../../../../test/benches/scheduler-bench";
import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { serviceSpec, taskStatus } from "../../../../test/samples/specs";
import { silentLog } from "../../../../test/fakes/silent-log";
import { httpsExchange } from "../../../client/index";
import { ApiClient, type ServiceView } from "../../../contract/index";
import { ServicesFramework, servicesFramework } from "../../../frameworks/services/services";
import type { ServiceSpec } from "../../../model/service";
import { OutsideFramework } from "./outside-framework";
import { SchedulerHttp } from "./scheduler-http";
import { frameworkInfo, SchedulerLink } from "./scheduler-link";

let bench: SchedulerBench;
let links: SchedulerLink[] = [];
let clients: ApiClient[] = [];
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.24");
});
afterEach(async () => {
  for (const link of links) link.stop();
  for (const client of clients) client.close();
  links = [];
  clients = [];
  await bench.close();
});

/**
 * The most checks while waiting for a service. At least one virtual millisecond passes for each.
 */
const patience = 15_000;

/** The services framework, with a real HTTPS connection between it and the master. */
class Outside {
  readonly framework: OutsideFramework;
  readonly link: SchedulerLink;
  ended: string | undefined;
  /** The number of streams so far. */
  streams = 0;

  constructor(...services: ServiceSpec[]) {
    const { clock } = bench.cluster;
    const { host, port, ca, token } = bench.server;
    const random = new SeededRandom(links.length);
    const endpoints = [`https://${host}:${port}`];
    const exchange = httpsExchange(ca);
    const client = new ApiClient({ endpoints, token, exchange, timeoutMs: 5000 });
    clients.push(client);
    this.framework = new OutsideFramework(
      {
        clock,
        random,
        log: silentLog,
        send: (call) => this.link.send(call),
        why: () => client.whyFramework("team"),
        supply: () => client.supplyOf("team"),
      },
      { ...servicesFramework, begin: (host) => new ServicesFramework(host) },
    );
    const framework = frameworkInfo({ name: "team", role: "eng", failoverSeconds: 3600 });
    this.link = new SchedulerLink(
      { clock, log: silentLog, http: new SchedulerHttp({ ca, token, timeoutMs: 5000 }) },
      { endpoints, framework },
      {
        event: (event) => {
          if (event.type === "SUBSCRIBED") this.streams += 1;
          this.framework.event(event);
        },
        lost: () => this.framework.lost(),
        ended: (reason) => (this.ended = reason),
      },
    );
    links.push(this.link);
    this.want(...services);
    this.link.start();
  }

  want(...services: ServiceSpec[]): void {
    this.framework.want(Object.fromEntries(services.map((spec) => [spec.name, spec])));
  }

  /** Waits until the first service is as `look` wants it. */
  async seen<T>(what: string, look: (view: ServiceView) => T | undefined): Promise<T> {
    for (let turn = 0; turn < patience; turn += 1) {
      const [view] = await bench.during(this.framework.views());
      const found = view && look(view);
      if (found !== undefined) return found;
    }
    throw new Error(`waited in vain for ${what}`);
  }

  /** Waits until the first service is whole. */
  async whole(instances: number): Promise<string[]> {
    return this.seen(`${instances} instances`, ({ phase, healthy }) => {
      const running = bench.cluster.tasks();
      const whole = phase === "running" && healthy === instances;
      return whole && running.length === instances ? running : undefined;
    });
  }
}

/** Ends the task's process as if it had failed. */
function fail(id: string): void {
  const agent = [...bench.cluster.agents.values()].find(({ tasks }) => tasks.has(id));
  const spec = agent?.tasks.get(id)?.spec;
  if (!agent || !spec) throw new Error(`no task ${id}`);
  agent.tasks.delete(id);
  const status = taskStatus(id, agent.name, "TASK_FAILED", { uuid: "f0".repeat(16) });
  agent.say({ kind: "status", spec, status });
}

/** Lets virtual time pass while framework and master exchange messages. */
const passes = (ms: number): Promise<void> =>
  bench.during(new Promise((resolve) => void bench.cluster.clock.after(ms, resolve)));

const web = (instances: number, more: Partial<ServiceSpec> = {}): ServiceSpec =>
  serviceSpec("web", { instances, ...more });

describe("the services framework, outside of the master", () => {
  it("places, scales up and down, and replaces what has ended", async () => {
    const outside = new Outside(web(2));
    const [first = ""] = await outside.whole(2);
    expect(first).toMatch(/^team\.web\./);
    outside.want(web(3));
    const three = await outside.whole(3);
    fail(three[0] ?? "");
    await outside.seen("its end", ({ failures }) => (failures === 1 ? true : undefined));
    expect(await outside.whole(3)).not.toContain(three[0]);
    outside.want(web(1));
    await outside.whole(1);
    outside.want();
    await bench.until("none", () => (bench.cluster.tasks().length === 0 ? true : undefined));
  });

  it("lets the node look for an image's folders that would be lost", async () => {
    await new Outside(web(1, { scratch: ["/cache"] })).whole(1);
    const tasks = [...bench.cluster.agents.values()].flatMap((agent) => [...agent.tasks.values()]);
    expect(tasks.map(({ spec }) => spec.folderCheck)).toEqual([{ scratch: ["/cache"] }]);
  });

  it("finds its tasks again after a change of master, and in a new process, and restarts none", async () => {
    const outside = new Outside(web(2));
    const before = await outside.whole(2);
    bench.changeMaster();
    await bench.cluster.clock.advanceSettled(1000);
    expect(await outside.whole(2)).toEqual(before);
    outside.link.stop();
    const next = new Outside(web(2));
    expect(await next.whole(2)).toEqual(before);
    next.want(web(3));
    expect(await next.whole(3)).toEqual(expect.arrayContaining(before));
  });

  it("moves away from a node that is drained, and back when it is wanted there again", async () => {
    const outside = new Outside(web(2));
    await outside.whole(2);
    const on = (name: string): number => bench.cluster.agent(name).tasks.size;
    await bench.during(bench.acting.control.drain("n1", 600_000));
    await bench.until("two on the other", () =>
      on("n1") === 0 && on("n2") === 2 ? true : undefined,
    );
    await bench.during(bench.acting.control.undrain("n1"));
    outside.want(web(3));
    await outside.whole(3);
    expect([on("n1"), on("n2")]).toEqual([1, 2]);
  });

  it("stays on a node that is full, and was undrained while it could not hear of it", async () => {
    const full = { cpus: 4, memMiB: 4000 };
    const outside = new Outside(web(1, full), serviceSpec("other", full));
    const tasks = (): string[] | undefined => {
      const all = bench.cluster.tasks();
      return all.length === 2 ? all : undefined;
    };
    const first = (await bench.until("both", tasks)).find((id) => id.startsWith("team.web."));
    const node = [...bench.cluster.agents.values()].find((one) => one.tasks.has(first ?? ""));
    await bench.during(bench.acting.control.drain(node?.name ?? "", 600_000));
    await bench.cluster.clock.advanceSettled(1000);
    bench.changeMaster();
    await bench.during(bench.acting.control.undrain(node?.name ?? ""));
    await outside.seen("it to know them", ({ phase }) => (phase === "running" ? true : undefined));
    await passes(5000);
    outside.want(web(1, full));
    await outside.whole(1);
    await passes(3000);
    expect(bench.cluster.tasks()).toEqual([first]);
  });

  it("leaves a node that is to go for good, once, and not one whose maintenance ends", async () => {
    const outside = new Outside(web(2));
    await outside.whole(2);
    const startMs = bench.cluster.clock.wallMs() + 3_600_000;
    const plan = (node: string, endMs?: number): Promise<void> =>
      bench.during(bench.acting.control.scheduleMaintenance([{ nodes: [node], startMs, endMs }]));
    await plan("n1", startMs + 60_000);
    await bench.cluster.clock.advanceSettled(5000);
    const on = (name: string): number => bench.cluster.agent(name).tasks.size;
    expect([on("n1"), on("n2")]).toEqual([1, 1]);
    await plan("n1");
    await bench.until("both to be on the other", () => (on("n2") === 2 ? true : undefined));
    const launches = (): number =>
      bench.cluster.agent("n1").heard.filter(({ kind }) => kind === "launch").length;
    const before = launches();
    outside.want(web(4));
    await outside.whole(4);
    expect([on("n1"), on("n2"), launches()]).toEqual([0, 4, before]);
  });

  it("subscribes anew where a call is turned down, and finds out what came of it", async () => {
    const outside = new Outside(web(1));
    await outside.whole(1);
    // This call names no task, so the master answers 400.
    outside.link.send({ type: "KILL" });
    outside.want(web(3));
    await outside.whole(3);
    expect(outside.ended).toBeUndefined();
  });

  it("goes on killing while the store is unavailable, which promises it nothing, and keeps its stream", async () => {
    const outside = new Outside(web(3));
    await outside.whole(3);
    const { streams } = outside;
    bench.cluster.store.away = "Consul is down";
    outside.want(web(1));
    await outside.whole(1);
    expect(outside.streams).toBe(streams);
  });

  it("says why a service has no place, node by node, with the reasons that the master has", async () => {
    await bench.during(bench.acting.control.drain("n2", 600_000));
    const outside = new Outside(web(1, { cpus: 64 }));
    const problem = await outside.seen("the reason", (view) =>
      view.phase === "unplaceable" ? view.problem : undefined,
    );
    expect(problem).toContain("n1: needs 64 cpus, 4 free; n2: it is being drained");
  });

  it("says where a service would go, as the master does of its own, and launches nothing", async () => {
    const outside = new Outside(web(1));
    await outside.whole(1);
    const spec = serviceSpec("db", { instances: 9, cpus: 1 });
    const [found] = await bench.during(outside.framework.dryRun([spec]));
    expect(found).toMatchObject({ placed: 7, nodes: { n1: 3, n2: 4 } });
    expect(found).toEqual(servicesOf(bench.acting.control).dryRun(spec));
    expect(bench.cluster.tasks()).toHaveLength(1);
  });
});

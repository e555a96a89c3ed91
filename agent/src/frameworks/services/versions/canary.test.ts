import { DeployBench } from "../../../../test/benches/deploy-bench";
import { serviceSpec } from "../../../../test/samples/specs";
import { servicesOf } from "../../../../test/benches/master-bench";
import { balancerEnv } from "../../../model/balancer/balancer";

const canary = { canary: 1, watchMs: 20_000 } as const;

let bench: DeployBench;
let old: string;
beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
  await bench.deploy({ update: canary });
  await bench.pass(15_000);
  old = bench.view().version;
});

describe("a canary", () => {
  it("runs beside all of the old version, and takes its place when it was watched", async () => {
    const { version } = await bench.deploy({ image: "web:2", update: canary });
    await bench.pass(15_000);
    expect(bench.versions()).toEqual({ [old]: 4, [version]: 1 });
    expect(bench.view().canary).toEqual({ ready: 1, wanted: 1, state: "watched" });
    await bench.pass(30_000);
    expect(bench.versions()).toEqual({ [version]: 4 });
    expect(bench.view()).toMatchObject({ phase: "running" });
    expect(bench.view().canary).toBeUndefined();
  });

  it("of full size is blue-green: both versions are whole until the new one is promoted", async () => {
    const update = { canary: 4, promote: "manual" } as const;
    const { version } = await bench.deploy({ image: "web:2", update });
    await bench.pass(300_000);
    expect(bench.versions()).toEqual({ [old]: 4, [version]: 4 });
    expect(bench.view().canary).toEqual({ ready: 4, wanted: 4, state: "waits" });
    await bench.cluster.changeMaster();
    await bench.pass(5000);
    expect(bench.versions()).toEqual({ [old]: 4, [version]: 4 });
    await bench.cluster.settled(bench.services.promoteService("web"));
    await bench.pass(10_000);
    expect(bench.versions()).toEqual({ [version]: 4 });
  });

  it("that was promoted goes on under the next master", async () => {
    const { version } = await bench.deploy({ image: "web:2", update: canary });
    await bench.pass(25_000);
    expect(bench.view().canary).toBeUndefined();
    expect(bench.versions()[old]).toBeGreaterThan(0);
    await bench.cluster.changeMaster();
    await bench.pass(20_000);
    expect(bench.versions()).toEqual({ [version]: 4 });
  });

  it("that ends is rolled back, and the old version has served all the time", async () => {
    const { version } = await bench.deploy({ image: "web:2", update: canary });
    await bench.crash(version);
    expect(bench.versions()).toEqual({ [old]: 4 });
    expect(bench.view().rolledBack?.from).toBe(version);
  });

  it("that ends again and again is rolled back, though it runs for a while each time", async () => {
    const { version } = await bench.deploy({ image: "web:2", update: canary });
    await bench.pass(15_000);
    await bench.crash(version, 3, 15_000);
    expect(bench.view().rolledBack?.from).toBe(version);
  });

  it("that failed after its promotion is a canary again when it is deployed again", async () => {
    const { version } = await bench.deploy({ image: "web:2", update: canary });
    await bench.cluster.settled(bench.services.promoteService("web"));
    await bench.crash(version, 6, 1000);
    expect(bench.view().version).toBe(old);
    await bench.deploy({ image: "web:2", update: canary });
    expect(bench.view().canary).toBeDefined();
  });

  it.each([
    ["while it waits", false],
    ["after it has replaced all instances", true],
  ])("is rolled back by hand without another canary, %s", async (_, isPromoted) => {
    const update = { canary: 1, promote: "manual" } as const;
    expect((await bench.deploy({ update })).version).toBe(old);
    await bench.deploy({ image: "web:2", update });
    if (isPromoted) await bench.cluster.settled(bench.services.promoteService("web"));
    await bench.pass(60_000);
    await bench.cluster.settled(bench.services.rollbackService("web"));
    await bench.pass(20_000);
    expect(bench.versions()).toEqual({ [old]: 4 });
  });

  it("is not needed for the first version, and an old one without canary has nothing to promote", async () => {
    await expect(bench.cluster.settled(bench.services.promoteService("web"))).rejects.toThrow(
      /tries out no new version/,
    );
  });

  it("whose requests fail at the load balancer is rolled back", async () => {
    const env = balancerEnv({}, { statusToken: "t" });
    const status = {
      name: "status",
      containerPort: 0,
      hostPort: undefined,
      protocol: "tcp",
    } as const;
    const front = serviceSpec("front", { env, ports: [status], network: "host" });
    await bench.cluster.settled(servicesOf(bench.cluster.control).putService(front));
    const port = { name: "http", containerPort: 80, hostPort: undefined, protocol: "tcp" } as const;
    const web = { ports: [port], update: canary };
    // No service has a canary until the next version switches it on.
    await bench.deploy({ ports: [port] });
    await bench.pass(60_000);
    const good = bench.view("web").version;
    const { version } = await bench.deploy({ ...web, image: "web:2" });
    await bench.pass(3000);
    const { answers } = bench.cluster.notifier;
    const url = `http://${bench.addressOf("front", "status")}/covey/servers`;
    const csv = (errors: number): string =>
      [
        "# pxname,svname,stot,econ,eresp,hrsp_5xx,addr",
        `web.http.roundrobin,web1,${10 + errors},0,0,${errors},${bench.addressOf(`web.${version}`, "http")}`,
        `web.http.roundrobin,web2,1000,0,0,1,${bench.addressOf(`web.${good}`, "http")}`,
      ].join("\n");
    answers.set(url, csv(0));
    await bench.pass(2000);
    answers.set(url, csv(8));
    await bench.pass(3000);
    expect(bench.view("web").rolledBack).toMatchObject({
      from: version,
      why: "8 of 8 requests to the canary failed, and 0 of 0 to the old version",
      failures: [{ taskId: expect.stringContaining(version) as string }],
    });
    expect(bench.versions()[version]).toBeUndefined();
  });
});

describe("an update that waits on purpose", () => {
  it.each([
    { canary: 1, watchMs: 600_000 },
    { canary: 1, promote: "manual" },
    { atOnce: 2, pauseMs: 400_000 },
  ] as const)("is not taken for a stalled one: %j", async (update) => {
    const { version } = await bench.deploy({ image: "web:2", update });
    await bench.pass(590_000);
    expect(bench.versions()[old]).toBeGreaterThan(0);
    if ("promote" in update) await bench.cluster.settled(bench.services.promoteService("web"));
    await bench.pass(300_000);
    expect(bench.versions()).toEqual({ [version]: 4 });
  });
});

it.each([false, true])(
  "a further version ends the abandoned canary, not a proven instance (new master: %s)",
  async (isNewMaster) => {
    const bench = await DeployBench.with("n1", "n2", "n3");
    const careful = { instances: 3, update: { canary: 1, promote: "manual" } } as const;
    const first = await bench.deploy(careful);
    await bench.pass(15_000);
    for (const image of ["web:2", "web:3", "web:4"]) {
      const { version } = await bench.deploy({ ...careful, image });
      await bench.pass(15_000);
      expect(bench.versions()).toEqual({ [first.version]: 3, [version]: 1 });
      if (isNewMaster) await bench.cluster.changeMaster();
    }
  },
);

import { declined, servicesBench as bench } from "../../../test/benches/services-bench";
import { serviceSpec, taskSpec, taskStatus } from "../../../test/samples/specs";
import type { ServiceSpec } from "../../model/service";

const health: ServiceSpec["health"] = {
  kind: "http",
  port: "http",
  path: "/",
  intervalMs: 1000,
  timeoutMs: 1000,
  graceMs: 0,
  maxFailures: 3,
};
const http = {
  name: "http",
  containerPort: 80,
  hostPort: undefined,
  protocol: "tcp",
} as const;

describe("the services framework", () => {
  it("launches what is missing, spread over the nodes, then wants no offers", () => {
    const { world, want, view } = bench("n1", "n2", "n3");
    want(serviceSpec("web", { instances: 3, ports: [http], env: { A: "1" }, health }));
    expect([...world.tasks.values()].map((task) => task.node).sort()).toEqual(["n1", "n2", "n3"]);
    const [task] = world.tasks.values();
    expect(task?.spec).toMatchObject({
      framework: "services",
      image: "web:1",
      env: { A: "1" },
      health,
      catalogName: "web",
      labels: { "covey.service": "web", "covey.version": view()?.version },
    });
    expect(task?.spec.id).toMatch(/^web\.[a-z0-9]+\.[a-z0-9]+$/);
    expect(world.wantsOffers).toBe(false);
    expect(view()).toMatchObject({ phase: "deploying", running: 0, healthy: 0, updated: 0 });
    world.settle();
    expect(view()).toMatchObject({ phase: "running", running: 3, healthy: 3, updated: 3 });
  });

  it("counts an instance that is checked only once it is healthy", () => {
    const { world, want, view, ids } = bench("n1");
    want(serviceSpec("web", { ports: [http], health }));
    world.become(ids()[0] ?? "", "TASK_RUNNING");
    expect(view()).toMatchObject({ phase: "deploying", running: 1, healthy: 0 });
    world.become(ids()[0] ?? "", "TASK_RUNNING", true);
    expect(view()).toMatchObject({ phase: "running", healthy: 1 });
  });

  it("scales up in one go, and down by what does not serve, then by the newest", () => {
    const { world, want, ids, kills } = bench("n1", "n2");
    want(serviceSpec("web", { instances: 1 }));
    world.settle().pass(1000);
    want(serviceSpec("web", { instances: 3 }));
    expect(ids()).toHaveLength(3);
    const [first, second, third] = ids();
    world.become(third ?? "", "TASK_RUNNING", true);
    want(serviceSpec("web", { instances: 2 }));
    expect(kills()).toEqual([`kill ${second}: service 'web' wants 2 instances`]);
    world.settle();
    want(serviceSpec("web", { instances: 1 }));
    expect(world.settle().tasks.has(first ?? "")).toBe(true);
    expect(ids()).toHaveLength(1);
  });

  it("kills every instance of a service that is no longer wanted, also one it learns of later", () => {
    const { world, want, ids } = bench("n1");
    want(serviceSpec("web", { instances: 2 }));
    want();
    expect(world.settle().tasks.size).toBe(0);
    const spec = taskSpec("web.1.a", { labels: { "covey.service": "web" } });
    world.tasks.set(spec.id, {
      spec,
      node: "n1",
      state: "TASK_RUNNING",
      healthy: true,
      dying: false,
    });
    world.become(spec.id, "TASK_RUNNING", true).settle();
    expect(ids()).toEqual([]);
  });

  it("kills nothing because of a list that may be old", () => {
    const { world, scheduler, want } = bench("n1");
    want(serviceSpec("web", { instances: 2 }));
    world.obey(scheduler.desired({}, false, world.at()));
    expect([...world.tasks.values()].some((task) => task.dying)).toBe(false);
    want();
    expect([...world.tasks.values()].every((task) => task.dying)).toBe(true);
  });

  it("decides nothing before it knows what is wanted", () => {
    const { world, scheduler } = bench("n1");
    const status = taskStatus("web.1.a", "n1", "TASK_RUNNING", { uuid: "u1" });
    const calls = scheduler.event(
      { kind: "update", status, spec: taskSpec("web.1.a") },
      world.at(),
    );
    expect(calls).toEqual([{ kind: "acknowledge", taskId: "web.1.a", uuid: "u1" }]);
  });

  it("finds its tasks again after a change of master, and launches none twice", () => {
    const before = bench("n1", "n2");
    const web = serviceSpec("web", { instances: 2 });
    before.want(web);
    before.world.settle();
    const after = bench("n1", "n2");
    for (const [id, task] of before.world.tasks) {
      after.world.tasks.set(id, task);
      after.world.become(id, "TASK_RUNNING", true);
    }
    after.want(web);
    expect(after.ids()).toEqual(before.ids());
    expect(after.view()).toMatchObject({ phase: "running", updated: 2 });
  });
});

describe("an update in place", () => {
  it("starts one new, waits until it serves, kills one old, and so on", () => {
    const { world, want, view } = bench("n1", "n2", "n3");
    const web = serviceSpec("web", { instances: 2, ports: [http], health });
    want(web);
    world.settle();
    const old = view()?.version;
    want({ ...web, image: "web:2" });
    expect(view()).toMatchObject({ phase: "deploying", healthy: 2, updated: 0 });
    let most = 0;
    for (let step = 0; step < 8 && view()?.phase !== "running"; step++) {
      most = Math.max(most, world.seen().filter((task) => !task.dying).length);
      expect(view()?.healthy).toBeGreaterThanOrEqual(2);
      world.settle();
    }
    world.settle();
    expect(most).toBe(3);
    expect(view()?.version).not.toBe(old);
    expect(view()).toMatchObject({ phase: "running", updated: 2, running: 2 });
  });

  it("starts a quarter of them at once, and does not wait for the end of those it has replaced", () => {
    const { world, want, view } = bench("n1", "n2", "n3");
    const web = serviceSpec("web", { instances: 8, cpus: 0.1, memMiB: 10, health });
    want(web);
    world.settle();
    want({ ...web, image: "web:2" });
    const fresh = () =>
      [...world.tasks.values()].filter(({ spec }) => spec.image === "web:2" && spec.health);
    expect(fresh()).toHaveLength(2);
    for (const { spec } of fresh()) world.become(spec.id, "TASK_RUNNING", true);
    expect(fresh()).toHaveLength(4);
    expect([...world.tasks.values()].filter(({ dying }) => dying)).toHaveLength(2);
    expect(view()).toMatchObject({ updated: 2, phase: "deploying" });
  });

  it("kills one old first where the new finds no place beside it: a fixed port", () => {
    const { world, want, view, kills } = bench("n1", "n2");
    const fixed = { ...http, hostPort: 31080 };
    const web = serviceSpec("web", { instances: 2, ports: [fixed] });
    want(web);
    world.settle();
    want({ ...web, image: "web:2" });
    expect(kills()).toHaveLength(1);
    expect(kills()[0]).toContain(`makes room for version ${view()?.version}`);
    for (let step = 0; step < 8; step++) {
      world.settle().pass(3000);
      expect(world.seen().filter((task) => !task.dying).length).toBeGreaterThanOrEqual(1);
    }
    expect(view()).toMatchObject({ phase: "running", updated: 2, running: 2 });
  });

  it("kills nothing where that would not help: the old go on, and the reason is said", () => {
    const { world, want, view, kills } = bench("n1", "n2");
    const web = serviceSpec("web", { instances: 2 });
    want(web);
    world.settle();
    want({ ...web, memMiB: 64_000 });
    world.pass(60_000);
    expect(kills()).toEqual([]);
    expect(view([declined("n1"), declined("n2")])).toMatchObject({
      phase: "unplaceable",
      healthy: 2,
      updated: 0,
      problem:
        "no node has 64000 MiB of memory for one instance: n1: needs 64000 MiB of memory, 3968 free; " +
        "n2: needs 64000 MiB of memory, 3968 free. Lower 'memMiB', or add a node that has it",
    });
  });

  it("stops where the new version does not live, and the old goes on serving", () => {
    const { world, want, view } = bench("n1", "n2");
    const web = serviceSpec("web", { instances: 2 });
    want(web);
    world.settle();
    want({ ...web, image: "nope:1" });
    for (let round = 0; round < 4; round++) {
      const fresh = world.seen().find((task) => task.spec.image === "nope:1");
      if (fresh) world.end(fresh.spec.id, "TASK_FAILED", "image-not-found", "no such image");
      world.pass(500);
    }
    expect(view()).toMatchObject({ phase: "failing", healthy: 2, updated: 0 });
    expect(view()?.problem).toBe("no instance of 'web' can be started: no such image");
  });
});

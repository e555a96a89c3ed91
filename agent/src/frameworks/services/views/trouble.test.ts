import { declined, servicesBench as bench } from "../../../../test/benches/services-bench";
import { resources, serviceSpec, taskStatus } from "../../../../test/samples/specs";
import type { TaskReason, TaskState } from "../../../model/task/task";
import { serviceProblems } from "./problems";

it("a process that the kernel has killed is a problem while its instance says so", () => {
  const { world, want, ids, view } = bench("n1");
  want(serviceSpec("web"));
  const [id = ""] = ids();
  const status = taskStatus(id, "n1", "TASK_RUNNING", { reason: "container-oom", message: "why" });
  world.settle().tell({ kind: "update", status, spec: world.tasks.get(id)!.spec });
  expect(serviceProblems(view()!)).toMatchObject([
    { cause: "out-of-memory", severity: "warning", message: `task ${id} on n1 runs on, but why` },
  ]);
  world.become(id, "TASK_RUNNING");
  expect(serviceProblems(view()!)).toEqual([]);
});

describe("failures", () => {
  it("are replaced at once the first time, then after 1 s, 2 s, 4 s ... 60 s", () => {
    const { world, want, ids, view } = bench("n1");
    want(serviceSpec("web"));
    const delays: number[] = [];
    for (let round = 0; round < 10; round++) {
      world.end(ids()[0] ?? "", "TASK_FAILED", "container-exited");
      const sinceMs = world.nowMs;
      while (ids().length === 0) world.pass(100);
      delays.push(world.nowMs - sinceMs);
    }
    expect(delays).toEqual([0, 1000, 2000, 4000, 8000, 16_000, 32_000, 60_000, 60_000, 60_000]);
    expect(view()).toMatchObject({ phase: "failing", failures: 10 });
  });

  it("are forgiven when the service has been whole for 10 s", () => {
    const { world, want, ids, view } = bench("n1");
    want(serviceSpec("web"));
    for (let round = 0; round < 2; round++) world.end(ids()[0] ?? "", "TASK_FAILED");
    world.pass(1000).settle();
    expect(view()).toMatchObject({ phase: "failing", failures: 2 });
    world.pass(10_000);
    expect(view()).toMatchObject({ phase: "running", failures: 0, problem: undefined });
  });

  it("of an instance that had proven itself start the count anew: replaced at once", () => {
    const { world, want, ids } = bench("n1", "n2");
    want(serviceSpec("web", { instances: 2 }));
    world.settle().pass(11_000);
    for (let round = 0; round < 2; round++) {
      world.end(ids()[0] ?? "", "TASK_FAILED");
      expect(ids()).toHaveLength(2);
    }
  });

  it("are remembered for why, the ten newest", () => {
    const { world, want, ids, why } = bench("n1");
    want(serviceSpec("web"));
    for (let round = 0; round < 12; round++) {
      world.end(ids()[0] ?? "", "TASK_FAILED", "container-oom", `round ${round}`);
      world.pass(60_000);
    }
    expect(
      why()
        ?.failures.map((one) => one.message)
        .slice(0, 2),
    ).toEqual(["round 11", "round 10"]);
    expect(why()?.failures).toHaveLength(10);
    expect(why()?.summary).toMatch(/^0 of 1 instances are ready: instances of 'web' end again/);
  });

  it("keep the next instance away from the node they happened on", () => {
    const { world, want, ids } = bench("n1", "n2");
    want(serviceSpec("web"));
    const node = world.tasks.get(ids()[0] ?? "")?.node;
    world.end(ids()[0] ?? "", "TASK_FAILED");
    expect(world.tasks.get(ids()[0] ?? "")?.node).not.toBe(node);
  });

  it.each([
    ["unhealthy", 3],
    ["container-exited", 0],
  ] as const)(
    "with the reason %s let a growing load start %i instances at once",
    (reason, count) => {
      const { world, want, ids, scheduler } = bench("n1");
      const on = { kind: "cpu", each: 1 } as const;
      want(serviceSpec("web", { scale: { min: 1, max: 8, on, downAfterMs: 60_000 } }));
      for (let round = 0; round < 4; round++)
        world.pass(5000).end(ids()[0] ?? "", "TASK_FAILED", reason);
      const marks = { isIdle: () => false, hasStreams: () => false };
      world.obey(scheduler.takeLoad("web", { load: 3 }, marks, world.at()));
      world.offer();
      expect(ids()).toHaveLength(count);
    },
  );

  it("a new version has none", () => {
    const { world, want, ids, view } = bench("n1");
    want(serviceSpec("web"));
    for (let round = 0; round < 3; round++) {
      world.end(ids()[0] ?? "", "TASK_FAILED");
      world.pass(5000);
    }
    world.end(ids()[0] ?? "", "TASK_FAILED");
    want(serviceSpec("web", { image: "web:2" }));
    expect(ids()).toHaveLength(1);
    expect(view()).toMatchObject({ phase: "deploying", failures: 0 });
  });
});

describe("repeated crashes", () => {
  function crashBench(instances = 1) {
    const made = bench("n1", "n2");
    const { world, scheduler } = made;
    const kernel = () => ({ refusals: [], recovering: false, nowMs: world.nowMs });
    made.want(serviceSpec("web", { instances }));
    return {
      ...made,
      causes: () =>
        serviceProblems(scheduler.queries.view("web", kernel())!).map(({ cause }) => cause),
      summary: () => scheduler.queries.why("web", kernel())?.summary,
      /** Ends all instances after each has been healthy for so long. */
      endAll: (times: number, afterMs: number, state: TaskState, reason?: TaskReason) => {
        for (let round = 0; round < times; round++) {
          world.settle().pass(afterMs);
          for (const id of made.ids()) world.end(id, state, reason);
        }
        world.settle().pass(15_000);
      },
    };
  }

  it.each([
    [20_000, "TASK_FAILED", "container-exited"],
    [500_000, "TASK_FAILED", "container-oom"],
    [60_000, "TASK_FAILED", "unhealthy"],
    [20_000, "TASK_FINISHED", undefined],
  ] as const)(
    "%i ms after each start (%s, %s) are a problem, which ends by itself",
    (afterMs, state, reason) => {
      const { world, endAll, causes, summary } = crashBench();
      endAll(2, afterMs, state, reason);
      expect(causes()).toEqual([]);
      endAll(1, afterMs, state, reason);
      expect(causes()).toEqual(["crashing"]);
      expect(summary()).toMatch(/^1 of 1 instances are ready: .* crash again and again, 3 so far/);
      world.pass(600_000);
      expect([causes(), summary()]).toEqual([[], "all 1 instances run and are healthy"]);
    },
  );

  it.each([
    [20_000, "TASK_KILLED", "killed-by-framework"],
    [20_000, "TASK_KILLED", "taken-back"],
    [20_000, "TASK_KILLED", "node-drained"],
    [20_000, "TASK_LOST", "node-lost"],
    [120_000, "TASK_FINISHED", undefined],
    [700_000, "TASK_FAILED", "container-exited"],
  ] as const)("are not ends %i ms after each start (%s, %s)", (afterMs, state, reason) => {
    const { endAll, causes } = crashBench();
    endAll(5, afterMs, state, reason);
    expect(causes()).toEqual([]);
  });

  it("are not many instances that end once, or a start that needs several tries", () => {
    const { world, ids, endAll, causes } = crashBench(5);
    for (let round = 0; round < 4; round++) {
      world.pass(100);
      for (const id of ids()) world.end(id, "TASK_FAILED");
      world.pass(16_000);
    }
    endAll(1, 20_000, "TASK_FAILED");
    expect(causes()).toEqual([]);
  });

  it("stay a problem with another number of instances, and end with a new version", () => {
    const { want, endAll, causes } = crashBench();
    endAll(3, 20_000, "TASK_FAILED");
    want(serviceSpec("web", { instances: 2 }));
    expect(causes()).toEqual(["crashing"]);
    want(serviceSpec("web", { image: "web:2" }));
    expect(causes()).toEqual([]);
  });
});

describe("lost nodes", () => {
  it("have their instances replaced at once; those that come back are killed, being too many", () => {
    const { world, want, kills, view } = bench("n1", "n2", "n3");
    want(serviceSpec("web", { instances: 3 }));
    world.settle().lose("n1");
    expect(world.seen()).toHaveLength(3);
    world.settle();
    expect(view()?.phase).toBe("running");
    const back = world.on("n1").map((task) => task.spec.id);
    world.giveBack("n1");
    expect(kills()).toEqual([`kill ${back[0]}: service 'web' wants 3 instances`]);
    world.settle();
    expect(view()).toMatchObject({ phase: "running", running: 3, failures: 0 });
  });

  it("keep their instances where the replacements do not serve yet", () => {
    const { world, want } = bench("n1", "n2");
    want(serviceSpec("web", { instances: 1 }));
    world.settle();
    const [task] = world.seen();
    world.lose(task?.node ?? "").giveBack(task?.node ?? "");
    expect(world.settle().seen()).toEqual([task]);
  });

  it("draining ones are left instance by instance, each after its replacement serves", () => {
    const { world, want, kills, view } = bench("n1", "n2");
    want(serviceSpec("web", { instances: 2 }));
    world.settle().drain("n1", true);
    expect(kills()).toEqual([]);
    world.settle();
    expect(kills()[0]).toContain("node 'n1' is being drained");
    world.settle();
    expect(world.on("n1")).toEqual([]);
    expect(view()).toMatchObject({ phase: "running", running: 2 });
  });

  it("draining ones are left once, also where their deadline is changed meanwhile", () => {
    const { world, want, kills } = bench("n1", "n2");
    want(serviceSpec("web", { instances: 2 }));
    world.settle().drain("n1", true);
    const moving = world.on("n2");
    world.drain("n1", true);
    expect(kills()).toEqual([]);
    expect(world.on("n2")).toEqual(moving);
  });

  it("draining ones that are to stay after all keep what is on them, though they have no more to offer", () => {
    const { world, want, kills } = bench("n1");
    want(serviceSpec("web", { instances: 1, cpus: 4, memMiB: 4000 }));
    world.settle().drain("n1", true).drain("n1", false);
    const [task] = world.seen();
    world.pass(5000).addNode("n2").offer().settle();
    expect(world.seen()).toEqual([task]);
    expect(kills()).toEqual([]);
  });
});

describe("why", () => {
  it("names for each node the rule that turned the instance down, the kernel's where it has one", () => {
    const { world, want, why, view } = bench();
    world.addNode("n1", resources({ memMiB: 100 })).addNode("n2", resources(), { rack: "r1" });
    const constraint = { attribute: "rack", operator: "LIKE" as const, value: "r2" };
    want(serviceSpec("web", { memMiB: 200, constraints: [constraint] }));
    const draining = { node: "n3", rule: "draining", message: "it is being drained" };
    expect(why([declined("n1"), declined("n2"), draining])?.refusals).toEqual([
      {
        node: "n1",
        rule: "constraint",
        message: "rack LIKE r2: the node has no attribute 'rack'",
        constraint,
      },
      { node: "n2", rule: "constraint", message: "rack LIKE r2: 'r1' does not match", constraint },
      draining,
    ]);
    expect(view([declined("n1"), draining])?.problem).toMatch(
      /^no node takes an instance of 'web'/,
    );
    expect(view([])?.problem).toMatch(/^no node is there to take an instance of 'web'/);
  });

  it("says that all is well, and that it cannot know yet", () => {
    const { world, want, why, view, scheduler } = bench("n1");
    want(serviceSpec("web"));
    expect(why()?.summary).toBe("0 of 1 instances are ready, the others are starting");
    world.settle();
    expect(why()).toMatchObject({ summary: "all 1 instances run and are healthy", refusals: [] });
    expect(view([], true)?.phase).toBe("deploying");
    expect(scheduler.queries.why("web", { refusals: [], recovering: true })?.summary).toContain(
      "not yet known",
    );
    expect(scheduler.queries.view("nope", { refusals: [], recovering: false })).toBeUndefined();
  });

  it("a kill without effect is repeated", () => {
    const { world, want, kills } = bench("n1");
    want(serviceSpec("web"));
    world.settle();
    want();
    expect(kills()).toHaveLength(1);
    world.pass(31_000);
    expect(kills()).toHaveLength(2);
  });
});

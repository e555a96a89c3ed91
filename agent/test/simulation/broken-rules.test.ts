import { unexpectedError } from "../../src/frameworks/kit/unexpected";
import type { TaskSpec } from "../../src/model/task/task";
import type { Fault } from "./chaos-faults";
import { type ExtraRule, transcript } from "./chaos-run";
import { served, tasksOf, webOf } from "./cluster-stories";
import { ClusterWorld } from "./cluster-world";
import { eachSeed, SeedFailure } from "./seeds";

// These runs take many seconds, more on a busy machine.
jest.setTimeout(120_000);

const story = "a failing seed (of one loop, or another's) names itself";

describe("a rule that is broken", () => {
  it(`${story}, and the command that runs this test with it again`, () => {
    const tried: number[] = [];
    const fail = (seed: number): void => {
      tried.push(seed);
      if (seed === 3) throw new Error("so it is");
    };
    expect(() => eachSeed([1, 2, 3, 4], fail)).toThrow(SeedFailure);
    expect(tried).toEqual([1, 2, 3]);
    expect(() => eachSeed([3], fail)).toThrow(
      [
        "seed 3: Error: so it is",
        "replay: COVEY_SEED=3 npx jest agent/test/simulation/broken-rules.test.ts " +
          "-t '^a rule that is broken a failing seed \\(of one loop, or another'\\''s\\) names itself, " +
          "and the command that runs this test with it again$'",
      ].join("\n"),
    );
  });

  it("leaves of all faults of a seed in chaos those that break it, and says how to run them again", async () => {
    const fault = (kind: string, node: string): Fault => ({
      kind,
      node,
      side: [],
      degree: 0.5,
      thenMs: 500,
    });
    const faults = [
      fault("clock jumps", "n1"),
      fault("kill agent", "n5"),
      fault("heal", "n2"),
      fault("power off", "n6"),
      fault("start agent", "n5"),
    ];
    const nobodyIsOff: ExtraRule = (world) => {
      const off = world.names.find((name) => !world.machine(name).up);
      if (off !== undefined) throw new Error(`${off} has no power`);
    };
    const lines = (await transcript(7, faults, nobodyIsOff)).split("\n");
    expect(lines.slice(0, 4)).toEqual([
      "seed 7: Error: n6 has no power",
      "with 1 of 5 faults:",
      "  power off n6 (; 0.500), then 500 ms",
      "the last of it:",
    ]);
    expect(lines).toContainEqual(expect.stringMatching(/fault: power off n6/));
    expect(lines.at(-1)).toBe("replay: npm run simulate -- --seed 7");
  });
});

describe("the rules that are watched in every cluster", () => {
  const twoServe = async (): Promise<ClusterWorld> => {
    const world = new ClusterWorld({ seed: 1, nodes: 4 });
    await served(world, webOf({ instances: 2 }));
    world.invariants.watchServices();
    return world;
  };
  const runningSpec = (world: ClusterWorld): TaskSpec => {
    const [found] = world.names.flatMap((name) => world.machine(name).running());
    if (!found) throw new Error("nothing runs");
    return found.spec;
  };
  /** Without the master's knowledge. */
  const wantOf = (instances: number) => (world: ClusterWorld) => {
    const { state } = world.store;
    world.store.state = { ...state, services: { web: webOf({ instances }) } };
  };
  const startOn = async (world: ClusterWorld, spec: TaskSpec): Promise<void> => {
    const { engine } = world.machine("n4");
    await engine.start(await engine.create(spec));
  };

  /** n1 reports everything it knows as if it had happened at time 0. */
  const forgetIncarnations = (world: ClusterWorld): void => {
    const control = world.control("n1");
    if (!control) throw new Error("n1 does not run");
    const members = control.agent.members().map((one) => ({ ...one, incarnation: 0 }));
    const agent = { ...control.agent, members: () => members };
    jest.spyOn(world, "control").mockReturnValue({ agent, master: undefined });
  };

  it.each<readonly [string, string, (world: ClusterWorld) => unknown]>([
    [
      "one master acts at any time",
      "both act",
      (world) => jest.spyOn(world, "acts").mockReturnValue(true),
    ],
    [
      "a term has one master",
      "term 1: ",
      ({ invariants }) => invariants.line("n4", "info", "elected master", { term: 1 }),
    ],
    ["terms never fall", "to 0", (world) => jest.spyOn(world, "term").mockReturnValue(0)],
    ["incarnations never fall", "to 0", forgetIncarnations],
    [
      "nobody obeys a lower term",
      "n4: stop web.1",
      ({ invariants }) => {
        const kill = { kind: "kill", taskId: "web.1", reason: "" } as const;
        invariants.delivered("n4", { ...kill, term: 9 });
        invariants.delivered("n4", { ...kill, term: 8 });
        invariants.line("n4", "info", "step", { step: "stop", task: "web.1" });
      },
    ],
    [
      "no task is started twice",
      "again on n4",
      (world) => startOn(world, { ...runningSpec(world), ports: [] }),
    ],
    [
      "an exclusive service never runs twice",
      "db on n4 and n4",
      async (world) => {
        const one = { ...runningSpec(world), ports: [], labels: { "covey.exclusive": "db" } };
        await Promise.all(["db.1", "db.2"].map((id) => startOn(world, { ...one, id })));
      },
    ],
    [
      "no node is booked beyond its size",
      "n4: ",
      (world) => startOn(world, { ...runningSpec(world), id: "big", ports: [], memMiB: 5000 }),
    ],
    ["a service has what it wants soon", "2 for 1 run", wantOf(1)],
    ["a service has what it wants soon", "2 of 3 run", wantOf(3)],
    [
      "no task is killed because its value cannot be read",
      "services/web operator",
      (world) => {
        const { state } = world.store;
        const unread = { "services/web": { why: "operator", text: "{}" } };
        world.store.state = { ...state, unread };
        const task = runningSpec(world);
        const on = world.names.find((name) => tasksOf(world, name).includes(task.id)) ?? "";
        const reason = "service 'web' is not wanted any more";
        world.invariants.delivered(on, { kind: "kill", term: 9, taskId: task.id, reason });
      },
    ],
    [
      "no machine makes a mistake",
      "n1: ",
      ({ invariants }) =>
        invariants.line("n1", "error", "the master hit an internal error and resigns", {}),
    ],
    [
      "no machine makes a mistake",
      "n2: TypeError",
      ({ invariants }) => invariants.line("n2", "error", unexpectedError, { error: "TypeError" }),
    ],
    [
      "nothing runs hot",
      "again",
      ({ invariants }) => {
        for (let line = 0; line < 1500; line++) invariants.note("again");
      },
    ],
  ])("say that they are broken: %s (%s)", async (rule, what, breakIt) => {
    const world = await twoServe();
    void breakIt(world);
    const broken = world.advance(30_000);
    await expect(broken).rejects.toThrow(`'${rule}': `);
    await expect(broken).rejects.toThrow(what);
  });

  it.each([
    { signal: "SIGTERM", hasTask: true, brokenAfter: "for 40" },
    { signal: "SIGTERM", hasTask: false, brokenAfter: "for 20" },
    { signal: "SIGKILL", hasTask: true, brokenAfter: "for 20" },
  ] as const)("allow more time only for an announced restart beside a task: %j", async (one) => {
    const world = new ClusterWorld({ seed: 1, nodes: 7 });
    await served(world, webOf({ instances: 3 }));
    world.invariants.watchServices();
    const node = world.names.findLast(
      (name) => name !== world.master() && tasksOf(world, name).length > 0 === one.hasTask,
    );
    world.killAgent(node ?? "", one.signal);
    wantOf(5)(world);
    await expect(world.advance(60_000)).rejects.toThrow(`of 5 run, ${one.brokenAfter}`);
  });
});

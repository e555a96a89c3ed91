import { DeployBench } from "../../../../test/benches/deploy-bench";

let bench: DeployBench;
beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
});

const perNode = () => ["n1", "n2", "n3"].map((node) => bench.cluster.agent(node).tasks.size);

const launchesOn = () =>
  ["n1", "n2", "n3"].map(
    (node) => bench.cluster.agent(node).heard.filter(({ kind }) => kind === "launch").length,
  );

/** The fewest tasks at any moment of this time. */
async function fewest(ms: number): Promise<number> {
  let least = Infinity;
  for (let passed = 0; passed < ms; passed += 500) {
    await bench.pass(500);
    least = Math.min(least, bench.cluster.tasks().length);
  }
  return least;
}

describe("a node that returns", () => {
  it("gets instances back one by one, and there are never fewer than wanted", async () => {
    await bench.cluster.lose("n3");
    await bench.deploy({ instances: 6 });
    await bench.pass(15_000);
    expect(perNode()).toEqual([3, 3, 0]);
    await bench.cluster.find("n3");
    expect(await fewest(90_000)).toBe(6);
    expect(perNode()).toEqual([2, 2, 2]);
    expect(bench.view()).toMatchObject({ phase: "running", running: 6 });
  });

  it("gets the instance that moves, even if an instance has just failed there", async () => {
    await bench.cluster.lose("n3");
    await bench.deploy({ instances: 4 });
    await bench.cluster.find("n3");
    await bench.deploy({ instances: 5 });
    // Each failure counts against the node, until the replacement goes elsewhere.
    for (const task of bench.cluster.agent("n3").tasks.keys()) {
      await bench.cluster.end(task, "TASK_FAILED");
      await bench.pass(2100);
    }
    expect(perNode()[2]).toBe(0);
    const launched = launchesOn();
    await bench.pass(90_000);
    expect(perNode().toSorted()).toEqual([1, 2, 2]);
    expect(launchesOn().slice(0, 2)).toEqual(launched.slice(0, 2));
  });

  it("gets instances that an earlier master placed", async () => {
    await bench.deploy({ instances: 6 });
    const away = bench.cluster.agent("n3");
    await bench.cluster.lose("n3");
    away.tasks.clear();
    bench.cluster.agents.delete("n3");
    await bench.cluster.changeMaster();
    await bench.pass(120_000);
    bench.cluster.agents.set("n3", away);
    await bench.cluster.find("n3");
    await bench.pass(90_000);
    expect(perNode()).toEqual([2, 2, 2]);
  });

  it.each([
    { rebalance: false },
    { exclusive: true, instances: 1 },
    { container: { volumes: [{ source: "data", target: "/data", readOnly: false }] } },
  ])("gets nothing of a service with %j", async (how) => {
    await bench.cluster.lose("n3");
    await bench.deploy(how);
    await bench.pass(15_000);
    const before = perNode();
    await bench.cluster.find("n3");
    await bench.pass(90_000);
    expect(perNode()).toEqual(before);
  });

  it("in a zone that may have no more instances gets none, and nothing is tried again and again", async () => {
    const { cluster } = bench;
    for (const [node, zone] of Object.entries({ n1: "a", n2: "b", n3: "b" })) {
      cluster.agent(node).attributes = { zone };
      await cluster.find(node);
    }
    await cluster.lose("n3");
    await bench.deploy({ constraints: [{ attribute: "zone", operator: "MAX_PER", value: "2" }] });
    await cluster.find("n3");
    for (let round = 0; round < 30; round++) {
      await bench.pass(5000);
      expect(bench.view().phase).toBe("running");
    }
    expect(launchesOn()).toEqual([2, 2, 0]);
  });

  it("that has too little room costs nobody an instance", async () => {
    await bench.cluster.lose("n3");
    await bench.deploy({
      instances: 4,
      constraints: [{ attribute: "node", operator: "UNLIKE", value: "n3" }],
    });
    await bench.pass(15_000);
    await bench.cluster.find("n3");
    expect(await fewest(90_000)).toBe(4);
    expect(perNode()).toEqual([2, 2, 0]);
  });
});

describe("instances stay where they are", () => {
  it("after one has failed on a node that has just joined", async () => {
    await bench.deploy({ instances: 3 });
    const [task = ""] = bench.cluster.agent("n1").tasks.keys();
    await bench.cluster.end(task, "TASK_FAILED");
    const before = bench.cluster.tasks();
    await bench.pass(90_000);
    expect(bench.cluster.tasks()).toEqual(before);
  });

  it("when the master changes and each agent restarts, however uneven they are", async () => {
    const onFirst = { attribute: "node", operator: "CLUSTER", value: "n1" } as const;
    await bench.pass(15_000);
    await bench.deploy({ constraints: [onFirst] });
    await bench.deploy();
    const before = bench.cluster.tasks();
    await bench.cluster.changeMaster();
    for (const node of ["n3", "n2", "n1"]) {
      bench.cluster.agent(node).cut();
      await bench.pass(3000);
      await bench.cluster.find(node);
    }
    await bench.pass(120_000);
    expect(perNode()).toEqual([4, 0, 0]);
    expect(bench.cluster.tasks()).toEqual(before);
  });
});

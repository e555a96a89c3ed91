import { DeployBench } from "../../../test/benches/deploy-bench";

let bench: DeployBench;
beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
});

const perNode = () => ["n1", "n2", "n3"].map((node) => bench.cluster.agent(node).tasks.size);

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

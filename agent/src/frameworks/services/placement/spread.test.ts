import { DeployBench } from "../../../../test/benches/deploy-bench";
import type { Constraint } from "../../../model/service";

const rackOf = (node: string): string => (node === "n3" ? "b" : "a");

async function twoRacks(): Promise<DeployBench> {
  const bench = await DeployBench.with("n1", "n2", "n3");
  for (const agent of bench.cluster.agents.values())
    agent.attributes = { rack: rackOf(agent.name) };
  await bench.cluster.changeMaster();
  return bench;
}

function racksOf({ cluster }: DeployBench): string {
  const nodes = cluster.tasks().flatMap((task) => cluster.nodesOf(task));
  return nodes.map(rackOf).sort().join("");
}

const groupBy: Constraint = { attribute: "rack", operator: "GROUP_BY", value: undefined };

it.each([2, 4, 6])("%i instances stay spread over the racks through updates", async (instances) => {
  const bench = await twoRacks();
  for (const image of ["web:1", "web:2", "web:3", "web:4"]) {
    await bench.deploy({ instances, image, constraints: [groupBy] });
    await bench.pass(60_000);
    expect(bench.view().updated).toBe(instances);
    expect(racksOf(bench)).toBe("a".repeat(instances / 2) + "b".repeat(instances / 2));
  }
});

it("old instances still count for a limit on the same attribute", async () => {
  const bench = await twoRacks();
  const constraints: Constraint[] = [groupBy, { ...groupBy, operator: "MAX_PER", value: "1" }];
  await bench.deploy({ instances: 2, constraints });
  for (const agent of bench.cluster.agents.values()) agent.deaf = true;
  await bench.deploy({ instances: 2, constraints, image: "web:2" });
  await bench.pass(10_000);
  expect(racksOf(bench)).toBe("ab");
});

it.each([10, 60])("30 instances are spread evenly over %i idle nodes", async (count) => {
  const bench = await DeployBench.with(...Array.from({ length: count }, (_, at) => `n${at + 1}`));
  await bench.deploy({ instances: 30, cpus: 0.1, memMiB: 32 });
  await bench.pass(60_000);
  const nodes = bench.cluster.tasks().flatMap((task) => bench.cluster.nodesOf(task));
  expect([nodes.length, new Set(nodes).size]).toEqual([30, Math.min(30, count)]);
});

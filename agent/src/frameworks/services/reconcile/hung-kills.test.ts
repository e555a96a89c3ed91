/** An instance whose kill has no effect may stay for hours, for example while Docker hangs. */
import { DeployBench } from "../../../../test/benches/deploy-bench";
import type { ServiceSpec } from "../../../model/service";

/** Returns how many tasks there are before and after the kill is requested again. */
async function tasksAfterHungKill(spec: Partial<ServiceSpec>): Promise<number[]> {
  const bench = await DeployBench.with("n1", "n2");
  await bench.deploy(spec);
  for (const agent of bench.cluster.agents.values()) agent.deaf = true;
  await bench.services.killInstance("web", bench.cluster.tasks()[0] ?? "");
  const counts: number[] = [];
  for (const ms of [25_000, 15_000, 300_000]) {
    await bench.pass(ms);
    counts.push(bench.cluster.tasks().length);
  }
  return counts;
}

it.each<[string, Partial<ServiceSpec>]>([
  ["a number of instances", { instances: 2 }],
  ["an instance on each node", { instances: 1, everywhere: true }],
])("with %s, one successor starts when the kill is overdue", async (_, spec) => {
  expect(await tasksAfterHungKill(spec)).toEqual([2, 3, 3]);
});

it("an exclusive instance gets no successor, because it may still run", async () => {
  expect(await tasksAfterHungKill({ instances: 1, exclusive: true })).toEqual([1, 1, 1]);
});

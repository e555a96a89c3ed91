import { DeployBench } from "../../../../test/benches/deploy-bench";
import type { Rollout } from "./rollout";

let bench: DeployBench;

beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2");
});

const rollout = (): Rollout | undefined => bench.services.rollouts()[0];
const tooLarge = { cpus: 1000, rollback: false };

it("a rollout is over when its instances are ready, and stays so when they fail", async () => {
  const { version } = await bench.deploy();
  expect(rollout()).toMatchObject({ isOver: true, missing: 0, delayMs: 0 });
  await bench.crash(version, 3, 0);
  expect(rollout()).toMatchObject({ isOver: true, missing: 4 });
});

it("a rollout that cannot be carried out stays open, also under the next master", async () => {
  await bench.deploy();
  await bench.deploy(tooLarge);
  await bench.pass(600_000);
  await bench.cluster.changeMaster();
  expect(rollout()).toMatchObject({ isOver: false, isReplacing: true, missing: 4 });
});

it("the next master knows that a rollout was over, though instances are missing", async () => {
  await bench.deploy({ instances: 2, constraints: [{ attribute: "node", operator: "UNIQUE" }] });
  await bench.pass(20_000);
  await bench.cluster.settled(bench.cluster.control.deactivate("n1"));
  await bench.cluster.changeMaster();
  const task = bench.cluster.tasks().find((id) => bench.cluster.nodesOf(id).includes("n1"));
  await bench.cluster.changeMaster();
  await bench.cluster.end(task ?? "", "TASK_FAILED");
  expect(rollout()).toMatchObject({ isOver: true, missing: 1 });
});

it("an abandoned rollout stays over under the next master, and the next change is open", async () => {
  await bench.deploy(tooLarge);
  await bench.cluster.settled(bench.services.abandonRollout("web"));
  await bench.cluster.changeMaster();
  expect(rollout()?.isOver).toBe(true);
  await bench.deploy({ ...tooLarge, instances: 5 });
  expect(rollout()?.isOver).toBe(false);
});

it("a reset of the delay launches at once", async () => {
  const { version } = await bench.deploy({ instances: 1 });
  await bench.crash(version, 2, 0);
  expect(rollout()?.delayMs).toBeGreaterThan(500);
  expect(bench.cluster.tasks()).toEqual([]);
  await bench.services.resetDelay("web");
  await bench.pass(100);
  expect(bench.cluster.tasks()).toHaveLength(1);
});

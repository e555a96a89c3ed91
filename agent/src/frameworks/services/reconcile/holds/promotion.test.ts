import { DeployBench } from "../../../../../test/benches/deploy-bench";
import type { ServiceSpec } from "../../../../model/service";

const update = { canary: 1, promote: "manual" } as const;

let bench: DeployBench;
beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
});

const tasksOf = (version: string) =>
  bench.cluster.tasks().filter((task) => task.startsWith(`web.${version}.`));

/** Returns the versions when the canary of the last image waits. */
async function tryOut(shape: Partial<ServiceSpec>, images = ["web:2"]) {
  const old = (await bench.deploy({ ...shape, update })).version;
  await bench.pass(15_000);
  for (const image of images) {
    await bench.deploy({ ...shape, update, image });
    await bench.pass(15_000);
  }
  return { old, canary: bench.view().version };
}

async function expectWaitAndPromote(versions: Record<string, number>) {
  await bench.pass(60_000);
  expect(bench.versions()).toEqual(versions);
  expect(bench.view().canary).toMatchObject({ state: "waits" });
  await bench.cluster.settled(bench.services.promoteService("web"));
  await bench.pass(60_000);
  expect(Object.keys(bench.versions())).toEqual([bench.view().version]);
  expect(bench.view().phase).toBe("running");
}

describe.each([
  ["one instance", { instances: 1 }, 1],
  ["four instances", { instances: 4 }, 4],
  ["no rollback", { instances: 2, rollback: false }, 2],
  ["an instance on each node", { everywhere: true }, 2],
])("while its canary waits, a service with %s", (_, shape, kept) => {
  it.each([false, true])(
    "replaces all its crashed old instances (new master: %s)",
    async (isNew) => {
      const { old, canary } = await tryOut(shape);
      if (isNew) await bench.cluster.changeMaster();
      await bench.crash(old, 2, 15_000);
      await expectWaitAndPromote({ [old]: kept, [canary]: 1 });
    },
  );

  it("keeps the good version through drains of one node after another", async () => {
    const { old, canary } = await tryOut(shape);
    for (const node of ["n1", "n2", "n3"]) {
      await bench.cluster.settled(bench.cluster.control.drain(node, 600_000));
      await bench.pass(30_000);
      expect(bench.cluster.agent(node).tasks.size).toBe(0);
      await bench.cluster.settled(bench.cluster.control.undrain(node));
      await bench.pass(30_000);
    }
    await expectWaitAndPromote({ [old]: kept, [canary]: 1 });
  });

  it("returns to the good version, not to an abandoned canary", async () => {
    const { old, canary } = await tryOut(shape, ["web:2", "web:3"]);
    await bench.crash(old, 1, 15_000);
    const { [old]: good = 0, [canary]: tried } = bench.versions();
    expect([good > 0, tried]).toEqual([true, 1]);
    expect(bench.view().canary).toMatchObject({ state: "waits" });
  });
});

it("the good version replaces the instances of a lost node", async () => {
  const { old, canary } = await tryOut({ instances: 3 });
  const [spared] = bench.cluster.nodesOf(tasksOf(canary).join());
  const lost = spared === "n2" ? "n3" : "n2";
  await bench.cluster.lose(lost);
  const living = tasksOf(old).filter((task) => !bench.cluster.nodesOf(task).includes(lost));
  expect(living).toHaveLength(3);
  await bench.cluster.find(lost);
  await expectWaitAndPromote({ [old]: 3, [canary]: 1 });
});

it("a canary that covers every node needs no promotion", async () => {
  await bench.deploy({ everywhere: true });
  await bench.pass(15_000);
  const all = { everywhere: true, update: { ...update, canary: 5 } };
  const { version } = await bench.deploy({ ...all, image: "web:2" });
  await bench.pass(600_000);
  expect(bench.versions()).toEqual({ [version]: 3 });
  expect(bench.view().canary).toBeUndefined();
});

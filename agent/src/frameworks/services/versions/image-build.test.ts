import { DeployBench } from "../../../../test/benches/deploy-bench";
import { taskLabels } from "../../../model/task/task-labels";

let bench: DeployBench;
let good: string;
const one = { instances: 1, exclusive: true };

beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
  tag("first");
  ({ version: good } = await bench.deploy(one));
});

function tag(id: string): void {
  for (const agent of bench.cluster.agents.values()) agent.tagged = id;
}

const images = () =>
  [...bench.cluster.agents.values()].flatMap(({ tasks }) =>
    [...tasks.values()].map(({ spec }) => spec.labels[taskLabels.imageId]),
  );

describe("a good version whose tag has moved", () => {
  beforeEach(async () => {
    await bench.pass(15_000);
    tag("second");
  });

  it("runs its image after a crash, and when it is scaled", async () => {
    await bench.crash(good, 1);
    expect(images()).toEqual(["first"]);
    await bench.deploy({ ...one, instances: 0 });
    await bench.deploy({ ...one, killGraceMs: 1 });
    expect(images()).toEqual(["first"]);
    expect(bench.view().version).toBe(good);
  });

  it("runs its image after it was brought back", async () => {
    const { version } = await bench.deploy({ ...one, revision: "2" });
    expect(images()).toEqual(["second"]);
    await bench.crash(version);
    expect(bench.view().version).toBe(good);
    expect(images()).toEqual(["first"]);
  });

  it("runs its image after the program has gone back to it", async () => {
    await bench.deploy({ ...one, revision: "2", rollback: false });
    await bench.deploy(one);
    expect(images()).toEqual(["first"]);
  });

  it("runs its image after a rollback by hand, when a later version is the last good one", async () => {
    await bench.deploy({ ...one, revision: "2" });
    await bench.pass(15_000);
    await bench.cluster.settled(bench.services.rollbackService("web", good));
    await bench.pass(1000);
    expect(images()).toEqual(["first"]);
  });

  it("runs its image under a new master that finds no instance and no store", async () => {
    const { cluster } = bench;
    cluster.copy = cluster.store.state;
    cluster.store.away = "No cluster leader";
    for (const { tasks } of cluster.agents.values()) tasks.clear();
    await cluster.changeMaster();
    await bench.pass(15_000);
    expect(images()).toEqual(["first"]);
  });

  it("takes the tag anew when it is restarted", async () => {
    await bench.cluster.settled(bench.services.restartService("web"));
    await bench.pass(1000);
    expect(images()).toEqual(["second"]);
  });

  it("shows nothing of that in its definition or its history", async () => {
    await bench.deploy({ ...one, revision: "2" });
    const [last] = await bench.cluster.settled(bench.services.serviceHistory("web"));
    expect(last?.changed).toEqual(["revision"]);
    await bench.pass(15_000);
    expect(bench.view().spec).not.toHaveProperty("imageBuild");
  });
});

describe("a version", () => {
  it("that is not good yet takes a corrected image under its tag", async () => {
    tag("second");
    await bench.crash(good, 1);
    expect(images()).toEqual(["second"]);
  });

  it("that is replaced right after its deploy comes back with its image", async () => {
    tag("second");
    const { version } = await bench.deploy({ ...one, revision: "2" });
    await bench.crash(version);
    expect(images()).toEqual(["first"]);
  });
});

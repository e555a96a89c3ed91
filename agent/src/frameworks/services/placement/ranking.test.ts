import { OfferWorld } from "../../../../test/benches/offer-world";
import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { serviceSpec } from "../../../../test/samples/specs";
import { ServicesScheduler } from "../scheduler";

/** Instances start and exit in a seeded order. Returns the images on each node afterwards. */
function afterUpdate(seed: string, nodeCount: number, instances: number): string[][] {
  const order = new SeededRandom(`order of ${seed}`);
  const scheduler = new ServicesScheduler(new SeededRandom(seed));
  const world = new OfferWorld(scheduler);
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  for (const node of nodes) world.addNode(node);
  const want = (image: string): void => {
    const web = serviceSpec("web", { instances, image, cpus: 0.1, memMiB: 16 });
    world.obey(scheduler.desired({ web }, true, world.at())).offer();
  };
  want("web:1");
  world.settle().pass(1000);
  want("web:2");
  for (let round = 0; round < 100; round++) {
    for (const [id, { dying, state }] of [...world.tasks]) {
      if (order.hex(1) < "8") continue;
      if (dying) world.end(id, "TASK_KILLED", "killed-by-framework");
      else if (state === "TASK_STAGING") world.become(id, "TASK_RUNNING", true);
    }
    world.pass(500).offer();
  }
  return nodes.map((node) => world.on(node).map(({ spec }) => spec.image));
}

it.each([
  { nodes: 2, instances: 2 },
  { nodes: 3, instances: 3 },
  { nodes: 5, instances: 3 },
  { nodes: 3, instances: 7 },
  { nodes: 10, instances: 30 },
])("an update leaves $instances instances spread evenly over $nodes nodes", (size) => {
  for (let seed = 0; seed < 20; seed++) {
    const images = afterUpdate(`seed ${seed}`, size.nodes, size.instances);
    expect(images.flat()).toEqual(Array(size.instances).fill("web:2"));
    const counts = images.map(({ length }) => length);
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
  }
});

import type { ServiceSpec } from "../../src/model/service";
import { SeededRandom } from "../fakes/seeded-random";
import { serviceSpec } from "../samples/specs";
import { someOf } from "../share";
import type { ClusterWorld } from "./cluster-world";
import { VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;
let world: ClusterWorld;
/** Each node on which an instance has started, and whether another one ran there then. */
let starts: { readonly node: string; readonly isBeside: boolean }[];

const db = serviceSpec("db", {
  container: { volumes: [{ source: "pg", target: "/data", readOnly: false }] },
});
const on = (node: string) => (world.machine(node).up ? world.machine(node).running() : []);
const nodes = () => world.names.flatMap((node) => on(node).map(() => node));
const images = () => world.names.flatMap(on).map(({ spec }) => spec.image);
const view = () => world.services().service("db");

async function deploy(spec: ServiceSpec, seed: number | string = 1, isShared = false) {
  cluster = new VolumeCluster(seed, 4);
  ({ world } = cluster);
  starts = [];
  await cluster.start();
  for (const node of world.names) {
    const { engine } = world.machine(node);
    if (isShared) engine.networkVolumes.add("pg");
    engine.afterChange = (entry) => {
      if (entry.startsWith("start ")) starts.push({ node, isBeside: on(node).length > 1 });
    };
  }
  await world.put(spec);
  await cluster.settled();
  await cluster.pass(15_000);
}

async function changeMaster(): Promise<void> {
  const master = world.master();
  if (master === undefined) return;
  world.killAgent(master);
  await cluster.pass(1000);
  world.startAgent(master);
}

const seeds = Array.from({ length: someOf(25) }, (_, seed) => seed);

it.each(seeds)("seed %i: instances keep their nodes, and never write together", async (seed) => {
  const random = new SeededRandom(seed);
  const instances = 1 + (seed % 2);
  await deploy({ ...db, instances }, seed);
  const homes = nodes();
  let image = db.image;
  for (let round = 2; round < 7; round++) {
    const home = homes[round % instances]!;
    const trouble = Math.floor(random.between(0, 4));
    if (trouble === 0) world.machine(home).engine.exit(on(home)[0]!.spec.id, { exitCode: 1 });
    else if (trouble === 1) world.powerOff(home);
    else if (trouble === 2) await world.put({ ...db, instances: 0, image });
    else await world.put({ ...db, instances, image: (image = `db:${round}`) });
    await cluster.pass(random.between(0, 1500));
    if (random.chance(0.6)) await changeMaster();
    await cluster.pass(trouble === 1 ? 200_000 : 30_000);
    if (trouble === 1) world.powerOn(home);
    await cluster.until("the master", () => view(), 60_000);
    if (trouble === 2) await world.put({ ...db, instances, image });
    await cluster.until("all instances", () => nodes().length === instances, 120_000);
    await cluster.settled();
    expect([nodes(), images()]).toEqual([homes, homes.map(() => image)]);
  }
  expect(starts.filter(({ node, isBeside }) => isBeside || !homes.includes(node))).toEqual([]);
});

it("an update of two instances leaves one running", async () => {
  await deploy({ ...db, instances: 2 });
  await world.put({ ...db, instances: 2, image: "db:2" });
  const counts = new Set<number>();
  await world.until(() => {
    counts.add(nodes().length);
    return images().join() === "db:2,db:2";
  }, 60_000);
  expect([...counts].sort()).toEqual([1, 2]);
});

it("after fewer instances, an update keeps the node of the one that stayed", async () => {
  await deploy({ ...db, instances: 3 });
  await world.put(db);
  await cluster.until("one instance", () => nodes().length === 1);
  const homes = nodes();
  await world.put({ ...db, image: "db:2" });
  await cluster.settled();
  expect([nodes(), images()]).toEqual([homes, ["db:2"]]);
});

it.each(["lost", "drained"])("a home that is %s is left as the message says", async (fault) => {
  await deploy(db);
  const [home = ""] = nodes();
  if (fault === "lost") world.powerOff(home);
  else await world.settled(world.masterControl().drain(home, 60_000));
  await cluster.pass(200_000);
  expect(nodes()).toEqual([]);
  expect(view().problem).toContain(`add Constraint.unlike("node", "${home}")`);
  await world.put({ ...db, constraints: [{ attribute: "node", operator: "UNLIKE", value: home }] });
  await cluster.until("another node", () => nodes().length === 1);
});

it("a home that has left the cluster is given up", async () => {
  await deploy(db);
  const [home = ""] = nodes();
  world.powerOff(home);
  await cluster.pass(200_000);
  await world.settled(world.masterControl().forget(home));
  await cluster.until("another node", () => nodes().length === 1);
  expect(nodes()).not.toContain(home);
});

it("with a volume on the network, the successor starts first, and on any node", async () => {
  await deploy(db, 1, true);
  await world.put({ ...db, image: "db:2" });
  await cluster.until("both versions", () => nodes().length === 2);
  await cluster.settled();
  const lost = nodes().at(-1)!;
  world.powerOff(lost);
  await cluster.until("another node", () => images().join() === "db:2", 300_000);
  expect(nodes()).not.toContain(lost);
});

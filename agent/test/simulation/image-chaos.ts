/** Images under all faults of the cluster's simulation, while people deploy, roll back and drain. */
import { jobSchema, toJobSpec } from "../../src/contract/index";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import type { SeededRandom } from "../fakes/seeded-random";
import { serviceSpec } from "../samples/specs";
import { applyFault, mend, planFaults } from "./chaos-faults";
import type { ChaosOutcome } from "./chaos-run";
import { ImageCluster } from "./image-cluster";

const faultsPerRound = 16;
/** Few, so that builds come back while their blobs are being swept. */
const words = ["a", "b", "c", "d", "e"];

type Wish = (cluster: ImageCluster, random: SeededRandom, node: string) => unknown;

function building(name: string, use?: (cluster: ImageCluster, image: string) => unknown): Wish {
  return async (cluster, random) => {
    const layers = ["base", random.pick(words), random.pick(words)];
    const image = await cluster.upload(name, layers, random.pick([0, 6]));
    return use?.(cluster, image);
  };
}

/** No cluster outlives the loss of all copies, so a fault harms a blob only while two others are whole. */
function mayHarm({ world, rules }: ImageCluster, node: string, digest: string): boolean {
  return world.names.filter((one) => one !== node && rules.disk(one).isWhole(digest)).length >= 2;
}

const wishes: readonly Wish[] = [
  building("web", ({ world }, image) =>
    world.services().putService(serviceSpec("web", { image, instances: 2 })),
  ),
  building("job", ({ world }, image) =>
    world
      .masterControl()
      .commandsOf(jobsFramework)
      .putJob(toJobSpec(jobSchema.parse({ name: "job", image }), () => "digest")),
  ),
  building("plain"),
  building("plain"),
  ({ images }, random) => images.deleteImage(random.pick(["web", "job", "plain"])),
  ({ world }) => world.services().rollbackService("web"),
  ({ world }) => world.services().deleteService("web"),
  (cluster) => cluster.age(),
  (cluster) => cluster.age(),
  (cluster, random, node) => cluster.pull(node, random.pick(cluster.rules.kept())),
  ({ rules }, random, node) => (rules.disk(node).isFull = random.chance(0.6)),
  (cluster, random, node) => {
    const disk = cluster.rules.disk(node);
    const digest = random.pick([...disk.files.keys()]);
    if (mayHarm(cluster, node, digest)) disk.rot(digest, random.pick(["flipped", "cut"] as const));
  },
  (cluster, _random, node) => {
    const disk = cluster.rules.disk(node);
    if ([...disk.files.keys()].every((digest) => mayHarm(cluster, node, digest))) disk.wipe();
  },
  ({ world }, _random, node) => world.masterControl().drain(node, 3000),
];

export async function runImageChaos(
  seed: number | string,
  rounds = 3,
): Promise<Omit<ChaosOutcome, "story"> & { faults: number }> {
  const cluster = new ImageCluster(seed, 5);
  const { world } = cluster;
  let broken: string | undefined;
  try {
    await cluster.start();
    await cluster.put("plain", ["base", "a"]);
    cluster.repeated = 0.2;
    for (let round = 0; round < rounds; round++) {
      await troubles(cluster, `${seed}/${round}`);
      await recovery(cluster);
    }
    cluster.repeated = 0;
    await cluster.tidied(1_500_000);
    await cluster.copied();
  } catch (error) {
    broken = `${String(error)}\n${world.invariants.story()}\nreplay: npm run simulate -- --images --seed ${seed}`;
  }
  return {
    broken,
    simulatedMs: world.clock.nowMs(),
    faults: rounds * faultsPerRound,
    hash: world.invariants.hash(),
  };
}

async function troubles(cluster: ImageCluster, seed: string): Promise<void> {
  const { world } = cluster;
  const random = world.random.fork(seed);
  for (const fault of planFaults(seed, faultsPerRound, world.names)) {
    const wish = async (): Promise<unknown> =>
      await random.pick(wishes)(cluster, random, random.pick(world.names));
    for (let count = 0; count < 2; count++)
      wish().catch((error: unknown) => world.invariants.note(`refused: ${String(error)}`));
    await cluster.pass(random.between(0, 4000));
    if (fault.kind !== "service changed") applyFault(world, fault);
    // Some faults outlast the master's patience and the protection of blobs.
    await cluster.pass(fault.thenMs * (random.chance(0.2) ? random.pick([20, 300]) : 1));
    if (random.chance(0.4)) mend(world);
  }
}

async function recovery(cluster: ImageCluster): Promise<void> {
  const { world, rules } = cluster;
  mend(world);
  for (const node of world.names) rules.disk(node).isFull = false;
  await cluster.until("the end of all drains", () => {
    const drained = Object.values(world.store.state.nodes).filter(({ draining }) => draining);
    const control = world.masterControl();
    for (const { name } of drained) control.undrain(name).catch(() => undefined);
    return drained.length === 0;
  });
  // A reader finds the damage here, because the daily check would take too long.
  for (const node of world.names)
    for (const digest of [...rules.disk(node).harmed])
      await cluster.settled(cluster.read(node, digest).catch(() => undefined));
  await cluster.copied(900_000);
}

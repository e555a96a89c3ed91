/**
 * Outages of all nodes. Any majority of the voters boots, and the rest returns after `replaceAfter`,
 * intact or with an empty disk. A volume on a shared storage must serve without the late nodes, and all
 * copies must return with no command.
 */
import type { SeededRandom } from "../fakes/seeded-random";
import type { ChaosOutcome } from "./chaos-run";
import { mounting, VolumeCluster } from "./volume-cluster";

const rounds = 3;
const replaceAfterMs = 15_000;

/** No node has room for a second copy of `blocks`. */
const sets = [
  { name: "blocks", members: 3, sizeMiB: 6000 },
  { name: "journal", members: 3, sizeMiB: 100 },
  { name: "pair", members: 2, sizeMiB: 100 },
];

export async function runVolumeOutages(
  seed: number | string,
): Promise<Omit<ChaosOutcome, "story"> & { faults: number }> {
  const nodes = 3 + (Number(seed) % 3 || 0);
  const cluster = new VolumeCluster(`outages ${seed}`, nodes);
  const { world } = cluster;
  let broken: string | undefined;
  try {
    await cluster.start();
    for (const { name, ...more } of sets) {
      await cluster.declare(name, { ...more, replaceAfterMs });
      await world.put(mounting(name, [name], { instances: more.members }));
    }
    await cluster.declare("site", { storage: "store" });
    await world.put(mounting("site", ["site"]));
    await cluster.settled();
    cluster.repeated = 0.1;
    for (let round = 0; round < rounds; round++)
      await outage(cluster, world.random.fork(`outage ${round}`));
  } catch (error) {
    broken = `${String(error)}\n${world.invariants.story()}\nreplay: npm run simulate -- --volumes --seed ${seed}`;
  }
  return {
    broken,
    simulatedMs: world.clock.nowMs(),
    faults: rounds,
    hash: world.invariants.hash(),
  };
}

async function outage(cluster: VolumeCluster, random: SeededRandom): Promise<void> {
  const { world } = cluster;
  await stopAll(cluster, random);
  const lateVoter = random.pick(world.voters);
  const isLate = (name: string): boolean =>
    world.voters.includes(name) ? name === lateVoter : random.chance(0.4);
  const late = world.names.filter(isLate);
  for (const name of shuffled(world.names, random).filter((one) => !late.includes(one))) {
    world.powerOn(name);
    await cluster.pass(random.between(0, 5000));
  }
  await cluster.until("the volumes", () => cluster.volumes.volumes());
  const hasWriter = (): boolean =>
    cluster.rules.uses().some(({ task }) => task.startsWith("site."));
  await cluster.until("the volume on the shared storage", hasWriter, 120_000);
  // Some hosts return just while another node takes their member.
  await cluster.pass(replaceAfterMs + random.between(0, random.pick([3000, 30_000])));
  // With two empty hosts a set may lack its majority, and then it waits for a person.
  const empty = random.chance(0.5) ? random.pick(late) : undefined;
  for (const name of shuffled(late, random)) {
    world.invariants.note(`${name} returns ${name === empty ? "empty" : "intact"}`);
    if (name === empty) cluster.reinstall(name);
    else world.powerOn(name);
    await cluster.pass(random.between(0, 5000));
  }
  await cluster.settled();
  const all = sets.reduce((sum, { members }) => sum + members, 1);
  await cluster.until("all copies", () => cluster.rules.uses().length === all);
}

/** A power cut, or a shutdown in turn, for which each node is drained until its restart. */
async function stopAll(cluster: VolumeCluster, random: SeededRandom): Promise<void> {
  const { world } = cluster;
  const isOrderly = random.chance(0.5);
  world.invariants.note(isOrderly ? "all shut down" : "all lose power");
  for (const name of shuffled(world.names, random)) {
    if (isOrderly) {
      const drain = async () => world.masterControl().drain(name, 1000, "restart");
      drain().catch((error: unknown) => world.invariants.note(`refused: ${String(error)}`));
      await cluster.pass(random.between(500, 4000));
      world.killAgent(name, "SIGTERM");
    }
    world.powerOff(name);
  }
  await cluster.pass(random.between(1000, 60_000));
}

function shuffled(names: readonly string[], random: SeededRandom): string[] {
  return names
    .map((name) => ({ name, rank: random.next() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ name }) => name);
}

/** Volumes under all faults of the cluster's simulation, while people move, restore, drill, update, drain and forget. */
import type { VolumeAction } from "../../src/contract/index";
import { applyFault, type Fault, mend, planFaults } from "./chaos-faults";
import type { ChaosOutcome } from "./chaos-run";
import { mounting, VolumeCluster } from "./volume-cluster";

const rounds = 4;
const faultsPerRound = 12;
const checking = { COVEY_CHECK_COPY: '["true"]' };

/**
 * One has two volumes, one has members, and two have volumes on a shared storage. Two jobs take turns
 * with a further volume.
 */
const services = [
  mounting("db", ["data", "log"], { env: checking }),
  mounting("trio", ["trio"], { instances: 3, env: checking }),
  mounting("site", ["site"]),
  mounting("web", ["uploads"], { instances: 2 }),
];
const backup = { repository: "/backups", password: "p", memMiB: 64 };
const storage = "store";

/** The simulated engine lets every command succeed. */
const agreeing = { command: ["true"], timeoutMs: 1000 };
const asking = { mayStop: agreeing, beforeStop: agreeing };

type Wish = (cluster: VolumeCluster, fault: Fault) => Promise<unknown>;

/** A volume whose node is away may give up its data at once, so only others are restored. */
function restoring(name: string, action: VolumeAction): Wish {
  return async (cluster) => {
    if (cluster.member(name).state !== "claimed") return;
    await cluster.volumes.actOnVolume(name, action);
  };
}

/** A person powers the volume's node off, and forgets it. */
function givingUp(name: string): Wish {
  return async (cluster) => {
    const { world } = cluster;
    const { node = "", standby } = cluster.member(name);
    if (!standby?.copy) return;
    world.powerOff(node);
    cluster.rules.forgotten.add(node);
    await world.masterControl().forget(node);
  };
}

const wishes: readonly Wish[] = [
  ({ volumes }, { node }) => volumes.actOnVolume("data", { action: "move", to: node }),
  ({ volumes }, { node }) => volumes.actOnVolume("spool", { action: "move", to: node }),
  ({ volumes }, { side }) =>
    volumes.actOnVolume("trio", { action: "move", member: side.length % 3 }),
  ({ volumes }) => volumes.actOnVolume("log", { action: "snapshot" }),
  ({ volumes }) => volumes.actOnVolume("site", { action: "snapshot" }),
  // The volume goes onto the storage, or back to a node.
  async ({ volumes }) => {
    const { spec } = volumes.volume("spool");
    await volumes.putVolume({ ...spec, storage: spec.storage ? undefined : storage }, []);
    return volumes.actOnVolume("spool", { action: "move" });
  },
  ({ world }, { node }) =>
    Promise.resolve(world.machine(node)).then(({ volumes }) => volumes.clients.clear()),
  ({ rules }) => Promise.resolve((rules.storage.isDown = !rules.storage.isDown)),
  ...["data", "trio", "site"].flatMap((name) => [
    restoring(name, { action: "restore-backup", id: "latest" }),
    restoring(name, { action: "drill" }),
  ]),
  ...["data", "trio"].map((name) =>
    restoring(name, { action: "restore-time", time: "2027-01-05T14:03:00Z" }),
  ),
  ...["backup-data", "backup-site", "fill", "empty"].map(
    (job): Wish =>
      ({ jobs }) =>
        jobs.startRun(job, { args: [], env: {} }),
  ),
  ...services.map(
    (spec): Wish =>
      ({ world }, { node, side }) =>
        world.services().putService({ ...spec, image: node, ...(side.length % 2 === 1 && asking) }),
  ),
  ({ world }, { node }) => world.masterControl().drain(node, 3000),
  ({ volumes }) => volumes.actOnVolume("log", { action: "move" }),
  ...["data", "spool"].map(givingUp),
];

export async function runVolumeChaos(
  seed: number | string,
): Promise<Omit<ChaosOutcome, "story"> & { faults: number }> {
  const cluster = new VolumeCluster(seed);
  const { world } = cluster;
  let broken: string | undefined;
  try {
    await deploy(await cluster.start());
    cluster.repeated = 0.1;
    for (let round = 0; round < rounds; round++) await troubles(cluster, `${seed}/${round}`);
  } catch (error) {
    broken = `${String(error)}\n${world.invariants.story()}\nreplay: npm run simulate -- --volumes --seed ${seed}`;
  }
  return {
    broken,
    simulatedMs: world.clock.nowMs(),
    faults: rounds * faultsPerRound,
    hash: world.invariants.hash(),
  };
}

async function deploy(cluster: VolumeCluster): Promise<void> {
  cluster.rules.backups.set("trio", 5000);
  await cluster.declare("data", { backup: { ...backup, drill: { command: ["true"] } } });
  await cluster.declare("log");
  await cluster.declare("spool");
  await cluster.declare("site", { storage, backup });
  await cluster.declare("uploads", { storage, access: "shared" });
  await cluster.declare("trio", { members: 3, replaceAfterMs: 10_000, backup });
  for (const name of ["fill", "empty"])
    await cluster.putJob({
      name,
      image: "job:1",
      volumes: [{ volume: "spool", target: "/spool" }],
    });
  for (const spec of services) await cluster.world.put({ ...spec, ...asking });
}

async function troubles(cluster: VolumeCluster, seed: string): Promise<void> {
  const { world } = cluster;
  const random = world.random.fork(seed);
  for (const fault of planFaults(seed, faultsPerRound, world.names)) {
    const wish = async (): Promise<unknown> =>
      random.pick(wishes)(cluster, { ...fault, node: random.pick(world.names) });
    wish().catch((error: unknown) => world.invariants.note(`refused: ${String(error)}`));
    await cluster.pass(random.between(0, 5000));
    if (fault.kind !== "service changed") applyFault(world, fault);
    // Some faults outlast every timeout and back-off.
    await cluster.pass(fault.thenMs * (random.chance(0.2) ? random.pick([20, 300]) : 1));
    if (random.chance(0.3)) mend(world);
  }
  mend(world);
  cluster.rules.storage.isDown = false;
  await cluster.until("the end of all drains", () => {
    const drained = world
      .masterControl()
      .nodes()
      .filter(({ draining }) => draining);
    for (const { name } of drained)
      world
        .masterControl()
        .undrain(name)
        .catch(() => undefined);
    return (
      drained.length === 0 &&
      Object.values(world.store.state.nodes).every(({ draining }) => !draining)
    );
  });
  await cluster.settled(400_000);
}

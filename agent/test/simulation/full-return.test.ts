import { shutdown } from "../../src/cli/power/shutdown";
import type { ServiceSpec } from "../../src/model/service";
import { serviceSpec } from "../samples/specs";
import { replicated } from "./replicated-system";
import { seeds } from "./seeds";
import { siteOf } from "./simulated-site";
import { VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

const tied = (more: Partial<ServiceSpec>) => serviceSpec("tied", { instances: 3, ...more });

describe.each<[string, ServiceSpec]>([
  ["its volumes", replicated(3)],
  ["`everywhere`", tied({ instances: 1, everywhere: true })],
  ["a constraint", tied({ constraints: [{ attribute: "node", operator: "UNIQUE" }] })],
  [
    "a port",
    tied({ ports: [{ name: "web", containerPort: 80, hostPort: 8080, protocol: "tcp" }] }),
  ],
])("on full nodes, a service that needs each node because of %s", (_, spec) => {
  async function filled(seed: number): Promise<VolumeCluster> {
    const cluster = await new VolumeCluster(`full ${seed}`, 3).start();
    await cluster.declare("data", { members: 3 });
    await cluster.world.put({ ...spec, memMiB: 400 });
    await cluster.settled();
    await cluster.world.put(serviceSpec("app", { instances: 6, memMiB: 300 }));
    await cluster.settled();
    return cluster;
  }

  async function expectReturn(cluster: VolumeCluster): Promise<void> {
    const { world } = cluster;
    const running = () =>
      world.names
        .filter((name) => world.machine(name).up)
        .flatMap((name) => world.machine(name).running())
        .map((one) => one.spec.id);
    const late = world.random.pick(world.names);
    for (const name of world.names) if (name !== late) world.powerOn(name);
    await cluster.until("the first nodes to be full", () => running().length === 6);
    expect(running().filter((id) => id.startsWith(`${spec.name}.`))).toHaveLength(2);
    world.powerOn(late);
    await cluster.until("all instances", () => running().length === 9);
  }

  it.each(seeds(3))("finds its room after `covey shutdown`, seed %i", async (seed) => {
    const cluster = await filled(seed);
    await shutdown(siteOf(cluster, []));
    await expectReturn(cluster);
  });

  it.each(seeds(3))("finds its room after a power cut, seed %i", async (seed) => {
    const cluster = await filled(seed);
    for (const name of cluster.world.names) cluster.world.powerOff(name);
    await expectReturn(cluster);
  });
});

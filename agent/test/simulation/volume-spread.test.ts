import { mounting, VolumeCluster } from "./volume-cluster";

const names = ["a", "b", "c", "d", "e", "f"];
const small = { cpus: 0.1, memMiB: 16 };

const ways: Record<string, (cluster: VolumeCluster) => Promise<unknown>> = {
  async "one after the other"(cluster) {
    for (const name of names) {
      await cluster.world.put(mounting(name, [name], small));
      await cluster.settled();
    }
  },
  "at once": ({ world }) => {
    const all = names.map((name) => world.services().putService(mounting(name, [name], small)));
    return world.settled(Promise.all(all));
  },
  async "by jobs"(cluster) {
    for (const name of names) {
      const volumes = [{ volume: name, target: "/data" }];
      await cluster.putJob({ name, image: "fill:1", volumes, ...small });
      await cluster.world.settled(cluster.jobs.startRun(name, { args: [], env: {} }));
    }
  },
};

it.each(Object.entries(ways))("new volumes spread evenly when they are used %s", async (_, use) => {
  const cluster = await new VolumeCluster("spread", 3).start();
  for (const name of names) await cluster.declare(name);
  await use(cluster);
  const nodes = () => names.map((name) => cluster.member(name).node);
  await cluster.until("all volumes", () => nodes().every(Boolean));
  expect(nodes().sort()).toEqual(cluster.world.names.flatMap((node) => [node, node]));
});

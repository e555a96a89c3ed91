import type { ServiceSpec } from "../../src/model/service";
import { serviceSpec } from "../samples/specs";
import type { ClusterWorld } from "./cluster-world";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;
let world: ClusterWorld;
/** How many questions a node answers with the progress of its pull. */
let slowPulls: number;

const running = () =>
  world.names
    .filter((node) => world.machine(node).up)
    .flatMap((node) =>
      world
        .machine(node)
        .running()
        .map(({ spec: { id, image } }) => ({ node, id, image })),
    );
const view = () => world.services().service("web");

function declare(image: string): void {
  for (const node of world.names) world.machine(node).engine.imageFolders.set(image, ["/files"]);
}

async function deploy(spec: ServiceSpec): Promise<void> {
  slowPulls = 0;
  cluster = new VolumeCluster("image folders", 3);
  ({ world } = cluster);
  const { equip } = world;
  world.equip = (name, life, clock) => ({
    ...equip?.(name, life, clock),
    askFolders: async (node, { image }) => {
      if (slowPulls-- <= 0)
        return { folders: world.machine(node).engine.imageFolders.get(image) ?? [] };
      await new Promise<void>((resolve) => clock.after(5000, resolve));
      return { pulling: `${slowPulls} layers are left` };
    },
  });
  await cluster.start();
  if (spec.volumes) await cluster.declare("data", { members: spec.instances });
  await world.put(spec);
  await cluster.settled();
  await cluster.pass(15_000);
  declare("web:2");
}

const plain = serviceSpec("web", { instances: 2 });
const ports = [{ name: "http", containerPort: 80, hostPort: 31_005, protocol: "tcp" } as const];
const volumes = [{ source: "pg", target: "/pg", readOnly: false }];
const exclusive = serviceSpec("web", { exclusive: true });

it.each<[string, ServiceSpec]>([
  ["room to spare", plain],
  ["full nodes", serviceSpec("web", { instances: 3, ports })],
  ["an instance on each node", serviceSpec("web", { everywhere: true, ports })],
  ["an exclusive instance", exclusive],
  ["volumes", mounting("web", ["data"], { instances: 2 })],
  ["a Docker volume", serviceSpec("web", { container: { volumes } })],
])("with %s, an image with a loose folder stops nothing until it is scratch", async (_, spec) => {
  await deploy(spec);
  const before = running();
  await world.put({ ...spec, image: "web:2" });
  await cluster.until("the rollback", () => view().rolledBack !== undefined, 30_000);
  expect(view().rolledBack?.why).toMatch(/VOLUME \/files.*addVolume.*scratch: \["\/files"\]/);
  await cluster.settled();
  expect(running()).toEqual(before);

  await world.put({ ...spec, image: "web:2", scratch: ["/files"] });
  await cluster.settled();
  expect(running().map(({ image }) => image)).toEqual(before.map(() => "web:2"));
});

it("a version that only drops the mount of the same image is refused", async () => {
  await deploy(mounting("web", ["data"], { volumes: [{ volume: "data", target: "/files" }] }));
  declare("web:1");
  const before = running();
  await world.put(serviceSpec("web"));
  await cluster.until("the rollback", () => view().rolledBack !== undefined, 30_000);
  await cluster.settled();
  expect(running()).toEqual(before);
});

it("without a rollback the old instance stays, and the service says why", async () => {
  await deploy({ ...exclusive, rollback: false });
  const before = running();
  await world.put({ ...exclusive, rollback: false, image: "web:2" });
  await cluster.pass(400_000);
  expect(running()).toEqual(before);
  expect(view()).toMatchObject({
    phase: "unplaceable",
    problem: expect.stringMatching(/VOLUME/) as string,
  });
});

it("the old instance serves during a long pull, which is no reason for a rollback", async () => {
  await deploy(exclusive);
  const before = running();
  slowPulls = 100;
  await world.put({ ...exclusive, image: "web:3" });
  await cluster.pass(480_000);
  expect(running()).toEqual(before);
  await cluster.settled();
  expect(running()).toMatchObject([{ image: "web:3" }]);
});

it("a version that has run is replaced on another node, also by a new master", async () => {
  await deploy({ ...plain, instances: 1 });
  declare("web:1");
  const [old] = running();
  world.killAgent(world.master() ?? "");
  for (const node of world.names) if (!world.node(node)) world.startAgent(node);
  world.powerOff(old!.node);
  await cluster.until("another instance", () => running().length === 1, 300_000);
  expect(running()[0]?.node).not.toBe(old!.node);
});

it("an app of Marathon and a job are not refused", async () => {
  await deploy(plain);
  const marathon = { posted: "{}", createdMs: 0, configuredMs: 0, changedMs: 0 };
  await world.put({ ...plain, image: "web:2", marathon });
  await cluster.settled();
  await cluster.putJob({ name: "dump", image: "web:2", schedule: "* * * * *" });
  await cluster.until("the job", () => running().length === 3, 120_000);
  expect(running().map(({ image }) => image)).toEqual(["web:2", "web:2", "web:2"]);
});

import { volumeProblems } from "../../src/frameworks/volumes/problems";
import { serviceSpec } from "../samples/specs";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

let cluster: VolumeCluster;

async function addStorage(name: string, labels: Record<string, string> = {}): Promise<void> {
  const containerLabels = { "storage.needs": `${name}-disks`, ...labels };
  await cluster.world.put(serviceSpec(`${name}-disks`, { instances: 1 }));
  await cluster.world.put(serviceSpec(name, { instances: 1, containerLabels }));
}

async function addSite(storage: string): Promise<void> {
  await cluster.declare("site", { storage });
  await cluster.world.put(mounting("site", ["site"]));
  await cluster.settled();
}

const remove = (name: string) =>
  cluster.world.settled(cluster.world.services().deleteService(name));
const retire = (name: string) =>
  cluster.world.settled(cluster.world.services().retireService(name));
const undeclare = () => cluster.world.settled(cluster.volumes.deleteVolume("site"));
const causes = () => volumeProblems(cluster.volumes.volume("site")).map(({ cause }) => cause);

async function expectRefusals(): Promise<void> {
  for (const way of [remove, retire])
    for (const name of ["store", "store-disks"])
      await expect(way(name)).rejects.toThrow("holds the data of volume 'site'");
}

async function removeAll(): Promise<void> {
  await remove("site");
  await undeclare();
  await cluster.until("the volume to close", () => cluster.member("site").state === "kept");
  for (const name of ["store", "store-disks"]) await retire(name);
}

beforeEach(async () => {
  cluster = await new VolumeCluster("storage removal", 3).start();
  await addStorage("store");
  await addSite("store");
});

it("keeps a storage and what it needs until the data has moved off", async () => {
  await expectRefusals();
  await cluster.declare("site");
  await expectRefusals();
  await cluster.act("site", { action: "move" });
  await cluster.settled();
  for (const name of ["store", "store-disks"]) await remove(name);
  expect(causes()).toEqual([]);
});

it("keeps it for a task whose volume is not declared any more", async () => {
  await undeclare();
  await expectRefusals();
  await remove("site");
  await cluster.pass(30_000);
  await remove("store");
});

it("reports a declared volume whose storage is gone, until that is back", async () => {
  await removeAll();
  expect(causes()).toEqual([]);
  await cluster.declare("site");
  expect(causes()).toEqual(["storage-gone"]);
  await addStorage("store");
  expect(causes()).toEqual([]);
});

it("mounts kept data through the storage's new name, also without the label later", async () => {
  const data = [...cluster.rules.storage.volumes.keys()];
  await removeAll();
  await addStorage("pool", { "storage.renamed-from": "store" });
  await cluster.pass(5000);
  await addStorage("pool");
  await addSite("pool");
  expect([cluster.member("site").storage, causes()]).toEqual(["pool", []]);
  expect([...cluster.rules.storage.volumes.keys()]).toEqual(data);
  const records = cluster.world.names.flatMap((node) => [
    ...cluster.world.machine(node).volumes.records.values(),
  ]);
  expect(records.map(({ storage }) => storage)).toEqual(["pool"]);
});

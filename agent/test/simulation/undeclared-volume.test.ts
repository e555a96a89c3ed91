import { workFaults } from "../../src/cli/power/decide";
import { volumeProblems } from "../../src/frameworks/volumes/problems";
import { mounting, VolumeCluster } from "./volume-cluster";

jest.setTimeout(120_000);

it("lost data that nobody declares is a warning, which blocks no reboot and ends with its advice", async () => {
  const cluster = await new VolumeCluster("undeclared", 4).start();
  const { world } = cluster;
  const constraints = [{ attribute: "node", operator: "LIKE", value: "n4" }] as const;
  await cluster.declare("data", { onDestroy: "keep", deleteAfterMs: 3_600_000 });
  await world.put(mounting("db", ["data"], { constraints }));
  await cluster.settled();
  await world.settled(world.services().deleteService("db"));
  await world.settled(cluster.volumes.deleteVolume("data"));
  await cluster.pass(20_000);
  world.powerOff("n4");
  await cluster.pass(60_000);

  const problems = () => cluster.volumes.volumes().flatMap(volumeProblems);
  expect(problems()).toMatchObject([
    { severity: "warning", message: expect.stringContaining("'covey volumes rm data'") as string },
  ]);
  expect(workFaults({ services: [], volumes: cluster.volumes.volumes() }, [])).toEqual([]);
  await world.settled(cluster.volumes.actOnVolume("data", { action: "delete-data" }));
  expect(problems()).toEqual([]);
});

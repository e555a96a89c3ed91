/** A task that needs a volume can run on one node only, so only that node's reason counts. */
import { jobProblems } from "../../src/frameworks/jobs/problems";
import { mounting, VolumeCluster } from "./volume-cluster";

let cluster: VolumeCluster;
let world: VolumeCluster["world"];
let home: string;

beforeEach(async () => {
  cluster = await new VolumeCluster("why", 4).start();
  ({ world } = cluster);
  await cluster.declare("data", { standby: false, access: "shared" });
  await world.put(mounting("db", ["data"]));
  await cluster.settled();
  home = cluster.member("data").node ?? "";
});

const service = () => world.services().services()[0];

it.each(["undrain", "move"])(
  "names the drained node of a service's volume and not a lost one, and '%s' ends the wait",
  async (wayOut) => {
    world.powerOff(world.names.find((one) => one !== home && one !== world.master()) ?? "");
    await cluster.pass(60_000);
    await world.settled(world.masterControl().drain(home, 5000));
    await cluster.until("no place", () => service()?.phase === "unplaceable");
    await cluster.pass(20_000);
    expect(service()?.brief).toMatch(`volume 'data' is on node ${home}, which `);
    expect(service()?.brief).toMatch(/drained/);
    const { summary, refusals } = world.services().why("db");
    expect(refusals[0]).toMatchObject({ node: home, rule: "draining" });
    expect(summary).toMatch(new RegExp(`'covey undrain ${home}'.*'covey volumes move data'`));

    if (wayOut === "move") await cluster.act("data", { action: "move" });
    else await world.settled(world.masterControl().undrain(home));
    await cluster.until("the service", () => service()?.phase === "running");
  },
);

it("names the resource that the volume's node lacks for a job, at any moment", async () => {
  const volumes = [{ volume: "data", target: "/data" }];
  await cluster.putJob({ name: "report", image: "report:1", cpus: 100, volumes });
  await world.settled(cluster.jobs.startRun("report", { args: [], env: {} }));
  const cause = `volume 'data' is on node ${home}, which lacks processors (needs 100 cpus`;
  await cluster.pass(6000);
  // A node that returns is offered alone, so the offers of the nodes fall out of step.
  for (const node of world.names.filter((one) => one !== home)) {
    await world.settled(world.masterControl().drain(node, 5000));
    await cluster.pass(6300);
    await world.settled(world.masterControl().undrain(node));
    for (let look = 0; look < 10; look++) {
      await cluster.pass(400);
      const { summary, refusals } = cluster.jobs.whyJob("report");
      expect([refusals[0]?.node, refusals[0]?.lacks]).toEqual([home, "cpus"]);
      expect(summary).toContain(cause);
      expect(jobProblems(cluster.jobs.job("report"))[0]?.brief).toContain(cause);
    }
  }
});

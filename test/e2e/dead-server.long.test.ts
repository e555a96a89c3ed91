/** The recipe "A dead server" of docs/operations/disaster-recovery.md, for a voter with a member and a lone volume. */
import { type Cluster, Constraint, Size } from "@covey/constructs";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(600_000);

const place = new LabCluster();
let restic: string;

const program = (loneOn: string) => (cluster: Cluster) => {
  const size = Size.mebibytes(32);
  const app = { image: place.image(demoImage), command: ["httpd", "-f", "-p", "80"] };
  const lone = cluster.addVolume("lone", {
    size,
    backup: place.repository(restic, "h2"),
    constraints: [Constraint.like("node", loneOn)],
  });
  cluster.addService("lone", { ...app, volumes: [lone.at("/data")] });
  const three = cluster.addVolume("three", { size, members: 3 });
  cluster.addService("three", { ...app, instances: 3, volumes: [three.at("/data")] });
};

/** Each member's node and task, once all of them run on a living node. */
function members(name: string, dead?: string) {
  return waitFor({ what: `the tasks of ${name}`, deadlineMs: 180_000, everyMs: 1000 }, async () => {
    const view = await place.covey.json("volumes why", name);
    const all = view.members.map(({ state, node, tasks }) => ({
      state,
      node,
      task: tasks[0] ?? "",
    }));
    return all.every((one) => one.state === "claimed" && one.node !== dead) ? all : undefined;
  });
}

async function inLone(script: string, dead?: string): Promise<string> {
  const [one] = await members("lone", dead);
  return waitFor({ what: "the task to run", deadlineMs: 60_000, everyMs: 1000 }, () =>
    place.covey("exec", one?.task ?? "", "sh", "-c", script),
  );
}

beforeAll(async () => {
  restic = await ensureResticImage(() => undefined);
  await place.up(4, [restic]);
  expectDone(await place.deploy(program("h1"), ["h4"]));
  expectDone(await place.deploy(program("h[12]"), ["h4"]));
  await inLone("echo saved > /data/note");
  await place.covey("run", "backup-lone");
});
afterAll(() => place.down());

it("brings the data and the third voter back, and restarts no other member", async () => {
  const survivors = (await members("three")).filter((one) => one.node !== "h1");
  await place.lab.host("h1").kill();
  await waitFor({ what: "h1 to be forgotten", deadlineMs: 60_000, everyMs: 1000 }, () =>
    place.covey("forget", "h1"),
  );
  await place.covey("volumes", "restore", "lone", "--backup", "latest");
  const deployed = await place.deploy(program("h[12]"), ["h1"]);
  expectDone(deployed);
  expect(deployed.text).toMatch(/1 added, \d+ changed, 1 destroyed/);
  expect(await inLone("cat /data/note", "h1")).toContain("saved");
  expect(await members("three", "h1")).toEqual(expect.arrayContaining(survivors));
  expect(await place.covey("status")).toMatch(/VOTERS +3 of 3 alive/);
  expectDone(await place.project.plan());
});

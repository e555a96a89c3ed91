/** A volume gets other data on three hosts: by a restore, by a rename, and from a node that was away. */
import { type Cluster, Constraint, type DataVolumeProps, Duration, Size } from "@covey/constructs";
import type { VolumeView } from "../../agent/src/contract/index";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(400_000);

const place = new LabCluster({ voters: 1 });
const size = Size.mebibytes(32);
let replicated: DataVolumeProps;

function app(cluster: Cluster, name: string, volume: string, props: DataVolumeProps): void {
  cluster.addService(name, {
    image: place.image(demoImage),
    command: ["httpd", "-f", "-p", "80"],
    instances: props.members ?? 1,
    killGraceMs: 1000,
    volumes: [cluster.addVolume(volume, props).at("/data")],
  });
}

const far = (cluster: Cluster, nodes: string) =>
  app(cluster, "far", "far", { size, constraints: [Constraint.like("node", nodes)] });

const program = (volume: string, renamedFrom?: string) => (cluster: Cluster) => {
  app(cluster, "db", volume, { ...replicated, ...(renamedFrom && { renamedFrom }) });
  far(cluster, "h3");
};

function view(name: string): Promise<VolumeView> {
  return place.covey.json("volumes why", name);
}

const holders = async (name: string) => (await view(name)).members.flatMap(({ tasks }) => tasks);

/** Runs the script in the task of each member, once all of them run. */
function inEach(name: string, script: string): Promise<string[]> {
  return waitFor({ what: `the tasks of ${name}`, deadlineMs: 120_000, everyMs: 1000 }, async () => {
    const { members } = await view(name);
    const tasks = members.flatMap((one) => (one.state === "claimed" ? one.tasks : []));
    if (tasks.length !== members.length) return undefined;
    const said: string[] = [];
    for (const task of tasks) said.push(await place.covey("exec", task, "sh", "-c", script));
    return said.map((text) => text.trim());
  });
}

const notes = (name: string) => inEach(name, "cat /data/note 2>/dev/null || echo empty");

beforeAll(async () => {
  const restic = await ensureResticImage(() => undefined);
  await place.up(3, [restic]);
  const backup = place.repository(restic);
  replicated = { size, members: 3, backup, onDestroy: "delete", deleteAfter: Duration.seconds(10) };
  expectDone(await place.deploy(program("data")));
  await inEach("far", "echo mine > /data/note");
  await inEach("data", "echo saved > /data/note");
  await place.covey("run", "backup-data");
  await inEach("data", "echo later $COVEY_MEMBER > /data/note");
});
afterAll(() => place.down());

const later = ["later 0", "later 1", "later 2"];

it("ends a restore of a backup that does not exist with an error, and no task with it", async () => {
  const before = await holders("data");
  await expect(place.covey("volumes", "restore", "data", "--backup", "deadbeef")).rejects.toThrow(
    "its restore failed",
  );
  expect(await holders("data")).toEqual(before);
});

it("restores one member, starts the others empty, and undoes that", async () => {
  await place.covey("volumes", "restore", "data", "--backup", "latest");
  expect(await notes("data")).toEqual(["saved", "empty", "empty"]);
  const ids = new Set(await inEach("data", "echo $COVEY_RESTORE_ID"));
  expect([...ids]).toEqual([expect.stringMatching(/^[0-9a-f]{16}$/)]);
  const { id = "" } = (await view("data")).members[2]?.oldCopies[0] ?? {};
  await place.covey("volumes", "restore", "data", "--copy", id);
  expect(await notes("data")).toEqual(later);
});

it("refuses a new name, and keeps data and backups with renamedFrom", async () => {
  place.write(program("orders"));
  const { text } = await place.project.plan();
  expect(text).toContain("Service 'db' would get an empty volume at /data");
  expect(text).toContain("may delete the data of volume 'data'");
  const applied = await place.deploy(program("orders", "data"));
  expectDone(applied);
  expect(applied.text).not.toMatch(/an empty volume|found no data/);
  expect(await notes("orders")).toEqual(later);
  expectDone(await place.project.plan());
  await place.covey("volumes", "restore", "orders", "--backup", "latest");
  expect(await notes("orders")).toEqual(["saved", "empty", "empty"]);
});

it("shows the data of a node that joins after its volume has started empty", async () => {
  expectDone(await place.project.destroy());
  const rebuilt = (cluster: Cluster) => far(cluster, "h[23]");
  expectDone(await place.deploy(rebuilt, ["h3"]));
  expect(await notes("far")).toEqual(["empty"]);
  expectDone(await place.deploy(rebuilt));
  const id = await waitFor({ what: "the problem", deadlineMs: 60_000, everyMs: 1000 }, async () => {
    const problems = await place.covey("problems", "--json");
    return /covey volumes restore far --copy (\w+)/.exec(problems)?.[1];
  });
  await place.covey("volumes", "restore", "far", "--copy", id);
  expect(await notes("far")).toEqual(["mine"]);
  expect(await place.covey("problems", "--json")).not.toContain("other-data");
});

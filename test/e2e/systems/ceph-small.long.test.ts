/** Ceph on three hosts on ordinary days: Docker restarts, all machines reboot, and the program removes or renames it. */
import { join } from "node:path";
import { type Cluster, Constraint, File, Size } from "@covey/constructs";
import { PowerSwitch } from "../../../scripts/lab/power-switch";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { addSmallCeph, type CephImages, report, patience } from "./ceph-lab";
import { ceph, expectOneWriterAndAllLines, inTask, lab, ledger, place } from "./ceph-site";
import { seconds, setUp, tearDown, watched, whole, writer } from "./ceph-site";

jest.setTimeout(1_200_000);

const power = new PowerSwitch(lab);
let images: CephImages;

interface Wanted {
  /** The name of the Ceph. null: the program has none. */
  readonly name?: string | null;
  readonly renamedFrom?: string;
  /** The nodes that the writer may use. null: the program has neither it nor its volume. */
  readonly siteOn?: string | null;
}

function program({ name = "store", renamedFrom, siteOn = "h." }: Wanted) {
  return (cluster: Cluster): void => {
    const props = { ...(renamedFrom && { renamedFrom }) };
    const storage = name && addSmallCeph(place, images, cluster, { name, ...props });
    if (siteOn === null) return;
    const site = cluster.addVolume("site", {
      size: Size.mebibytes(32),
      ...(storage && { storage }),
    });
    const { files, ...rest } = writer("/data/log");
    cluster.addService("site", {
      ...rest,
      files: { ...files, "/saver.sh": File.from(join(__dirname, "ceph-saver.sh")) },
      command: ["sh", "/saver.sh", "/data/log", ledger.url],
      killGraceMs: 10_000,
      constraints: [Constraint.like("node", siteOn)],
      volumes: [site.at("/data")],
    });
  };
}

async function deploy(wanted: Wanted = {}): Promise<void> {
  place.write(program(wanted));
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

interface Servers {
  readonly fsmap: { by_rank: { name: string; status: string }[] };
}

/** Brings the writer to the host of the active metadata server, whose loss costs most. */
async function writeBesideMetadata(): Promise<{ node: string; task: string }> {
  await whole(3);
  const { name } = await waitFor(
    "an active metadata server and its standby",
    patience,
    async () => {
      const servers = (await ceph<Servers>("status")).fsmap.by_rank;
      return servers.length === 2
        ? servers.find(({ status }) => status === "up:active")
        : undefined;
    },
  );
  const host = name.replace("at-", "");
  await deploy({ siteOn: host });
  await deploy();
  return ledger.next("site", ({ node }) => node === host);
}

/** Reports how long it takes from the fault until another task writes. */
async function expectSuccessor(what: string, task: string, fault: () => Promise<unknown>) {
  const startMs = performance.now();
  const [{ atMs }] = await Promise.all([ledger.next("site", (one) => one.task !== task), fault()]);
  report(`${what}: writes pause for ${seconds(atMs - startMs)}`);
  await expectOneWriterAndAllLines();
  // A metadata server logs this after it has waited 45 s for a mount.
  expect(await inTask("store", "ceph log last 1000")).not.toContain("unresponsive client");
}

/** Writes a file without syncing it. */
function closeFile(node: string, task: string): Promise<string> {
  return lab
    .host(node)
    .shell(`docker exec covey-${task} sh -c 'echo closed >/data/.closed-${task}'`);
}

async function expectLastFiles(task: string): Promise<void> {
  const files = await inTask("site", `busybox cat /data/.closed-${task} /data/.saved-${task}`);
  expect(files).toMatch(/^closed\s+saved\s+$/);
}

beforeAll(async () => {
  images = await setUp(3);
  await power.start();
  await deploy();
});
afterAll(() => power.stop().finally(tearDown));

it.each([1, 2])("keeps closed files and a task's last save when Docker restarts, round %i", () =>
  watched(async () => {
    const { node, task } = await writeBesideMetadata();
    const host = lab.host(node);
    await closeFile(node, task);
    await expectSuccessor("Docker restarts", task, async () => {
      await host.stopEngine();
      await host.startEngine();
    });
    await expectLastFiles(task);
  })(),
);

it(
  "goes on when that host dies instead",
  watched(async () => {
    const { node, task } = await writeBesideMetadata();
    await expectSuccessor("the host dies", task, () => lab.host(node).kill()).finally(() =>
      lab.boot(node),
    );
    await whole(3);
  }),
);

it(
  "loses nothing by covey reboot",
  watched(async () => {
    const { node, task } = await ledger.next("site");
    await closeFile(node, task);
    await place.covey.with({ deadlineMs: 900_000 })("reboot", "--yes");
    expect(power.orders.toSorted()).toEqual(["h1 reboot", "h2 reboot", "h3 reboot"]);
    await expectOneWriterAndAllLines();
    await expectLastFiles(task);
  }),
);

it(
  "stops after its user in covey shutdown, and returns with the boots",
  watched(async () => {
    const { node, task } = await ledger.next("site");
    await closeFile(node, task);
    await place.covey("shutdown", "--yes");
    await waitFor("all hosts to be off", patience, () => lab.hosts.every(({ isUp }) => !isUp));
    await power.stop();
    for (const { name } of lab.hosts) await lab.boot(name);
    await ledger.next("site");
    await expectOneWriterAndAllLines();
    await expectLastFiles(task);
    await whole(3);
  }),
);

it.each<[string, Wanted]>([
  ["removed", { name: null }],
  ["renamed", { name: "depot", renamedFrom: "store" }],
])("is not %s under a mounted volume", async (_, wanted) => {
  place.write(program(wanted));
  const outcome = await place.project.plan();
  expect(outcome.code).toBe(1);
  expect(outcome.text).toContain("'site'");
});

it(
  "keeps the volume's data through a rename, and without renamedFrom afterwards",
  watched(async () => {
    await deploy({ name: "depot", renamedFrom: "store", siteOn: null });
    await deploy({ name: "depot" });
    await ledger.next("site");
    await expectOneWriterAndAllLines();
    expectDone(await place.project.plan());
  }),
);

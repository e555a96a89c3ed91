/**
 * Ceph on block devices of five hosts: volumes that follow their task through ten deaths, the fence,
 * changes of disks, and a Ceph that Covey only uses.
 */
import { Constraint, Size } from "@covey/constructs";
import type { Cluster, DataVolume, DataVolumeProps } from "@covey/constructs";
import { defaultPorts } from "../../../agent/src/contract/limits";
import { median } from "../../../scripts/bench/figure";
import { run } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
import { expectDone, type Outcome } from "../terraform-project";
import { addSmallCeph, type CephImages, report, patience } from "./ceph-lab";
import { allCopiesOn, ceph, disposable, expectNothingAfterDestroy, fileOf } from "./ceph-site";
import { expectOneWriterAndAllLines, inTask, lab, ledger, newDisk, place } from "./ceph-site";
import { problem, problems, seconds, setUp, sleeper, tearDown } from "./ceph-site";
import { watched, whole, writer } from "./ceph-site";

jest.setTimeout(1_200_000);

const hosts = ["h1", "h2", "h3", "h4", "h5"];
const deaths = Number(process.env["COVEY_DEATHS"] ?? 10);
let images: CephImages;

/** The cases change these values, and then deploy. */
const wanted = {
  disks: {} as Record<string, string[]>,
  siteOn: "h1",
  siteMiB: 32,
  isNotesOnCeph: false,
  hasHuge: false,
  /** The key with which the same Ceph is used as an external one, and the subvolume to take over. */
  outside: undefined as { key: string; adopt: string } | undefined,
};

function program(cluster: Cluster): void {
  const ceph = addSmallCeph(place, images, cluster, { disks: wanted.disks, ...disposable });
  const volume = (name: string, props: Partial<DataVolumeProps>): DataVolume =>
    cluster.addVolume(name, { size: Size.mebibytes(32), ...disposable, ...props });
  const idle = (name: string, props: Partial<DataVolumeProps>): unknown =>
    cluster.addService(name, {
      ...sleeper(),
      volumes: [volume(name, props).at("/data")],
    });
  const site = volume("site", {
    storage: ceph,
    size: Size.mebibytes(wanted.siteMiB),
    owner: "999:999",
  });
  cluster.addService("site", {
    ...writer("/data/log"),
    container: { user: "999:999" },
    constraints: [Constraint.like("node", wanted.siteOn)],
    volumes: [site.at("/data")],
  });
  cluster.addService("web", {
    ...writer("/data/$COVEY_TASK_ID"),
    instances: 2,
    constraints: [Constraint.unique("node")],
    volumes: [volume("uploads", { storage: ceph, access: "shared" }).at("/data")],
  });
  idle("notes", { form: "directory", ...(wanted.isNotesOnCeph && { storage: ceph }) });
  if (wanted.hasHuge) idle("huge", { storage: ceph, size: Size.gibibytes(100) });
  if (!wanted.outside) return;
  const { key, adopt } = wanted.outside;
  const monitors = lab.hosts.map(({ address }) => address);
  const image = place.image(images.ceph);
  const theirs = cluster.addExternalCeph("theirs", {
    monitors,
    fileSystem: "covey",
    user: "guest",
    key,
    image,
  });
  idle("guest", { storage: theirs, adopt });
}

function apply(changes: Partial<typeof wanted> = {}): Promise<Outcome> {
  Object.assign(wanted, changes);
  place.write(program);
  return place.project.start("apply", "-auto-approve").ended;
}

const deploy = async (changes?: Partial<typeof wanted>) => expectDone(await apply(changes));

beforeAll(async () => {
  images = await setUp(hosts.length);
  for (const host of hosts) wanted.disks[host] = [await newDisk()];
});
afterAll(tearDown);

it(
  "is deployed by one line, and takes no order without a signature",
  watched(async () => {
    await deploy();
    expectDone(await place.project.plan());
    await whole();
    await waitFor("no problem", patience, async () => (await problems()).length === 0);
    const order = `busybox wget -q -O - --post-data '{}' http://${lab.host("h1").address}:6791/ 2>&1 || true`;
    expect(await inTask("notes", order)).toContain("403");
  }),
);

it(
  "enforces a volume's size, and grows it while its task runs",
  watched(async () => {
    const fill = "busybox dd if=/dev/zero of=/data/.fill bs=1M count=48 conv=fsync 2>&1 || true";
    expect(await inTask("site", fill)).toContain("quota exceeded");
    await inTask("site", "busybox rm /data/.fill");
    const { task } = await ledger.next("site");
    await deploy({ siteMiB: 128 });
    await waitFor("room", patience, async () =>
      (await inTask("site", fill)).includes("48+0 records out"),
    );
    await inTask("site", "busybox rm /data/.fill");
    expect((await ledger.next("site")).task).toBe(task);
  }),
);

/** The old task writes on in vain until `heal` lets the master end it. */
async function expectFence(
  cut: (host: string) => Promise<unknown>,
  meanwhile: (host: string) => unknown,
  heal: (host: string) => unknown,
): Promise<void> {
  await deploy({ siteOn: "h[45]" });
  await whole();
  const old = await ledger.next("site");
  await cut(old.node);
  try {
    await ledger.next("site", ({ node }) => node !== old.node);
    await meanwhile(old.node);
    const log = `docker logs covey-${old.task} 2>&1`;
    await waitFor("the old task's write to fail", patience, async () =>
      /transport endpoint|I\/O error|Input\/output/i.test(await lab.host(old.node).shell(log)),
    );
  } finally {
    await heal(old.node);
  }
  await whole();
  await expectOneWriterAndAllLines();
}

const meshRules = (action: string) => (host: string) => {
  const ports = `${defaultPorts.grpc},${defaultPorts.mesh}`;
  const rules = ["INPUT", "OUTPUT"].flatMap((chain) =>
    ["tcp", "udp"].map(
      (protocol) =>
        `iptables ${action} ${chain} -p ${protocol} -m multiport --ports ${ports} -j DROP`,
    ),
  );
  return lab.host(host).shell(rules.join(" && "));
};

it(
  "never has two writers when a host is cut off from the mesh, but not from Ceph",
  watched(() => expectFence(meshRules("-I"), () => undefined, meshRules("-D"))),
);

it(
  "never has two writers when a host is frozen and thawed",
  watched(() =>
    expectFence(
      // The master would end the old task before it has tried to write again.
      (host) => meshRules("-I")(host).then(() => lab.host(host).freeze()),
      (host) => lab.host(host).thaw(),
      (host) => (lab.host(host).thaw(), meshRules("-D")(host)),
    ),
  ),
);

it(
  "keeps a mount through a restart of its service, and replaces one whose ceph-fuse has died",
  watched(async () => {
    const { task, node } = await ledger.next("site");
    await place.covey("restart", "store-client");
    await whole();
    expect((await ledger.next("site")).task).toBe(task);
    await lab.host(node).shell("pkill -KILL -x ceph-fuse");
    await ledger.next("site", (one) => one.task !== task);
    await expectOneWriterAndAllLines();
  }),
);

it(
  "moves a volume onto Ceph and back",
  watched(async () => {
    const placeOf = async () => (await place.covey.json("volumes why", "notes")).members[0];
    await whole();
    await inTask("notes", "echo first >/data/note && busybox ln /data/note /data/twin");
    await deploy({ isNotesOnCeph: true });
    await place.covey("volumes", "move", "notes");
    expect(await placeOf()).toMatchObject({ storage: "store-client", oldCopies: [] });
    await inTask("notes", "echo second >>/data/note");
    await deploy({ isNotesOnCeph: false });
    await place.covey("volumes", "move", "notes");
    expect(await placeOf()).toMatchObject({ form: "directory", oldCopies: [] });
    expect(await inTask("notes", "busybox cat /data/twin")).toMatch(/^first\s+second\s+$/);
  }),
);

it(
  "says what a dead host has taken, and makes three copies again without a person",
  watched(async () => {
    await whole();
    await lab.host("h5").kill();
    try {
      expect(await problem("1 disk is missing on h5")).toMatchObject({ name: "store" });
      await waitFor("the volume's words", patience, async () =>
        (await place.covey("volumes", "why", "site")).includes("of all copies are missing"),
      );
      await allCopiesOn(4, 5);
    } finally {
      await lab.boot("h5");
    }
    await whole();
  }),
);

it(
  "never formats a disk with data, and replaces a lost disk by one line",
  watched(async () => {
    const [used, fresh] = [await newDisk(), await newDisk()];
    await run("mkfs.ext4", ["-q", "-E", "lazy_itable_init=1", used]);
    const sumOf = () => run("sh", ["-c", `head -c 64M ${used} | sha256sum`]);
    const before = await sumOf();
    // The disk fails: it keeps its name, and every read ends in an error.
    await run("truncate", ["-s", "0", fileOf(wanted.disks["h4"]?.[0] ?? "")]);
    await lab.host("h4").shell("pkill -KILL -x ceph-osd");
    await problem("1 disk is missing on h4");
    Object.assign(wanted.disks, { h4: [used] });
    place.write(program);
    const applying = place.project.start("apply", "-auto-approve");
    await problem("holds data, so it is not formatted");
    applying.interrupt();
    await applying.ended;
    expect(await sumOf()).toBe(before);
    await deploy({ disks: { ...wanted.disks, h4: [fresh] } });
    await whole();
    await expectOneWriterAndAllLines();
  }),
);

it(
  "moves a task with every synced byte when its host dies, and the others go on",
  watched(async () => {
    const [backMs, stallsMs]: [number[], number[]] = [[], []];
    for (let round = 0; round < deaths; round++) {
      const [victim = "", next = ""] = [hosts[round % 5], hosts[(round + 1) % 5]];
      if (round === 0) await deploy({ siteOn: victim });
      await deploy({ siteOn: `${victim}|${next}` });
      await whole();
      const { node } = await ledger.next("site");
      const other = await ledger.next("web", (one) => one.node !== node);
      const diedMs = performance.now();
      const back = ledger.next("site", (one) => one.node !== node);
      await lab.host(node).kill();
      try {
        backMs.push((await back).atMs - diedMs);
        await ledger.next("web", ({ task }) => task === other.task);
        stallsMs.push(ledger.longestPauseMs(other.task, diedMs));
        report(
          `${node} died: back after ${seconds(backMs.at(-1) ?? NaN)}, others stalled ${seconds(stallsMs.at(-1) ?? NaN)}`,
        );
      } finally {
        await lab.boot(node);
      }
      await expectOneWriterAndAllLines();
    }
    report(
      `median: back after ${seconds(median(backMs))}, others stalled ${seconds(median(stallsMs))}`,
    );
  }),
  // Each round also deploys, boots a host and waits for three copies.
  (deaths + 1) * 400_000,
);

it(
  "lets a host's disk leave when its data is elsewhere",
  watched(async () => {
    const [device = ""] = wanted.disks["h2"] ?? [];
    await deploy({ disks: { ...wanted.disks, h2: [] } });
    expect(await run("sh", ["-c", `head -c 1M ${device} | tr -d '\\0' | head -c 60`])).toBe(
      "cleared by Covey\n",
    );
    await allCopiesOn(4);
    await expectOneWriterAndAllLines();
  }),
);

it(
  "refuses a volume that has no room",
  watched(async () => {
    Object.assign(wanted, { hasHuge: true });
    place.write(program);
    const applying = place.project.start("apply", "-auto-approve");
    expect(await problem("and 102400 more are needed")).toMatchObject({ name: "huge" });
    applying.interrupt();
    await applying.ended;
    await deploy({ hasHuge: false });
  }),
);

it(
  "uses a Ceph that it does not run, with the rights that docs/systems/ceph.md lists",
  watched(async () => {
    const rights = `mon 'allow r, allow command "osd blocklist"' mgr 'allow rw' mds 'allow *' osd 'allow rw tag cephfs *=covey'`;
    const [{ key }] = await ceph<[{ key: string }]>(`auth get-or-create client.guest ${rights}`);
    await inTask("store", "ceph fs subvolume create covey earlier");
    await deploy({ outside: { key, adopt: "earlier" } });
    await inTask("guest", "echo kept >/data/note && busybox sync /data/note");
    const [{ node = "" } = {}] = (await place.covey.json("volumes why", "guest")).members;
    await lab.host(node).shell("pkill -KILL -x ceph-fuse");
    await waitFor("the note", patience, async () =>
      (await inTask("guest", "busybox cat /data/note")).includes("kept"),
    );
    await deploy({ outside: undefined });
    expect(await ceph("fs subvolume ls covey")).toContainEqual({ name: "earlier" });
  }),
);

it(
  "leaves nothing behind",
  watched(() => expectNothingAfterDestroy()),
);

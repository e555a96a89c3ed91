/** The faults and changes of a Ceph's later life, most of them from the reports of Rook's users. */
import { Constraint, Size } from "@covey/constructs";
import type { Cluster } from "@covey/constructs";
import { run } from "../../../scripts/command";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { addSmallCeph, type CephImages, patience } from "./ceph-lab";
import { ceph, disposable, expectNothingAfterDestroy, fileOf } from "./ceph-site";
import { expectOneWriterAndAllLines, inTask, lab, ledger, newDisk, place } from "./ceph-site";
import { problem, problems, setUp, sleeper, tearDown, watched, whole, writer } from "./ceph-site";

jest.setTimeout(1_200_000);

let images: CephImages;
let restic: string;

/** The cases change these values, and then deploy. */
const wanted = {
  disks: {} as Record<string, string[]>,
  monitors: 3,
  settings: {} as Record<string, string>,
  buckets: [] as string[],
  fillers: [] as string[],
};

const idleIn = (image: string) => ({
  image: place.image(image),
  container: { entrypoint: ["sleep", "1d"] },
  memory: Size.mebibytes(512),
  killGraceMs: 100,
});

function program(cluster: Cluster): void {
  const { buckets, fillers, ...props } = wanted;
  const storage = addSmallCeph(place, images, cluster, { ...props, ...disposable });
  const volume = (name: string, mib: number, access: "single" | "shared" = "single") => [
    cluster
      .addVolume(name, { storage, size: Size.mebibytes(mib), access, ...disposable })
      .at("/data"),
  ];
  cluster.addService("site", { ...writer("/data/log"), volumes: volume("site", 32) });
  const locks = volume("locks", 32, "shared");
  for (const node of ["h4", "h5"])
    cluster.addService(`on-${node}`, {
      // The usual image has no `flock`.
      ...idleIn(images.ceph),
      constraints: [Constraint.cluster("node", node)],
      volumes: locks,
    });
  for (const name of fillers)
    cluster.addService(name, { ...sleeper(), volumes: volume(name, 1400) });
  for (const bucket of buckets.map((name) => storage.addBucket(name)))
    cluster.addService(`uses-${bucket.name}`, {
      ...idleIn(restic),
      env: { ...bucket.clientEnv(), RESTIC_PASSWORD: "any" },
      secrets: bucket.clientSecrets(),
    });
}

async function deploy(changes: Partial<typeof wanted> = {}): Promise<void> {
  Object.assign(wanted, changes);
  place.write(program);
  expectDone(await place.project.start("apply", "-auto-approve").ended);
}

async function expectWrites(osds = 5): Promise<void> {
  await whole(osds, wanted.monitors);
  await ledger.next("site");
  await expectOneWriterAndAllLines();
}

async function expectRoom(): Promise<void> {
  await ledger.next("site");
  await expectOneWriterAndAllLines({ wasFull: true });
  await waitFor("no problem", patience, async () => (await problems()).length === 0);
}

/** Writes 1280 MiB into the service's volume, or as much as fits. Returns the error, if any. */
function fill(service: string): Promise<string> {
  return inTask(
    service,
    `for n in $(busybox seq 160); do busybox timeout 30 busybox dd if=/dev/zero of=/data/$n bs=1M count=8 conv=fsync status=none 2>&1 || { echo "file $n failed"; break; }; done`,
  );
}

async function usedShare(): Promise<number> {
  return (await ceph<{ stats: { total_used_raw_ratio: number } }>("df")).stats.total_used_raw_ratio;
}

async function osdsByUuid(): Promise<string[]> {
  return (await ceph<{ osds: { uuid: string }[] }>("osd dump")).osds.map(({ uuid }) => uuid);
}

/** Gives a device's name to another file, as a new disk or a reboot does. */
async function attach(files: Record<string, string>): Promise<void> {
  for (const device of Object.keys(files)) await run("losetup", ["--detach", device]);
  for (const [device, file] of Object.entries(files))
    await waitFor(`${device} to be free`, { ...patience, everyMs: 200 }, () =>
      run("losetup", [device, file]),
    );
}

beforeAll(async () => {
  restic = await ensureResticImage(() => undefined);
  images = await setUp(5, restic);
  for (const host of ["h1", "h2", "h3"]) wanted.disks[host] = [await newDisk()];
  wanted.disks["h4"] = [await newDisk(), await newDisk()];
  await deploy();
  await whole();
});
afterAll(tearDown);

it(
  "comes back after a power cut of all hosts, at which two disks swap their names",
  watched(async () => {
    const [before, [one = "", other = ""] = []] = [await osdsByUuid(), wanted.disks["h4"]];
    await ledger.next("site");
    await Promise.all(lab.hosts.map((host) => host.kill()));
    await attach({ [one]: fileOf(other), [other]: fileOf(one) });
    for (const { name } of lab.hosts) await lab.boot(name);
    await expectWrites();
    expect(await osdsByUuid()).toEqual(before);
  }),
);

it(
  "frees a lock of a shared volume when its holder's host dies",
  watched(async () => {
    const lock = (options: string, command: string) => `flock ${options} /data/lock ${command}`;
    const isFree = async () =>
      (await inTask("on-h4", `${lock("-n", "echo free")} || true`)).includes("free");
    await inTask("on-h5", `setsid ${lock("", "sleep 1d")} >/dev/null 2>&1 &`);
    await waitFor("the lock to be held", patience, async () => !(await isFree()));
    await lab.host("h5").kill();
    try {
      await waitFor("the lock to be free", patience, async () => (await isFree()) || undefined);
    } finally {
      await lab.boot("h5");
    }
    await expectWrites();
  }),
);

it(
  "waits while two of three monitors hang, and goes on afterwards",
  watched(async () => {
    const hasMonitor = await Promise.all(
      lab.hosts.map((host) => host.shell("pgrep -x ceph-mon || true")),
    );
    const two = lab.hosts.filter((_, index) => hasMonitor[index] !== "").slice(0, 2);
    for (const host of two) await host.shell("pkill -STOP -x ceph-mon");
    try {
      expect(await problem("no majority of Ceph's monitors answers")).toMatchObject({
        name: "store",
      });
    } finally {
      for (const host of two) await host.shell("pkill -CONT -x ceph-mon || true");
    }
    await expectWrites();
  }),
);

it(
  "takes a new disk under the name of a lost one",
  watched(async () => {
    const [before, [device = ""] = []] = [await osdsByUuid(), wanted.disks["h3"]];
    await lab.host("h3").kill();
    await run("truncate", ["-s", "0", fileOf(device)]);
    await run("truncate", ["-s", "2G", fileOf(device)]);
    await attach({ [device]: fileOf(device) });
    await lab.boot("h3");
    // The name may as well have passed to a spare disk, so a person must confirm it.
    await problem("is empty while an OSD of this node is missing");
    await inTask("store-osd-h3", `python3 /program/osd.py clear ${device} --yes`);
    await expectWrites();
    expect((await osdsByUuid()).filter((uuid) => before.includes(uuid))).toHaveLength(4);
  }),
);

it(
  "takes five monitors and new settings while a task writes",
  watched(async () => {
    const { task } = await ledger.next("site");
    await deploy({ monitors: 5, settings: { osd_max_backfills: "2", mon_max_pg_per_osd: "333" } });
    await expectWrites();
    expect(await inTask("store", "ceph config show osd.0 mon_max_pg_per_osd")).toContain("333");
    await deploy({ monitors: 3 });
    await expectWrites();
    expect((await ledger.next("site")).task).toBe(task);
  }),
);

it(
  "gives a client its own bucket and no other, and locks a bucket that is removed",
  watched(async () => {
    const restic = (words: string, bucket = "$S3_BUCKET") =>
      `timeout 30 restic --no-cache -r s3:$AWS_ENDPOINT_URL/${bucket} ${words} 2>&1 || true`;
    await deploy({ buckets: ["one", "two"] });
    expect(await inTask("uses-two", restic("init"))).toContain("created restic repository");
    expect(await inTask("uses-one", restic("cat config", "two"))).toMatch(/Access ?Denied/);
    await deploy({ buckets: ["one"] });
    const user = await inTask("store", "radosgw-admin user info --uid covey-two");
    expect(JSON.parse(user)).toMatchObject({ keys: [] });
    expect(await inTask("store", "radosgw-admin bucket list --bucket two")).toContain("config");
    await deploy({ buckets: [] });
  }),
);

it(
  "makes three copies again when a node's entry is removed at once",
  watched(async () => {
    const others = Object.entries(wanted.disks).filter(([node]) => node !== "h4");
    await deploy({ disks: Object.fromEntries(others) });
    await expectWrites(3);
  }),
);

it(
  "loses no synced line when its disks fill up, and frees room when a volume is deleted",
  watched(async () => {
    await deploy({ fillers: ["first", "second"] });
    expect(await fill("first")).toBe("");
    expect(await fill("second")).toContain("No space left");
    expect(await problem("Ceph is full")).toMatchObject({ severity: "error" });
    expect(await usedShare()).toBeLessThan(0.97);
    await deploy({ fillers: ["second"] });
    await expectRoom();
  }),
);

it(
  "frees room by the manual's steps when its disks are so full that they drop all writes",
  watched(async () => {
    // Lower limits have the same effect as fuller disks, which could run out of room altogether.
    // The volume `second` has filled them from about 65 to 85 %, so it alone passes this limit.
    const limit = 0.2;
    for (const kind of ["nearfull", "backfillfull", "full"])
      await inTask("store", `ceph osd set-${kind}-ratio ${limit}`);
    await inTask("store", `ceph config set osd osd_failsafe_full_ratio ${limit}`);
    await problem("Ceph is full");
    await deploy({ fillers: [] });
    await problem("slow metadata IOs");
    await deploy({ settings: { ...wanted.settings, osd_failsafe_full_ratio: "0.99" } });
    await expectRoom();
  }),
);

it(
  "frees room when a task deletes files from full disks",
  watched(async () => {
    for (const [kind, usual] of Object.entries({ full: 0.85, backfillfull: 0.8, nearfull: 0.75 }))
      await inTask("store", `ceph osd set-${kind}-ratio ${usual}`);
    await deploy({ fillers: ["third", "fourth"] });
    expect(await fill("third")).toBe("");
    expect(await fill("fourth")).toContain("No space left");
    await problem("Ceph is full");
    expect(await inTask("third", "busybox timeout 120 busybox rm /data/* 2>&1")).toBe("");
    await expectRoom();
    // Ceph frees the room of deleted files in the background. `fourth` takes about a quarter.
    await waitFor("all of the room", patience, async () => (await usedShare()) < 0.35);
  }),
);

it(
  "spreads the data of full disks to a new one by the manual's steps",
  watched(async () => {
    // A write to full disks fails or waits.
    expect(await fill("third")).toContain("failed");
    await problem("Ceph is full");
    await deploy({ disks: { ...wanted.disks, h5: [await newDisk()] } });
    await problem("run 'ceph osd set-full-ratio 0.95'");
    await inTask("store", "ceph osd set-full-ratio 0.95");
    await whole(4, wanted.monitors);
    await inTask("store", "ceph osd set-full-ratio 0.85");
    // The disks fill unevenly, so the warning at 75 % may stay.
    await waitFor("no error", patience, async () =>
      (await problems()).some(({ severity }) => severity === "error") ? undefined : true,
    );
    await ledger.next("site");
    await expectOneWriterAndAllLines({ wasFull: true });
  }),
);

it(
  "leaves nothing behind",
  watched(() => expectNothingAfterDestroy()),
);

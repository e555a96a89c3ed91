/**
 * Ceph on block devices of five hosts: volumes that follow their task through ten deaths, the fence,
 * changes of disks, a full cluster, and a Ceph that Covey only uses.
 */
import { join } from "node:path";
import { Constraint, Duration, File, Size } from "@covey/constructs";
import type { Cluster, DataVolume, DataVolumeProps } from "@covey/constructs";
import { defaultPorts } from "../../../agent/src/contract/limits";
import type { StandingProblem, VolumeView } from "../../../agent/src/contract/index";
import { median } from "../../../scripts/bench/figure";
import { run } from "../../../scripts/command";
import { consulVoters } from "../../../scripts/lab/consul-voters";
import { demoImage } from "../../../scripts/paths";
import { LabCluster } from "../lab-cluster";
import { expectDone, type Outcome } from "../terraform-project";
import { addSmallCeph, type CephImages, ensureCephImages, eventually, report } from "./ceph-lab";
import { intruders, Ledger } from "./ceph-ledger";

jest.setTimeout(1_200_000);

const place = new LabCluster({ memory: Size.gibibytes(8), diskMib: 12_288 });
const { lab } = place;
const ledger = new Ledger();
const hosts = ["h1", "h2", "h3", "h4", "h5"];
const deaths = Number(process.env["COVEY_DEATHS"] ?? 10);
const loops: string[] = [];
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
  const disposable = { onDestroy: "delete", deleteAfter: Duration.seconds(0) } as const;
  const ceph = addSmallCeph(place, images, cluster, { disks: wanted.disks, ...disposable });
  const volume = (name: string, props: Partial<DataVolumeProps>): DataVolume =>
    cluster.addVolume(name, { size: Size.mebibytes(32), ...disposable, ...props });
  const common = { image: place.image(demoImage), cpus: 0.5, killGraceMs: 100 };
  const writer = (file: string) => ({
    ...common,
    files: { "/writer.sh": File.from(join(__dirname, "ceph-writer.sh")) },
    command: ["sh", "-c", `exec sh /writer.sh ${file} ${ledger.url}`],
  });
  const idle = (name: string, props: Partial<DataVolumeProps>): unknown =>
    cluster.addService(name, {
      ...common,
      command: ["busybox", "sleep", "1d"],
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
const inTask = (service: string, script: string) =>
  place.covey("exec", service, "sh", "-c", script);
const ceph = async <T>(words: string) =>
  JSON.parse(await inTask("store", `timeout 20 ceph --format json ${words}`)) as T;
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

async function newDisk(): Promise<string> {
  const file = join(lab.folder, `../osd-${loops.length}.img`);
  await run("truncate", ["-s", "2G", file]);
  const device = (await run("losetup", ["--find", "--show", file])).trim();
  loops.push(device);
  return device;
}

interface Status {
  readonly quorum: readonly number[];
  readonly osdmap: { num_osds: number; num_up_osds: number; num_in_osds: number };
  readonly fsmap: { by_rank: { status: string }[]; "up:standby": number };
  readonly pgmap: { pgs_by_state: { state_name: string }[] };
}

/** Waits until all data has three copies on so many OSDs, of `all` that Ceph knows. */
function allCopiesOn(osds: number, all = osds): Promise<boolean> {
  return eventually(`three copies on ${osds} OSDs`, async () => {
    const { osdmap, pgmap } = await ceph<Status>("status");
    expect(osdmap).toMatchObject({ num_osds: all, num_up_osds: osds, num_in_osds: osds });
    expect(pgmap.pgs_by_state.filter((one) => !one.state_name.startsWith("active+clean"))).toEqual(
      [],
    );
    return true;
  });
}

async function problems(): Promise<StandingProblem[]> {
  return JSON.parse(await place.covey("problems", "--json")) as StandingProblem[];
}

function problem(text: string): Promise<StandingProblem> {
  return eventually(`the problem '${text}'`, async () =>
    (await problems()).find(({ message }) => message.includes(text)),
  );
}

/** Waits until the cluster can bear the next fault. */
async function whole(): Promise<void> {
  await allCopiesOn(5);
  await eventually("all daemons and voters", async () => {
    expect(await ceph<Status>("status")).toMatchObject({ quorum: [0, 1, 2] });
    expect(await Promise.all(lab.hosts.slice(0, 3).map(consulVoters))).toEqual([3, 3, 3]);
    const services = JSON.parse(await place.covey("services", "--json")) as { phase: string }[];
    return services.every(({ phase }) => phase === "running") || undefined;
  });
}

/** The checker reads the file, and trusts nothing that Covey says. */
async function expectOneWriterAndAllLines(): Promise<void> {
  const synced = ledger.lines("site");
  const text = await eventually("the file", () => inTask("site", "busybox cat /data/log"));
  const lines = text.split(/\r?\n/).slice(0, -1);
  expect(intruders(lines)).toEqual([]);
  const present = new Set(lines);
  expect(synced.filter((line) => !present.has(line))).toEqual([]);
}

function watched(body: () => Promise<void>): () => Promise<void> {
  return async () => {
    const [name, startedMs] = [expect.getState().currentTestName, performance.now()];
    await body().catch(async (error: unknown) => {
      const said = ["problems", "volumes", "logs store-coordinator --tail 30"];
      const evidence = await Promise.all(
        said.map((one) => place.covey(...one.split(" ")).catch(String)),
      );
      report(`failed: ${name}: ${String(error)}\n${evidence.join("\n")}`);
      throw error;
    });
    report(`passed: ${name}: ${seconds(performance.now() - startedMs)}`);
  };
}

beforeAll(async () => {
  images = await ensureCephImages();
  await place.up(5, [images.ceph, images.nodeJs]);
  place.options = { ...place.options, firewall: { allow: [lab.plan.machine] } };
  await ledger.listen(lab.plan.machine);
  for (const host of hosts) wanted.disks[host] = [await newDisk()];
});
afterAll(async () => {
  ledger.stop();
  await place.down();
  for (const device of loops) await run("losetup", ["--detach", device]);
});

it(
  "is deployed by one line, and takes no order without a signature",
  watched(async () => {
    await deploy();
    expectDone(await place.project.plan());
    await whole();
    await eventually("no problem", async () => (await problems()).length === 0 || undefined);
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
    await eventually(
      "room",
      async () => (await inTask("site", fill)).includes("48+0 records out") || undefined,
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
    await eventually(
      "the old task's write to fail",
      async () =>
        /transport endpoint|I\/O error|Input\/output/i.test(await lab.host(old.node).shell(log)) ||
        undefined,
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
    const placeOf = async () =>
      (JSON.parse(await place.covey("volumes", "why", "notes", "--json")) as VolumeView).members[0];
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
      await eventually(
        "the volume's words",
        async () =>
          (await place.covey("volumes", "why", "site")).includes("of all copies are missing") ||
          undefined,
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
    await run("truncate", ["-s", "0", join(lab.folder, "../osd-3.img")]);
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
);

it(
  "lets a host's disk leave when its data is elsewhere",
  watched(async () => {
    const [device = ""] = wanted.disks["h2"] ?? [];
    await deploy({ disks: { ...wanted.disks, h2: [] } });
    expect(await run("sh", ["-c", `head -c 1M ${device} | tr -d '\\0' | wc -c`])).toBe("0\n");
    await allCopiesOn(4);
    await expectOneWriterAndAllLines();
  }),
);

it(
  "refuses a volume that has no room, and loses nothing while it is full",
  watched(async () => {
    Object.assign(wanted, { hasHuge: true });
    place.write(program);
    const applying = place.project.start("apply", "-auto-approve");
    await problem("and 102400 more are needed");
    applying.interrupt();
    await applying.ended;
    await deploy({ hasHuge: false });
    const setRatios = (near: number, backfill: number, full: number) =>
      inTask(
        "store",
        `ceph osd set-nearfull-ratio ${near} && ceph osd set-backfillfull-ratio ${backfill} && ceph osd set-full-ratio ${full}`,
      );
    await setRatios(0.001, 0.002, 0.003);
    try {
      expect(await problem("Ceph is full")).toMatchObject({ severity: "error" });
    } finally {
      await setRatios(0.85, 0.9, 0.95);
    }
    await ledger.next("site");
    await expectOneWriterAndAllLines();
  }),
);

it(
  "uses a Ceph that it does not run, with the rights that docs/ceph.md lists",
  watched(async () => {
    const rights = `mon 'allow r, allow command "osd blocklist"' mgr 'allow rw' mds 'allow *' osd 'allow rw tag cephfs *=covey'`;
    const [{ key }] = await ceph<[{ key: string }]>(`auth get-or-create client.guest ${rights}`);
    await inTask("store", "ceph fs subvolume create covey earlier");
    await deploy({ outside: { key, adopt: "earlier" } });
    await inTask("guest", "echo kept >/data/note && busybox sync /data/note");
    const [{ node = "" } = {}] = (
      JSON.parse(await place.covey("volumes", "why", "guest", "--json")) as VolumeView
    ).members;
    await lab.host(node).shell("pkill -KILL -x ceph-fuse");
    await eventually(
      "the note",
      async () => (await inTask("guest", "busybox cat /data/note")).includes("kept") || undefined,
    );
    await deploy({ outside: undefined });
    expect(await ceph("fs subvolume ls covey")).toContainEqual({ name: "earlier" });
  }),
);

it(
  "leaves nothing behind",
  watched(async () => {
    expectDone(await place.project.start("destroy", "-auto-approve").ended);
    for (const host of lab.hosts) {
      expect(
        await host.shell("docker ps --all --quiet; grep /var/lib/covey/ /proc/mounts || true"),
      ).toBe("");
      expect(await host.shell("find /var/lib/covey -mindepth 1 -maxdepth 4")).toBe("");
    }
  }),
);

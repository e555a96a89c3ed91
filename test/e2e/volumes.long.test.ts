/** Volumes on three hosts: their forms, a move of 1 GiB under load, backups, and a second cluster. */
import {
  type Cluster,
  Constraint,
  type DataVolumeProps,
  Duration,
  Health,
  Size,
} from "@covey/constructs";
import type { Backup } from "../../agent/src/contract/text/backup-list";
import { ensureResticImage } from "../../scripts/images/restic-image";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";
import { LabCluster } from "./lab-cluster";
import { expectDone } from "./terraform-project";

jest.setTimeout(400_000);

const place = new LabCluster();
const { lab, project } = place;
const deleted = { onDestroy: "delete", deleteAfter: Duration.seconds(0) } as const;
const size = Size.mebibytes(64);
let sftp: NonNullable<DataVolumeProps["restoreFrom"]>;

/** Appends the machine's uptime to a file, and changes a block of the large file, if there is one. */
const writer =
  "cd /data; httpd -p 80 -h /data; while sleep 0.1; do cat /proc/uptime >> times; [ -f large ] && busybox dd if=/dev/urandom of=large bs=8k count=1 seek=$RANDOM conv=notrunc status=none; done";

function app(cluster: Cluster, name: string, props: DataVolumeProps, script = writer): void {
  cluster.addService(name, {
    image: place.image(demoImage),
    command: ["sh", "-c", script],
    port: 80,
    cpus: 1,
    health: Health.tcp(),
    volumes: [cluster.addVolume(name, props).at("/data")],
  });
}

const on = (node: string) => ({ constraints: [Constraint.like("node", node)] });
const inside = (name: string, script: string) =>
  place.covey("exec", name, "sh", "-c", `cd /data; ${script}`);
const patience = { deadlineMs: 120_000, everyMs: 500 };

async function view(name: string) {
  const volume = await place.covey.json("volumes why", name);
  return { ...volume, ...volume.members[0] };
}

function backups(name: string): Promise<Backup[]> {
  return place.covey.json("volumes backups", name);
}

const makeFiles =
  "mkdir 'a b'; cd 'a b'; busybox head -c 3000000 /dev/urandom > f; busybox ln f hard; busybox ln -s /etc/passwd link; busybox chown 70:71 f; busybox chmod 640 f";
const describeFiles = "cd 'a b' && busybox sha256sum f && busybox stat -c '%N %u %g %a %h' *";

beforeAll(async () => {
  const restic = await ensureResticImage(() => undefined);
  await place.up(3, [restic]);
  sftp = place.repository(restic);
  const root = "/var/lib/covey/lab/h3.volumes";
  await lab
    .host("h3")
    .shell(
      `truncate -s 1G /tmp/b && mkfs.btrfs -q /tmp/b && mkdir -p ${root} && mount -o loop /tmp/b ${root}`,
    );
});
afterAll(() => place.down());

describe.each([
  ["image", "h2"],
  ["btrfs", "h3"],
])("a volume of the form %s", (form, node) => {
  const deploy = (mib: number) =>
    place.deploy((cluster) =>
      app(cluster, form, { size: Size.mebibytes(mib), ...deleted, ...on(node) }),
    );
  const fill = () => inside(form, "busybox dd if=/dev/zero of=full bs=1M count=80 conv=fsync");

  it("holds its size, and grows", async () => {
    expectDone(await deploy(64));
    expectDone(await project.plan());
    expect(await view(form)).toMatchObject({ form, node });
    await expect(fill()).rejects.toThrow(/No space left|quota exceeded/);
    expectDone(await deploy(200));
    // Not every machine lets ext4 grow while it is mounted.
    if (form === "image") await place.covey("restart", form);
    await waitFor("more room", patience, async () =>
      fill().catch(async () => Promise.reject(new Error((await view(form)).problem))),
    );
  });

  it("goes back to a snapshot", async () => {
    const files = await inside(form, `(${makeFiles}); ${describeFiles}`);
    await place.covey("volumes", "snapshot", form);
    await inside(form, "busybox rm -r 'a b'");
    await place.covey(
      "volumes",
      "restore",
      form,
      "--snapshot",
      (await view(form)).snapshots?.[0]?.id ?? "",
    );
    expect(await inside(form, describeFiles)).toBe(files);
  });
});

it("moves 1 GiB under load, and has its data after a power cut", async () => {
  expectDone(
    await place.deploy((cluster) =>
      app(cluster, "big", { size: Size.mebibytes(1300), ...deleted, ...on("h[12]") }),
    ),
  );
  const large =
    "busybox dd if=/dev/urandom of=new bs=1M count=1024 conv=fsync status=none; busybox mv new large";
  const look = `busybox dd if=large bs=1M skip=256 status=none | busybox md5sum; ${describeFiles}`;
  const before = await inside("big", `${large}; (${makeFiles}); ${look}; : > ../times`);
  const { node: from = "" } = await view("big");
  await place.covey("drain", from, "--move-volumes");
  const times = (await inside("big", "cat times")).trim().split("\n").map(parseFloat);
  const awayS = Math.max(...times.slice(1).map((time, index) => time - (times[index] ?? 0)));
  process.stderr.write(`volumes: the service was away for ${awayS.toFixed(1)} s\n`);
  await place.covey("undrain", from);
  const { node: to = "" } = await view("big");
  expect(to).not.toBe(from);
  await lab.host(to).kill();
  await lab.boot(to);
  expect(await waitFor("the task", patience, () => inside("big", look))).toBe(before);
});

describe("a backup", () => {
  const dump = ["sh", "-c", "cat /data/state > /data/dump"];
  let files: string;

  it("is seen to fail, and counts when it was read back", async () => {
    const backup = {
      ...sftp,
      every: "6h",
      keep: 1,
      before: dump,
      after: ["busybox", "rm", "-f", "/data/dump"],
    } as const;
    const applied = await place.deploy((cluster) => {
      app(cluster, "shop", { size, backup, ...deleted });
      app(cluster, "kept", { size, ...on("h2") });
    });
    expectDone(applied);
    expect(applied.text).not.toMatch(/PRIVATE KEY|one's own/);
    expectDone(await project.plan());
    await expect(place.covey("run", "backup-shop")).rejects.toThrow("the command 'before'");
    expect(await place.covey("volumes")).toContain("FAILING");
    await inside("kept", "echo mine > note");
    await inside("shop", "echo first > state");
    await place.covey("run", "backup-shop");
    files = await inside("shop", `echo second > state; (${makeFiles}); ${describeFiles}`);
    await place.covey("run", "backup-shop");
    const { uid, node } = await view("shop");
    expect(await backups("shop")).toMatchObject([{ data: "own", uid, member: 0, node }]);
    expect(await place.covey("volumes")).not.toMatch(/FAILING|none yet/);
    expect(await inside("shop", "ls")).not.toContain("dump");
  });

  it("gives the same bytes in another cluster, and never an empty volume", async () => {
    expectDone(await project.destroy());
    const deploy = (restoreFrom: typeof sftp) =>
      place.deploy((cluster) => {
        app(cluster, "again", { size, restoreFrom, ...deleted });
        app(cluster, "kept", { size, ...deleted });
      });
    expect((await deploy(sftp)).text).toContain("its restore failed");
    expectDone(await deploy({ ...sftp, volume: "shop" }));
    expect(await inside("again", `cat dump; ${describeFiles}`)).toBe(`second\n${files}`);
    expect(await inside("kept", "cat note")).toBe("mine\n");
  });

  it("outlives a new volume of the same name, which can go back to it", async () => {
    expectDone(
      await place.deploy((cluster) => {
        app(cluster, "shop", { size, backup: { ...sftp, keep: 1 }, ...deleted });
        app(cluster, "kept", { size, ...deleted });
      }),
    );
    expect(await place.covey("run", "backup-shop")).toContain("never pruned");
    const [earlier, ...own] = await backups("shop");
    expect([earlier?.data, own.length]).toEqual(["other", 1]);
    const restore = (id: string) => place.covey("volumes", "restore", "shop", "--backup", id);
    await expect(restore("latest")).rejects.toThrow("'latest' or a time is ambiguous");
    await restore(earlier?.id ?? "");
    expect(await waitFor("the files", patience, () => inside("shop", describeFiles))).toBe(files);
  });
});

it("goes back to a backup in a folder of the node", async () => {
  await lab.host("h2").shell("mkdir /tmp/folder");
  const backup = { ...sftp, repository: "/tmp/folder", credentials: {} };
  expectDone(
    await place.deploy((cluster) =>
      app(cluster, "kept", { size, backup, ...deleted, ...on("h2") }),
    ),
  );
  await inside("kept", "busybox truncate -s 300M sparse; echo end >> sparse");
  await place.covey("run", "backup-kept");
  await inside("kept", "busybox rm note");
  await place.covey("volumes", "restore", "kept", "--backup", "latest");
  expect(await waitFor("the note", patience, () => inside("kept", "cat note"))).toBe("mine\n");
  await lab.host("h2").shell("mv /tmp/folder /tmp/unplugged && mkdir /tmp/folder");
  await expect(place.covey("run", "backup-kept")).rejects.toThrow("earlier backups is gone");
  expect(await place.covey("volumes", "why", "kept")).toContain("earlier backups is gone");
});

it("backs up the member that passes the check", async () => {
  const backup = { ...sftp, check: ["sh", "-c", '[ "$COVEY_MEMBER" = 1 ]'] };
  expectDone(
    await place.deploy((cluster) => {
      const volume = cluster.addVolume("trio", { size, members: 3, backup, ...deleted });
      cluster.addService("trio", {
        image: place.image(demoImage),
        command: ["sh", "-c", "echo $COVEY_MEMBER > /data/member; exec sleep 9999"],
        instances: 3,
        volumes: [volume.at("/data")],
      });
    }),
  );
  await place.covey("run", "backup-trio");
  expect(await backups("trio")).toMatchObject([{ member: 1, files: 1 }]);
});

it("leaves nothing behind", async () => {
  expectDone(await project.destroy());
  for (const host of lab.hosts)
    expect(await host.shell("find /var/lib/covey -mindepth 3")).toBe("");
});

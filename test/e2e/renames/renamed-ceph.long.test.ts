/** In plain containers, a Ceph opens a bucket and a volume under another name, and with other keys. */
import { type RenameProps, Size } from "@covey/constructs";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitToPass } from "../../../scripts/wait";
import { type CephImages, ensureCephImages } from "../systems/ceph-lab";
import { Containers, patience } from "./containers";

jest.setTimeout(1_800_000);

const site = new Containers("10.207.86", ["store-coordinator", "pool-coordinator"]);
const forMounts = [
  "--cap-add=SYS_ADMIN",
  "--security-opt=apparmor=unconfined",
  "--device=/dev/fuse",
];
let images: CephImages;
let restic: string;

/** Returns the tasks in the order in which a deploy stops them. */
async function startCeph(name: string, props: RenameProps = {}): Promise<string[][]> {
  site.declare((cluster) => {
    const ceph = cluster.addCeph(name, {
      ...props,
      image: images.ceph,
      coordinatorImage: images.nodeJs,
      osdMemory: Size.mebibytes(768),
      metadataMemory: Size.mebibytes(512),
      // Ceph's own times, because Covey's shorter ones let a busy machine elect without end.
      settings: { mon_lease: "5", mon_election_timeout: "5" },
    });
    const bucket = ceph.addBucket("backups");
    cluster.addService("restic", {
      image: restic,
      container: { entrypoint: ["sleep", "1d"] },
      env: { ...bucket.clientEnv(), RESTIC_PASSWORD: "any" },
      secrets: bucket.clientSecrets(),
    });
  });
  const started: string[][] = [];
  const start = async (tasks: string[], more: string[] = []): Promise<void> => {
    await site.start(tasks, more);
    started.unshift(tasks);
  };
  const part = (kind: string, members: number, host: number) =>
    site.placeAll(`${name}-${kind}`, members, host);
  await start(part("coordinator", 1, 10));
  await start(part("mon", 3, 20));
  await start([...part("mgr", 1, 11), ...part("osd", 3, 30)]);
  await start(part("mds", 1, 12));
  await start(part("s3", 1, 13));
  await start(
    [...part("client", 1, 14), ...site.placeAll("restic", 1, 15)],
    [...forMounts, "--tmpfs=/mnt/copy"],
  );
  return started;
}

/** Mounts the subvolume as an agent has it done, adds a line to a file, and returns all its lines. */
async function append(name: string, path: string, line: string): Promise<string> {
  const shell = (script: string) => site.shell(`${name}-client--0`, script);
  await shell(`mkdir /mnt/copy/mounted; /program/storage mount ${path} >/proc/1/fd/1 2>&1 &`);
  await waitToPass("the mount", patience, () =>
    shell("cat /mnt/copy/state.json; grep /mnt/copy/mounted /proc/mounts"),
  );
  return shell(`cd /mnt/copy/mounted; echo ${line} >>log; sync log; cat log`);
}

const inBucket = (words: string): Promise<string> =>
  site.shell("restic--0", `restic --no-cache -r "s3:$AWS_ENDPOINT_URL/$S3_BUCKET" ${words}`);
const save = (text: string): Promise<string> =>
  inBucket(`backup --stdin --stdin-filename ${text} <<END\n${text}\nEND`);

beforeAll(async () => {
  images = await ensureCephImages();
  restic = await ensureResticImage(() => undefined);
  await site.up();
});
afterAll(() => site.down());

it(
  "keeps its objects and files",
  site.watched(async () => {
    const tasks = await startCeph("store");
    const path = (
      await site.shell("store-client--0", "/program/storage make site 1 32 2>&1")
    ).trim();
    await append("store", path, "before");
    await inBucket("init");
    await save("before");
    for (const some of tasks) await site.stop(some);

    await startCeph("pool", { renamedFrom: "store" });
    expect(await inBucket("dump latest before")).toBe("before\n");
    await save("after");
    expect(await append("pool", path, "after")).toBe("before\nafter\n");
  }),
);

/** Both types of keys, and the names of disks, with the real Ceph 18 and 20 in plain containers. */
import { run } from "../../../scripts/command";
import { ensureCeph20Image } from "../../../scripts/images/ceph-20-image";
import { waitFor } from "../../../scripts/wait";
import { CephContainers, nodes } from "./ceph-containers";
import { type CephImages, ensureCephImages, report, patience } from "./ceph-lab";

jest.setTimeout(900_000);

const everywhere = (part: string): string[] => nodes.map((node) => `${part}@${node}`);
const watch = "watch@n0";
const note = "/mnt/copy/mounted/note";
let images: CephImages;
let newest: string;
let site: CephContainers;

const ceph = async <T>(words: string): Promise<T> =>
  JSON.parse(await site.shell(watch, `timeout 20 ceph --format json ${words}`)) as T;

async function start(image: string, ...names: string[]): Promise<void> {
  await Promise.all(names.map((name) => site.start(name, image)));
  await site.ready(...names);
  report(`${names.join(", ")} ready on ${image}`);
}

async function found(image: string): Promise<string> {
  await start(images.nodeJs, "coordinator@n2");
  await start(image, ...everywhere("mon").slice(0, site.monitors.length));
  await start(image, ...everywhere("osd"), "mgr@n1", "mds@n1");
  await start(image, watch);
  await site.start("client@n2", image);
  return (await site.shell("client@n2", "python3 /program/storage.py make site 1 32 2>&1")).trim();
}

function says(name: string, subject: string, text: RegExp): Promise<unknown> {
  return waitFor(`${name} to say ${text}`, patience, async () => {
    expect(await site.said(name, subject)).toMatch(text);
    return true;
  });
}

async function expectOnlyNewKeys(): Promise<void> {
  const { auth_dump: users } = await ceph<{ auth_dump: { entity: string; key: string }[] }>(
    "auth ls",
  );
  expect(users.filter(({ key }) => !key.startsWith("Ag")).map(({ entity }) => entity)).toEqual([]);
  expect(await ceph("mon dump")).toMatchObject({
    auth_allowed_ciphers: [{ name: "aes256k" }],
    auth_service_cipher: { name: "aes256k" },
  });
}

function withLogs(body: () => Promise<void>): () => Promise<void> {
  return () =>
    body().catch(async (error: unknown) => {
      report(`${String(error)}\n${await site.logs()}`);
      throw error;
    });
}

beforeAll(async () => {
  images = await ensureCephImages();
  newest = await ensureCeph20Image(() => undefined);
});
beforeEach(() => (site = new CephContainers(images.nodeJs)).up());
afterEach(() => site.down());

it(
  "founds a Ceph 20 with only new keys, and formats no disk that has taken a name",
  withLogs(async () => {
    site.monitors = ["m0"];
    await site.mount("mount@n2", newest, await found(newest));
    await site.shell("mount@n2", `echo kept | dd conv=fsync of=${note}`);
    await expectOnlyNewKeys();
    expect(await site.said(watch, "keys")).toBe("");
    const limits = await site.shell("osd@n0", "cat /proc/$(pgrep -x ceph-osd)/limits");
    expect(limits).toMatch(/open files +4096/);

    const osd = "osd@n0";
    const [name = ""] = site.disks["n0"] ?? [];
    const clear = (words: string) =>
      site.shell(osd, `python3 /program/osd.py clear ${words} 2>&1 || true`);
    const uuids = async () =>
      (await ceph<{ osds: { uuid: string }[] }>("osd dump")).osds.map(({ uuid }) => uuid);
    const before = await uuids();
    expect(await clear(`${name} --yes`)).toContain("is in use");
    await site.start(osd, newest, [`${await site.newDisk()}:${name}`]);
    await says(osd, "disks", /is empty while an OSD of this node is missing/);

    // The disk gets a name that cannot change, by the manual's steps.
    const stable = "/dev/disk/by-id/first";
    site.disks["n0"] = [name, stable];
    await start(images.nodeJs, "coordinator@n2");
    await site.start(osd, newest, [name, `${name}:${stable}`]);
    await site.ready(osd);
    expect(await site.shell(watch, "ceph config-key dump covey/osd/")).toContain(`n0:${stable}`);
    expect(await uuids()).toEqual(before);

    const [random, added] = [await site.newDisk(), "/dev/disk/by-id/second"];
    await run("dd", ["if=/dev/urandom", `of=${random}`, "bs=1M", "count=40", "conv=fsync"]);
    site.disks["n0"] = [stable, added];
    await start(images.nodeJs, "coordinator@n2");
    await site.start(osd, newest, [`${name}:${stable}`, `${random}:${added}`]);
    await says(osd, "disks", /holds data, .* or clear it/);
    expect(await clear(added)).toContain("Nothing was changed");
    expect(await clear(`${added} --yes`)).toContain("is cleared");
    await site.ready(osd);
    await waitFor("a fourth OSD", patience, async () => (await uuids()).length === 4);
    expect(await uuids()).toEqual(expect.arrayContaining(before));
    expect(await site.shell("mount@n2", `cat ${note}`)).toBe("kept\n");
  }),
);

it(
  "founds a Ceph 18 with old keys, warns of them, and fails over from a manager that has stopped",
  withLogs(async () => {
    site.monitors = ["m0"];
    await site.mount("mount@n2", images.ceph, await found(images.ceph));
    await site.shell("mount@n2", `echo kept | dd conv=fsync of=${note}`);
    expect(await site.shell("mount@n2", `cat ${note}`)).toBe("kept\n");
    await says(watch, "keys", /login bypass/);
    await site.stop("mgr@n1");
    await waitFor("the coordinator's order", patience, async () =>
      (await site.logs()).match(/fail mgr at-n1$/m)?.at(0),
    );
  }),
);

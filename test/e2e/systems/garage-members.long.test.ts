/**
 * Garage's programs in plain containers: a member that has missed writes, a backup under overwrites, its
 * restore into three members and into one, a disk that loses what was not synced, and a full volume.
 */
import { mkdirSync, readdirSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { attempt, run } from "../../../scripts/command";
import { ensureGarageImage } from "../../../scripts/images/garage-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { GarageContainers } from "./garage-containers";
import { ask, digestOf, ensureUploadsImage, type Site, sizes, Uploader } from "./uploads";

jest.setTimeout(300_000);

const garage = new GarageContainers();
const { patience } = garage;
const [first, second] = ["a".repeat(64), "b".repeat(64)];
const allStored = sizes.map(() => 200);
let app: Site;
const user = new Uploader(() => [app]);
/** The uploads that were confirmed before the backup began. */
let backedUp: ReadonlyMap<string, string>;

const copy = (from: string, to: string) => run("cp", ["--archive", "--sparse=always", from, to]);

async function hook(member: number, name: string): Promise<void> {
  const result = await garage.exec(member, "python3", "-B", "/program/backup.py", name);
  expect(result).toMatchObject({ code: 0, stderr: "" });
}

beforeAll(async () => {
  const quiet = () => undefined;
  garage.images = { garage: await ensureGarageImage(quiet), app: await ensureUploadsImage() };
}, 1_800_000);
afterAll(async () => {
  await garage.kill(0);
  await attempt("umount", [garage.volume(0)]);
  await garage.down();
});

it("begins new data only with all three members, and takes each kind of upload", async () => {
  await garage.start(0, 1);
  await waitFor("both to wait", patience, async () => {
    return (await garage.logs()).match(/waits for a majority/g)?.length === 2;
  });
  await garage.start(2);
  await garage.ready(0, 1, 2);
  await garage.keep([first]);
  app = await garage.app(0, first);
  expect(await user.uploadEachSize()).toEqual(allStored);
  expect(await user.lost()).toEqual([]);
});

it("makes next to no call with the costly token while it is at rest", async () => {
  const script = `import garage; print(garage.exchange(garage.AdminConnection("garage", timeout=30), "/metrics", None, "").decode())`;
  const counts = async (): Promise<{ free: number; costly: number }> => {
    const { stdout } = await garage.exec(0, "env", "PYTHONPATH=/program", "python3", "-Bc", script);
    const sum = { free: 0, costly: 0 };
    const lines = stdout.matchAll(/^api_admin_request_counter{api_endpoint="(.+)"} (\d+)/gm);
    for (const [, call, count] of lines)
      if (call !== "/metrics") sum[call === "/health" ? "free" : "costly"] += Number(count);
    return sum;
  };
  const before = await counts();
  const after = await waitFor("ten looks", patience, async () => {
    const now = await counts();
    return now.free >= before.free + 20 && now;
  });
  expect(before.costly).toBeGreaterThan(0);
  // Only the keeper's order is checked again, twice a minute.
  expect(after.costly - before.costly).toBeLessThanOrEqual(3);
});

it("shows objects under a domain only while the bucket has it", async () => {
  await user.upload(70_000, "logo");
  const visit = (domain: string) => ask(garage.web(1, domain), "GET", "/logo");
  expect((await visit("media")).status).toBe(404);
  await garage.keep([first], "media.test");
  expect(digestOf((await visit("media.test")).body)).toBe(user.confirmed.get("logo"));
  await garage.keep([first]);
  for (const name of ["media.test", "media"]) expect((await visit(name)).status).toBe(404);
});

it("accepts a former key as long as its keeper has it", async () => {
  await garage.keep([second, first]);
  expect(await user.upload(100)).toBe(200);
  await garage.keep([second]);
  await waitToPass("the refusal", patience, async () => expect(await user.upload(100)).toBe(403));
  app = await garage.app(0, second);
  expect(await user.upload(100)).toBe(200);
});

it("backs up a member that has missed writes, while an object is overwritten", async () => {
  await garage.kill(2);
  expect(await user.uploadEachSize()).toEqual(allStored);
  await user.ask("DELETE", "logo");
  user.confirmed.delete("logo");
  backedUp = new Map(user.confirmed);
  const other = new Uploader(() => [app]);
  await other.upload(2_200_000, "busy");
  let isOver = false;
  const overwriting = waitFor("the backup", { ...patience, everyMs: 100 }, async () => {
    await other.upload(2_200_000, "busy");
    return isOver;
  });
  try {
    await garage.start(2);
    const hasPeers = async () => (await garage.exec(2, "garage", "bucket", "list")).code === 0;
    await waitFor("member 2 to join", patience, hasPeers);
    await hook(2, "before");
    await user.upload(70_000, "after the backup");
    await garage.paused(2, () => copy(garage.volume(2), garage.volume("backup")));
    await hook(2, "after");
  } finally {
    isOver = true;
    await overwriting;
  }
  await copy(garage.volume("backup"), garage.volume("drill"));
  const drill = await garage.alone("drill", "check_copy.py");
  expect([drill.code, drill.stdout]).toEqual([0, expect.stringContaining("these buckets: media")]);
});

it("fails a drill if blocks are cut", async () => {
  garage.erase("drill");
  await copy(garage.volume("backup"), garage.volume("drill"));
  const files = readdirSync(garage.volume("drill"), { recursive: true, encoding: "utf8" });
  for (const file of files.filter((one) => /\/[0-9a-f]{64}(\.zst)?$/.test(one))) {
    const path = join(garage.volume("drill"), file);
    if (statSync(path).size > 1_000_000) truncateSync(path, 1000);
  }
  const { code, stderr } = await garage.alone("drill", "check_copy.py");
  expect([code, stderr]).toEqual([1, expect.stringMatching(/objects of the backup are damaged/)]);
});

it("fills an empty member before it is ready, so that it can stand in for another", async () => {
  await garage.kill(1);
  garage.erase(1);
  await garage.start(1);
  await garage.ready(1, 2);
  await garage.kill(0, 1, 2);
  await copy(garage.volume(1), garage.volume("filled"));
  // Member 2 starts empty, so each byte must come from member 1.
  garage.erase(2);
  await garage.start(1, 2);
  await garage.ready(2);
  app = await garage.app(2, second);
  expect(await user.lost()).toEqual([]);
});

it("restores exactly the backup's objects, also beside a member that has missed the restore", async () => {
  await garage.restore("backup", "first", [0, 1, 2]);
  await garage.kill(1);
  garage.erase(1);
  await copy(garage.volume("filled"), garage.volume(1));
  garage.env = { MEMBERS: "3" };
  await garage.start(1);
  await waitFor("the refusal", patience, async () => /handshake/i.test(await garage.logs()));
  const stored = await user.stored();
  expect(stored.delete("busy")).toBe(true);
  expect(stored).toEqual(backedUp);
  expect(await garage.isReady(1)).toBe(false);
});

it("restores into one member, and refuses another number without a restore", async () => {
  await garage.restore("backup", "second", [0]);
  app = await garage.app(0, second);
  expect(await user.lost(backedUp)).toEqual([]);
  expect((await garage.exec(0, "sh", "/program/fits.sh", "1")).code).toBe(0);
  expect((await garage.exec(0, "sh", "/program/fits.sh", "3")).code).toBe(1);
  await garage.kill(0);
  garage.env = { ...garage.env, MEMBERS: "3" };
  expect((await garage.alone(0, "start.py")).stderr).toMatch(/this data has members: 1/);
});

it("keeps later writes when a rename changes the restore's id in the middle of a backup", async () => {
  garage.env = { ...garage.env, MEMBERS: "1" };
  await garage.start(0);
  await garage.ready(0);
  await hook(0, "before");
  expect(await user.upload(70_000, "later")).toBe(200);
  await garage.kill(0);
  garage.env = { ...garage.env, COVEY_RESTORE_ID: "renamed" };
  await garage.start(0);
  await garage.ready(0);
  expect((await user.ask("GET", "later")).status).toBe(200);
});

describe("one member on a disk of its own", () => {
  const diskOf = (name: string): string => join(garage.folder, name);
  const own = new Uploader(() => [app]);

  async function startOn(disk: string): Promise<void> {
    await run("mount", ["-o", "loop", disk, garage.volume(0)]);
    await garage.start(0);
    await garage.ready(0);
    await garage.keep([second]);
  }

  it("has each confirmed object after a power cut that loses all that was not synced", async () => {
    await garage.kill(0);
    garage.erase(0);
    mkdirSync(garage.volume(0));
    garage.env = { MEMBERS: "1" };
    app = await garage.app(0, second);
    await run("mkfs.ext4", ["-q", "-m", "0", diskOf("disk"), "128M"]);
    await startOn(diskOf("disk"));
    await run("sync", ["--file-system", garage.volume(0)]);
    expect(await own.uploadEachSize()).toEqual(allStored);
    for (const bytes of [100, 100, 100]) expect(await own.upload(bytes)).toBe(200);
    // The disk's file has only what its file system has written out.
    await garage.paused(0, () => copy(diskOf("disk"), diskOf("after the cut")));
    await garage.kill(0);
    await run("umount", [garage.volume(0)]);
    await startOn(diskOf("after the cut"));
    expect(await own.lost()).toEqual([]);
  });

  it("refuses uploads before the disk is full, and takes them again when there is room", async () => {
    const filler = join(garage.volume(0), "filler");
    await run("fallocate", ["--length", "80M", filler]);
    await waitToPass("the refusal", patience, async () => expect(await own.upload(100)).toBe(403));
    const { code, stdout } = await garage.exec(0, "python3", "-B", "/program/space.py");
    expect([code, stdout]).toEqual([2, expect.stringContaining("read-only: raise size")]);
    expect(await own.lost()).toEqual([]);
    writeFileSync(filler, "");
    await waitToPass("an upload", patience, async () => expect(await own.upload(100)).toBe(200));
  });
});

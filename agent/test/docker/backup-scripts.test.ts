/** The scripts of backups against real restic, in the newest version and in the oldest. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { ensureOldResticImage, ensureResticImage } from "../../../scripts/images/restic-image";
import { cluster } from "../../src/frameworks/backups/generated.json";
import scripts from "../../src/frameworks/volumes/restic/generated.json";
import { describeWith, dockerProbe } from "../needs";
import { isFull } from "../share";
import { docker } from "./engine";
import { type Ended, releasedBackupScript, ResticBench } from "./restic-bench";

jest.setTimeout(600_000);

const images = { current: "", old: "" };
/** `npm run test:integration` takes the old restic only for the backups of 0.2.0. */
const versions = isFull ? (["current", "old"] as const) : (["current"] as const);
const again = { COVEY_HAD_BACKUP: "1" };
const other = { COVEY_DATA: "bb" };
let bench: ResticBench;

async function succeeds(running: Promise<Ended>): Promise<string> {
  const ended = await running;
  expect(ended).toEqual({ code: 0, output: ended.output });
  return ended.output;
}

async function fails(running: Promise<Ended>, code: number): Promise<string> {
  const ended = await running;
  expect(ended).toEqual({ code, output: ended.output });
  return ended.output;
}

/** Backs up a volume that holds this text, or no file at all. */
function backUp(text: string | undefined, env: Record<string, string> = {}): Promise<Ended> {
  bench.hold(text === undefined ? {} : { file: text });
  return bench.run("backup", env);
}

function backUpAsReleased(files: Record<string, string>, image = images.old): Promise<string> {
  bench.hold(files);
  return succeeds(bench.shell(releasedBackupScript(), { KEEP: "9" }, image));
}

const held = (): string => readFileSync(join(bench.data, "file"), "utf8");

async function restored(env: Record<string, string> = {}): Promise<string> {
  bench.hold({ stray: "" });
  await succeeds(bench.run("restore", env));
  expect(readdirSync(bench.data)).toEqual(["file"]);
  return held();
}

const listed = async (): Promise<string[]> =>
  (await bench.list()).map(({ data, bytes }) => `${data} ${bytes}`);

function setAttribute(name: string): void {
  const program = "import os, sys; os.setxattr(sys.argv[1], sys.argv[2], b'1')";
  execFileSync("python3", ["-c", program, join(bench.data, "file"), name]);
}

describeWith("Docker", dockerProbe, "the scripts of backups", () => {
  beforeAll(async () => {
    images.current = await ensureResticImage(() => undefined);
    images.old = await ensureOldResticImage(() => undefined);
  });
  afterEach(() => bench.cleanUp());

  describe.each(versions)("with the %s restic", (version) => {
    beforeEach(() => {
      bench = new ResticBench(images[version]);
    });

    it("save a cluster that lacks an image, but fail and prune nothing", async () => {
      const script = scripts.common + cluster + scripts.backup;
      await succeeds(bench.shell(script, { KEEP: "1" }));
      const lack = "mkdir /data/images; : >/data/images/incomplete\n";
      await fails(bench.shell(lack + script, { KEEP: "1" }), 78);
      expect(await listed()).toEqual(["own 12", "own 12"]);
    });

    it("prune only backups of the same data, and do not guess which data 'latest' means", async () => {
      await succeeds(backUp("1"));
      const one = { ...other, KEEP: "1" };
      expect(await succeeds(backUp(undefined, one))).toContain("also has 1 backups of 'db'");
      expect(await restored(other)).toBe("1");
      await succeeds(backUp("22", one));
      await succeeds(backUp("333", one));
      const backups = await bench.list();
      expect(backups).toMatchObject([
        { data: "own", uid: "aa", files: 1, bytes: 1, volume: "db", member: 0 },
        { data: "other", uid: "bb", bytes: 3 },
      ]);
      const id = backups[0]?.id ?? "";
      expect(await fails(bench.run("restore", other), 76)).toContain(`backup ${id} `);
      expect(held()).toBe("333");
      expect(await restored({ ...other, BACKUP: id })).toBe("1");
    });

    it("restore and keep the backups of 0.2.0, but not an empty one", async () => {
      await backUpAsReleased({ file: "1" });
      await backUpAsReleased({});
      expect(await restored()).toBe("1");
      const [, empty] = await bench.list();
      await fails(bench.run("restore", { BACKUP: empty?.id ?? "" }), 75);
      await succeeds(backUp("22", { ...again, KEEP: "1" }));
      expect(await listed()).toEqual(["unknown 1", "unknown 0", "own 2"]);
      expect(await restored()).toBe("22");
    });

    it("remove the lock of a killed run, and leave the lock of a live process", async () => {
      docker("kill", await bench.lock("covey-copy"));
      await succeeds(backUp("1"));
      expect(bench.locks()).toEqual([]);
      await bench.lock("node");
      await fails(backUp("22", { COVEY_LOCK_SECONDS: "0" }), 73);
      expect(bench.locks()).toHaveLength(1);
    });

    it("go on without pruning after another member has died in its backup", async () => {
      await succeeds(backUp("1"));
      docker("kill", await bench.lock("covey-aa1f", "shared"));
      await succeeds(backUp("22", { COVEY_LOCK_SECONDS: "0", KEEP: "1" }));
      expect([bench.locks(), await listed()]).toEqual([[], ["own 1", "own 2"]]);
    });

    it.each([
      ["covey-aa1f", "exclusive"],
      ["covey-bb1f", "shared"],
    ] as const)("wait for the lock of %s, if it is %s", async (host, kind) => {
      await bench.lock(host, kind);
      await fails(backUp("1", { COVEY_LOCK_SECONDS: "0" }), 73);
      expect(bench.locks()).toHaveLength(1);
    });

    it("read back a file whose attribute does not fit into a tar archive", async () => {
      bench.hold({ file: "1" });
      setAttribute("user.a=b");
      await succeeds(bench.run("backup"));
      expect(await restored()).toBe("1");
    });
  });

  describe("in rarer cases", () => {
    beforeEach(() => {
      bench = new ResticBench(images.current);
    });

    const here = { ...again, KEEP: "1", COVEY_SOURCE_MEMBER: "0", COVEY_SOURCE_NODE: "n1" };

    it("save a volume that has become empty, and never prune for an empty one", async () => {
      await backUpAsReleased({ file: "1" }, images.current);
      await succeeds(backUp(undefined, here));
      await succeeds(backUp("22", here));
      expect(await succeeds(backUp(undefined, here))).toContain("has become empty");
      await succeeds(backUp(undefined, here));
      expect(await listed()).toEqual(["unknown 1", "own 2", "own 0"]);
      expect(await restored()).toBe("22");
    });

    it("give a refresh an empty copy of a volume that never had files, but fail a restore", async () => {
      await succeeds(backUp(undefined, { ...here, COVEY_HAD_BACKUP: "" }));
      await fails(bench.run("restore", {}), 75);
      expect(await succeeds(bench.run("restore", { COVEY_NEWEST: "1" }))).toContain(
        "so is the copy",
      );
    });

    it("refuse an empty copy on another node, or of another member", async () => {
      await succeeds(backUp("22", { ...here, COVEY_HAD_BACKUP: "" }));
      const elsewhere = { ...here, COVEY_SOURCE_NODE: "n2" };
      await fails(backUp(undefined, elsewhere), 72);
      await fails(backUp(undefined, { ...here, COVEY_SOURCE_MEMBER: "1" }), 72);
      await succeeds(backUp(undefined, { ...elsewhere, COVEY_FORCE: "1" }));
      expect(await listed()).toEqual(["own 2", "own 0"]);
    });

    it.each([
      { release: "0.2.0", env: {} },
      // The volume's uid in RELEASE-in-use.json.
      { release: "0.3.0", env: { COVEY_DATA: "15ab2689aa350c29", COVEY_OWN_DATA: "1" } },
      { release: "0.4.0", env: { COVEY_DATA: "07da889ea5270dc0", COVEY_OWN_DATA: "1" } },
      { release: "0.5.0", env: { COVEY_DATA: "711e29fa62408da1", COVEY_OWN_DATA: "1" } },
    ])("restore from the repository that a cluster of $release wrote", async ({ release, env }) => {
      bench.unpack(
        join(__dirname, `../stored/${release}-restic.tar.gz`),
        "a password of one's own",
      );
      await succeeds(bench.run("restore", { VOLUME: "image", ...env }));
      expect(readFileSync(join(bench.data, "note"), "utf8").trim()).toBe("second");
    });

    it("fail a restore without a backup that has files, before anything is deleted", async () => {
      await fails(bench.run("restore"), 74);
      await succeeds(backUp(undefined));
      bench.hold({ file: "present" });
      await fails(bench.run("restore"), 75);
      await fails(bench.run("restore", { BACKUP: "0123abcd" }), 74);
      expect(held()).toBe("present");
    });

    it("create a repository only for the first backup, or when forced", async () => {
      await fails(backUp("1", again), 71);
      for (const name of readdirSync(bench.repository))
        rmSync(join(bench.repository, name), { recursive: true });
      await fails(backUp("1", again), 71);
      expect(readdirSync(bench.repository)).toEqual([]);
      await succeeds(backUp("1", { ...again, COVEY_FORCE: "1" }));
    });

    it("name a changed password as the cause, even when forced", async () => {
      await succeeds(backUp("1"));
      bench.usePassword("another");
      expect(await fails(backUp("1", again), 77)).toContain("wrong password");
      await fails(backUp("1", { ...again, COVEY_FORCE: "1" }), 77);
      await fails(bench.run("restore"), 77);
    });

    it("give up on a server that does not answer, with restic's reason in the log", async () => {
      const away = { RESTIC_REPOSITORY: "rest:http://127.0.0.1:1/", COVEY_PROBE_SECONDS: "3" };
      expect(await fails(backUp("1", away), 70)).toContain("connection refused");
    });

    it("follow data through a restore, a rename and a lost node", async () => {
      await succeeds(backUp("1"));
      await succeeds(backUp("22", other));
      expect(await restored({ ...other, COVEY_OWN_DATA: "1" })).toBe("22");
      await succeeds(backUp("333", { ...other, VOLUME: "renamed", COVEY_RESTORED: "1" }));
      expect(await restored({ COVEY_DATA: "cc" })).toBe("333");
      await succeeds(backUp("4444"));
      await fails(bench.run("restore", { COVEY_DATA: "cc" }), 76);
    });

    it("take the last backup for the newest, although an earlier one is dated in the future", async () => {
      bench.hold({ file: "1" });
      const ahead = scripts.backup.replace("--force /data", "--time '2999-01-01 00:00:00' $&");
      await succeeds(bench.shell(scripts.common + ahead));
      await succeeds(backUp("22"));
      expect(await restored()).toBe("22");
      await succeeds(backUp("333"));
      expect(await listed()).toEqual(["own 2", "own 3"]);
    });

    it("restore holes, hard links and odd names, and leave SELinux's labels to the node", async () => {
      const make = [
        "cd /data; truncate -s 40M sparse; echo end >>sparse; ln file hard; mkfifo fifo",
        `ln -s "$(printf 'caf\\351')" link; echo a >'line\nbreak'; chown 7:8 .; chmod 750 .`,
      ].join("; ");
      const look =
        "cd /data; stat -c '%n %A %u %g %h' . *; readlink link | od -c; md5sum sparse; du -m sparse";
      bench.hold({ file: "1" });
      if (process.getuid?.() === 0) setAttribute("security.selinux");
      const before = await succeeds(bench.shell(`${make}; ${look}`));
      await succeeds(bench.run("backup"));
      await succeeds(bench.run("restore"));
      expect(await succeeds(bench.shell(look))).toBe(before);
    });
  });
});

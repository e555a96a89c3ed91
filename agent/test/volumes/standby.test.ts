/** Rounds of standby copies with real files, real gRPC, and an old and a current rsync. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { ensureOldRsync } from "../../../scripts/old-rsync";
import { waitFor } from "../../../scripts/wait";
import { SeededRandom } from "../fakes/seeded-random";
import { describeWith, imageProbe, rsyncProbe } from "../needs";
import { someOf } from "../share";
import { AwkwardFiles, described } from "./awkward-files";
import {
  dataOf,
  type Held,
  promote,
  round,
  sourceOf,
  type StandbyNode,
  startNodes,
} from "./standby-node";

jest.setTimeout(120_000);

const usualPath = process.env["PATH"] ?? "";
const root = fs.mkdtempSync(join(tmpdir(), "covey-standby-"));

let started: Awaited<ReturnType<typeof startNodes>>;
let first: StandbyNode;
let second: StandbyNode;
let source: Held;
let standby: Held;
let data: string;
/** Runs when a round is about to pause the volume's task. */
let beforePause: () => void;
let pauses: number;

beforeAll(async () => {
  started = await startNodes("127.79.1.78", [join(root, "n1"), join(root, "n2")]);
  [first, second] = started.nodes as [StandbyNode, StandbyNode];
  const task = {
    id: "c",
    state: "running",
    spec: { id: "t", volumes: [{ volume: "data", member: 0 }] },
  };
  first.tasks = {
    list: () => Promise.resolve([task as never]),
    pause: (_, isPaused) => {
      if (isPaused) beforePause();
      pauses += Number(isPaused);
      return Promise.resolve();
    },
  };
});

afterAll(async () => {
  await started.close();
  fs.rmSync(root, { recursive: true });
});

afterEach(async () => {
  process.env["PATH"] = usualPath;
  for (const node of started.nodes) await node.removeAll();
});

async function begin(form: "directory" | "image" = "directory"): Promise<void> {
  source = await first.make("data", form, { sizeMiB: 16 });
  standby = await second.make("data", form, { sizeMiB: 16, isStandby: true });
  data = await dataOf(source);
  [beforePause, pauses] = [() => undefined, 0];
}

const update = () => round([[source, standby]]);
const shell = (script: string) => execFileSync("sh", ["-ec", script], { cwd: data });
const copied = async () => described(await dataOf(standby));

async function expectFollows(): Promise<void> {
  expect((await update()).failure).toBeUndefined();
  expect(await copied()).toEqual(described(data));
}

/** Until no file counts as being written, so that a round finds no change. */
async function settle(): Promise<void> {
  await waitFor("a round without a pause", 30_000, async () => {
    const { pauseMs, failure } = await update();
    return pauseMs === undefined && failure === undefined;
  });
}

/** Waits until no file counts as being written. */
function age(): Promise<unknown> {
  const sinceMs = Date.now();
  return waitFor("the changes to age", () => Date.now() - sinceMs > 3000);
}

/** Puts a shell script before the node's program of that name. */
function standIn(program: string, script: string): void {
  fs.mkdirSync(join(root, program), { recursive: true });
  fs.writeFileSync(join(root, program, program), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  process.env["PATH"] = `${join(root, program)}:${usualPath}`;
}

describeWith("rsync", rsyncProbe, "a standby copy", () => {
  beforeEach(() => begin());

  describe.each(["3.2.7", "the machine's"])("with rsync %s", (version) => {
    beforeEach(async () => {
      if (version === "3.2.7")
        process.env["PATH"] = `${dirname(await ensureOldRsync())}:${usualPath}`;
    });

    it.each(Array.from({ length: someOf(10) }, (_, seed) => seed))(
      "equals its source of awkward files after each round, seed %d",
      async (seed) => {
        const files = new AwkwardFiles(data, new SeededRandom(seed));
        beforePause = () => files.change(10);
        for (let count = 0; count < 3; count++) {
          files.change(15);
          await expectFollows();
        }
      },
    );

    it("follows files that are older than the round, and sends no other", async () => {
      shell(`mkdir -p a/b c outside; echo 1 >a/b/f; ln a/b/f c/link; echo 2 >kept; echo 3 >gone; echo 4 >c/g
        printf old >same; touch -d @1000 same; truncate -s 8M holes`);
      await settle();
      const kept = join(await dataOf(standby), "kept");
      const before = fs.statSync(kept, { bigint: true }).ctimeNs;
      shell(
        `mv a moved; rm gone; chmod 750 .; printf new >same; touch -d @1000 same; echo 5 >>holes`,
      );
      await age();
      await expectFollows();
      expect(fs.statSync(kept, { bigint: true }).ctimeNs).toBe(before);
      expect(fs.statSync(join(await dataOf(standby), "holes")).blocks).toBeLessThan(100);
    });
  });

  it("pauses no task while nothing changes during a round", async () => {
    for (const change of ["mkdir a; echo 1 >a/f; echo 2 >g", "rm g; chmod 750 .", "mv a b"]) {
      shell(change);
      await age();
      await expectFollows();
    }
    expect(pauses).toBe(0);
  });

  it.each([
    ["a write that keeps size and time", "echo 3 >a/f; touch -d @1000 a/f"],
    ["a removal", "rm a/f"],
    ["a rename", "mv a b"],
    ["a new mode of the root", "chmod 750 ."],
  ])("pauses for %s after the files were sent", async (_, change) => {
    shell("mkdir a; echo 1 >a/f; touch -d @1000 a/f; echo 2 >g");
    await age();
    const { standby: driver } = first.driver;
    const cut = driver.cut.bind(driver);
    jest.spyOn(driver, "cut").mockImplementationOnce((...all) => (shell(change), cut(...all)));
    await expectFollows();
    expect(pauses).toBe(1);
  });

  it("follows writes through a memory map, which keep the file's times", async () => {
    shell("printf 0 >map");
    const writer = spawn("python3", [join(__dirname, "map_writer.py")], { cwd: data });
    const write = (text: string) => once((writer.stdin.write(`${text}\n`), writer.stdout), "data");
    try {
      await write("1");
      await age();
      for (const text of ["2", "3", "4"]) {
        await write(text);
        await expectFollows();
      }
    } finally {
      writer.kill();
    }
  });

  it("deletes nothing through a folder that has become a symbolic link", async () => {
    const outside = join(root, "outside");
    shell(`mkdir a ${outside}; echo 1 >a/f; echo 1 >${outside}/f`);
    await expectFollows();
    const { standby: driver } = second.driver;
    const apply = driver.apply.bind(driver);
    // A second run follows a power cut.
    jest
      .spyOn(driver, "apply")
      .mockImplementationOnce((copy) => apply(copy).then(() => apply(copy)));
    shell(`rm -r a; ln -s ${outside} a`);
    await expectFollows();
    expect(fs.readdirSync(outside)).toEqual(["f"]);
  });

  it("succeeds while files come, go and change their kind", async () => {
    shell("echo 1 >first");
    await expectFollows();
    const churn = `until [ -e ../stop ]; do for n in 1 2 3 4 5 6; do
      mkdir d$n; echo $n > d$n/f; mv d$n e; rm -r e; ln -s x d$n; rm d$n; echo $n >> log; done; done; touch ../stopped`;
    const ended = once(spawn("sh", ["-c", churn], { cwd: data }), "exit");
    beforePause = () => shell("touch ../stop; until [ -e ../stopped ]; do :; done");
    await expectFollows().finally(beforePause);
    await ended;
  });

  it("follows a source that has lost its listing", async () => {
    shell("echo 1 >gone; echo 2 >kept");
    await expectFollows();
    shell("rm gone ../rounds/*.listing");
    await expectFollows();
  });

  it.each([
    ["is emptied", "rm ./*", "has lost most of its data"],
    ["has begun anew", "rm ./*; echo new >1", "has lost most of its data"],
    ["is missing", "mv ../data ../away", "is missing"],
  ])("keeps its state if the source %s", async (_, harm, said) => {
    shell("for n in $(seq 100); do echo $n >$n; done");
    await expectFollows();
    const before = await copied();
    shell(harm);
    expect((await update()).failure).toContain(said);
    await promote(standby);
    expect([await copied(), pauses]).toEqual([before, 1]);
  });

  it("waits for a quiet moment if a listing alone takes longer than a pause may", async () => {
    shell("echo old >f");
    const [listed, now] = [join(root, "listed"), performance.now.bind(performance)];
    standIn("find", `echo >>${listed}; PATH="${usualPath}" exec find "$@"`);
    const clock = jest.spyOn(performance, "now");
    const listings = () => (fs.existsSync(listed) ? fs.statSync(listed).size : 0);
    clock.mockImplementation(() => now() + 11_000 * listings());
    const refused = expect.stringContaining("listing its files takes over") as string;
    try {
      expect((await update()).failure).toEqual(refused);
      await age();
      const { standby: driver } = first.driver;
      const cut = driver.cut.bind(driver);
      jest.spyOn(driver, "cut").mockImplementationOnce((...all) => (shell(": >g"), cut(...all)));
      expect((await update()).failure).toEqual(refused);
      await age();
      await expectFollows();
    } finally {
      clock.mockRestore();
    }
    expect(pauses).toBe(0);
  });

  it.each([
    ["find", 'PATH="$USUAL" find "$@"; echo Input/output error >&2; exit 1', "Input/output error"],
    [
      "rsync",
      'case "$*" in *peer::*) set -- --exclude=f "$@";; esac; PATH="$USUAL" exec rsync "$@"',
      '"./f" has not arrived',
    ],
  ])("keeps its state if %s leaves files out", async (program, script, said) => {
    shell("echo old >f");
    await expectFollows();
    const before = await copied();
    shell("echo new >f; echo new >g");
    standIn(program, `USUAL='${usualPath}'; ${script}`);
    expect((await update()).failure).toContain(said);
    process.env["PATH"] = usualPath;
    expect(await copied()).toEqual(before);
    await expectFollows();
  });

  it("is not made on a disk that it would nearly fill", async () => {
    const { bavail, bsize } = fs.statfsSync(root);
    const sizeMiB = Math.floor((0.99 * bavail * bsize) / 1024 / 1024);
    const made = second.make("large", "directory", { sizeMiB, isStandby: true });
    await expect(made).rejects.toThrow("its disk would be nearly full");
  });

  it("waits for a scan that takes longer than an idle connection lasts", async () => {
    const { standby: driver } = first.driver;
    const scan = driver.scan.bind(driver);
    const dueMs = performance.now() + 17_000;
    jest.spyOn(driver, "scan").mockImplementationOnce(async (...all) => {
      await waitFor("the slow scan", 60_000, () => performance.now() > dueMs);
      return scan(...all);
    });
    shell("echo 1 >f");
    await expectFollows();
  });

  it("cannot take over before its first round", async () => {
    await expect(promote(standby)).rejects.toThrow("is not complete");
  });

  it.each([false, true])("ends a move with a comparison; it was spoiled: %s", async (isSpoiled) => {
    shell("echo right >f; echo 1 >g");
    await settle();
    if (isSpoiled) fs.writeFileSync(join(await dataOf(standby), "f"), "wrong\n");
    shell("echo 2 >g");
    const { copy } = await second.order(standby.copy, {
      kind: "pull",
      from: sourceOf(source),
      last: true,
    });
    expect([copy.compared, copy.standby === undefined]).toEqual([true, isSpoiled]);
    expect(await copied()).toEqual(described(data));
  });
});

describeWith("root and loop devices", imageProbe, "the standby copy of an image", () => {
  it("follows a change of a file that fills most of it, and stays unmounted", async () => {
    await begin("image");
    fs.writeFileSync(join(data, "f"), Buffer.alloc(8 * 1024 * 1024, 1));
    await expectFollows();
    shell("printf 2 | dd of=f conv=notrunc status=none");
    await expectFollows();
    await update();
    expect(fs.readFileSync("/proc/mounts", "utf8")).not.toContain(standby.copy.id);
  });
});

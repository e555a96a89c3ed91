/** How the scripts of backups carry an archived log, against real restic. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensureOldResticImage, ensureResticImage } from "../../../scripts/images/restic-image";
import { describeWith, dockerProbe } from "../needs";
import { isFull } from "../share";
import { type Ended, ResticBench } from "./restic-bench";

jest.setTimeout(600_000);

const images = { current: ensureResticImage, old: ensureOldResticImage };
const versions = isFull ? (["current", "old"] as const) : (["current"] as const);
/** The marks lie in the future, so every target between them lies after all snapshots. */
const later = Math.floor(Date.now() / 1000) + 86_400;
let bench: ResticBench;

interface Archive {
  readonly segments: readonly [number, number];
  readonly line?: string;
}

/** The file `base` and the mark's time tell the backups apart. */
function backUp(number: number, { segments, line = "77-a" }: Archive, env = {}): Promise<Ended> {
  bench.hold({ base: `${number}` });
  mkdirSync(join(bench.data, "archive"));
  const manifest = `${line} ${segments.join(" ")} ${later + number}.500000\n`;
  writeFileSync(join(bench.data, "archive/manifest"), manifest);
  return bench.run("backup", { KEEP: "9", COVEY_LOG: "whole", ...env });
}

function restore(seconds: number, env = {}): Promise<Ended> {
  const time = { COVEY_RESTORE_TIME: "the time", COVEY_RESTORE_SECONDS: seconds.toFixed(6) };
  return bench.run("restore", { BACKUP: "", ...time, ...env });
}

const read = (path: string): string => readFileSync(join(bench.data, path), "utf8");

/** For each backup, the number of the last one that a restore reaches from it. */
async function reaches(): Promise<(number | undefined)[]> {
  const backups = await bench.list();
  return backups.map(({ covers }) => covers && Math.floor(Date.parse(covers.until) / 1000) - later);
}

describeWith("Docker", dockerProbe, "backups with a log", () => {
  describe.each(versions)("in the %s restic", (version) => {
    beforeEach(async () => {
      bench = new ResticBench(await images[version](() => undefined));
    });
    afterEach(() => bench.cleanUp());

    it("restore the last base before a time, with the archive after it", async () => {
      await backUp(1, { segments: [1, 4] });
      await backUp(2, { segments: [3, 9] });
      await backUp(3, { segments: [10, 12] });
      expect(await reaches()).toEqual([3, 3, undefined]);
      expect(await restore(later + 3.499999)).toMatchObject({ code: 0 });
      expect([read("base"), readdirSync(bench.data)]).toEqual(["2", ["base", "replay"]]);
      expect([readdirSync(join(bench.data, "replay")), read("replay/1/manifest")]).toEqual([
        ["1"],
        expect.stringMatching(/^77-a 10 12 /),
      ]);
      for (const outside of [later + 3.5, 1000])
        expect(await restore(outside)).toMatchObject({
          code: 79,
          output: expect.stringMatching(
            /^The backups cover 2\S+Z to 2\S+Z\.\nNo backup of 'db'/,
          ) as string,
        });
    });

    it("refuse a gap unless it is the last chance, and never replay across one", async () => {
      await backUp(1, { segments: [1, 4] });
      expect(await backUp(2, { segments: [6, 9] })).toMatchObject({ code: 80 });
      expect(await bench.list()).toHaveLength(1);
      await backUp(2, { segments: [6, 9] }, { COVEY_LOG: "any" });
      await backUp(3, { segments: [1, 20], line: "77-b" });
      expect(await reaches()).toEqual([undefined, undefined, undefined]);
      await backUp(4, { segments: [5, 11] }, { KEEP: "1", COVEY_NO_PRUNE: "1" });
      expect(await reaches()).toEqual([4, 4, undefined, undefined]);
    });

    it("count a missing manifest as a gap, and compare the next archive with the last that had one", async () => {
      // Awk finds this name equal to a value that is missing.
      const line = "0";
      await backUp(1, { segments: [1, 4], line });
      bench.hold({ base: "2" });
      expect(await bench.run("backup", { COVEY_LOG: "whole" })).toMatchObject({ code: 80 });
      expect(await bench.run("backup", { COVEY_LOG: "any", KEEP: "9" })).toMatchObject({ code: 0 });
      expect(await backUp(3, { segments: [6, 9], line })).toMatchObject({ code: 80 });
      await backUp(3, { segments: [5, 9], line });
      expect(await reaches()).toEqual([3, undefined, undefined]);
    });

    it("store a tail without a backup, replay it last, and forget it with its base", async () => {
      await backUp(1, { segments: [1, 4] });
      writeFileSync(join(bench.data, "archive/tail"), `77-a 5 7 ${later + 2}.5\n`);
      expect(await bench.run("save-log")).toMatchObject({ code: 0 });
      expect(await reaches()).toEqual([2]);
      expect(await restore(later + 2)).toMatchObject({ code: 0 });
      expect([read("base"), read("replay/1/manifest")]).toEqual(["1", `77-a 5 7 ${later + 2}.5\n`]);
      await backUp(3, { segments: [9, 9] }, { COVEY_LOG: "any", COVEY_EXTRA: "1", KEEP: "1" });
      await backUp(4, { segments: [9, 10] }, { KEEP: "2" });
      expect(await reaches()).toEqual([2, 4, undefined]);
      await backUp(5, { segments: [9, 11] }, { KEEP: "2" });
      expect(readdirSync(join(bench.repository, "snapshots"))).toHaveLength(2);
    });

    it("continue a former turn only up to its end, and print the notes of a backup", async () => {
      await backUp(1, { segments: [1, 4] });
      bench.hold({ ".covey-restore-notes": "mind the gap\n" });
      mkdirSync(join(bench.data, "archive"));
      writeFileSync(join(bench.data, "archive/manifest"), `77-a 1 9 ${later + 9}\n`);
      const turns = { COVEY_TURN: "b", COVEY_FORMER_END: `${later + 5}` };
      await bench.run("backup", { COVEY_LOG: "whole", ...turns });
      expect(await reaches()).toEqual([5, undefined]);
      expect((await restore(later + 4)).output).toMatch(/^note: mind the gap$/m);
    });

    it("take the volume's own data, and refuse to choose among others", async () => {
      for (const [index, data] of ["aa", "aa", "bb", "bb"].entries())
        await backUp(index + 1, { segments: [1, index + 1] }, { COVEY_DATA: data });
      expect([(await restore(later)).code, read("base")]).toEqual([0, "1"]);
      expect(await restore(later, { COVEY_DATA: "new" })).toMatchObject({ code: 76 });
      const { code } = await restore(later + 3, { COVEY_DATA: "new" });
      expect([code, read("base")]).toEqual([0, "3"]);
    });
  });
});

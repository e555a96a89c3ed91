/** Does what operators do, and tells the checker what each success has promised. */
import { rmSync, writeFileSync } from "node:fs";
import type { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { CommandFailed } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";
import { expectDone } from "../terraform-project";
import { type Change, mebibyte, randomChange, replaced, zeroedEnd } from "./awkward-files";
import type { Checker, Subject } from "./checker";
import { keptBackups, repositories, type Site, patience } from "./site";

const createTable = "create table rows (id citext primary key)";

/** Each public method is a step. It throws CommandFailed where Covey refuses or fails loudly. */
export class Operator {
  private readonly knownBackups = new Set<string>();

  constructor(
    private readonly site: Site,
    private readonly checker: Checker,
    private readonly random: SeededRandom,
  ) {}

  async begin(): Promise<void> {
    // The deploy has waited for the database, so the first try must succeed.
    await this.site.asShop(createTable);
    await this.change([replaced("first", "first", 5000)]);
    await this.writeRows();
    for (const subject of ["files", "db"] as const) await this.backUp(subject);
  }

  writeFiles(): Promise<void> {
    const { holeMiB } = this.site.programs;
    return this.change(Array.from({ length: 4 }, () => randomChange(this.random, holeMiB)));
  }

  async writeRows(): Promise<void> {
    const ids = Array.from({ length: 20 }, () => this.random.hex(8));
    const insert = `insert into rows values ('${ids.join("'), ('")}') on conflict do nothing`;
    await waitFor("a commit", patience, () => this.site.asShop(insert));
    const { written } = this.checker;
    this.checker.written = { ...written, db: [...written.db, ...ids] };
  }

  /** `afterRun` undoes a fault before the backups are listed. */
  async backUp(subject: Subject, afterRun?: () => Promise<unknown>): Promise<void> {
    const name = this.volumeOf(subject);
    const failure = await this.site.place.covey("run", `backup-${name}`).then(
      () => undefined,
      (error: unknown) => error as Error,
    );
    await afterRun?.();
    const listed = await this.site.place.covey.json("volumes backups", name);
    const added = listed.filter(({ id }) => !this.knownBackups.has(id));
    for (const { id } of added) {
      this.knownBackups.add(id);
      this.checker.promise(subject, id);
    }
    if (failure) throw failure;
    expect(added.length > 0 ? "listed" : "the backup succeeded, and does not exist").toBe("listed");
  }

  /** Kills the backup's container, in half of the cases while restic holds a lock. */
  async killBackup(subject: Subject): Promise<void> {
    const backup = { isOver: false };
    const ended = this.backUp(subject).finally(() => (backup.isOver = true));
    const hasLock = async () => (await this.site.repositoryFiles()).includes(`/${subject}/locks/`);
    const waitsForLock = this.random.chance(0.5);
    const killed = waitFor("the backup's container", patience, async () => {
      if (backup.isOver) return true;
      const [running] = await this.site.containers(`backup-${this.volumeOf(subject)}.`);
      if (!running || (waitsForLock && !(await hasLock()))) return undefined;
      return running.host.shell(`docker kill ${running.id}`);
    });
    await Promise.all([ended, killed]);
  }

  /** Hides the repository, as a network mount does that has dropped off. */
  async backUpUnplugged(subject: Subject): Promise<void> {
    await this.h1(`mount -t tmpfs tmpfs ${repositories}`);
    await this.backUp(subject, () => this.h1(`umount -l ${repositories}`));
  }

  async restore(subject: Subject): Promise<void> {
    const promised = this.checker.promised(subject);
    const backup = this.random.pick(promised);
    const isLatest = backup === promised.at(-1) && this.checker.line === 0;
    await this.site.place.covey(
      "volumes",
      "restore",
      this.volumeOf(subject),
      "--backup",
      isLatest ? "latest" : backup.id,
    );
    this.checker.goBack(subject, backup.holds);
    if (subject === "db") await this.noteBackupOfRestored();
  }

  async restoreToTime(): Promise<void> {
    const { site, checker } = this;
    await this.backUp("db");
    await this.writeRows();
    const wanted = checker.written;
    const [time = ""] = await site.onPrimary("select clock_timestamp()");
    await this.writeRows();
    await site.place.covey("volumes", "restore", "db", "--time", time);
    // The command has taken the first of them.
    const [before = "", after = ""] = await this.newBackups(2);
    checker.promise("db", before);
    checker.goBack("db", wanted);
    checker.promise("db", after);
  }

  async drill(): Promise<void> {
    await this.site.place.covey("volumes", "drill", "db");
  }

  /** With `pointInTime`, Covey backs up restored data by itself, which may push an older backup out. */
  private async noteBackupOfRestored(): Promise<void> {
    if (!this.site.programs.recovers) return;
    for (const id of await this.newBackups(1)) this.checker.promise("db", id);
  }

  /** Waits for so many backups of the database that the operator has not started. */
  private async newBackups(count: number): Promise<string[]> {
    const { covey } = this.site.place;
    const ids = await waitFor("Covey's own backup", patience, async () => {
      const listed = await covey.json("volumes backups", "db");
      const added = listed.map(({ id }) => id).filter((id) => !this.knownBackups.has(id));
      const runs = await covey.json("runs", "backup-db");
      return added.length === count && runs.every(({ endedMs }) => endedMs !== undefined) && added;
    });
    for (const id of ids) this.knownBackups.add(id);
    return ids;
  }

  async restoreMistyped(subject: Subject): Promise<void> {
    await this.site.place.covey(
      "volumes",
      "restore",
      this.volumeOf(subject),
      "--backup",
      "deadbeef",
    );
    throw new Error("a backup that does not exist was restored");
  }

  async restoreAndUndo(): Promise<void> {
    const { volume } = this.site.program;
    const [{ written }, before] = [this.checker, await this.filesMember()];
    await this.restore("files");
    await this.checker.expectAll();
    const { oldCopies } = await this.filesMember();
    const kept = oldCopies.find(({ id }) => !before.oldCopies.some((one) => one.id === id));
    expect(kept ? "kept" : "the restore kept no old copy").toBe("kept");
    await this.site.place.covey("volumes", "restore", volume, "--copy", kept!.id);
    this.checker.goBack("files", written);
  }

  async snapshotAndGoBack(): Promise<void> {
    const [{ volume }, { written }] = [this.site.program, this.checker];
    await this.site.place.covey("volumes", "snapshot", volume);
    await this.writeFiles();
    const { snapshots } = await this.filesMember();
    await this.site.place.covey("volumes", "restore", volume, "--snapshot", snapshots.at(-1)!.id);
    this.checker.goBack("files", written);
  }

  async deleteOldCopies(): Promise<void> {
    for (const { id } of (await this.filesMember()).oldCopies)
      await this.site.place.covey("volumes", "rm", this.site.program.volume, "--copy", id);
  }

  /** The task zeroes the end of a file between the first copy and the last. */
  async move(): Promise<void> {
    const { programs, program } = this.site;
    if (!programs.ceph) return this.moveOnce();
    for (const isLocal of [true, false]) {
      program.isLocal = isLocal;
      await this.site.deploy();
      await this.moveOnce();
      await this.checker.expectAll();
    }
  }

  private async moveOnce(): Promise<void> {
    await this.change([replaced("ending", this.random.hex(8), mebibyte)]);
    const before = await this.site.keeper();
    const to = this.random.pick(this.site.hosts.filter(({ name }) => name !== before.host.name));
    writeFileSync(`${before.root}/tmp/zero-at-stop`, "");
    try {
      await this.site.place.covey("volumes", "move", this.site.program.volume, "--to", to.name);
      const { storage } = await this.filesMember();
      if (storage === undefined) expect((await this.site.keeper()).host.name).toBe(to.name);
    } finally {
      if ((await this.site.keeper()).id === before.id) rmSync(`${before.root}/tmp/zero-at-stop`);
      else this.note([zeroedEnd("ending", 0.5)]);
    }
  }

  async rename(): Promise<void> {
    const { program } = this.site;
    Object.assign(program, { renamedFrom: program.volume, volume: `files-${this.random.hex(2)}` });
    await this.site.deploy();
  }

  async grow(): Promise<void> {
    this.site.program.sizeMiB += 16;
    await this.site.deploy();
  }

  /** Three members become one, and one becomes three. */
  async changeMembers(): Promise<void> {
    const { program } = this.site;
    program.members = program.members === 3 ? 1 : 3;
    await this.site.deploy();
  }

  /** The next restore brings back the former password, which must not stay. */
  async changePasswordAndRestore(): Promise<void> {
    const { program } = this.site;
    const own = `it's a "p@ss/word": +%41 ü ${this.random.hex(4)}`;
    await this.deployWithoutRestart({ shopPassword: program.shopPassword ? undefined : own });
    await this.checker.expectAll();
    await this.restore("db");
  }

  async removeAndDeclareDatabase(): Promise<void> {
    for (const hasShop of [false, true]) await this.deployWithoutRestart({ hasShop });
  }

  /** PostgreSQL gets its name back, because the other steps know its backups by it. */
  async renamePostgres(): Promise<void> {
    const { program } = this.site;
    for (const postgres of ["orders", "db"]) {
      Object.assign(program, { postgresWas: program.postgres, postgres });
      await this.site.deploy();
      await this.checker.expectAll();
    }
  }

  private async deployWithoutRestart(change: Partial<Site["program"]>): Promise<void> {
    const ids = async () => (await this.site.members()).map(({ id }) => id);
    await this.site.whole();
    // A deploy with fewer members returns while the last surplus one is still stopping.
    const before = await waitFor("only the declared members", patience, async () => {
      const found = await ids();
      return found.length === this.site.program.members ? found : undefined;
    });
    Object.assign(this.site.program, change);
    await this.site.deploy();
    expect(await ids()).toEqual(before);
  }

  /** A power cut on the host of the files or of the primary. */
  async killHost(subject: Subject): Promise<void> {
    const { site } = this;
    const [host] =
      subject === "files" ? [(await site.keeper()).host] : await site.databaseHosts("primary");
    await host!.kill();
    if (site.program.members === 3) await this.writeRows();
    await site.place.lab.boot(host!.name);
    await site.whole();
  }

  /** A replica is away while the primary recycles its log. The next backup must be current. */
  async leaveReplicaBehind(): Promise<void> {
    const { site } = this;
    if (site.program.members === 1) await this.changeMembers();
    await this.checker.expectAll();
    const { name } = this.random.pick(await site.databaseHosts("replica"));
    await this.site.place.covey("drain", name, "--deadline", "1");
    await waitFor("the replica to stop", patience, async () => (await site.members()).length === 2);
    await this.writeRows();
    const recycle =
      "select pg_logical_emit_message(true, '', ''); select pg_switch_wal(); checkpoint;";
    const slots =
      "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active;";
    await waitFor("the log to be recycled", patience, () =>
      site.onPrimary((slots + recycle).repeat(12)),
    );
    await this.site.place.covey("undrain", name);
    await this.backUp("db");
    await site.whole();
  }

  async destroyAndDeploy(): Promise<void> {
    expectDone(await this.site.place.project.destroy());
    await this.site.deploy();
    await this.site.whole();
  }

  /**
   * All disks are lost. The program asks for empty files and backs them up, and only then
   * does the operator restore them. The database comes back by `restoreFrom`.
   */
  async rebuild(): Promise<void> {
    const { site, checker } = this;
    const [files, db] = [checker.promised("files").at(-1)!, checker.promised("db").at(-1)!];
    expectDone(await site.place.project.destroy());
    for (const host of site.hosts) await host.shell("rm -rf /var/lib/covey/lab/*.volumes");
    Object.assign(site.program, {
      databaseFrom: db.id,
      startEmpty: true,
      renamedFrom: undefined,
      postgresWas: undefined,
    });
    await site.deploy();
    checker.line += 1;
    checker.written = { files: [], db: db.holds.db };
    await this.noteBackupOfRestored();
    await checker.expectAll();
    await this.change([replaced("fresh", "fresh", 10)]);
    for (let count = 0; count < keptBackups; count++) await this.backUp("files");
    await checker.expectAll();
    await this.site.place.covey("volumes", "restore", site.program.volume, "--backup", files.id);
    checker.goBack("files", files.holds);
    await site.whole();
  }

  private async change(changes: readonly Change[]): Promise<void> {
    const { root } = await this.site.keeper();
    for (const change of changes) change(`${root}/data`);
    this.note(changes);
    // A power cut may take what a program has not synced, and FUSE passes on only the sync of a file.
    const folder = `${root.replace(/^.*?\/root/, "")}/data/`;
    await (await this.site.keeper()).host.shell(`find ${folder} -type f,d -exec sync {} +`);
  }

  private note(changes: readonly Change[]): void {
    const { written } = this.checker;
    this.checker.written = { ...written, files: [...written.files, ...changes] };
  }

  private async filesMember() {
    const why = await this.site.place.covey.json("volumes why", this.site.program.volume);
    return why.members[0]!;
  }

  private volumeOf(subject: Subject): string {
    return subject === "files" ? this.site.program.volume : "db";
  }

  private h1(script: string): Promise<string> {
    return this.site.place.lab.host("h1").shell(script);
  }
}

/** A command that hangs until its deadline, or that says nothing, has not failed loudly. */
export function isLoud(error: unknown): error is CommandFailed {
  if (!(error instanceof CommandFailed) || !error.command.startsWith("covey")) return false;
  const { code, stderr } = error.result;
  return code > 0 && stderr.trim() !== "" && !stderr.includes("did not end within");
}

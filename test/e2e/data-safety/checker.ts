/** Knows the bytes, rows and backups that must exist, and looks for them without asking Covey. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { type Change, describeFolder } from "./awkward-files";
import { keptBackups, type Site, patience } from "./site";

export type Subject = "files" | "db";

/** The changes of files and the rows whose writes were confirmed. */
export interface Written {
  readonly files: readonly Change[];
  readonly db: readonly string[];
}

interface PromisedBackup {
  readonly id: string;
  readonly subject: Subject;
  /** Counts the times that the volumes started empty. Each line of data keeps its own backups. */
  readonly line: number;
  readonly holds: Written;
}

export class Checker {
  written: Written = { files: [], db: [] };
  line = 0;
  private backups: readonly PromisedBackup[] = [];

  constructor(private readonly site: Site) {}

  /** Notes a backup that Covey calls good. It may push the oldest of its own line out. */
  promise(subject: Subject, id: string): void {
    const all = [...this.backups, { id, subject, line: this.line, holds: this.written }];
    const own = all.filter((one) => one.subject === subject && one.line === this.line);
    this.backups = all.filter((one) => !own.slice(0, -keptBackups).includes(one));
  }

  /** Oldest first. */
  promised(subject: Subject): PromisedBackup[] {
    return this.backups.filter((one) => one.subject === subject);
  }

  /** After a restore, one subject has earlier data again. */
  goBack(subject: Subject, to: Written): void {
    this.written = { ...this.written, [subject]: to[subject] };
  }

  async expectAll(): Promise<void> {
    await this.expectFiles();
    await this.expectRows();
    await this.expectBackups();
  }

  /** A task that runs must see the right files at its first look. */
  private async expectFiles(): Promise<void> {
    const found = await waitFor("the files to be readable", patience, async () =>
      describeFolder(`${(await this.site.keeper()).root}/data`),
    );
    const reference = mkdtempSync(join(tmpdir(), "covey-reference-"));
    try {
      for (const change of this.written.files) change(reference);
      expect(found).toEqual(describeFolder(reference));
    } finally {
      rmSync(reference, { recursive: true });
    }
  }

  /** The app must find all rows on the primary at once. Replicas may lag, but not for long. */
  private async expectRows(): Promise<void> {
    const { site } = this;
    const rows = [...this.written.db].sort();
    const select = "select id from rows";
    const found = await waitFor("the primary to answer", patience, () => site.asShop(select));
    expect(found.sort()).toEqual(rows);
    await waitFor("each replica to be in DNS with all rows", patience, async () => {
      const replicas = await site.databaseHosts("replica");
      expect(replicas).toHaveLength(site.program.members - 1);
      for (const host of replicas) expect((await site.sql(host, select)).sort()).toEqual(rows);
      return true;
    });
  }

  /** restic keeps each backup in a file that has the backup's id as its name. */
  private async expectBackups(): Promise<void> {
    const files = await this.site.repositoryFiles();
    const lost = this.backups.filter(
      ({ subject, id }) => !files.includes(`/${subject}/snapshots/${id}`),
    );
    expect(lost.map(({ subject, id }) => `backup ${id} of ${subject}`)).toEqual([]);
  }
}

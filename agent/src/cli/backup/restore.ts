/** `covey restore`: lists what would change, asks, and waits until the cluster has written it. */
import { createHash, randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { RestorePlanView, UploadQuery } from "../../contract/backup";
import type { ApiClient, CallOptions } from "../../contract/index";
import { formatRelative } from "../../contract/text/durations";
import { backupIdPattern, backupLimits, backupParts } from "../../model/backup/backup";
import { confirm } from "../confirm";
import { askPatiently } from "../jobs/ask-patiently";
import { cell, table } from "../table";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { imagePart, take, withBackupFolder, withFile } from "./file";

export interface RestoreOptions {
  readonly yes?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
  readonly resumeJobs?: boolean | undefined;
  readonly startEmpty?: readonly string[] | undefined;
  /** `covey rebuild` recovers Terraform's state itself. */
  readonly isRebuild?: true;
}

type Around = Pick<World, "terminal" | "screen">;

const patience = { quietMs: 130_000, giveUpMs: 600_000, againMs: 500 };
/** An upload begins anew at another master, or when another restore is uploading. */
const mostRestarts = 3;

export async function restore(
  client: ApiClient,
  world: Around,
  source: string | undefined,
  options: RestoreOptions,
): Promise<void> {
  if (source === undefined) {
    if (!options.resumeJobs || options.dryRun)
      throw new UsageError("name the backup: an id that 'covey backups' lists, a file or a folder");
    const names = await client.resumeRestoredJobs();
    world.terminal.out(
      names.length > 0 ? `resumed: ${names.join(", ")}\n` : "no job is paused by a restore\n",
    );
    return;
  }
  // Fails at once where no agent answers.
  await client.agent();
  if (backupIdPattern.test(source)) return new Restoring(client, world, options).run(source);
  return withBackupFolder(resolve(world.terminal.folder, source), world, (folder) =>
    restoreFolder(client, world, folder, options),
  );
}

/** Give the client two minutes for a request. Throws Error if the user declines. */
export async function restoreFolder(
  client: ApiClient,
  world: Around,
  folder: string,
  options: RestoreOptions,
): Promise<void> {
  const restoring = new Restoring(client, world, options);
  const path = join(folder, backupParts.store);
  const digest = `sha256:${createHash("sha256")
    .update(await readFile(path))
    .digest("hex")}`;
  await restoring.upload(path, { kind: "store", digest });
  await restoring.run(digest, folder);
}

class Restoring {
  constructor(
    private readonly client: ApiClient,
    private readonly world: Around,
    private readonly options: RestoreOptions,
  ) {}

  async run(backup: string, folder?: string): Promise<void> {
    const { client } = this;
    const { terminal } = this.world;
    const { resumeJobs = false, startEmpty = [], dryRun, yes, isRebuild } = this.options;
    const wish = { backup, resumeJobs, startEmpty: [...startEmpty] };
    const plan = await this.ask((call) => client.planRestore(wish, call));
    const pathOf = (digest: string): string => join(folder ?? "", imagePart(digest));
    const brought = plan.missing.filter(
      ({ digest }) => folder !== undefined && existsSync(pathOf(digest)),
    );
    const lacksImage = plan.missing.some((blob) => blob.isCurrent && !brought.includes(blob));
    terminal.out(showPlan(plan, lacksImage));
    if (dryRun) return;
    if (!yes) await confirm(this.world, "Restore this backup?", "nothing is restored");
    for (const { digest } of brought) await this.upload(pathOf(digest), { kind: "image", digest });
    const key = randomBytes(8).toString("hex");
    await this.ask((call) => client.restore({ ...wish, mark: plan.mark, key }, call));
    terminal.error(
      "covey: the restore is decided, and the cluster finishes it even without this command\n",
    );
    const paused = await this.written(key);
    terminal.out(
      "The backup is restored. 'covey status' shows what does not run yet, and 'covey backups' has the state before.\n",
    );
    if (!isRebuild) terminal.out(showUnmanaged(plan));
    if (paused.length > 0)
      terminal.out("When the data is as it should be, run 'covey restore --resume-jobs'.\n");
  }

  upload(path: string, what: Pick<UploadQuery, "kind" | "digest">): Promise<void> {
    return withFile(path, async (file) => {
      const { size } = await file.stat();
      for (let offset = 0, restarts = 0; restarts <= mostRestarts;) {
        const data = await take(file, backupLimits.pieceBytes, offset);
        const query = { ...what, offset, last: offset + data.length >= size };
        ({ offset } = await this.ask((call) => this.client.uploadBackup(query, data, call)));
        if (offset >= size) return;
        if (offset === 0) restarts++;
      }
      throw new Error("the upload is interrupted again and again: see that no other restore runs");
    });
  }

  /** Resolves to the paused jobs. */
  private async written(key: string): Promise<readonly string[]> {
    const end = AbortSignal.timeout(patience.giveUpMs);
    while (!end.aborted) {
      await sleep(patience.againMs);
      const { restored, pausedJobs } = await this.ask((call) => this.client.backup(call));
      if (restored !== key) continue;
      // The new master lists tasks only when the agents are back, and the user's next command needs that.
      await this.ask((call) => this.client.tasks(undefined, call));
      return pausedJobs;
    }
    throw new Error("the cluster has not confirmed the restore: see 'covey status'");
  }

  private ask<T>(request: (call: CallOptions) => Promise<T>): Promise<T> {
    return askPatiently((signal) => request({ signal }), patience, {
      tell: (reason) => this.world.terminal.error(`covey: waiting for the cluster: ${reason}\n`),
    });
  }
}

/** A restore does not touch Terraform's state, so a deploy would refuse to create these again. */
function showUnmanaged({ changes }: RestorePlanView): string {
  const added = changes.filter(({ action }) => action === "add");
  if (added.length === 0) return "";
  const names = added.map(({ kind, name }) => cell(`${kind} ${name}`)).join(", ");
  return `Terraform's state may lack what the restore has added: ${names}. If a deploy had removed them, put them back into your program and run 'covey recover-state' before you deploy. Until then no deploy changes or removes them.\n`;
}

function showPlan({ atMs, changes, warnings }: RestorePlanView, lacksImage: boolean): string {
  const rows = changes.map(({ action, kind, name, effect }) => [
    action,
    cell(`${kind} ${name}`),
    cell(effect),
  ]);
  const lack =
    "neither this backup nor the nodes have all files of its images, so their tasks wait for the next deploy";
  return [
    `The backup is from ${new Date(atMs).toISOString().replace(/\.\d+/, "")}, ${formatRelative(atMs, Date.now())}.\n`,
    rows.length > 0
      ? table(["ACTION", "OF", "EFFECT"], rows)
      : "It does not differ from the cluster.\n",
    ...[...warnings, ...(lacksImage ? [lack] : [])].map((one) => `Warning: ${one}.\n`),
  ].join("");
}

import type { RestoreOrder, RestorePlanView, RestoreWish } from "../../contract/backup";
import { migrated } from "../../migrations/index";
import { backupIdPattern, putItem } from "../../model/backup/backup";
import { type Backup, blobsOf, type SavedBlob } from "../../model/backup/contents";
import { type JournalMark, pageKey, pagesOf } from "../../model/backup/journal";
import type { DesiredState } from "../../model/desired-state";
import { hashOf } from "../../model/hash";
import { isOlder } from "../../model/node/version-order";
import { StoredState } from "../../model/stored/state";
import type { BackupsWorld } from "../../ports/backups";
import type { Catalog } from "../../ports/catalog";
import { ControlError, stillRecovering } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import { inSlices, type Steps } from "../../ports/slices";
import { storedVolumes } from "../kit/volume-places";
import { type Returning, returning } from "../volumes/returning";
import type { VolumesFramework } from "../volumes/volumes";
import { tolerate } from "../kit/unexpected";
import type { Draft } from "./plan/draft";
import { planRestore } from "./plan/plan";
import { readyStatus, statusOf } from "./status";
import type { VoterCopies } from "./voter-copies";

export interface RestoreParts {
  readonly host: FrameworkHost;
  readonly world: BackupsWorld;
  readonly copies: VoterCopies;
  readonly volumes: Pick<VolumesFramework, "registry" | "backups">;
  readonly catalog: Pick<Catalog, "revokeKeys">;
}

/** Gathers the facts for a restore's plan, and stores the plan as a journal. */
export class Restore {
  constructor(private readonly parts: RestoreParts) {}

  async plan(wish: RestoreWish): Promise<RestorePlanView> {
    await readyStatus(this.parts.host);
    const backup = await this.open(wish.backup);
    const works = await this.parts.world.works();
    const missing: SavedBlob[] = [];
    for (const blob of blobsOf(backup)) if (!(await works.hasBlob(blob.digest))) missing.push(blob);
    const draft = await this.draft(backup, wish);
    return {
      atMs: backup.atMs,
      changes: draft.listed,
      warnings: this.warnings(backup),
      missing,
      mark: markOf(draft),
    };
  }

  async decide(order: RestoreOrder): Promise<void> {
    const { host, world, copies, catalog } = this.parts;
    if ((await readyStatus(host)).restored === order.key) return;
    const backup = await this.open(order.backup);
    const draft = await this.draft(backup, order);
    if (markOf(draft) !== order.mark)
      throw new ControlError(
        "conflict",
        "nothing is restored, because the cluster has changed since the list was made: run the restore again",
      );
    await copies.save("undo");
    // No service reads these keys yet. If Consul's policy forbids them, that shows before anything is decided.
    await (await world.works()).add({ keys: draft.keys, records: draft.past });
    const before = await readyStatus(host);
    const status = {
      line: backup.line,
      savedMs: backup.line === before.line ? before.savedMs : undefined,
      restored: order.key,
      paused: [...new Set([...before.paused, ...draft.paused])],
    };
    const { changes, records, seen } = draft;
    const journal = { changes: [...changes, putItem("status", status)], records, seen };
    let pages = 0;
    // Each page is made between two writes, because all at once would hold the event loop.
    for (const text of pagesOf(journal))
      await host.records.write(new Map([[pageKey(pages++), text]]));
    await host.commit([putItem("restoring", { pages } satisfies JournalMark)]);
    // The restore is decided, so a token that stays must not make it look failed.
    const failed = tolerate(host, "revoking a token after a restore");
    await Promise.all(draft.revoked.map((name) => catalog.revokeKeys(name).catch(failed)));
  }

  private async open(id: string): Promise<Backup> {
    const { world, copies } = this.parts;
    const { cluster, version } = world.identity;
    const backup = await (backupIdPattern.test(id)
      ? copies.open(id)
      : (await world.works()).open(id, undefined));
    if (backup.cluster !== cluster)
      throw new Error(
        `the backup is of cluster '${backup.cluster}', and this is '${cluster}': restore it into a cluster of that name`,
      );
    const agents = [version, ...(this.parts.host.agents?.().values() ?? [])];
    const older = agents.find((one) => isOlder(one, backup.version));
    if (older !== undefined)
      throw new Error(
        `Covey ${backup.version} made the backup, and an agent has version ${older}: upgrade the cluster first`,
      );
    return { ...backup, ...migrated(backup) };
  }

  private async draft(backup: Backup, { resumeJobs, startEmpty }: RestoreWish): Promise<Draft> {
    const { host, world } = this.parts;
    // A node that has not returned to a new master may have a volume's data.
    if (host.recovering()) throw stillRecovering();
    const saved = { ...backup, state: await inSlices(host.clock, stateOf(backup)) };
    const contents = await (await world.works()).readContents();
    const live = { ...contents, state: host.desired() };
    const { items } = storedVolumes().in(saved.state);
    const unknown = startEmpty.find((name) => !items.has(name));
    if (unknown !== undefined)
      throw new Error(`the backup has no volume '${unknown}' that could start empty`);
    const volumes = new Map<string, Returning>();
    for (const [name, volume] of items)
      if (!volume.removed)
        volumes.set(
          name,
          await returning(this.parts.volumes.registry, volume, startEmpty.includes(name)),
        );
    const wallMs = Math.floor(host.clock.wallMs());
    const isOwnPast = backup.line === statusOf(host)?.line;
    const facts = { saved, live, volumes, isOwnPast, resumeJobs, wallMs };
    return inSlices(host.clock, planRestore(facts));
  }

  private warnings({ passwords }: Backup): string[] {
    const { host, world } = this.parts;
    const warnings = Object.keys(host.desired().nodes)
      .filter((node) => !host.master?.isAttached(node))
      .map((node) => `node ${node} is unavailable, so it was not searched for the data of volumes`);
    if (passwords !== world.identity.passwords)
      warnings.push(
        "this cluster was not made from the backup's join key, so the next deploy gives PostgreSQL and other systems new generated passwords",
      );
    return warnings;
  }
}

function* stateOf({ state }: Backup): Steps<DesiredState> {
  const stored = new StoredState();
  for (const [place, text] of state) {
    stored.take(place, text);
    yield;
  }
  return stored.state(0);
}

function markOf({ listed }: Draft): string {
  return hashOf(JSON.stringify(listed)).toString(16);
}

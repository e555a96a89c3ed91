import { compactTime } from "../../lib/calendar/time";
import type { KeptBackupView, NewBackupView } from "../../contract/backup";
import { type BackupCause, backupLimits, putItem } from "../../model/backup/backup";
import { type Backup, blobsOf } from "../../model/backup/contents";
import { errorMessage } from "../../model/error-message";
import type { BackupsWorld } from "../../ports/backups";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import { tolerate } from "../kit/unexpected";
import { readyStatus, statusOf } from "./status";

/** The backups on the voters' disks. */
export class VoterCopies {
  /** Why the last backup failed, or why available voters did not take it. */
  faults: readonly string[] = [];
  /** The last backup of this term, while some voter lacks it. */
  private unspread: string | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: BackupsWorld,
  ) {}

  /** Makes a backup if one is due, or else repeats the copies that failed. Never rejects. */
  async round(): Promise<void> {
    const ageMs = this.host.clock.wallMs() - (statusOf(this.host)?.savedMs ?? -Infinity);
    try {
      // A time far in the future comes from a clock that was wrong.
      if (Math.abs(ageMs) >= backupLimits.everyMs) await this.save("scheduled");
      else if (this.unspread !== undefined) await this.spread(this.unspread);
    } catch (error) {
      this.faults = [errorMessage(error)];
    }
  }

  async save(cause: BackupCause): Promise<NewBackupView> {
    const { host, world } = this;
    const status = await readyStatus(host);
    const { line, savedMs = -Infinity } = status;
    const nowMs = Math.floor(host.clock.wallMs());
    // Ids count seconds, and no two backups may share one.
    const atMs = savedMs - nowMs > 60_000 ? nowMs : Math.max(nowMs, savedMs + 1000);
    const id = `${compactTime(atMs)}-${line}-${cause}`;
    const works = await world.works();
    const contents = await works.readContents();
    await works.keep(id, { ...world.identity, ...contents, atMs, line });
    const copies = await this.spread(id);
    await host.commit([putItem("status", { ...status, savedMs: atMs })]);
    return { id, ...copies, blobs: blobsOf(contents) };
  }

  /** Oldest first. A voter that does not answer is left out. */
  async list(): Promise<KeptBackupView[]> {
    const line = statusOf(this.host)?.line;
    const found = new Map<string, KeptBackupView>();
    const listOn = async (node: string): Promise<void> => {
      for (const { id, bytes } of await this.world.holderOn(node).list()) {
        const nodes = [...(found.get(id)?.nodes ?? []), node].sort();
        found.set(id, { id, bytes, nodes, isOwn: id.split("-")[1] === line });
      }
    };
    const failed = tolerate(this.host, "listing a voter's backups");
    await Promise.all(this.available().map((node) => listOn(node).catch(failed)));
    return [...found.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  /** Takes the first copy that is whole. */
  async open(id: string): Promise<Backup> {
    const works = await this.world.works();
    const faults: string[] = [];
    for (const node of await this.holdersOf(id))
      try {
        return await works.open(id, node);
      } catch (error) {
        faults.push(`${node}: ${errorMessage(error)}`);
      }
    throw new Error(faults.join("; "));
  }

  async holdersOf(id: string): Promise<readonly string[]> {
    const { nodes } = (await this.list()).find((one) => one.id === id) ?? {};
    if (nodes) return nodes;
    throw new ControlError(
      "not-found",
      `no available voter has backup ${id}: 'covey backups' lists theirs`,
    );
  }

  private async spread(id: string): Promise<Pick<NewBackupView, "nodes" | "faults">> {
    const { world } = this;
    const available = this.available();
    const [nodes, faults]: [string[], string[]] = [[world.self], []];
    await Promise.all(
      available
        .filter((node) => node !== world.self)
        .map((node) =>
          world
            .holderOn(node)
            .fetch(id, world.self)
            .then(
              () => nodes.push(node),
              (error: unknown) => faults.push(`${node}: ${errorMessage(error)}`),
            ),
        ),
    );
    // A voter that is unavailable is a standing problem of its own.
    const away = world.voters().filter((node) => !available.includes(node));
    this.faults = faults.sort();
    this.unspread = faults.length + away.length > 0 ? id : undefined;
    return {
      nodes: nodes.sort(),
      faults: [...faults, ...away.map((node) => `${node}: it is unavailable`)],
    };
  }

  private available(): string[] {
    const { host, world } = this;
    return world.voters().filter((node) => node === world.self || host.master?.isAttached(node));
  }
}

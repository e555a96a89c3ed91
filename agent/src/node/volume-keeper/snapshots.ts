import { Semaphore } from "../../model/semaphore";
import { afterBackupVariable, backupVariable, commandIn } from "../../model/volume/check-command";
import { mountOf } from "../../model/volume/mount";
import type { LocalCopy } from "../../model/volume/order";
import type { Hooks } from "../../model/volume/volume";
import type { ExecEnv, FoundContainer } from "../../ports/containers";
import { driverFor } from "../../ports/volumes";
import type { LocalCopies, VolumeWorld } from "./local-copies";
import { Turns } from "./turns";

const hour = { ms: 3_600_000, words: "an hour" };
const minute = { ms: 60_000, words: "a minute" };
const hookLimits = { check: minute, before: hour, after: hour };

/** The name of the snapshot that a task reads. */
export function snapshotFor(task: string): string {
  return `task-${task}`;
}

/** Takes snapshots that hold the files of one moment, as a power cut would leave them. */
export class Snapshots {
  /** By copy, while one is taken. */
  private readonly turns = new Map<
    string,
    { readonly turn: Semaphore; readonly names: Set<string> }
  >();
  private readonly pauses = new Turns();
  private readonly undisturbed = new Set<string>();
  /** By copy, the last backup of which its program has heard. */
  private readonly told = new Map<string, string>();

  /** `withRoom` repeats work for which a standby copy has given up its room. */
  constructor(
    private readonly world: VolumeWorld,
    private readonly copies: LocalCopies,
    private readonly withRoom: (work: () => Promise<void>) => Promise<void>,
  ) {}

  /** The snapshots of this copy that are under way. */
  underWay({ id }: LocalCopy): ReadonlySet<string> {
    return this.turns.get(id)?.names ?? new Set();
  }

  take(copy: LocalCopy, name: string): Promise<void> {
    return this.inTurn(copy, name, () =>
      this.betweenHooks(copy, name).catch(async (error: unknown) => {
        // It exists if only the command after it has failed.
        await driverFor(this.world.driver, copy).dropSnapshot(copy, name);
        throw error;
      }),
    );
  }

  /** The second check notices a member that lost its data while the files were copied. */
  async takeChecked(copy: LocalCopy, name: string): Promise<void> {
    const [writer] = await this.writers(copy);
    const env = { [backupVariable]: name };
    await this.hook(copy, "check", writer, env);
    await this.take(copy, name);
    await this.hook(copy, "check", writer, env);
  }

  /** The copy's program may be down, so none of its commands runs. */
  takeBare(copy: LocalCopy, name: string): Promise<void> {
    return this.take({ ...copy, hooks: {} }, name);
  }

  /** Tells the copy's program once that this task has stored a backup. The next order repeats a failed try. */
  tellStored(copy: LocalCopy, task: string): void {
    if (this.told.get(copy.id) === task) return;
    this.told.set(copy.id, task);
    void this.runAfterBackup(copy, snapshotFor(task))
      .catch(() => false)
      .then((isDone) => isDone || this.told.delete(copy.id));
  }

  private async runAfterBackup(copy: LocalCopy, name: string): Promise<boolean> {
    const [writer] = await this.writers(copy);
    if (!writer) return false;
    const command = commandIn(afterBackupVariable, { name: writer.spec.id, env: writer.spec.env });
    if (!command) return true;
    const env = { [backupVariable]: name };
    const { exitCode } = await this.world.containers.exec(writer.id, command, minute.ms, env);
    return exitCode === 0;
  }

  /** Resumes containers that stayed paused because the engine did not answer. */
  async resumeForgotten(copy: LocalCopy): Promise<void> {
    if (copy.paused.length > 0 && !this.pauses.has(copy.id))
      await this.pauses.run([copy.id], () => this.copies.resume(copy));
  }

  /** Runs the work while no task writes to any of the copies. `paused` hears how long tasks were paused. */
  still(
    all: readonly LocalCopy[],
    work: () => Promise<void>,
    paused?: (pauseMs: number) => void,
  ): Promise<void> {
    const ids = all.map(({ id }) => id);
    return this.pauses.run(ids, async () => {
      const [first] = all;
      if (!first) return;
      for (const id of ids) this.undisturbed.add(id);
      const writers = (await Promise.all(all.map((copy) => this.writers(copy)))).flat();
      let sinceMs: number | undefined;
      try {
        sinceMs = await this.copies.pause(first, [...new Set(writers.map(({ id }) => id))]);
        await work();
        const isUndisturbed = ids.every((id) => this.undisturbed.delete(id));
        if (!isUndisturbed || writers.some(({ state }) => state !== "running"))
          throw new Error("a task was starting while the snapshot was taken: try again");
      } finally {
        const endMs = await this.copies.resume(first);
        if (writers.length > 0 && sinceMs !== undefined) paused?.(endMs - sinceMs);
      }
    });
  }

  /** A task that may write is about to start, which spoils a snapshot under way. */
  writerStarts({ id }: LocalCopy): void {
    this.undisturbed.delete(id);
  }

  private async inTurn({ id }: LocalCopy, name: string, work: () => Promise<void>): Promise<void> {
    const queue = this.turns.get(id) ?? { turn: new Semaphore(1), names: new Set() };
    this.turns.set(id, queue);
    queue.names.add(name);
    try {
      await queue.turn.run(work);
    } finally {
      queue.names.delete(name);
      if (queue.names.size === 0) this.turns.delete(id);
    }
  }

  private async betweenHooks(copy: LocalCopy, name: string): Promise<void> {
    const [writer] = await this.writers(copy);
    try {
      await this.hook(copy, "before", writer);
      await this.withRoom(() =>
        driverFor(this.world.driver, copy).snapshot(copy, name, (work) => this.still([copy], work)),
      );
    } finally {
      if (writer) await this.hook(copy, "after", writer);
    }
  }

  private async hook(
    { hooks }: LocalCopy,
    when: keyof Hooks,
    writer?: FoundContainer,
    env?: ExecEnv,
  ): Promise<void> {
    const command = hooks[when];
    if (!command) return;
    // Otherwise yesterday's dump would pass for today's backup.
    if (!writer) throw new Error(`no task uses the volume, so the command '${when}' cannot run`);
    const limit = hookLimits[when];
    const { exitCode, output } = await this.world.containers.exec(
      writer.id,
      command,
      limit.ms,
      env,
    );
    if (exitCode === 0) return;
    const end =
      exitCode === undefined
        ? `did not end within ${limit.words}`
        : `ended with exit code ${exitCode}`;
    throw new Error(`the command '${when}' ${end} in task ${writer.spec.id}: ${output}`);
  }

  private async writers(copy: LocalCopy): Promise<FoundContainer[]> {
    return (await this.copies.users(copy)).filter(
      ({ spec }) => !mountOf(spec, copy.volume, copy.member)?.snapshot,
    );
  }
}

/**
 * Ends the task that took too much when its node runs short of memory or disk.
 *
 * The kernel alone would not do: it kills only after the node has thrashed, and it compares single
 * processes, so an app of many small ones looks modest. A full disk has no killer at all.
 */
import { fullDisk } from "../../model/node/disk-use";
import { isTerminal, type TaskRecord, type TaskSpec } from "../../model/task/task";
import { type Clock, type Timer, untilRoundMs } from "../../ports/clock";
import type { Containers } from "../../ports/containers";
import type { DiskRoom, Gauges, OwnFiles, Room } from "../../ports/gauges";
import type { Log } from "../../ports/log";
import { culpritOf, isShort, pauseMsFor, supplies } from "./culprit";
import { lackOfDisk, lackOfMemory, largestOf } from "./words";

export interface ShortageWorld {
  readonly node: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly gauges: Gauges;
  readonly containers: Pick<Containers, "stop" | "remove">;
  /** undefined: the node has not found its containers yet. */
  tasks(): readonly TaskRecord[] | undefined;
  /** Gives the task's end its message. */
  fail(taskId: string, message: string): void;
  /** Names the largest containers of a disk that is nearly full. undefined: there are none. */
  tellLargest(largest: string | undefined): void;
}

const diskKinds = ["mebibytes", "inodes"] as const;
const retryMs = 5000;
/** The pause after counting files: at least this long, and this many times as long as the count took. */
const countPause = { short: { ms: 2000, times: 5 }, nearlyFull: { ms: 60_000, times: 100 } };

export class ShortageWatch {
  private readonly timers = new Map<string, Timer>();
  private isStopped = false;
  private counted = { atMs: -Infinity, tookMs: 0 };
  private largest: string | undefined;

  constructor(private readonly world: ShortageWorld) {}

  start(): void {
    void this.repeat("memory", () => this.lookAtMemory());
    void this.repeat("disk", () => this.lookAtDisk());
  }

  stop(): void {
    this.isStopped = true;
    for (const timer of this.timers.values()) timer.cancel();
  }

  /** `look` resolves to the pause before the next one. */
  private async repeat(what: string, look: () => Promise<number>): Promise<void> {
    const { clock, log } = this.world;
    const pauseMs = await look().catch((error: unknown) => {
      log.debug("could not watch for a shortage", { of: what, error: String(error) });
      return retryMs;
    });
    if (this.isStopped) return;
    const delayMs = pauseMs >= 2000 ? untilRoundMs(clock, pauseMs, 1000) : pauseMs;
    this.timers.set(
      what,
      clock.after(delayMs, () => void this.repeat(what, look)),
    );
  }

  private async lookAtMemory(): Promise<number> {
    const { gauges, node } = this.world;
    const running = this.running();
    const [any] = running.keys();
    if (any === undefined) return retryMs;
    const room = await gauges.memory(any);
    if (!room || !isShort(supplies.memory, room)) return pauseMsFor(supplies.memory, room);
    const held = gauges.heldMemory([...running.keys()]);
    const holders = [...running].map(([id, spec]) => {
      return { id, spec, used: held.get(id) ?? 0, share: spec.memMiB };
    });
    const culprit = culpritOf(supplies.memory, room, holders);
    if (culprit)
      await this.end(culprit.id, culprit.spec, lackOfMemory(node, culprit.spec, culprit.used));
    return pauseMsFor(supplies.memory, room);
  }

  private async lookAtDisk(): Promise<number> {
    const room = await this.world.gauges.disk();
    if (!room || !diskKinds.some((kind) => isNearlyFull(room[kind]))) this.tell(undefined);
    else if (this.mayCount(room)) await this.relieve(await this.count());
    return Math.min(...diskKinds.map((kind) => pauseMsFor(supplies[kind], room?.[kind])));
  }

  private mayCount(room: DiskRoom): boolean {
    const isUrgent = diskKinds.some((kind) => isShort(supplies[kind], room[kind]));
    const { ms, times } = isUrgent ? countPause.short : countPause.nearlyFull;
    const { atMs, tookMs } = this.counted;
    const isDue = this.world.clock.nowMs() - atMs >= Math.max(ms, times * tookMs);
    // Before the adoption, a running task would look like one that has ended.
    return isDue && this.world.tasks() !== undefined;
  }

  private async count(): Promise<readonly OwnFiles[]> {
    const { clock, gauges } = this.world;
    const fromMs = clock.nowMs();
    try {
      return await gauges.ownFiles();
    } finally {
      this.counted = { atMs: clock.nowMs(), tookMs: clock.nowMs() - fromMs };
    }
  }

  /** Removes containers until the disk has room, or none of them is the cause. */
  private async relieve(counted: readonly OwnFiles[]): Promise<void> {
    const { containers, gauges, log, node } = this.world;
    let left = counted;
    for (;;) {
      const room = await gauges.disk();
      const culprit = room && !this.isStopped && this.culpritOnDisk(room, left);
      if (!culprit) break;
      const { files, spec } = culprit;
      if (spec) await this.end(files.containerId, spec, lackOfDisk(node, spec, files));
      // It does not wait for the master's acknowledgement, because a full disk may have stopped the master.
      await containers.remove(files.containerId);
      log.info("removed a container that filled the disk", { task: files.taskId });
      left = left.filter((one) => one !== files);
    }
    this.tell(largestOf(left));
  }

  /** Containers of ended tasks go first. `spec` undefined: it is one of them. */
  private culpritOnDisk(
    room: DiskRoom,
    all: readonly OwnFiles[],
  ): { readonly files: OwnFiles; readonly spec: TaskSpec | undefined } | undefined {
    const live = new Map(this.live().map((task) => [task.spec.id, task]));
    const owned = all.map((files) => {
      const task = live.get(files.taskId);
      // A framework may use an ended task's id again.
      const isItsOwn = (task?.status.containerId ?? files.containerId) === files.containerId;
      return { files, spec: isItsOwn ? task?.spec : undefined };
    });
    const ended = owned.filter(({ spec }) => !spec);
    const found = [ended, owned].flatMap((group) =>
      diskKinds.map((kind) => {
        const holders = group.map((one) => {
          const share = kind === "mebibytes" ? (one.spec?.diskMiB ?? 0) : 0;
          return { ...one, used: one.files[kind], share };
        });
        return culpritOf(supplies[kind], room[kind], holders);
      }),
    );
    return found.find((one) => one !== undefined);
  }

  /** The task gets no grace period, because it would go on taking. */
  private async end(containerId: string, spec: TaskSpec, message: string): Promise<void> {
    if (this.isStopped) return;
    this.world.log.warn("ends a task", { task: spec.id, reason: message });
    this.world.fail(spec.id, message);
    await this.world.containers.stop(containerId, 0);
  }

  private tell(largest: string | undefined): void {
    if (largest === this.largest || this.isStopped) return;
    this.largest = largest;
    this.world.tellLargest(largest);
  }

  private live(): readonly TaskRecord[] {
    return (this.world.tasks() ?? []).filter(({ status }) => !isTerminal(status.state));
  }

  /** By the id of their container. */
  private running(): ReadonlyMap<string, TaskSpec> {
    return new Map(
      this.live().flatMap(({ spec, status: { containerId, state } }) =>
        containerId === undefined || state === "TASK_STAGING" ? [] : [[containerId, spec] as const],
      ),
    );
  }
}

function isNearlyFull({ free, total }: Room): boolean {
  return 100 * free < (100 - fullDisk.warningPercent) * total;
}

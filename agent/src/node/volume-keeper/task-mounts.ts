import { errorMessage } from "../../model/error-message";
import type { TaskSpec } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import { oncePerVolume, type VolumeMount } from "../../model/volume/mount";
import type { LocalCopy } from "../../model/volume/order";
import { jobsOf } from "../../model/volume/volume";
import { ContainerError, type Mount, type VolumePart } from "../../ports/containers";
import { driverFor, type TaskVolumes, type VolumeDriver } from "../../ports/volumes";
import type { LocalCopies } from "./local-copies";
import { snapshotFor, type Snapshots } from "./snapshots";

/**
 * Lets a task mount only what the master has claimed for it. The claim is checked again between the
 * creation and the start of the container. So a claim that is released either stops the start, or
 * finds the container among the users.
 */
export class TaskMounts implements TaskVolumes {
  constructor(
    private readonly driver: VolumeDriver,
    private readonly copies: LocalCopies,
    private readonly snapshots: Snapshots,
  ) {}

  async prepare(
    task: TaskSpec,
    told: (progress: string) => void,
    ended: Promise<void>,
  ): Promise<void> {
    const over = ended.then(() => true);
    for (const { volume, snapshot } of oncePerVolume(task.volumes)) {
      told(`waits for volume '${volume}': see 'covey volumes why ${volume}'`);
      await refusing(volume, this.copies.load());
      let copy: LocalCopy | undefined;
      while (!(copy = this.claimed(task, volume)))
        if (await Promise.race([over, this.copies.nextClaims()])) return;
      if (!snapshot) continue;
      await refusing(volume, this.snapshots[takingOf(task, volume)](copy, snapshotFor(task.id)));
    }
  }

  /** One by one, or two mounts of one volume could each attach its shared storage anew. */
  async mounts(task: TaskSpec): Promise<Mount[]> {
    const mounts: Mount[] = [];
    for (const wish of task.volumes ?? []) {
      const { volume, target, readOnly, snapshot } = wish;
      await refusing(volume, this.copies.load());
      const copy = this.claimed(task, volume);
      if (!copy)
        throw new ContainerError("refused", `the task has lost its claim on volume '${volume}'`);
      const name = snapshot ? snapshotFor(task.id) : undefined;
      const source = driverFor(this.driver, copy).mount(copy, name);
      const mayWrite = ![readOnly, snapshot, copy.readOnly].some(Boolean);
      const part = partOf(task.id, wish);
      if (mayWrite || part?.frozen === false) this.snapshots.writerStarts(copy);
      mounts.push({ source: await refusing(volume, source), target, readOnly: !mayWrite, part });
    }
    return mounts;
  }

  isPaused(containerId: string): boolean {
    return this.copies.all().some(({ paused }) => paused.includes(containerId));
  }

  private claimed({ id }: TaskSpec, name: string): LocalCopy | undefined {
    return this.copies.claimedBy(id).find(({ volume }) => volume === name);
  }
}

function takingOf({ labels }: TaskSpec, volume: string): "take" | "takeChecked" | "takeBare" {
  const { backup, restore } = jobsOf(volume);
  const job = labels[taskLabels.job];
  return job === backup ? "takeChecked" : job === restore ? "takeBare" : "take";
}

export function partOf(task: string, mount: VolumeMount): VolumePart | undefined {
  const { volume, subpath = "", copyFromImage = false, snapshot: frozen = false } = mount;
  const names = subpath.split("/").filter((name) => name !== "" && name !== ".");
  return names.length > 0 || copyFromImage
    ? { task, volume, names, copyFromImage, frozen }
    : undefined;
}

function refusing<T>(volume: string, work: Promise<T>): Promise<T> {
  return work.catch((cause: unknown) => {
    throw new ContainerError("refused", `volume '${volume}': ${errorMessage(cause)}`, { cause });
  });
}

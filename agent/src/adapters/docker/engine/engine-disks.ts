import { stat, statfs } from "node:fs/promises";
import { usedPercent } from "../../../model/node/disk-use";
import type { Room } from "../../../ports/gauges";

/** Fields of Docker's answer to `GET /info`. */
export interface EngineInfo {
  readonly DockerRootDir: string;
  readonly DriverStatus?: readonly (readonly string[])[] | null;
}

interface MeasuredDisk {
  readonly usedBytes: number;
  readonly totalBytes: number;
  readonly usedPercent?: number;
  readonly inodes?: Room;
  /** Equal for all directories on this disk. */
  readonly device: number;
}

/**
 * undefined: the agent cannot see the directory, for example because the engine runs in another
 * container.
 */
export type Measure = (directory: string) => Promise<MeasuredDisk | undefined>;

export const measureDisk: Measure = async (directory) => {
  try {
    const [found, { dev }] = await Promise.all([statfs(directory), stat(directory)]);
    const { blocks, bsize, bavail } = found;
    const totalBytes = blocks * bsize;
    // Like df, this counts the space reserved for root as used.
    return {
      totalBytes,
      usedBytes: totalBytes - bavail * bsize,
      usedPercent: usedPercent(found),
      inodes: { free: found.ffree, total: found.files },
      device: dev,
    };
  } catch {
    return undefined;
  }
};

export interface EngineDisks {
  /** The disk with the fewest free bytes for its size, with the highest `usedPercent` of all. */
  readonly fullest: MeasuredDisk | undefined;
  /** The disk that holds the images. */
  readonly images: MeasuredDisk | undefined;
  /** Docker keeps its images in containerd's store. */
  readonly isContainerds: boolean;
}

/**
 * New installations of Docker 29 keep images and container layers in containerd's directory, which
 * `data-root` does not move; logs and volumes stay below `data-root` (moby:
 * daemon/containerd/service.go; docs.docker.com/engine/storage/containerd). An engine that starts
 * its own containerd keeps everything below `data-root`.
 */
export async function engineDisks(info: EngineInfo, measure: Measure): Promise<EngineDisks> {
  const own = await measure(info.DockerRootDir);
  const isContainerds = (info.DriverStatus ?? []).some(([, value]) => value === snapshotter);
  const images = isContainerds ? ((await measure(containerdRoot)) ?? own) : own;
  const fullest = shareOf(images) > shareOf(own) ? images : own;
  // The other disk may lack inodes.
  const percent = Math.max(own?.usedPercent ?? 0, images?.usedPercent ?? 0);
  return { fullest: fullest && { ...fullest, usedPercent: percent }, images, isContainerds };
}

const snapshotter = "io.containerd.snapshotter.v1";
const containerdRoot = "/var/lib/containerd";

function shareOf(disk: MeasuredDisk | undefined): number {
  return disk ? disk.usedBytes / Math.max(1, disk.totalBytes) : -1;
}

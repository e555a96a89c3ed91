import { existsSync, readFileSync, readdirSync, statfsSync } from "node:fs";
import { availableParallelism, totalmem } from "node:os";
import { join } from "node:path";
import { errorMessage } from "../../model/error-message";

/** The machine's resources, which a node offers where its configuration does not set them. */
export interface Machine {
  readonly cpus: number;
  readonly memMiB: number;
  readonly diskMiB: number;
  readonly ports: readonly { readonly begin: number; readonly end: number }[];
}

const mebibyte = 1024 * 1024;
/**
 * For the kernel, Docker, Consul (about 100 MiB) and the agent (below 80 MiB). Mesos reserves as
 * much (1 GiB).
 */
const memHeadroomMiB = 1024;
/** For image layers, logs and the system. Mesos reserves as much (5 GiB). */
const diskHeadroomMiB = 5 * 1024;
/**
 * Mesos' range. It lies below Linux' range for outgoing connections (32768-60999), so that no
 * client socket occupies one of these ports.
 */
export const taskPorts = { begin: 31_000, end: 32_000 } as const;

/**
 * All CPUs, because they are shared by weight and idle ones would be lost. Memory and the disk that
 * holds `dataDir`, less a headroom of at most half of a small machine. Throws Error if the size
 * of the disk cannot be read.
 */
export function readMachine(dataDir: string): Machine {
  return {
    cpus: availableParallelism(),
    memMiB: lessHeadroom(totalmem() / mebibyte, memHeadroomMiB),
    diskMiB: lessHeadroom(diskSizeMiB(dataDir), diskHeadroomMiB),
    ports: [taskPorts],
  };
}

/**
 * UUIDs of Nvidia GPUs. The driver creates one folder for each, with a file of lines such as `GPU
 * UUID: GPU-...`.
 */
export function readGpus(folder = "/proc/driver/nvidia/gpus"): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder).flatMap((name) => {
    const information = readFileSync(join(folder, name, "information"), "utf8");
    return /^GPU UUID:\s*(\S+)$/m.exec(information)?.[1] ?? [];
  });
}

function diskSizeMiB(dataDir: string): number {
  try {
    const { blocks, bsize } = statfsSync(dataDir);
    return (blocks * bsize) / mebibyte;
  } catch (cause) {
    const reason = errorMessage(cause);
    throw new Error(
      `cannot read the size of the disk of ${dataDir} (${reason}): set resources.diskMiB`,
      { cause },
    );
  }
}

/** Whole MiB, at least 1. */
export function lessHeadroom(totalMiB: number, headroomMiB: number): number {
  return Math.max(1, Math.floor(totalMiB - Math.min(headroomMiB, totalMiB / 2)));
}

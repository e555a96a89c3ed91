/** Reads from the kernel how much memory is left for containers, and how much each of them holds. */
import { dirname } from "node:path";
import type { Room } from "../../../ports/gauges";
import { cgroupNames, numberIn, textOf, unlessFailing } from "./kernel-counters";

export interface MemoryGroups {
  /** In MiB: the machine's, or that of a cgroup around the containers if it has less left. */
  room(): Room;
  /** In MiB. undefined: the container has no cgroup. */
  held(containerId: string): number | undefined;
}

const mebibyte = 1024 * 1024;

/** Cgroups of version 2 and 1. Cached files do not count, because the kernel takes them back. */
const versions = [
  { mount: "/sys/fs/cgroup", limit: "memory.max", held: [/^anon (\d+)/m, /^shmem (\d+)/m] },
  {
    mount: "/sys/fs/cgroup/memory",
    limit: "memory.limit_in_bytes",
    held: [/^total_rss (\d+)/m, /^total_shmem (\d+)/m],
  },
] as const;

type Version = (typeof versions)[number];

/** Learns from one container where the engine puts cgroups. undefined: the agent cannot see them. */
export function findMemoryGroups(id: string, pid: number, root = ""): MemoryGroups | undefined {
  const all = cgroupNames(id, pid, root).flatMap((nameOf) =>
    versions.map((version): MemoryGroups => {
      const folderOf = (name: string): string => `${root}${version.mount}/${name}`;
      const around = parentsOf(nameOf(id)).map(folderOf);
      return {
        room: () => roomOf(version, around, machineRoom(root)),
        held: (one) => unlessFailing(() => heldIn(version, folderOf(nameOf(one)))),
      };
    }),
  );
  return all.find((groups) => groups.held(id) !== undefined);
}

function machineRoom(root: string): Room {
  const text = textOf(`${root}/proc/meminfo`);
  return {
    free: numberIn(text, /^MemAvailable: +(\d+)/m) / 1024,
    total: numberIn(text, /^MemTotal: +(\d+)/m) / 1024,
  };
}

function roomOf(version: Version, folders: readonly string[], machine: Room): Room {
  let least = machine;
  for (const folder of folders) {
    // NaN: the limit is "max", or this is the root, which has none.
    const total = Number(unlessFailing(() => textOf(`${folder}/${version.limit}`))) / mebibyte;
    const free = total < machine.total ? total - heldIn(version, folder) : Infinity;
    if (free < least.free) least = { free, total };
  }
  return least;
}

function heldIn({ held }: Version, folder: string): number {
  const text = textOf(`${folder}/memory.stat`);
  return held.reduce((sum, pattern) => sum + numberIn(text, pattern), 0) / mebibyte;
}

function parentsOf(name: string): string[] {
  const parent = dirname(name);
  return parent === "." ? [parent] : [parent, ...parentsOf(parent)];
}

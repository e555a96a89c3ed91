/** Reads Linux' own counters, which costs far less than the engine's statistics. */
import { readFileSync } from "node:fs";
import type { ContainerReading, MeterReading } from "../../../ports/history";

/** Reads the container of this id. undefined: it has no cgroup at the expected place. */
export type CgroupReader = (id: string) => ContainerReading | undefined;

const mebibyte = 1024 * 1024;
/** `/proc/stat` counts in USER_HZ, which is 100 wherever Node.js runs. */
const tickMs = 10;

export function readMachineUse(root = ""): MeterReading {
  const ticks = textOf(`${root}/proc/stat`).split(/\s+/, 8).map(Number);
  const [, user = 0, nice = 0, system = 0, , , irq = 0, softIrq = 0] = ticks;
  const memory = textOf(`${root}/proc/meminfo`);
  return {
    cpuMs: (user + nice + system + irq + softIrq) * tickMs,
    memMiB:
      (numberIn(memory, /^MemTotal: +(\d+)/m) - numberIn(memory, /^MemAvailable: +(\d+)/m)) / 1024,
  };
}

/** Learns from one container where the engine puts cgroups. undefined: the agent cannot see them. */
export function findCgroups(id: string, pid: number, root = ""): CgroupReader | undefined {
  const readers = cgroupNames(id, pid, root).flatMap((nameOf) =>
    [readV2, readV1].map(
      (read): CgroupReader =>
        (one) =>
          unlessFailing(() => read(`${root}/sys/fs/cgroup`, nameOf(one))),
    ),
  );
  return readers.find((read) => read(id) !== undefined);
}

/** The ways in which a container's cgroup may be named below the mount, by the example of one. */
export function cgroupNames(id: string, pid: number, root: string): ((id: string) => string)[] {
  const listed = unlessFailing(() => textOf(`${root}/proc/${pid}/cgroup`)) ?? "";
  const [, before, after = ""] = new RegExp(`:/([^\\n]*)${id}([^/\\n]*)`).exec(listed) ?? [];
  // In a container, the mounted hierarchy may begin below the root of the listed path.
  const prefixes = before?.split("/").map((_part, at, parts) => parts.slice(at).join("/")) ?? [];
  return prefixes.map((prefix) => (one) => `${prefix}${one}${after}`);
}

function readV2(mount: string, group: string): ContainerReading {
  const file = (name: string): string => textOf(`${mount}/${group}/${name}`);
  const cache = numberIn(file("memory.stat"), /^inactive_file (\d+)/m);
  return {
    cpuMs: numberIn(file("cpu.stat"), /^usage_usec (\d+)/m) / 1000,
    memMiB: Math.max(0, Number(file("memory.current")) - cache) / mebibyte,
    memLimitMiB: unlessFailing(() => numberIn(file("memory.max"), /^(\d+)/) / mebibyte),
    pids: unlessFailing(() => Number(file("pids.current"))),
  };
}

function readV1(mount: string, group: string): ContainerReading {
  const memory = (name: string): string => textOf(`${mount}/memory/${group}/memory.${name}`);
  const cache = numberIn(memory("stat"), /^total_inactive_file (\d+)/m);
  return {
    cpuMs: Number(textOf(`${mount}/cpuacct/${group}/cpuacct.usage`)) / 1e6,
    memMiB: Math.max(0, Number(memory("usage_in_bytes")) - cache) / mebibyte,
    memLimitMiB: unlessFailing(() => Number(memory("limit_in_bytes")) / mebibyte),
    pids: unlessFailing(() => Number(textOf(`${mount}/pids/${group}/pids.current`))),
  };
}

/** Blocks, because these files are in memory and the thread pool would cost more than the read. */
export function textOf(file: string): string {
  return readFileSync(file, "utf8");
}

export function numberIn(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1] ?? 0);
}

export function unlessFailing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

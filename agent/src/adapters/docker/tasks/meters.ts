import type { ContainerReading, Meters } from "../../../ports/history";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { type CgroupReader, findCgroups, readMachineUse } from "./kernel-counters";
import { cpuMsOf, type EngineStats, usageOf } from "./usage";

/** Measures containers by their cgroups, and asks the engine only where the agent sees none. */
export function connectMeters(options: EngineOptions): Meters {
  const { docker, engine } = connectEngine(options);
  let readCgroup: CgroupReader | undefined;

  async function askEngine(id: string): Promise<ContainerReading | undefined> {
    const info = await engine.call("looking for a task's cgroup", (abortSignal) =>
      docker.getContainer(id).inspect({ abortSignal }).catch(fine(404)),
    );
    if (info?.State.Running !== true) return undefined;
    const found = findCgroups(id, info.State.Pid);
    readCgroup = found ?? readCgroup;
    if (found) return found(id);
    const query = { stream: "false", "one-shot": "true" };
    const stats = (await engine.call("reading what a task uses", (signal) =>
      engine.dial(`/containers/${id}/stats`, signal, { query }),
    )) as EngineStats;
    const cpuMs = cpuMsOf(stats);
    const { memMiB, memLimitMiB, pids } = usageOf(stats);
    return cpuMs === undefined ? undefined : { cpuMs, memMiB, memLimitMiB, pids };
  }

  return {
    machine: readMachineUse,
    containers: async (ids) => {
      const readings = new Map<string, ContainerReading>();
      let isEngineWell = true;
      for (const id of ids)
        try {
          const reading = readCgroup?.(id) ?? (isEngineWell ? await askEngine(id) : undefined);
          if (reading) readings.set(id, reading);
        } catch {
          // An engine that hangs would take its whole deadline for each further container.
          isEngineWell = false;
        }
      return readings;
    },
  };
}

import { stat } from "node:fs/promises";
import type { ContainerInspectInfo } from "dockerode";
import type { Gauges, OwnFiles } from "../../../ports/gauges";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { engineDisks, type EngineInfo, measureDisk } from "../engine/engine-disks";
import { label } from "../spec-label";
import { deletedFilesOf, pidsOf } from "./container-processes";
import { findMemoryGroups, type MemoryGroups } from "./memory-groups";

interface Usage {
  readonly bytes: number;
  readonly inodes: number;
}

interface GaugeOptions extends EngineOptions {
  readonly cluster: string;
  /** What a folder takes on its disk. */
  readonly measure: (folder: string) => Promise<Usage>;
}

const mebibyte = 1024 * 1024;
/** A restart of the engine may change where it keeps its things. */
const infoKeptMs = 600_000;
const sizeDeadlineMs = 120_000;
/** Docker names a volume so if it makes it for one container. */
const nameless = /^[0-9a-f]{64}$/;

export function connectGauges(options: GaugeOptions): Gauges {
  return new DockerGauges(options);
}

class DockerGauges implements Gauges {
  private readonly client: ReturnType<typeof connectEngine>;
  private groups: MemoryGroups | undefined;
  /** The last container that was asked for its cgroup. */
  private asked: string | undefined;
  private known: { readonly info: EngineInfo; readonly untilMs: number } | undefined;

  constructor(private readonly options: GaugeOptions) {
    this.client = connectEngine(options);
  }

  async memory(running: string): ReturnType<Gauges["memory"]> {
    if (this.groups?.held(running) === undefined && running !== this.asked) {
      const pid = (await this.inspect(running))?.State.Pid ?? 0;
      this.asked = running;
      this.groups = findMemoryGroups(running, pid) ?? this.groups;
    }
    return this.groups?.room();
  }

  heldMemory(ids: readonly string[]): ReadonlyMap<string, number> {
    return new Map(ids.map((id) => [id, this.groups?.held(id) ?? 0]));
  }

  async disk(): ReturnType<Gauges["disk"]> {
    const found = await this.layersDisk();
    if (!found) return undefined;
    const { totalBytes, usedBytes, inodes = { free: 0, total: 0 } } = found;
    const mebibytes = { free: (totalBytes - usedBytes) / mebibyte, total: totalBytes / mebibyte };
    return { mebibytes, inodes };
  }

  async ownFiles(): Promise<readonly OwnFiles[]> {
    const { docker, engine } = this.client;
    const { cluster, node } = this.options;
    const own = [`${label.cluster}=${cluster}`, `${label.node}=${node}`, label.task];
    const listed = await engine.call("listing containers", (abortSignal) =>
      docker.listContainers({ all: true, filters: JSON.stringify({ label: own }), abortSignal }),
    );
    const device = (await this.layersDisk())?.device;
    const all: OwnFiles[] = [];
    for (const { Id: containerId, Labels: labels } of listed) {
      const parts = label.mount in labels ? [] : await this.partsOf(containerId, device);
      if (parts.length === 0) continue;
      all.push({
        containerId,
        taskId: labels[label.task] ?? "",
        mebibytes: parts.reduce((sum, { bytes }) => sum + bytes, 0) / mebibyte,
        inodes: parts.reduce((sum, { inodes }) => sum + inodes, 0),
      });
    }
    return all;
  }

  /** The container's layer, its deleted files and its nameless volumes. None: it is gone. */
  private async partsOf(id: string, device: number | undefined): Promise<Usage[]> {
    const info = await this.inspect(id);
    if (!info) return [];
    const { GraphDriver: driver, Mounts: mounts } = info as Pick<ContainerInspectInfo, "Mounts"> & {
      readonly GraphDriver?: { readonly Data?: { readonly UpperDir?: string } | null };
    };
    const parts = [(await this.measured(driver?.Data?.UpperDir, device)) ?? (await this.sized(id))];
    parts.push(await deletedFilesOf(pidsOf(id, info.State.Pid)));
    for (const { Name: name = "", Source: folder } of mounts) {
      const usage = nameless.test(name) ? await this.measured(folder, device) : undefined;
      if (usage) parts.push(usage);
    }
    return parts;
  }

  /** undefined: the agent cannot read the folder, or it is on another disk. */
  private async measured(folder = "", device?: number): Promise<Usage | undefined> {
    const found = await stat(folder).catch(() => undefined);
    if (!found || found.dev !== device) return undefined;
    const usage = await this.options.measure(folder).catch(() => undefined);
    return usage && usage.bytes >= 0 && usage.inodes >= 0 ? usage : undefined;
  }

  /** Only the second choice: Docker counts no inodes, and overlay2 counts the holes of sparse files. */
  private async sized(id: string): Promise<Usage> {
    const { engine } = this.client;
    const info = (await engine.call(
      "measuring a container's files",
      (signal) =>
        engine.dial(`/containers/${id}/json`, signal, { query: { size: "1" } }).catch(fine(404)),
      { deadlineMs: sizeDeadlineMs },
    )) as { readonly SizeRw?: number } | undefined;
    return { bytes: Math.max(0, info?.SizeRw ?? 0), inodes: 0 };
  }

  private inspect(id: string): Promise<ContainerInspectInfo | undefined> {
    return this.client.engine.call("inspecting a task's container", (abortSignal) =>
      this.client.docker.getContainer(id).inspect({ abortSignal }).catch(fine(404)),
    );
  }

  private async layersDisk(): ReturnType<typeof measureDisk> {
    const { engine } = this.client;
    if (!this.known || performance.now() >= this.known.untilMs) {
      const info = await engine.call("asking where Docker keeps its things", (signal) =>
        engine.dial("/info", signal),
      );
      this.known = { info: info as EngineInfo, untilMs: performance.now() + infoKeptMs };
    }
    return (await engineDisks(this.known.info, measureDisk)).images;
  }
}

import type Docker from "dockerode";
import { localName } from "../../../model/image/reference";
import { outputCopiesOf } from "../../../model/task/output-copies";
import type { TaskSpec } from "../../../model/task/task";
import { taskLabels } from "../../../model/task/task-labels";
import type { EndedContainer, PulledImage, Stock } from "../../../ports/containers";
import { isArtifact } from "../artifacts/artifact-files";
import type { ArtifactFiles } from "../artifacts/artifact-files";
import { endedName } from "../create-options";
import { fine, statusCodeOf } from "./docker-fault";
import type { EngineCalls } from "./engine-calls";
import { engineDisks, measureDisk } from "./engine-disks";
import type { EngineDisks, EngineInfo } from "./engine-disks";
import { label } from "../spec-label";

interface Listed {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly ImageID: string;
  /** null or absent on containers that are not Covey's. */
  readonly Labels: Readonly<Record<string, string>> | null;
  readonly Mounts: readonly { readonly Source?: string }[];
}

/** An image, or an artifact described in the same fields. */
interface ImageFacts {
  readonly Id: string;
  readonly Size: number;
  readonly RepoTags: readonly string[] | null;
}

/** An ended container is recognised by the name that it gets when its task is over. */
export function isEnded({
  Names: names,
  Labels: labels,
}: Pick<Listed, "Names" | "Labels">): boolean {
  return names.includes(`/${endedName(labels?.[label.task] ?? "")}`);
}

/** The ended containers, images and artifacts that no task needs any more. */
export class EngineStock {
  private readonly docker: Docker;
  private readonly engine: EngineCalls;

  constructor(
    client: { readonly docker: Docker; readonly engine: EngineCalls },
    private readonly artifacts: ArtifactFiles,
    private readonly ownLabels: readonly string[],
    private readonly measure = measureDisk,
  ) {
    this.docker = client.docker;
    this.engine = client.engine;
  }

  async retire(id: string): Promise<void> {
    await this.engine.call("putting an ended container aside", async (abortSignal) => {
      const container = this.docker.getContainer(id);
      const info = await container.inspect({ abortSignal }).catch(fine(404));
      if (!info) return;
      const name = endedName(info.Config.Labels[label.task] ?? "");
      if (info.Name === `/${name}`) return;
      // A framework may use a task id again: the later container's log replaces the earlier one's.
      const before = this.docker.getContainer(name);
      await before.remove({ v: true, abortSignal }).catch(fine(404));
      await container.rename({ name, abortSignal }).catch(fine(404));
    });
  }

  async look(pulled: readonly PulledImage[], wanted: readonly string[]): Promise<Stock> {
    // All containers of the engine are listed: on a shared engine others may use an image.
    const everybodys = await this.list();
    const inUse = new Set(everybodys.map(({ ImageID: id }) => id));
    for (const { Mounts: mounts } of everybodys)
      for (const { Source: source = "" } of mounts) inUse.add(this.artifacts.idAt(source) ?? "");
    for (const name of wanted)
      inUse.add(isArtifact(name) ? name : ((await this.image(name))?.Id ?? ""));
    const disks = await this.disks();
    const images = await this.heldOf(pulled, inUse, disks);
    const ended: EndedContainer[] = [];
    for (const one of everybodys.filter((each) => isEnded(each) && this.isOwn(each)))
      ended.push(await this.endOf(one));
    return { ended, images, disk: disks.fullest };
  }

  private async heldOf(
    pulled: readonly PulledImage[],
    inUse: ReadonlySet<string>,
    disks: EngineDisks,
  ): Promise<Stock["images"]> {
    const artifacts = await this.measure(this.artifacts.directory);
    const listedBytes =
      disks.isContainerds && pulled.length > 0 ? await this.listedBytes() : undefined;
    const images: Stock["images"][number][] = [];
    for (const one of pulled) {
      const held = await this.held(one);
      if (!held) continue;
      const disk = isArtifact(one.id) ? artifacts : disks.images;
      const isElsewhere = disk?.device !== disks.fullest?.device;
      const bytes = listedBytes?.get(one.id) ?? held.facts.Size;
      images.push({ ...one, bytes, inUse: inUse.has(one.id), isElsewhere });
    }
    return images;
  }

  /**
   * With containerd's store, an image's own `Size` is only its compressed content. The list adds the
   * unpacked layers (moby: daemon/containerd/image_list.go). One damaged image fails the whole list.
   */
  private async listedBytes(): Promise<ReadonlyMap<string, number>> {
    const all = await this.engine.call("listing images", (abortSignal) =>
      this.docker.listImages({ abortSignal }).catch(fine(500)),
    );
    return new Map(all?.map(({ Id: id, Size: bytes }) => [id, bytes]));
  }

  async removeImage(image: PulledImage): Promise<void> {
    const held = await this.held(image);
    if (!held) return;
    if (isArtifact(image.id)) {
      await this.artifacts.remove(image.id);
      return;
    }
    await this.engine.call(`removing image ${image.image}`, (abortSignal) =>
      this.docker.getImage(held.name).remove({ abortSignal }).catch(fine(404)),
    );
  }

  /**
   * Finds an image by the name it was pulled under. If that name has moved to another image, finds
   * it by its id, provided that it has no other name.
   */
  private async held({
    image,
    id,
  }: PulledImage): Promise<{ readonly name: string; readonly facts: ImageFacts } | undefined> {
    if (isArtifact(id)) {
      const bytes = await this.artifacts.bytesOf(id);
      return bytes === undefined
        ? undefined
        : { name: id, facts: { Id: id, Size: bytes, RepoTags: [] } };
    }
    const named = await this.image(image);
    if (named?.Id === id) return { name: localName(image), facts: named };
    const facts = await this.image(id);
    return facts && (facts.RepoTags ?? []).length === 0 ? { name: id, facts } : undefined;
  }

  private async image(name: string): Promise<ImageFacts | undefined> {
    const facts = await this.engine.call(`looking for image ${name}`, (abortSignal) =>
      this.engine.dial(`/images/${localName(name)}/json`, abortSignal).catch((error: unknown) => {
        if (statusCodeOf(error) === 404) return undefined;
        throw error;
      }),
    );
    return facts as ImageFacts | undefined;
  }

  private async list(): Promise<readonly Listed[]> {
    return await this.engine.call("listing containers", (abortSignal) =>
      this.docker.listContainers({ all: true, abortSignal }),
    );
  }

  private isOwn({ Labels: labels }: Listed): boolean {
    const has = Object.entries(labels ?? {}).map(([name, value]) => `${name}=${value}`);
    return this.ownLabels.every((one) => has.includes(one));
  }

  private async endOf({ Id: id, Labels: labels }: Listed): Promise<EndedContainer> {
    const info = await this.engine.call("asking when a container ended", (abortSignal) =>
      this.docker.getContainer(id).inspect({ abortSignal }).catch(fine(404)),
    );
    const endedAtMs = Date.parse(info?.State.FinishedAt ?? "");
    const spec = ownedSpec(labels?.[label.spec]);
    return {
      id,
      taskId: labels?.[label.task] ?? "",
      owner: spec.labels[taskLabels.service],
      endedAtMs: Number.isNaN(endedAtMs) ? 0 : endedAtMs,
      copies: outputCopiesOf(spec),
    };
  }

  /** Read each time, because a restart of the engine may change where it keeps images. */
  private async disks(): Promise<EngineDisks> {
    const info = await this.engine.call("asking where Docker keeps its things", (signal) =>
      this.engine.dial("/info", signal),
    );
    return engineDisks(info as EngineInfo, this.measure);
  }
}

function ownedSpec(text = "{}"): Pick<TaskSpec, "framework" | "labels"> {
  return { framework: "", labels: {}, ...(JSON.parse(text) as Partial<TaskSpec>) };
}

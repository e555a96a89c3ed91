import type { MountSettings } from "dockerode";
import { fine } from "../../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../../engine/engine-calls";
import { label } from "../../spec-label";

const deadlineMs = 1_800_000;

interface Wish {
  /** The same for all attempts, so that each removes the container of one that was killed. */
  readonly key: string;
  readonly image: string;
  /** In the image. */
  readonly path: string;
  /** An empty folder of the node. */
  readonly into: string;
}

/** Docker fills an empty volume when it creates a container. This container never starts. */
export async function copyOutOfImage(
  options: EngineOptions & { readonly cluster: string },
  { key, image, path, into }: Wish,
): Promise<void> {
  const { docker, engine } = connectEngine(options);
  const labels = {
    [label.cluster]: options.cluster,
    [label.node]: options.node,
    [label.mount]: key,
  };
  const filters = { label: Object.entries(labels).map((pair) => pair.join("=")) };
  const driver = { Name: "local", Options: { type: "none", o: "bind", device: into } };
  const volume: MountSettings = {
    Type: "volume",
    Source: "",
    Target: path,
    VolumeOptions: { NoCopy: false, Labels: labels, DriverConfig: driver },
  };
  const copy = async (abortSignal: AbortSignal): Promise<void> => {
    await docker.createContainer({
      Image: image,
      Entrypoint: ["/never-started"],
      Labels: labels,
      HostConfig: { NetworkMode: "none", Mounts: [volume] },
      abortSignal,
    });
    const all = { all: true, filters: JSON.stringify(filters), abortSignal };
    for (const { Id } of await docker.listContainers(all))
      await docker.getContainer(Id).remove({ v: true, abortSignal }).catch(fine(404));
  };
  await engine.call(`copying ${path} from image ${image}`, copy, { image, deadlineMs });
}

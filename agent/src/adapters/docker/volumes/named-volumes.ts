import type { TaskSpec } from "../../../model/task/task";
import { ContainerError } from "../../../ports/containers";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineCalls } from "../engine/engine-calls";
import { label } from "../spec-label";

/** A volume's source is Docker's volume name, or else a path on the node. */
export function isVolumeName(source: string): boolean {
  return !source.startsWith("/");
}

/**
 * Creates the Docker volumes that a task names, where they do not exist. They belong to the
 * cluster, all its tasks on this engine share them, and nobody removes them. Throws ContainerError
 * `refused` where a volume of that name is not the cluster's.
 */
export async function ensureNamedVolumes(
  spec: TaskSpec,
  engine: EngineCalls,
  { cluster, node }: { readonly cluster: string; readonly node: string },
): Promise<void> {
  const sources = spec.container?.volumes?.map(({ source }) => source) ?? [];
  for (const name of new Set(sources.filter(isVolumeName))) {
    // An existing volume is returned as it is, with its own labels.
    const found = (await engine.call(`creating volume ${name}`, (signal) =>
      engine.dial("/volumes/create", signal, {
        post: { Name: name, Labels: { [label.cluster]: cluster } },
      }),
    )) as { readonly Labels?: Readonly<Record<string, string>> | null };
    if (found.Labels?.[label.cluster] === cluster) continue;
    throw new ContainerError(
      "refused",
      `node ${node}: Docker's volume '${name}' exists and does not belong to cluster ${cluster}: choose another name, or, to use a volume that you made by ` +
        `hand, create it with the cluster's label (\`docker volume create --label ${label.cluster}=${cluster} ${name}\`)`,
    );
  }
}

/** The folder of one of the cluster's Docker volumes. undefined: the node has no such volume. */
export async function findNamedVolume(
  options: { readonly socket: string; readonly cluster: string; readonly node: string },
  name: string,
): Promise<string | undefined> {
  const { docker, engine } = connectEngine(options);
  const found = (await engine.call(`inspecting volume ${name}`, (abortSignal) =>
    docker.getVolume(name).inspect({ abortSignal }).catch(fine(404)),
  )) as NamedVolume | undefined;
  // With another driver or with options, the folder is empty while no container mounts it.
  const isPlain = found?.Driver === "local" && Object.keys(found.Options ?? {}).length === 0;
  return isPlain && found.Labels?.[label.cluster] === options.cluster
    ? found.Mountpoint
    : undefined;
}

interface NamedVolume {
  readonly Driver: string;
  readonly Mountpoint: string;
  readonly Options: object | null;
  readonly Labels: Readonly<Record<string, string>> | null;
}

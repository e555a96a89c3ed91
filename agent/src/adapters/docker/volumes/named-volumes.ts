import { writesDockerVolume } from "../../../model/task/image-folders";
import type { TaskSpec } from "../../../model/task/task";
import { taskLabels } from "../../../model/task/task-labels";
import { type MountingContainer, noDockerVolume } from "../../../lib/archive/import-source";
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

/** Tells the scheduler of an instance that other nodes reach the same data in its Docker volumes. */
export async function labelledByVolumes(task: TaskSpec, engine: EngineCalls): Promise<TaskSpec> {
  if (!(taskLabels.service in task.labels) || !writesDockerVolume(task)) return task;
  for (const { source, readOnly } of task.container?.volumes ?? []) {
    if (readOnly || !isVolumeName(source)) continue;
    const found = (await engine.call(`inspecting volume ${source}`, (signal) =>
      engine.dial(`/volumes/${source}`, signal).catch(fine(404)),
    )) as NamedVolume | undefined;
    if (!found || !isOnNetwork(found)) return task;
  }
  return { ...task, labels: { ...task.labels, [taskLabels.networkVolumes]: "true" } };
}

/** Docker's own driver mounts network file systems too, and plugins exist to share volumes. */
function isOnNetwork({ Driver, Options }: NamedVolume): boolean {
  return Driver !== "local" || /^(nfs4?|cifs|smb3|ceph|glusterfs)$/.test(Options?.["type"] ?? "");
}

/** The folder of one of the cluster's Docker volumes. undefined: the node has no such volume. */
export async function findNamedVolume(options: Place, name: string): Promise<string | undefined> {
  const found = await inspect(options, name);
  return found && isPlain(found) && found.Labels?.[label.cluster] === options.cluster
    ? found.Mountpoint
    : undefined;
}

/** The folder of any Docker volume of the node. Throws Error if it has none. */
export async function folderOfVolume(options: Place, name: string): Promise<string> {
  const found = await inspect(options, name);
  if (!found) throw noDockerVolume(name);
  if (isPlain(found)) return found.Mountpoint;
  throw new Error(
    `Docker volume '${name}' has a driver or options, so only Docker can read it: leave out --node, and set DOCKER_HOST=ssh://USER@HOST`,
  );
}

/** All of the engine, not only the cluster's. */
export function runningContainers(options: Place): Promise<MountingContainer[]> {
  const { docker, engine } = connectEngine(options);
  return engine.call("listing containers", async (abortSignal) => {
    const all = await docker.listContainers({ abortSignal });
    return all.map(({ Names: [Name = ""], Mounts }) => ({ Name, Mounts }));
  });
}

function inspect(options: Place, name: string): Promise<NamedVolume | undefined> {
  const { docker, engine } = connectEngine(options);
  return engine.call(`inspecting volume ${name}`, (abortSignal) =>
    docker.getVolume(name).inspect({ abortSignal }).catch(fine(404)),
  );
}

/** With another driver or with options, the folder is empty while no container mounts it. */
function isPlain({ Driver, Options }: NamedVolume): boolean {
  return Driver === "local" && Object.keys(Options ?? {}).length === 0;
}

type Place = Readonly<Record<"socket" | "cluster" | "node", string>>;

interface NamedVolume {
  readonly Driver: string;
  readonly Mountpoint: string;
  readonly Options: Readonly<Record<string, string>> | null;
  readonly Labels: Readonly<Record<string, string>> | null;
}

/** The checks and the compression of an import, for the command line and for a node. */
import { pipeline, Readable } from "node:stream";
import { createGzip } from "node:zlib";
import { pack, type Source } from "./format";

/** A running container, as Docker describes it. */
export interface MountingContainer {
  readonly Name: string;
  readonly Mounts: readonly { Name?: string | undefined; Source: string; RW: boolean }[] | null;
}

export function noDockerVolume(name: string): Error {
  return new Error(
    `Docker has no volume '${name}': 'docker volume ls' lists them, and Compose puts the project's name before each`,
  );
}

export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(folder.replace(/\/?$/, "/"));
}

/**
 * The source, which throws if it has no files, or if a container may write to it before or after a reading.
 * @param names its paths, or its name in Docker
 */
export function guarded(
  source: Source,
  names: readonly string[],
  containers: () => Promise<readonly MountingContainer[]>,
): Source {
  const refuseWriters = async (): Promise<void> => {
    const writers = (await containers()).filter((one) => names.some((name) => writes(one, name)));
    if (writers.length === 0) return;
    const all = writers.map(({ Name }) => Name.replace(/^\//, "")).join(" ");
    throw new Error(
      `a running container can write to ${source.title}: stop it first ('docker stop ${all}')`,
    );
  };
  return {
    ...source,
    async *items(wanted) {
      await refuseWriters();
      let hasFiles = false;
      for await (const item of source.items(wanted)) {
        hasFiles ||= item.entry.kind !== "folder";
        yield item;
      }
      if (!hasFiles)
        throw new Error(
          `${source.title} has no files: check its name, and that its disk is mounted`,
        );
      await refuseWriters();
    },
  };
}

/** A mount of a folder above does not count: monitors and development containers have such mounts. */
function writes({ Mounts }: MountingContainer, name: string): boolean {
  return (Mounts ?? []).some(
    // Docker Desktop puts this before the paths of a Mac.
    ({ Name, Source: path, RW }) =>
      RW && (Name === name || isWithin(path.replace(/^\/host_mnt/, ""), name)),
  );
}

/** The archive, compressed by gzip. Destroy it to stop the reading. */
export function compressed(source: Source): Readable {
  const plain = Readable.from(pack(source), { objectMode: false, highWaterMark: 256 * 1024 });
  return pipeline(plain, createGzip({ level: 1, chunkSize: 128 * 1024 }), () => undefined);
}

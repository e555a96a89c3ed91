import { sandboxDirectory } from "../../../model/task/provision";
import type { Volume } from "../messages";
import { clip, TaskRefused } from "../refusal";
import { isEmpty } from "./empty";
import type { Mount } from "./parameter-values";

/** `driver` is `docker.volume_driver`, empty if there is none. Throws TaskRefused. */
export function taskVolumes(volumes: readonly Volume[], driver: string): Mount[] {
  if (driver !== "" && driver !== "local")
    throw new TaskRefused(`docker.volume_driver is '${clip(driver)}': ${onlyLocal}`);
  return volumes.map((volume) => {
    const { container_path: path, mode } = volume;
    // Relative paths are relative to the sandbox, as in Mesos.
    const target = path.startsWith("/") ? path : `${sandboxDirectory}/${path}`;
    return { source: sourceOf(volume, driver), target, readOnly: mode === "RO" };
  });
}

const onlyLocal =
  "only the driver local without options is supported; make other volumes on the nodes with 'docker volume create', and name them without a driver";

/** With a volume driver, a relative `host_path` names a Docker volume (src/docker/docker.cpp). */
function sourceOf(volume: Volume, driver: string): string {
  const { host_path: given = "", source = {}, image } = volume;
  const { host_path: { path: other } = { path: "" } } = source;
  const path = given === "" ? other : given;
  const isPath = [undefined, "UNKNOWN", "HOST_PATH"].includes(source.type) && isEmpty(image);
  if (isPath && (path.startsWith("/") || (given !== "" && driver !== ""))) return path;
  if (source.docker_volume && given === "") return dockerVolume(source.docker_volume);
  throw new TaskRefused(
    `volume '${clip(volume.container_path)}': only paths of the node can be mounted, by an absolute host_path, and Docker volumes`,
  );
}

type DockerVolume = NonNullable<NonNullable<Volume["source"]>["docker_volume"]>;

function dockerVolume({ name, driver = "", driver_options: options }: DockerVolume): string {
  if (["", "local"].includes(driver) && (options?.parameter ?? []).length === 0) return name;
  throw new TaskRefused(`volume '${clip(name)}' of the driver '${clip(driver)}': ${onlyLocal}`);
}

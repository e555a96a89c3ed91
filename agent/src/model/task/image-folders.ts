/**
 * An image names the folders of its data by `VOLUME`. Unless something is mounted at exactly such a
 * path, Docker makes a nameless volume there, which ends with the container. A mount of a parent
 * folder does not help: the nameless volume lies over it.
 */
import { secretsDirectory } from "./provision";
import type { TaskSpec } from "./task";

type Mounting = Pick<TaskSpec, "volumes" | "container" | "provision">;

/** As Docker reads a path: from the root, and without empty parts or a slash at its end. */
export function plainFolder(path: string): string {
  return `/${path
    .split("/")
    .filter((part) => part !== "" && part !== ".")
    .join("/")}`;
}

function isWithin(parent: string, folder: string): boolean {
  return parent === "/" || folder === parent || folder.startsWith(`${parent}/`);
}

function targetsOf({ volumes = [], container = {}, provision = {} }: Mounting): string[] {
  const mounts = [...volumes, ...(container.volumes ?? [])].map(({ target }) => target);
  const others = [...(container.tmpfs ?? []), ...(provision.artifacts ?? [])];
  const secrets = provision.secrets?.length ? [secretsDirectory] : [];
  return [...mounts, ...others.map(({ path }) => path), ...secrets].map(plainFolder);
}

/**
 * The folders that would be lost although nobody has said so. A path of `scratch` covers the folders
 * below it, but none within a mount: whoever mounted that meant to keep its content.
 */
export function lostFolders(
  declared: readonly string[],
  task: Mounting,
  scratch: readonly string[],
): string[] {
  const targets = targetsOf(task);
  const isScratch = (folder: string): boolean =>
    scratch
      .map(plainFolder)
      .filter((path) => isWithin(path, folder))
      .some((path) => !targets.some((one) => isBetween(path, one, folder)));
  return [...new Set(declared.map(plainFolder))]
    .filter((folder) => !targets.includes(folder) && !isScratch(folder))
    .sort();
}

function isBetween(parent: string, path: string, folder: string): boolean {
  return path !== parent && isWithin(parent, path) && isWithin(path, folder);
}

/** Whether nobody expects the files of this folder to last. */
export function isScratchByName(folder: string): boolean {
  return /^(\/var)?\/(tmp|run)(\/|$)|^\/var\/(cache|log)(\/|$)/.test(folder);
}

/** The size in the lines that Covey proposes. A volume grows when its size is raised. */
const proposedSize = "10GiB";

/** The entries of `volumes` that keep the folders of a service, in the program's syntax. */
export function keepingMounts(
  service: string,
  folders: readonly string[],
  taken: readonly string[] = [],
): string[] {
  const names = new Set(taken);
  return folders.map((folder) => {
    const last = folder.slice(folder.lastIndexOf("/") + 1).toLowerCase();
    const wish = `${service.slice(0, 30)}-${last.slice(0, 15)}`.replaceAll(/[^a-z0-9]+/g, "-");
    const plain = wish.replace(/^(?![a-z])/, "v").replace(/-$/, "");
    let name = plain;
    for (let number = 2; names.has(name); number++) name = `${plain}-${number}`;
    names.add(name);
    return `cluster.addVolume("${name}", { size: "${proposedSize}" }).at(${JSON.stringify(folder)}, { copyFromImage: true })`;
  });
}

/** Why the service must not start with an image that declares these folders. undefined: it may. */
export function folderRefusal(
  declared: readonly string[],
  service: Mounting & { readonly name: string; readonly scratch?: readonly string[] | undefined },
): string | undefined {
  const { name, scratch = [] } = service;
  const lost = lostFolders(declared, service, scratch);
  if (lost.length === 0) return undefined;
  const allScratch = [...scratch, ...lost].map((folder) => JSON.stringify(folder));
  const taken = service.volumes?.map(({ volume }) => volume);
  const mounts = keepingMounts(name, lost, taken).join(", ");
  const keep = service.volumes
    ? `add this to its volumes: ${mounts}`
    : `run one instance, and add: volumes: [${mounts}]`;
  return (
    `the image has VOLUME ${lost.join(" ")}, and service '${name}' mounts nothing at exactly that path, so the files there would end with each container. ` +
    `To keep them, ${keep}. If they may be lost, add: scratch: [${allScratch.join(", ")}]`
  );
}

/** The same for a task, which its scheduler has marked if it must be checked. */
export function folderRefusalOfTask(
  declared: readonly string[],
  task: TaskSpec,
): string | undefined {
  const { folderCheck, catalogName: name = task.id } = task;
  return folderCheck && folderRefusal(declared, { ...task, name, scratch: folderCheck.scratch });
}

interface NodeMount {
  readonly source: string;
  readonly readOnly?: boolean | undefined;
}

/** Whether a container writes to a Docker volume, whose data only its own node may have. */
export function writesDockerVolume(task: {
  readonly container?: { readonly volumes?: readonly NodeMount[] | undefined } | undefined;
}): boolean {
  const { volumes = [] } = task.container ?? {};
  return volumes.some(({ source, readOnly }) => !readOnly && !source.startsWith("/"));
}

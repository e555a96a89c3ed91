import { secretsDirectory } from "../model/task/provision";
import type { RuleProblem } from "./rule";

interface Mounting {
  readonly volumes?: readonly { readonly target: string }[] | undefined;
  readonly container?:
    | {
        readonly tmpfs?: readonly { readonly path: string }[] | undefined;
        readonly volumes?: readonly { readonly target: string }[] | undefined;
      }
    | undefined;
  readonly provision?:
    | {
        readonly secrets?: Readonly<Record<string, string>> | undefined;
        readonly artifacts?: readonly { readonly path: string }[] | undefined;
        readonly files?: readonly { readonly path: string }[] | undefined;
      }
    | undefined;
}

/**
 * Reports two things at the same path of a container. `containerProblems` compares the container's
 * own mounts.
 */
export function mountedTwice({ container = {}, provision = {}, ...task }: Mounting): RuleProblem[] {
  const { tmpfs = [], volumes = [] } = container;
  const { secrets = {}, artifacts = [] } = provision;
  const mounts = [...tmpfs.map(({ path }) => path), ...volumes.map(({ target }) => target)].map(
    bare,
  );
  const targets = targetsOf(task);
  const paths = [...artifacts.map(({ path }) => bare(path)), ...targets];
  const secret = Object.keys(secrets).length > 0;
  if (secret && mounts.includes(secretsDirectory))
    return [
      {
        path: ["container"],
        message: `a mount has the target '${secretsDirectory}', where the secrets are: choose another`,
      },
    ];
  const taken = [...mounts, ...(secret ? [secretsDirectory] : [])];
  const twice = paths.find((path, index) => taken.includes(path) || paths.indexOf(path) !== index);
  if (twice === undefined) return [];
  const message = `something else has the path '${twice}' already: choose another`;
  return [{ path: targets.includes(twice) ? ["volumes"] : ["provision", "artifacts"], message }];
}

/**
 * Reports a mount below the secrets. Their folder is read-only, so Docker cannot make a place for it,
 * and the container never starts. Only a secret's own file exists there.
 */
export function mountedInSecrets({
  container = {},
  provision = {},
  ...task
}: Mounting): RuleProblem[] {
  const { secrets = {}, artifacts = [] } = provision;
  const files = Object.keys(secrets).map((name) => `${secretsDirectory}/${name}`);
  if (files.length === 0) return [];
  const places = [
    { path: ["volumes"], targets: targetsOf(task) },
    { path: ["container", "volumes"], targets: targetsOf(container) },
    {
      path: ["container", "tmpfs"],
      targets: (container.tmpfs ?? []).map(({ path }) => bare(path)),
    },
    { path: ["provision", "artifacts"], targets: artifacts.map(({ path }) => bare(path)) },
  ];
  return places.flatMap(({ path, targets }) =>
    targets
      .filter((one) => one.startsWith(`${secretsDirectory}/`) && !files.includes(one))
      .map((one) => ({
        path,
        message: `'${one}' is inside '${secretsDirectory}', which holds the secrets and is read-only: choose a path outside of it, or make it a secret`,
      })),
  );
}

/**
 * Reports a file at, above or within something else. Docker mounts a file on an empty one, which it
 * cannot make in a read-only mount, and which would stay behind in a volume. Only a tmpfs may
 * contain a file.
 */
export function fileClashes({ container = {}, provision = {}, ...task }: Mounting): RuleProblem[] {
  const { files = [], artifacts = [] } = provision;
  const volumes = [...targetsOf(task), ...targetsOf(container)];
  const mounts = [
    { what: "the secrets", at: secretsDirectory },
    ...volumes.map((at) => ({ what: "the volume", at })),
    ...artifacts.map(({ path }) => ({ what: "the artifact", at: bare(path) })),
    ...(container.tmpfs ?? []).map(({ path }) => ({ what: tmpfsName, at: bare(path) })),
  ];
  return files.flatMap(({ path }, index) => {
    const earlier = files.slice(0, index).map((one) => ({ what: "the file", at: one.path }));
    const other = [...mounts, ...earlier].find(
      ({ what, at }) => isWithin(at, path) || (what !== tmpfsName && isWithin(path, at)),
    );
    if (!other) return [];
    const message = `clashes with ${other.what} at '${other.at}': choose a path outside of it`;
    return [{ path: ["provision", "files", index, "path"], message }];
  });
}

const tmpfsName = "the tmpfs";

function isWithin(path: string, directory: string): boolean {
  return `${path}/`.startsWith(`${directory}/`);
}

function targetsOf({ volumes = [] }: Mounting): string[] {
  return volumes.map(({ target }) => bare(target));
}

function bare(path: string): string {
  return path.replace(/\/+$/, "");
}

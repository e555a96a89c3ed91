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

function targetsOf({ volumes = [] }: Mounting): string[] {
  return volumes.map(({ target }) => bare(target));
}

function bare(path: string): string {
  return path.replace(/\/+$/, "");
}

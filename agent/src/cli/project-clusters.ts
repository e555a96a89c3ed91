import { join } from "node:path";
import { hostsInState, machinesInState } from "../client/index";
import type { StatePlace } from "../lib/files/index";
import type { ClusterPlace } from "./cluster-place";
import { parseObject, upwards, type Look } from "./look";
import type { Terminal } from "./terminal";

/** The fields that are read of `covey_cluster` in Terraform's state, version 4. */
interface State {
  readonly resources?: readonly {
    readonly mode?: string;
    readonly type?: string;
    readonly instances?: readonly { readonly attributes?: ClusterAttributes }[];
  }[];
}

interface ClusterAttributes {
  readonly name?: string;
  readonly endpoints?: readonly string[];
  readonly token?: string;
  readonly ca_certificate?: string;
  readonly join_key?: string;
}

/** Terraform's local state, and that of a CDKTF stack beside its cdktf.json. */
const stateFile = /^terraform\.(?:(.+)\.)?tfstate$/;
export const stacksFolder = "cdktf.out/stacks";
export const projectFile = /^cdktf\.json$|\.tf(\.json)?$/;

/** The clusters of the current folder, or else of the nearest parent folder that has any. */
export function projectClusters(terminal: Terminal, look: Look): readonly ClusterPlace[] {
  for (const folder of upwards(terminal.folder)) {
    const found = [...localClusters(folder, look), ...remoteClusters(folder, terminal, look)];
    if (found.length > 0) return found;
  }
  return [];
}

/** Whether the folder belongs to a project, deployed or not. */
export function isInProject({ folder }: Terminal, look: Look): boolean {
  return upwards(folder).some((one) =>
    look.names(one).some((name) => projectFile.test(name) || stateFile.test(name)),
  );
}

/** The default workspace's file is found by its name, because a copied project still notes the original's path. */
function localClusters(folder: string, look: Look): ClusterPlace[] {
  const selected = otherWorkspaces(folder, look);
  const named = look.names(folder).filter((name) => {
    const found = stateFile.exec(name);
    return found && !selected.some(({ stack }) => stack === found[1]);
  });
  return [
    ...named.map((name) => join(folder, name)),
    ...selected.flatMap(({ file }) => file ?? []),
  ].flatMap((file) => clustersIn(look.text(file), file));
}

/** The states of the folder whose selected workspace is not the default one. */
export function otherWorkspaces(folder: string, look: Look): StatePlace[] {
  return rootsOf(folder, look)
    .map((root) => look.state(root))
    .filter(({ workspace }) => workspace !== "default");
}

function remoteClusters(folder: string, terminal: Terminal, look: Look): ClusterPlace[] {
  return rootsOf(folder, look)
    .filter((root) => look.state(root).file === undefined)
    .flatMap((root) => {
      try {
        return clustersIn(pullState(root, terminal), root);
      } catch (error) {
        look.failures.push(`${root}, where 'terraform state pull' failed: ${reasonOf(error)}`);
        return [];
      }
    });
}

/** The folders in which Terraform runs: that of a plain project, and those of the stacks in CDKTF's output. */
function rootsOf(folder: string, look: Look): string[] {
  const stacks = join(folder, stacksFolder);
  // With an absolute TF_DATA_DIR, every folder seems to have the backend.
  return [folder, ...look.names(stacks).map((stack) => join(stacks, stack))].filter((root) =>
    look.names(root).some((name) => /^\.terraform$|\.(tf|tofu)(\.json)?$/.test(name)),
  );
}

function pullState(root: string, { env, outputOf }: Terminal): string {
  const chosen = env["TERRAFORM_BINARY_NAME"];
  try {
    return outputOf(chosen ?? "terraform", ["state", "pull"], root);
  } catch (error) {
    if (chosen !== undefined || (error as { readonly code?: string }).code !== "ENOENT")
      throw error;
    return outputOf("tofu", ["state", "pull"], root);
  }
}

/** Terraform draws a frame around its errors; the line that begins with `Error:` says most. */
function reasonOf(error: unknown): string {
  const { message, stderr } = error as { readonly message?: string; readonly stderr?: unknown };
  const said = typeof stderr === "string" ? /Error: .*/.exec(stderr)?.[0] : undefined;
  return said ?? message?.split("\n")[0] ?? String(error);
}

export function clustersIn(text: string | undefined, source: string): ClusterPlace[] {
  const { resources = [] } = (parseObject(text) ?? {}) as State;
  return resources
    .filter(({ mode, type }) => mode === "managed" && type === "covey_cluster")
    .flatMap(({ instances = [] }) => instances)
    .flatMap(({ attributes = {} }) => {
      const { name, endpoints, token, ca_certificate: ca, join_key: joinKey } = attributes;
      if (name === undefined || !endpoints || token === undefined || ca === undefined) return [];
      const ssh = hostsInState({ resources }, name);
      const machines = machinesInState({ resources }, name);
      return [{ name, source, endpoints, token, ca, joinKey, ssh, machines }];
    });
}

/** Finds Terraform's state, for the provider and for the command line. */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

/** Terraform does not tell a provider where the state is, but `terraform init` leaves a note. */
interface InitNote {
  readonly backend?: {
    readonly type?: string;
    readonly config?: { readonly path?: string | null; readonly workspace_dir?: string | null };
  };
}

export interface StatePlace {
  /** The folder of the state's file, or else of the project. */
  readonly folder: string;
  /** undefined: a remote backend has the state. */
  readonly file: string | undefined;
  /** undefined: the project is plain Terraform. */
  readonly stack: string | undefined;
  readonly workspace: string;
  /** The settings of a remote backend, with their secrets. */
  readonly backend?: object | undefined;
}

/** @param root the folder in which Terraform runs */
export function findState(root: string, setting: (name: string) => string | undefined): StatePlace {
  const data = resolve(root, setting("TF_DATA_DIR") ?? ".terraform");
  const { type = "local", config } = backendIn(data);
  const chosen = setting("TF_WORKSPACE") ?? textOf(join(data, "environment")) ?? "default";
  const project = projectAbove(root);
  const isStack = project !== undefined && basename(dirname(root)) === "stacks";
  const name = { stack: isStack ? basename(root) : undefined, workspace: chosen.trim() };
  if (type !== "local")
    return { ...name, folder: project ?? root, file: undefined, backend: config };
  const file = resolve(root, localPath(name.workspace, config));
  return { ...name, folder: dirname(file), file };
}

type Backend = NonNullable<InitNote["backend"]>;

function backendIn(data: string): Backend {
  try {
    return (JSON.parse(textOf(join(data, "terraform.tfstate")) ?? "") as InitNote).backend ?? {};
  } catch {
    return {};
  }
}

function localPath(workspace: string, config: Backend["config"]): string {
  return workspace === "default"
    ? (config?.path ?? "terraform.tfstate")
    : join(config?.workspace_dir ?? "terraform.tfstate.d", workspace, "terraform.tfstate");
}

function projectAbove(folder: string): string | undefined {
  if (existsSync(join(folder, "cdktf.json"))) return folder;
  return dirname(folder) === folder ? undefined : projectAbove(dirname(folder));
}

export function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}

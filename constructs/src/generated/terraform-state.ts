// Copied from agent/src/lib/files/terraform-state.ts by scripts/generate-constructs.ts; `npm run generate` makes it anew.
/**
 * Finds Terraform's state, for the provider, the command line and the constructs. The constructs get a
 * generated copy of this file, so it imports only from Node.js.
 */
import { readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

interface Backend {
  /** Default: "local". */
  readonly type?: string;
  readonly config?: { readonly path?: string | null; readonly workspace_dir?: string | null };
}

/** undefined: the file is missing or cannot be read. */
type Read = (file: string) => string | undefined;

interface Sources {
  /** The environment in which Terraform runs. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Default: from this machine's disk. */
  readonly read?: Read;
  /** The backend that a program declares. Default: the one that `terraform init` has set up. */
  readonly backend?: Backend;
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
export function findState(root: string, { env, read = textOf, backend }: Sources): StatePlace {
  const data = resolve(root, firstSet(env["TF_DATA_DIR"]) ?? ".terraform");
  const { type = "local", config } = backend ?? backendIn(data, read);
  const workspace = firstSet(env["TF_WORKSPACE"], read(join(data, "environment"))) ?? "default";
  const project = projectAbove(root, read);
  const isStack = project !== undefined && basename(dirname(root)) === "stacks";
  const name = { stack: isStack ? basename(root) : undefined, workspace };
  if (type !== "local")
    return { ...name, folder: project ?? root, file: undefined, backend: config };
  const file = resolve(root, localPath(workspace, config));
  return { ...name, folder: dirname(file), file };
}

/** To Terraform, an empty setting is none. */
function firstSet(...settings: readonly (string | undefined)[]): string | undefined {
  return settings.map((one) => one?.trim()).find(Boolean);
}

/** Terraform does not tell a provider where the state is, but `terraform init` leaves a note. */
function backendIn(data: string, read: Read): Backend {
  try {
    const note = JSON.parse(read(join(data, "terraform.tfstate")) ?? "") as { backend?: Backend };
    return note.backend ?? {};
  } catch {
    return {};
  }
}

function localPath(workspace: string, config: Backend["config"]): string {
  return workspace === "default"
    ? (config?.path ?? "terraform.tfstate")
    : join(config?.workspace_dir ?? "terraform.tfstate.d", workspace, "terraform.tfstate");
}

function projectAbove(folder: string, read: Read): string | undefined {
  if (read(join(folder, "cdktf.json")) !== undefined) return folder;
  return dirname(folder) === folder ? undefined : projectAbove(dirname(folder), read);
}

export function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}

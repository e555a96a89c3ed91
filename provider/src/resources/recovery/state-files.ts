import { chmodSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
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
}

/** @param root the folder in which Terraform runs */
export function findState(root: string, setting: (name: string) => string | undefined): StatePlace {
  const data = resolve(root, setting("TF_DATA_DIR") ?? ".terraform");
  const { type = "local", config } = backendIn(data);
  if (type !== "local") return { folder: projectAbove(root) ?? root, file: undefined };
  const workspace = setting("TF_WORKSPACE") ?? textOf(join(data, "environment")) ?? "default";
  const file = resolve(root, localPath(workspace.trim(), config));
  return { folder: dirname(file), file };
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

/**
 * Gives a local state and its backups mode 0600. Terraform creates the file before it configures a
 * provider, and later writes into the files that exist, so they keep that mode.
 * @throws the file system's error
 */
export function protectState({ folder, file }: StatePlace): void {
  if (file === undefined || !existsSync(file)) return;
  if (statSync(file).size > 0) writeFileSync(`${file}.backup`, "", { flag: "a", mode: 0o600 });
  const backups = readdirSync(folder).filter(
    (name) => name.startsWith(`${basename(file)}.`) && name.endsWith(".backup"),
  );
  for (const path of [file, ...backups.map((name) => join(folder, name))]) chmodSync(path, 0o600);
}

export function textOf(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}

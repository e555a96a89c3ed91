import { basename, delimiter, dirname, join, resolve } from "node:path";
import { UsageError } from "../../../../cli/usage-error";
import { Assembler } from "./assemble";
import type { Files } from "./files";
import { DEFAULT_NAMES } from "../../../../cli/init/compose-project";
import { findComposeFiles } from "./find-files";
import { interpolate, type Setting, type Variables } from "./interpolate";
import type { Project } from "./model";
import { projectOf } from "./project";
import { Sources } from "./sources";
import { literal } from "./text";
import { type Scope, textIn } from "./tree";
import { parseYaml } from "./yaml-tree";

export interface Request {
  readonly cwd: string;
  /** A folder stands for its default files. Without any, COMPOSE_FILE or the default names apply. */
  readonly files: readonly string[];
  /** They take the place of `.env`. */
  readonly envFiles?: readonly string[] | undefined;
  readonly profiles?: readonly string[] | undefined;
  readonly projectName?: string | undefined;
  /** The variables of the shell. */
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** Reads compose files as `docker compose config` does. Throws UsageError with file and line. */
export function loadProject(request: Request, files: Files): Project {
  const sources = new Sources(files, request.cwd);
  const { paths, ...located } = locate(request, sources);
  const name = nameOf(request, paths, located, sources);
  const scope: Scope = {
    ...located,
    lookUp: (key) => (key === "COMPOSE_PROJECT_NAME" ? fromShell(name) : located.lookUp(key)),
  };
  const whole = new Assembler(sources).assemble(
    paths.map((path) => ({ path })),
    scope,
  );
  const profiles = request.profiles?.length
    ? request.profiles
    : listIn(scope, "COMPOSE_PROFILES", ",");
  return {
    name,
    directory: scope.directory,
    files: paths.map((path) => sources.nameOf(path)),
    ...projectOf(whole, profiles, sources),
  };
}

/** The `.env` of the working directory may name the files, whose folder then has a say as well. */
function locate(request: Request, sources: Sources): Scope & { paths: string[] } {
  const { cwd } = request;
  const env = new Map(Object.entries(request.env));
  const shell: Variables = { budget: sources.budget, lookUp: (name) => fromShell(env.get(name)) };
  const envFiles = request.envFiles?.length
    ? request.envFiles
    : listIn(shell, "COMPOSE_ENV_FILES", ",");
  const withDotEnv = (outer: Variables, directory: string) =>
    envFiles.length > 0 || /^(1|true)$/i.test(env.get("COMPOSE_DISABLE_ENV_FILE") ?? "")
      ? outer
      : sources.withEnvFiles(outer, [sources.find(join(directory, ".env"))]);
  const given = sources.withEnvFiles(
    shell,
    envFiles.map((file) => sources.get(resolve(cwd, file))),
  );

  const [only, ...more] = request.files.map((file) => (file === "-" ? file : resolve(cwd, file)));
  // A folder alone means what Compose would do in it.
  const start =
    only === undefined
      ? cwd
      : more.length === 0 && sources.files.isDirectory(only)
        ? only
        : undefined;
  const early = start === undefined ? given : withDotEnv(given, start);
  const paths =
    only !== undefined && start === undefined
      ? [only, ...more].flatMap((path) => filesAt(path, sources))
      : implied(start ?? cwd, only === undefined, early, sources);
  const directory = dirname(paths.find((path) => path !== "-") ?? join(cwd, "-"));
  return { ...(directory === start ? early : withDotEnv(early, directory)), directory, paths };
}

function implied(
  start: string,
  searchesParents: boolean,
  variables: Variables,
  sources: Sources,
): string[] {
  const separator = variables.lookUp("COMPOSE_PATH_SEPARATOR")?.value.text || delimiter;
  const named = listIn(variables, "COMPOSE_FILE", separator);
  if (named.length > 0) return named.map((file) => resolve(start, file));
  for (let folder = start; searchesParents; folder = dirname(folder)) {
    const found = findComposeFiles(folder, sources.files);
    if (found.length > 0) return found;
    if (folder === dirname(folder)) break;
  }
  return defaultFiles(start, sources);
}

function filesAt(path: string, sources: Sources): string[] {
  return path !== "-" && sources.files.isDirectory(path) ? defaultFiles(path, sources) : [path];
}

function defaultFiles(folder: string, sources: Sources): string[] {
  const found = findComposeFiles(folder, sources.files);
  if (found.length > 0) return found;
  throw new UsageError(`${folder} has none of ${DEFAULT_NAMES.join(", ")}: name the compose file`);
}

/** The name is known before the files are interpolated, because they may use it as a variable. */
function nameOf(
  request: Request,
  paths: readonly string[],
  scope: Scope,
  sources: Sources,
): string {
  const inFiles = () =>
    paths
      .map((path) => sources.get(path))
      .filter(({ text }) => /^["']?name["']?\s*:|^\s*\{/m.test(text))
      .flatMap(({ file, text }) => parseYaml(file, text, scope))
      .flatMap((document) =>
        document.kind === "mapping" ? (document.entries.get("name") ?? []) : [],
      )
      .filter((node) => node.kind !== "mapping")
      .map((node) => interpolate(textIn(node, "name").text, node.at, scope).text)
      .findLast(Boolean);
  const name =
    [request.projectName, scope.lookUp("COMPOSE_PROJECT_NAME")?.value.text].find(Boolean) ??
    inFiles() ??
    basename(scope.directory);
  return (
    name
      .toLowerCase()
      .replace(/[^a-z0-9_-]/g, "")
      .replace(/^[_-]+/, "") || "default"
  );
}

function fromShell(text: string | undefined): Setting | undefined {
  return text === undefined ? undefined : { value: literal(text, { file: "the shell", line: 1 }) };
}

function listIn(variables: Variables, name: string, separator: string): string[] {
  return (variables.lookUp(name)?.value.text ?? "")
    .split(separator)
    .map((entry) => entry.trim())
    .filter(Boolean);
}

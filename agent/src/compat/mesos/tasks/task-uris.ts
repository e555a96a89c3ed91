import { createHash } from "node:crypto";
import { artifactPatterns, containerPatterns, provisionLimits } from "../../../contract/index";
import { sandboxDirectory } from "../../../model/task/provision";
import type { Artifact } from "../../../model/task/provision";
import type { CommandUri } from "../messages";
import { clip, TaskRefused } from "../refusal";

/**
 * Files that Mesos' fetcher unpacks by their names (src/launcher/fetcher.cpp, `extract`), and that
 * tar or unzip can read.
 */
const archive = /\.(tar|tar\.gz|tar\.bz2|tar\.xz|tgz|tbz2|txz|zip)$/;

/**
 * The files that a command expects in its sandbox. With `cache`, all tasks share the file that was
 * fetched first; otherwise each task fetches its own. Throws TaskRefused.
 */
export function uriArtifacts(
  uris: readonly CommandUri[] = [],
  taskId: string,
): readonly Artifact[] {
  if (uris.length > provisionLimits.artifacts)
    throw new TaskRefused(
      `command.uris has ${uris.length} files, but the limit is ${provisionLimits.artifacts}: combine some in an archive`,
    );
  return uris.map((uri) => artifactOf(uri, taskId));
}

function artifactOf(uri: CommandUri, taskId: string): Artifact {
  const { value, executable = false, cache = false } = uri;
  const said = clip(value.replace(/[?#].*$/, ""));
  if (!artifactPatterns.url.regex.test(value))
    throw new TaskRefused(
      `command.uris: value '${said}' cannot be fetched, it must be ${artifactPatterns.url.rule}`,
    );
  const name = fileName(uri, said);
  const common = { url: value, sha256: "", key: keyOf(value, cache ? "" : taskId) };
  if (isUnpacked(uri, name, said))
    return { ...common, path: sandboxDirectory, extract: true, mode: "644", beside: true };
  const mode = executable ? "755" : "644";
  return { ...common, path: `${sandboxDirectory}/${name}`, extract: false, mode };
}

/** Executable files are never unpacked, as in Mesos. */
function isUnpacked(
  { executable, extract = true }: CommandUri,
  name: string,
  said: string,
): boolean {
  if (!extract || executable === true) return false;
  if (archive.test(name)) return true;
  if (!name.endsWith(".gz")) return false;
  throw new TaskRefused(
    `command.uris: extract of '${said}': a single compressed file is not unpacked; set extract to false, or make it a .tar.gz`,
  );
}

/** Relative to the sandbox. */
function fileName({ value, output_file: output = "" }: CommandUri, said: string): string {
  if (output === "" && /[?#]/.test(value))
    throw new TaskRefused(`command.uris: '${said}' has a query, so output_file must name the file`);
  const name = output === "" ? lastPart(value) : output;
  const { regex, rule } = containerPatterns.target;
  if (name !== "" && !name.startsWith("/") && regex.test(`/${name}`)) return name;
  throw new TaskRefused(
    output === ""
      ? `command.uris: value '${said}' contains no file name: set output_file`
      : `command.uris: output_file '${clip(output)}' must be a path within the sandbox: ${rule}, without the first '/'`,
  );
}

function lastPart(url: string): string {
  try {
    return decodeURIComponent(new URL(url).pathname.split("/").at(-1) ?? "");
  } catch {
    return "";
  }
}

function keyOf(...parts: readonly string[]): string {
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex");
}

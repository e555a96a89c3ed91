import { basename } from "node:path";
import { isUtf16 } from "./dockerfile";
import type { OwnApp } from "./own-app";
import type { Step, Surroundings } from "./surroundings";

const ofProject = ["*.tfstate*", "cdktf.out", ".terraform", "cdktf.json", "cdktf.log"];
const heading = "# Covey's project. Terraform's state holds the cluster's keys.";

/**
 * Keeps a project that lies in the build's folder out of the image. Otherwise `COPY . .` would copy
 * the cluster's keys, and each deploy would change the image.
 */
export function planIgnoreFile(
  around: Surroundings,
  app: Pick<OwnApp, "folder">,
  program: string,
  more: readonly string[] = [],
): Step {
  const wanted = [...patternsFor(around, app, program), ...(app.folder === "." ? more : [])];
  const own = `${app.folder}/Dockerfile.dockerignore`;
  // Covey and BuildKit prefer that file. The user's own build with the legacy builder never reads it.
  const steps = [...(around.has(own) ? [own] : []), `${app.folder}/.dockerignore`].map((file) =>
    planLines(around, file.replace(/^\.\//, ""), wanted),
  );
  return {
    files: Object.fromEntries(steps.flatMap(({ files }) => Object.entries(files))),
    lines: steps.flatMap(({ lines }) => lines),
  };
}

function planLines(around: Surroundings, file: string, wanted: readonly string[]): Step {
  const text = wanted.length === 0 ? undefined : around.read(file);
  const present = patternsIn(text ?? "");
  const missing = wanted.filter((pattern) => !present.includes(plain(pattern)));
  if (missing.length === 0) return { files: {}, lines: [] };
  const list = missing.join(", ");
  // Writing it back would damage the bytes that could not be read.
  if (text !== undefined && (isUtf16(text) || text.includes("\uFFFD")))
    return {
      files: {},
      lines: [`${file} is unchanged, because it is not UTF-8: save it as UTF-8, and add ${list}`],
    };
  const verb = text === undefined ? `wrote ${file} with` : `added to ${file}:`;
  return {
    files: { [file]: appended(text ?? "", [heading, ...missing]) },
    lines: [`${verb} ${list}; they must stay out of the image`],
  };
}

function patternsFor(
  { folder }: Surroundings,
  app: Pick<OwnApp, "folder">,
  program: string,
): string[] {
  // The slash keeps a name that starts with # from being a comment. It would not disarm a !.
  if (app.folder === "..") return [`/${basename(folder).replaceAll(/^!|[[\]*?\\]/g, "\\$&")}`];
  if (app.folder !== ".") return [];
  return [...ofProject, ...(program === "" ? [] : [program]), "node_modules"];
}

/** Only those after the last exception count, because an exception may bring any file back. */
function patternsIn(text: string): string[] {
  const lines = text.split("\n").map((line) => line.trim());
  const lastException = lines.map((line) => line.startsWith("!")).lastIndexOf(true);
  return lines
    .slice(lastException + 1)
    .filter((line) => !line.startsWith("#"))
    .map(plain);
}

function plain(pattern: string): string {
  return pattern.replaceAll(/^(?:\*\*|\.)?\/|\/$/g, "");
}

function appended(text: string, lines: readonly string[]): string {
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const gap = text === "" ? "" : newline.repeat(text.endsWith("\n") ? 1 : 2);
  return `${text}${gap}${lines.join(newline)}${newline}`;
}

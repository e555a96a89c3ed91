import { basename } from "node:path";
import { planIgnored } from "./ignore-file";
import type { OwnApp } from "./own-app";
import type { Step, Surroundings } from "./surroundings";

const ofProject = ["*.tfstate*", "cdktf.out", ".terraform", "cdktf.json", "cdktf.log"];
/** A build refuses these files, because they usually hold passwords. */
const ofSecrets = ["**/*.tfvars*", "**/.env"];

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
    planIgnored(around, file.replace(/^\.\//, ""), wanted, "the image"),
  );
  return {
    files: Object.fromEntries(steps.flatMap(({ files }) => Object.entries(files))),
    lines: steps.flatMap(({ lines }) => lines),
  };
}

function patternsFor(
  { folder, has }: Surroundings,
  app: Pick<OwnApp, "folder">,
  program: string,
): string[] {
  const secrets = has(`${app.folder}/.env`) ? ofSecrets : [];
  // The slash keeps a name that starts with # from being a comment. It would not disarm a !.
  if (app.folder === "..")
    return [`/${basename(folder).replaceAll(/^!|[[\]*?\\]/g, "\\$&")}`, ...secrets];
  if (app.folder !== ".") return secrets;
  return [...ofProject, ...ofSecrets, ...(program === "" ? [] : [program]), "node_modules"];
}

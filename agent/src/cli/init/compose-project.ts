import { UsageError } from "../usage-error";
import { planIgnoreFile } from "./docker-ignore";
import type { Step, Surroundings } from "./surroundings";

/** A compose project after its import. */
export interface ComposeProject {
  readonly program: string;
  /** The folders of its builds, from the project. */
  readonly builds: readonly string[];
}

/** Throws UsageError. `saveSecrets` writes the project's secrets, and returns the import's summary. */
export type ImportCompose = (
  folder: string,
  hasNetwork: boolean,
) => Promise<ComposeProject & { saveSecrets(): readonly string[] }>;

/** The files that Compose looks for, in its order. */
export const DEFAULT_NAMES = [
  "compose.yaml",
  "compose.yml",
  "docker-compose.yml",
  "docker-compose.yaml",
];

const file = "compose.ts";

function findComposeFile({ has }: Surroundings): string | undefined {
  return [".", ".."].flatMap((one) => DEFAULT_NAMES.map((name) => `${one}/${name}`)).find(has);
}

/** Throws UsageError if neither the folder nor its parent has a compose file. */
export function composeFolderOf(around: Surroundings): string {
  const found = findComposeFile(around);
  if (found !== undefined) return found.startsWith("..") ? ".." : ".";
  throw new UsageError(
    `--compose: neither ${around.folder} nor its parent has one of ${DEFAULT_NAMES.join(", ")}. For other files, use covey import compose FILE; nothing was changed`,
  );
}

/** @param program the file that this run of `covey init` writes, if any */
export function offerImport(around: Surroundings, program: string | undefined): Step {
  const found = findComposeFile(around);
  if (found === undefined || around.has(file)) return { files: {}, lines: [] };
  const first = program === undefined ? "" : `delete ${program} and `;
  const line = `note: there is ${found}. To run its services in the cluster, ${first}run covey init again with --compose`;
  return { files: {}, lines: [line] };
}

export function planCompose(
  around: Surroundings,
  project: ComposeProject,
  program: string,
): Step[] {
  const own = around.has(file)
    ? { files: {}, lines: [`${file} is unchanged`] }
    : {
        files: { [file]: project.program },
        lines: [`wrote ${file}: the compose project's services`],
      };
  const text = (program === "" ? undefined : around.read(program)) ?? "";
  const advice =
    /["']covey["']/.test(text) && !text.includes("addServices(")
      ? [`in ${program}, import { addServices } from "./compose.js", and call addServices(cluster)`]
      : [];
  const ignoring = project.builds.map((folder) =>
    planIgnoreFile(around, { folder }, program, [file]),
  );
  return [own, { files: {}, lines: advice }, ...ignoring];
}

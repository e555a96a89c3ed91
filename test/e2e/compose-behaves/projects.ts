/** Reads the folders in projects/. Each has a compose project, and a probes.yaml that says what to ask it. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

/**
 * A command for a service's shell, and its output under Compose, on one line. Only a TODO with this
 * service and key excuses another output.
 */
export type Step = readonly [service: string, key: string, command: string, answer: string];

export interface Project {
  readonly name: string;
  /** Each service that keeps running, with the ports at which it really answers. */
  readonly listens: Readonly<Record<string, readonly (number | string)[]>>;
  /** These run under Compose before the import. Their data must come along. */
  readonly earlier?: readonly Step[];
  /** These run after the first start. */
  readonly first?: readonly Step[];
  /** These run after `first`, and again in new containers. */
  readonly always?: readonly Step[];
  /** No file names its ports. It runs only on a cluster with a network, and must have no TODO. */
  readonly needsNetwork?: boolean;
  /** The probes that differ on a cluster without a network, with their answers. Each needs a TODO. */
  readonly excused?: Readonly<Record<string, string>>;
  /** Words of the standing problem that the probes cause on such a cluster. */
  readonly problem?: readonly string[];
}

export const projectsFolder = join(__dirname, "projects");
/** Every password in the projects ends with this. */
export const passwordMark = "hunter2";

/** `names` are separated by commas. undefined: all projects. */
export function readProjects(names: string | undefined, hasNetwork: boolean): Project[] {
  const all = (names?.split(",") ?? readdirSync(projectsFolder)).map((name) => {
    const text = readFileSync(join(projectsFolder, name, "probes.yaml"), "utf8");
    return { ...(parse(text) as Omit<Project, "name">), name };
  });
  return hasNetwork
    ? all.map(({ excused, problem, ...project }) => project)
    : all.filter(({ needsNetwork }) => !needsNetwork);
}

import { isScratchByName } from "../../model/task/image-folders";
import { isUtf16, stageOf, type ExposedPort } from "./dockerfile";
import { httpFirst, noteOnPort } from "./main-port";
import type { Surroundings } from "./surroundings";

/** The user's app: a folder with a Dockerfile. */
export interface OwnApp {
  /** From the project: `.`, `./app` or `..`. */
  readonly folder: string;
  /** The likeliest port of HTTP comes first. */
  readonly ports: readonly ExposedPort[];
  /** The paths of `VOLUME` that get a volume, and those whose files may be lost. */
  readonly kept: readonly string[];
  readonly scratch: readonly string[];
  /** Whether the build runs a package manager of Node.js. */
  readonly installsPackages: boolean;
  /** Remarks on the Dockerfile for the user. */
  readonly notes: readonly string[];
}

/** Hidden folders such as .devcontainer describe tools, not the app. */
const notAnApp = /^(?:\.|node_modules$|cdktf\.out$)/;
const likeliest = ["app", "web"];

/** Looks in the folder, then in its subfolders, then in its parent. */
export function findOwnApp({ names, has, read }: Surroundings): OwnApp | undefined {
  const below = [...new Set([...likeliest, ...[...names].sort()])]
    .filter((name) => !notAnApp.test(name) && has(`${name}/Dockerfile`))
    .map((name) => `./${name}`);
  const [folder = "..", ...others] = has("Dockerfile") ? ["."] : below;
  const file = `${folder}/Dockerfile`;
  const text = has(file) ? read(file) : undefined;
  if (text === undefined) return undefined;
  const { unread, volumes, ...stage } = stageOf(text, undefined, new Map());
  const ports = httpFirst(stage.ports);
  // Only the build knows a variable of the base image. The deploy then names the folder.
  const folders = [...new Set(volumes)].filter((path) => !path.includes("$"));
  const kept = folders.filter((path) => !isScratchByName(path));
  const notes = [
    others.length > 0 &&
      `there is also a Dockerfile in ${others.join(", ")}: add a service for each that you want to run`,
    isUtf16(text) && `${file} is UTF-16, and Docker reads only UTF-8: save it as UTF-8`,
    unread.length > 0 &&
      `the program leaves out EXPOSE ${unread.join(" ")} of ${file}: add the ports that you need to the service`,
    noteOnPort(ports) ?? false,
    kept.length > 0 &&
      `a volume keeps VOLUME ${kept.join(" ")} of ${file}, so the service has one instance. If those files may be lost, list the path in 'scratch' in place of 'volumes'`,
  ];
  return {
    folder,
    ports,
    kept,
    scratch: folders.filter(isScratchByName),
    installsPackages: /\b(?:npm|pnpm|yarn|bun)\b/.test(text),
    notes: notes.filter((note) => note !== false).map((note) => `note: ${note}`),
  };
}

import { exposedBy, isUtf16, type ExposedPort } from "./dockerfile";
import type { Surroundings } from "./surroundings";

/** The user's app: a folder with a Dockerfile. */
export interface OwnApp {
  /** From the project: `.`, `./app` or `..`. */
  readonly folder: string;
  /** TCP ports come first, because checks and load balancers take the first port. */
  readonly ports: readonly ExposedPort[];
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
  const { ports, unread } = exposedBy(text);
  const notes = [
    others.length > 0 &&
      `there is also a Dockerfile in ${others.join(", ")}: add a service for each that you want to run`,
    isUtf16(text) && `${file} is UTF-16, and Docker reads only UTF-8: save it as UTF-8`,
    unread.length > 0 &&
      `the program leaves out EXPOSE ${unread.join(" ")} of ${file}: add the ports that you need to the service`,
  ];
  return {
    folder,
    ports: ["tcp", "udp"].flatMap((kind) => ports.filter(({ protocol }) => protocol === kind)),
    installsPackages: /\b(?:npm|pnpm|yarn|bun)\b/.test(text),
    notes: notes.filter((note) => note !== false).map((note) => `note: ${note}`),
  };
}

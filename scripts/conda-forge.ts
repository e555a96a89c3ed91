import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { attempt, run } from "./command";

/** Packages of conda-forge, and where they go. */
interface Installation {
  /** Such as `rabbitmq-server=4.2.5`. */
  readonly packages: readonly string[];
  readonly prefix: string;
  /** A folder for micromamba's own files, which the caller removes. */
  readonly scratch: string;
  /** More options of `micromamba create`. */
  readonly options?: readonly string[];
  /** @default 15 minutes */
  readonly deadlineMs?: number;
}

/**
 * Installs packages from conda-forge alone, whatever channels the user has set.
 * @throws Error if micromamba is missing or fails
 */
export async function installFromCondaForge(installation: Installation): Promise<void> {
  const { packages, prefix, scratch, options = [], deadlineMs = 900_000 } = installation;
  if ((await attempt("sh", ["-c", "command -v micromamba"])).code !== 0)
    throw new Error(
      `micromamba is missing, which fetches ${packages.join(", ")} from conda-forge; put it on PATH (https://mamba.readthedocs.io)`,
    );
  const where = ["--root-prefix", scratch, "--prefix", prefix];
  const from = ["--override-channels", "--channel", "conda-forge"];
  const create = ["create", "--yes", "--quiet", ...where, ...from, ...options, ...packages];
  await run("micromamba", create, { env: environment(scratch), deadlineMs });
}

/**
 * micromamba lists every prefix in the home folder, and these prefixes are temporary. So it gets
 * another home, but keeps the user's settings, which may name a mirror or a proxy.
 */
function environment(scratch: string): NodeJS.ProcessEnv {
  const settings = Object.entries({
    CONDARC: join(homedir(), ".condarc"),
    MAMBARC: join(homedir(), ".mambarc"),
  }).filter(([, path]) => existsSync(path));
  return { ...Object.fromEntries(settings), ...process.env, HOME: scratch };
}

/** Docker Compose itself, from conda-forge. `config` needs no Docker engine. */
import { attempt } from "../../../scripts/command";
import { fromCondaForge } from "../../../scripts/program-checks/tools";

type Strings = Readonly<Record<string, string>>;
interface Amounts {
  readonly cpus?: number;
  readonly memory?: string;
}
interface Grant {
  readonly source: string;
  readonly target?: string;
  readonly mode?: string;
}

export interface ConfigService {
  readonly image?: string;
  readonly build?: { context: string; dockerfile?: string; target?: string; args?: Strings };
  readonly command?: string[] | null;
  readonly entrypoint?: string[] | null;
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly ports?: {
    host_ip?: string;
    published?: string;
    target: number;
    protocol: string;
    mode: string;
  }[];
  readonly volumes?: { type: string; source?: string; target: string; read_only?: boolean }[];
  readonly tmpfs?: string[];
  readonly secrets?: Grant[];
  readonly configs?: Grant[];
  readonly depends_on?: Readonly<Record<string, { condition: string }>>;
  readonly networks?: Readonly<Record<string, { aliases?: string[] } | null>>;
  readonly labels?: Strings;
  readonly healthcheck?: {
    test?: string[];
    disable?: boolean;
    interval?: string;
    timeout?: string;
    start_period?: string;
    retries?: number;
  };
  readonly logging?: { driver?: string; options?: Strings };
  readonly deploy?: {
    mode?: string;
    replicas?: number;
    labels?: Strings;
    placement?: { constraints?: string[] };
    resources?: { limits?: Amounts; reservations?: Amounts };
  };
  readonly scale?: number;
  readonly cpus?: number;
  readonly mem_limit?: string;
  readonly mem_reservation?: string;
  readonly shm_size?: string;
  readonly stop_grace_period?: string;
  readonly restart?: string;
  readonly container_name?: string;
  readonly hostname?: string;
  readonly user?: string;
  readonly working_dir?: string;
  readonly network_mode?: string;
}

export interface Config {
  readonly name: string;
  readonly services: Readonly<Record<string, ConfigService>>;
}

/** Returns the path of the program. */
export function installCompose(): Promise<string> {
  return fromCondaForge("docker-compose", "5.5.1");
}

/** The project as Compose reads it, or Compose's message if it refuses the project. */
export async function composeConfig(
  program: string,
  project: { readonly cwd: string; readonly files: readonly string[]; readonly env: Strings },
): Promise<Config | string> {
  const words = [
    ...project.files.flatMap((file) => ["--file", file]),
    "config",
    "--format",
    "json",
  ];
  const { code, stdout, stderr } = await attempt(program, words, {
    cwd: project.cwd,
    env: project.env,
  });
  // Compose doubles each dollar sign, so that its output is a compose file again.
  return code === 0 ? (JSON.parse(stdout.replaceAll("$$", "$")) as Config) : stderr;
}

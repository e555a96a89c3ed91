// A compose project after merging and interpolation, in the long syntax of the Compose specification.
// Names from the files are keys of maps, in the order of the files. Paths on the host are absolute.

/** A line of a file. The file's name is relative to the working directory. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

/** A variable that was interpolated. */
export interface Variable {
  readonly name: string;
  /**
   * `set`: the text is the variable's value. `default`: the text is the default of `${NAME:-text}`.
   * `unset`: the text is empty, and Compose warns. `required`: the text is empty, and Compose
   * refuses the file because of `${NAME:?message}`.
   */
  readonly state: "set" | "default" | "unset" | "required";
  /** For `set`: the env file that sets it. It is absent if the value comes from the shell. */
  readonly file?: string;
  /** For `required`: the message of the file's author. */
  readonly message?: string;
  /** For `set`: a `$` inside a password began a name that is not set, so the value lacks a part. */
  readonly isCut?: boolean;
}

/** A variable whose value spans several words of a command has a part in each of them. */
export interface Part {
  readonly text: string;
  readonly variable?: Variable;
}

/** A final value, in which `$` means nothing. The texts of its parts add up to `text`. */
export interface Text {
  readonly text: string;
  readonly parts: readonly Part[];
  readonly at: Place;
}

export type Data =
  null | boolean | number | string | readonly Data[] | { readonly [key: string]: Data };

/** A key for which the model has no field, or whose value needs a variable that is not set. */
export interface OtherKey {
  /** The path from the owner of the list, such as `deploy.update_config.order` or `ports[0].name`. */
  readonly key: string;
  /** The interpolated value. It may hold a secret. */
  readonly value: Data;
  readonly at: Place;
  /** The variables without a value that kept the loader from reading the key. */
  readonly unset?: readonly string[];
  /** The reason, if the key has a field and only this part of its value has no effect. */
  readonly why?: string;
}

/** The parts that services and the top-level definitions share. */
export interface Definition {
  /** The key in the file. */
  readonly name: string;
  readonly at: Place;
  /** The place of each key that the files give, by its name in the file, such as `cap_add`. */
  readonly places: ReadonlyMap<string, Place>;
  /** All keys at any depth that have no field. Extensions (`x-`) are among them. */
  readonly other: readonly OtherKey[];
}

export interface Build {
  /** An absolute path, or the URL of a Git repository. */
  readonly context: Text;
  /** Relative to the context, or absolute. */
  readonly dockerfile?: string;
  readonly dockerfileInline?: string;
  readonly args: ReadonlyMap<string, Text>;
  readonly target?: string;
}

/** One port of the container. A range in the file gives one of these for each port. */
export interface Port {
  readonly target: number;
  /** The port on the host, or the first of a range from which Docker picks one. */
  readonly published?: number;
  /** The last port of that range. */
  readonly publishedEnd?: number;
  readonly hostIp?: string;
  readonly protocol: string;
  readonly mode: string;
  readonly at: Place;
}

export interface ExposedPort {
  readonly target: number;
  readonly protocol: string;
  readonly at: Place;
}

export interface Mount {
  /** `bind`, `volume`, `tmpfs`, or a rare one such as `npipe` or `image`. */
  readonly type: string;
  /**
   * The key of a volume, or an absolute path. An anonymous volume has none. A path that begins with a
   * variable without a value stays as it is, and its mount is a `bind`.
   */
  readonly source?: Text;
  /** The file gave the path relative to itself, so the source is a part of the project. */
  readonly relative: boolean;
  readonly target: string;
  readonly readOnly: boolean;
  /** The part of the volume that is mounted. */
  readonly subpath?: string;
  /** An empty volume does not get the image's files. */
  readonly noCopy?: boolean;
  readonly tmpfsSizeBytes?: number;
  /** Such as `exec` or `mode=1777`. */
  readonly tmpfsOptions?: readonly string[];
  readonly at: Place;
}

/** A service's use of a secret or a config. */
export interface Grant {
  readonly source: string;
  /** An absolute path in the container, with Compose's default filled in. */
  readonly target: string;
  readonly uid?: string;
  readonly gid?: string;
  readonly mode?: number;
  readonly at: Place;
}

export interface Dependency {
  readonly condition: "service_started" | "service_healthy" | "service_completed_successfully";
  readonly required: boolean;
  readonly at: Place;
}

export interface Healthcheck {
  /** Begins with `CMD` or `CMD-SHELL`. It is absent if the image's check applies, or none. */
  readonly test?: readonly Text[];
  /** The file says `disable: true` or `test: [NONE]`. */
  readonly disabled: boolean;
  readonly intervalMs?: number;
  readonly timeoutMs?: number;
  readonly startPeriodMs?: number;
  readonly startIntervalMs?: number;
  readonly retries?: number;
}

export interface Resources {
  readonly cpus?: number;
  readonly memoryBytes?: number;
  readonly pids?: number;
}

export interface Deploy {
  readonly mode?: string;
  /** `deploy.replicas`, or `scale`. */
  readonly replicas?: number;
  /** `deploy.placement.constraints`, such as `node.role == manager`. */
  readonly constraints: readonly Text[];
  readonly maxReplicasPerNode?: number;
  readonly labels: ReadonlyMap<string, Text>;
  /** `deploy.restart_policy.condition`: `none`, `on-failure` or `any`. */
  readonly restartCondition?: string;
  /** `deploy.update_config.parallelism`. */
  readonly updateParallelism?: number;
  /** `deploy.update_config.order`: `stop-first` or `start-first`. */
  readonly updateOrder?: string;
}

export interface Link {
  readonly service: string;
  readonly alias: string;
  readonly at: Place;
}

export interface Service extends Definition {
  readonly image?: Text;
  readonly build?: Build;
  /** Words. An empty list clears the image's command. */
  readonly command?: readonly Text[];
  readonly entrypoint?: readonly Text[];
  /**
   * `env_file` and `environment` together. A name without a value that the shell and `.env` do not
   * set is null: Compose leaves it out of the container.
   */
  readonly environment: ReadonlyMap<string, Text | null>;
  /** Files of `env_file` that are required and do not exist. Compose refuses such a project. */
  readonly missingEnvFiles: readonly Text[];
  readonly ports: readonly Port[];
  readonly expose: readonly ExposedPort[];
  /** `volumes`, followed by the entries of `tmpfs`. */
  readonly volumes: readonly Mount[];
  /** `SERVICE`, `SERVICE:ro` or `container:NAME`. */
  readonly volumesFrom: readonly string[];
  readonly secrets: readonly Grant[];
  readonly configs: readonly Grant[];
  /** It includes the services that `links`, `volumes_from` and `network_mode: service:` name. */
  readonly dependsOn: ReadonlyMap<string, Dependency>;
  readonly healthcheck?: Healthcheck;
  readonly deploy: Deploy;
  /** `deploy.resources.limits`, or `cpus`, `mem_limit` and `pids_limit`. */
  readonly limits: Resources;
  /** `deploy.resources.reservations`, or `mem_reservation`. */
  readonly reservations: Resources;
  /** The aliases in each network. It has `default` if the file gives no network and no mode. */
  readonly networks: ReadonlyMap<string, readonly string[]>;
  readonly networkMode?: string;
  readonly links: readonly Link[];
  readonly restart?: string;
  readonly profiles: readonly string[];
  readonly labels: ReadonlyMap<string, Text>;
  readonly containerName?: string;
  readonly hostname?: Text;
  readonly user?: Text;
  readonly workingDir?: Text;
  readonly pullPolicy?: string;
  readonly platform?: string;
  readonly stopSignal?: string;
  readonly stopGracePeriodMs?: number;
  readonly shmSizeBytes?: number;
  readonly readOnly?: boolean;
  readonly init?: boolean;
  readonly privileged?: boolean;
  readonly capAdd: readonly string[];
  readonly capDrop: readonly string[];
  readonly ulimits: ReadonlyMap<string, { readonly soft: number; readonly hard: number }>;
  readonly sysctls: ReadonlyMap<string, Text>;
  /** The addresses of each host name. */
  readonly extraHosts: ReadonlyMap<string, readonly string[]>;
  readonly logging?: { readonly driver?: string; readonly options: ReadonlyMap<string, Text> };
}

/** A top-level volume or network. */
export interface Resource extends Definition {
  readonly external: boolean;
  /** The key `name`: its name in Docker. */
  readonly dockerName?: string;
  readonly driver?: string;
  readonly driverOptions: ReadonlyMap<string, Text>;
}

/** A top-level secret or config. The loader does not read its file. */
export interface Content extends Definition {
  readonly external: boolean;
  readonly dockerName?: string;
  readonly file?: Text;
  /** The key `content`, or the value of the variable that the key `environment` names. */
  readonly content?: Text;
}

export interface Project {
  readonly name: string;
  /** The folder against which relative paths were resolved. */
  readonly directory: string;
  /** The compose files that were merged, named as in a `Place`. */
  readonly files: readonly string[];
  /** The services of the active profiles, and those without a profile. */
  readonly services: ReadonlyMap<string, Service>;
  /** The services that no active profile enables. */
  readonly inactive: ReadonlyMap<
    string,
    { readonly profiles: readonly string[]; readonly at: Place }
  >;
  readonly volumes: ReadonlyMap<string, Resource>;
  readonly networks: ReadonlyMap<string, Resource>;
  readonly secrets: ReadonlyMap<string, Content>;
  readonly configs: ReadonlyMap<string, Content>;
  /** The variables without a value that the services use, each with its first use. */
  readonly unsetVariables: ReadonlyMap<string, Place>;
  /** Top-level keys without a field, except `version` and extensions, which have no effect. */
  readonly other: readonly OtherKey[];
}

import { constraintsConfig } from "./constraint";
import type { Constraint } from "./constraint";
import { containerConfig } from "./container";
import type { ContainerOptions } from "./container";
import type { Deployed } from "./depend-on";
import { Construct, Fn, Lazy, Token } from "./engine";
import { filesConfig } from "./file";
import type { File } from "./file";
import type { ServiceConfig as ServiceResourceConfig } from "./generated/service";
import { given } from "./given";
import { imageOf } from "./image";
import type { Image } from "./image";
import { checked, holdsAny, isLate, itemsOf, listOf, mapOf, whenKnown } from "./late";
import type { Late } from "./late";
import { checkedName } from "./names";
import { portsOf } from "./ports";
import type { ServicePort } from "./ports";
import { sharingConfig } from "./sharing";
import { Size } from "./size";
import { type Linkable, type Usable, withUses } from "./uses";

/** An entry of `volumes` in a service or job. Made by `DataVolume.at`. */
export interface VolumeMount {
  /** The volume's name. */
  readonly volume: string;
  /** An absolute path in the container. */
  readonly target: string;
  /** Mounts it read-only. @default false */
  readonly readOnly?: boolean | Late;
  /**
   * Reads a snapshot that is taken for the task, while another task may use the volume.
   * @default false
   */
  readonly snapshot?: boolean | Late;
  /**
   * Mounts only this folder or file, such as `"a/b"`. If it is missing, it becomes an empty folder.
   * @default the whole volume
   */
  readonly subpath?: string;
  /**
   * An empty volume or subpath first gets the image's files at `target`, with their owners and modes.
   * @default false
   */
  readonly copyFromImage?: boolean | Late;
}

/** A file that a node fetches before an instance starts. */
export interface Artifact {
  /** An http or https URL. Redirects are followed. */
  readonly url: string;
  /** Digest of the downloaded file, as `sha256sum FILE` prints it. `"none"` checks nothing. */
  readonly sha256: string;
  /** Path of the file in the container, read-only. */
  readonly path: string;
  /** The file is a tar or zip archive, whose content is extracted to `path`. @default false */
  readonly extract?: boolean | Late;
  /** Permissions of a file that is not extracted, octal. @default "644" */
  readonly mode?: string;
}

/** The props by which services and jobs describe their containers. */
export interface WorkloadProps {
  /** Volumes of the cluster: `[data.at("/data")]`. @default none */
  readonly volumes?: readonly VolumeMount[];
  /** Image of the containers, as Docker names it, or your own code: `Image.build("./app")`. */
  readonly image: string | Image;
  /** Processors that are reserved for each container. It may also use idle ones. @default 0.1 */
  readonly cpus?: number;
  /**
   * Memory that is reserved for each container. If a node runs short, the container that is farthest
   * beyond it ends.
   * @default 64 MiB
   */
  readonly memory?: Size;
  /**
   * A container may exceed `memory` up to this limit while its node has memory to spare. A process
   * that takes more is killed.
   * @default 1 GiB, or `memory` if that is more
   */
  readonly memoryLimit?: Size;
  /** Whole GPUs of each container. @default 0 */
  readonly gpus?: number;
  /** The only port, named `main`. Cannot be combined with `ports`. @default none */
  readonly port?: number;
  /** Several ports, or one with a name. Cannot be combined with `port`. @default none */
  readonly ports?: readonly ServicePort[];
  /**
   * `bridge`: a container is reached only at its declared ports. `host`: it uses the node's own
   * network and addresses.
   * @default the cluster's `network` if it has one, else "bridge"
   */
  readonly network?: "bridge" | "host";
  /**
   * `false`: the containers reach everything in the cluster, whatever its `isolation`. Those on the
   * networks `bridge` and `host` always do.
   * @default true
   */
  readonly isolated?: boolean | Late;
  /**
   * Isolated containers may reach the metadata service of the node's cloud, and so use the machine's
   * role, such as an instance profile of AWS.
   * @default false
   */
  readonly cloudMetadata?: boolean | Late;
  /**
   * Services by the host's name under which the containers reach them: with `{ redis: cache }`,
   * `redis:6379` leads to a healthy instance of `cache`. A service's name in place of the object
   * does not order the deploy, so such links may form cycles.
   * @default none
   */
  readonly links?: Readonly<Record<string, string | Linkable>>;
  /**
   * Databases and queues by the variable that gets their URL: `{ DATABASE_URL: database }`. Each entry
   * adds a link, and the URL through that link as in `secretEnv`. The deploy waits for the target.
   * @default none
   */
  readonly uses?: Readonly<Record<string, Usable>>;
  /**
   * The deploy waits until these services are ready and these jobs are stored, or have run if they
   * have `runOnDeploy`. The order does not apply when the cluster replaces an instance.
   * @default none
   */
  readonly dependsOn?: readonly Deployed[];
  /**
   * Other stacks may name it, as in a link, only if this names them or their scope. `"pr-*"` stands for all that
   * begin so.
   * @default none
   */
  readonly sharedWith?: readonly string[];
  /**
   * `false` excuses it from the promise that the cluster survives the death of any one server.
   * @default true
   */
  readonly survives?: boolean;
  /** Environment variables of the containers. @default none */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * Docker labels of the containers, for log shippers and other tools on the nodes.
   * @default none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /** Program and its arguments. @default the image's */
  readonly command?: readonly string[];
  /** Time from the signal TERM, which asks a container to end, to KILL. @default 30000 */
  readonly killGraceMs?: number;
  /** Rules for the nodes on which containers may run. @default none: spread over the nodes */
  readonly constraints?: readonly Constraint[];
  /** User, rights, mounts, limits and names of the containers. @default Docker's and Covey's own */
  readonly container?: ContainerOptions;
  /** `always`: each start of a container asks the registry. @default "missing" */
  readonly pull?: "missing" | "always";
  /**
   * Login for the image's registry. Give the password as a sensitive variable of Terraform.
   * @default none
   */
  readonly registryAuth?: { readonly username: string; readonly password: string };
  /**
   * Files in `/run/secrets`, name to value. Give the values as sensitive variables of Terraform.
   * @default none
   */
  readonly secrets?: Readonly<Record<string, string>>;
  /**
   * Secrets that are environment variables too: `{ PGPASSWORD: db.password }`. Unlike `env`, they
   * appear in no plan and no answer of the cluster.
   * @default none
   */
  readonly secretEnv?: Readonly<Record<string, string>>;
  /**
   * The owner of the secrets' files, a user of the image by name or number, and the mode, which
   * decides who in the container may read them.
   * @default the container's user; mode `444` if that is root, which often starts a server of
   * another user, otherwise `400`
   */
  readonly secretAccess?: { readonly owner?: string; readonly mode?: string };
  /** Files that the node downloads before a container starts. @default none */
  readonly artifacts?: readonly Artifact[];
  /**
   * Read-only text files by their path in the container: a string, which needs no `literal`, or
   * `File.from("./shop.toml")`. A changed file replaces the instances. They are not kept secret.
   * @default none
   */
  readonly files?: Readonly<Record<string, string | File>>;
}

/** The name, and access to the cluster's API. */
export interface InCluster {
  readonly name: string;
  readonly scopeName?: string | undefined;
  readonly accessKey: string;
  /** Whether the cluster has a network. That follows its nodes, which may be added later. */
  readonly hasNetwork?: () => boolean;
  /** Isolation keeps it with the others of this stack. undefined: it is the cluster's own stack. */
  readonly stackName?: string | undefined;
}

/** Attributes that the resources of services and jobs have in common. */
type Common = Pick<
  ServiceResourceConfig,
  | "name"
  | "scope"
  | "stack"
  | "sharedWith"
  | "survives"
  | "volumes"
  | "cluster"
  | "image"
  | "cpus"
  | "memoryMib"
  | "memoryLimitMib"
  | "links"
  | "secretEnv"
  | "gpus"
  | "ports"
  | "network"
  | "env"
  | "labels"
  | "command"
  | "killGraceMs"
  | "constraints"
  | "container"
  | "pull"
  | "registryAuth"
  | "secrets"
  | "secretAccess"
  | "artifacts"
  | "files"
>;

/** A program that runs in containers of the cluster: a service or a job. */
export abstract class Workload extends Construct {
  /** With the prefix of its scope. */
  readonly name: string;
  readonly scopeName: string | undefined;
  readonly image: string;
  readonly cpus: number;
  readonly memory: Size;
  readonly memoryLimit: Size | undefined;
  readonly links: Readonly<Record<string, string | Linkable>>;
  readonly secretEnv: Readonly<Record<string, string>>;
  readonly gpus: number;
  readonly ports: readonly ServicePort[];
  /** The cluster network counts as a bridge. */
  readonly network: "bridge" | "host";
  readonly env: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly command: readonly string[] | undefined;
  readonly killGraceMs: number | undefined;
  readonly constraints: readonly Constraint[];
  readonly container: ContainerOptions | undefined;
  readonly pull: "missing" | "always";
  readonly registryAuth: WorkloadProps["registryAuth"];
  readonly secrets: Readonly<Record<string, string>>;
  readonly secretAccess: WorkloadProps["secretAccess"];
  readonly artifacts: readonly Artifact[];
  readonly files: Readonly<Record<string, string | File>>;
  readonly volumes: readonly VolumeMount[];
  /** In messages: `service 'web'`. */
  protected readonly title: string;
  /** undefined: the containers have chosen another network. */
  readonly #hasNetwork: InCluster["hasNetwork"];
  readonly #sharedWith: WorkloadProps["sharedWith"];
  readonly #survives: WorkloadProps["survives"];
  readonly #stackName: string | undefined;

  protected constructor(
    scope: Construct,
    id: string,
    kind: "service" | "job",
    config: WorkloadProps & InCluster,
  ) {
    super(scope, id);
    this.name = checkedName(kind, config.name);
    this.scopeName = config.scopeName;
    this.#sharedWith = config.sharedWith;
    this.#survives = config.survives;
    this.#stackName = config.stackName;
    this.title = `${kind} '${this.name}'`;
    this.image = imageOf(this, config.image);
    this.cpus = atLeast(this.title, "cpus", config.cpus ?? 0.1, 0.01);
    this.memory = config.memory ?? Size.mebibytes(64);
    this.memoryLimit = config.memoryLimit;
    ({ links: this.links, secretEnv: this.secretEnv } = withUses(this.title, config));
    this.gpus = atLeast(this.title, "gpus", config.gpus ?? 0, 0);
    this.ports = portsOf(this.title, config);
    this.network = config.network ?? "bridge";
    this.#hasNetwork = choosesNetwork(config) ? undefined : config.hasNetwork;
    this.env = mapOf(config.env);
    this.labels = mapOf(config.labels);
    this.command = config.command && listOf("command", config.command);
    this.killGraceMs =
      config.killGraceMs && atLeast(this.title, "killGraceMs", config.killGraceMs, 0);
    this.constraints = listOf("constraints", config.constraints);
    this.container = config.container;
    this.pull = config.pull ?? "missing";
    this.registryAuth = config.registryAuth;
    this.secrets = mapOf(config.secrets);
    this.secretAccess = config.secretAccess;
    this.artifacts = listOf("artifacts", config.artifacts);
    this.files = mapOf(config.files);
    this.volumes = listOf("volumes", config.volumes);
  }

  get isOnClusterNetwork(): boolean {
    return this.#hasNetwork?.() === true;
  }

  protected commonConfig(accessKey: string): Common {
    return {
      name: this.name,
      ...given({ scope: this.scopeName, stack: this.#stackName }, "scope", "stack"),
      ...sharingConfig(this.#sharedWith),
      ...given({ survives: this.#survives }, "survives"),
      cluster: accessKey,
      image: this.image,
      cpus: this.cpus,
      memoryMib: this.memory.toMebibytes(),
      network: this.networkWord(),
      ...given({ killGraceMs: this.killGraceMs }, "killGraceMs"),
      ...this.limit(),
      ...(holdsAny(this.links) && { links: whenKnown(this.links, targetsOf) }),
      ...(this.gpus !== 0 && { gpus: this.gpus }),
      ...(holdsAny(this.ports) && {
        ports: whenKnown(this.ports, (ports) =>
          ports.map(({ port, ...rest }) => ({ containerPort: port, ...rest })),
        ),
      }),
      ...(holdsAny(this.env) && { env: this.env }),
      ...(holdsAny(this.labels) && { labels: this.labels }),
      ...(this.command && { command: listOf("command", this.command) }),
      ...(this.container && { container: containerConfig(this.title, this.container) }),
      ...(holdsAny(this.volumes) && { volumes: itemsOf(this.volumes) }),
      ...constraintsConfig(this.constraints),
      ...this.provision(),
    };
  }

  private networkWord(): string {
    return Lazy.stringValue({
      produce: () => (this.isOnClusterNetwork ? "cluster" : this.network),
    });
  }

  private limit(): Pick<Common, "memoryLimitMib"> {
    if (!this.memoryLimit) return {};
    const [reserved, limit] = [this.memory.toMebibytes(), this.memoryLimit.toMebibytes()];
    const rule = `must be at least memory, which is ${reserved} MiB`;
    const refusal = (): Error =>
      new RangeError(`${this.title}: memoryLimit is ${limit} MiB, ${rule}`);
    return { memoryLimitMib: checked(limit, () => isLate(reserved) || limit >= reserved, refusal) };
  }

  private allSecrets(): Pick<Common, "secrets" | "secretEnv"> {
    const { secrets, secretEnv } = this;
    if (!holdsAny(secretEnv)) return holdsAny(secrets) ? { secrets } : {};
    if (isLate(secrets) || isLate(secretEnv))
      return {
        secrets: Token.asStringMap(Fn.merge([secrets, secretEnv])),
        secretEnv: isLate(secretEnv)
          ? Token.asList(Fn.keys(secretEnv))
          : Object.keys(secretEnv).sort(),
      };
    const names = Object.keys(secretEnv).sort();
    const twice = names.find((name) => Object.hasOwn(secrets, name));
    if (twice !== undefined)
      throw new Error(
        `${this.title}: '${twice}' is in both secrets and secretEnv: keep it in secretEnv, which makes the file too`,
      );
    return { secrets: { ...secrets, ...secretEnv }, secretEnv: names };
  }

  /** Things that a container needs on its node before it starts. */
  private provision(): Pick<
    Common,
    "pull" | "registryAuth" | "secrets" | "secretEnv" | "secretAccess" | "artifacts" | "files"
  > {
    return {
      ...(this.pull !== "missing" && { pull: this.pull }),
      ...(this.registryAuth && { registryAuth: mapOf(this.registryAuth) }),
      ...this.allSecrets(),
      ...(this.secretAccess && { secretAccess: mapOf(this.secretAccess) }),
      ...(holdsAny(this.artifacts) && { artifacts: itemsOf(this.artifacts) }),
      ...(holdsAny(this.files) && { files: filesConfig(this.title, this.files) }),
    };
  }
}

function choosesNetwork({ network, container }: WorkloadProps): boolean {
  return network !== undefined || container?.network !== undefined;
}

function targetsOf(links: NonNullable<WorkloadProps["links"]>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(links).map(([name, to]) => [name, typeof to === "string" ? to : to.link]),
  );
}

/** @throws RangeError that begins with `title` if the value is below `least` */
export function atLeast(title: string, name: string, value: number, least: number): number {
  const mustBeWhole = name !== "cpus";
  return checked(
    value,
    () => value >= least && (!mustBeWhole || Number.isInteger(value)),
    () =>
      new RangeError(
        `${title}: ${name} is ${value}, must be ${mustBeWhole ? "a whole number, " : ""}${least} or more`,
      ),
  );
}

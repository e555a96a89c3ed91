import { dependOn } from "./depend-on";
import type { Construct } from "./engine";
import { Service as ServiceResource } from "./generated/service";
import type {
  ServiceDnsNames,
  ServiceHealth,
  ServiceMayStop,
  ServiceReadiness,
} from "./generated/service";
import { given } from "./given";
import type { Health } from "./health";
import type { Job } from "./job";
import { checked, holdsAny, isLate, listOf, mapOf } from "./late";
import type { Late } from "./late";
import { readable } from "./literal";
import type { Node } from "./node";
import { programDigestOf } from "./own-programs";
import { namesOf } from "./ports";
import type { ServicePort } from "./ports";
import { type Scale, scaleConfig } from "./scale";
import type { Linkable } from "./uses";
import type { DataVolume } from "./volume";
import { atLeast, Workload } from "./workload";
import type { InCluster, WorkloadProps } from "./workload";
import { siteConfig, type SiteProps } from "./site";

/** How a new version takes the place of the old one. */
export interface Update {
  /** How many instances are replaced at a time. @default a quarter, at least one */
  readonly atOnce?: number;
  /**
   * How long a new instance must be ready before an old one ends for it.
   * @default 0, and 3000 without a check
   */
  readonly pauseMs?: number;
  /**
   * How many new instances run first, beside all old ones. Set it to `instances` for blue-green.
   * @default none
   */
  readonly canary?: number;
  /** How long the canary's health and errors are watched. @default 60000 */
  readonly watchMs?: number;
  /** `manual`: the update waits for `covey promote`. @default "auto" */
  readonly promote?: "auto" | "manual";
}

/** A command that runs in a member's container before the member is stopped. */
export interface StopCommand {
  /** It finds `update`, `drain`, `move` or `shrink` in the variable `COVEY_STOP_REASON`. */
  readonly command: readonly string[];
  /** A command that has not ended in this time has failed. @default 30000 */
  readonly timeoutMs?: number;
}

/** The system that a service is a part of. Plans check its renames and its removal by this. */
export interface SystemPart {
  /** In messages, such as `HDFS`. */
  readonly kind: string;
  /** The service's name begins with it. */
  readonly name: string;
  /** The system's former name. @default none */
  readonly renamedFrom?: string;
  /** The name that the system's data contains. The plan refuses to change it. @default none */
  readonly createdAs?: string;
  /** Whether the service keeps data of the system. @default false */
  readonly hasData?: boolean;
}

/** Named data that a service sets up within another, as a database is within PostgreSQL. */
export interface Content {
  /** In messages, such as `database`. */
  readonly kind: string;
  /** Its own name. */
  readonly name: string;
  /** The name of the service that has the data. */
  readonly within: string;
  /** It may take the place of another all the same. @default false */
  readonly startEmpty?: boolean;
}

export interface ServiceProps extends SiteProps, WorkloadProps {
  /** For a system's services besides its `MemberSet`: plans then name the system. @default none */
  readonly system?: SystemPart;
  /**
   * For a system's default `image`: its earlier defaults. A service that runs one of them keeps it, so
   * that its data stays on its version. With `volumes`, the plan says how to upgrade.
   * @default none
   */
  readonly formerImages?: readonly string[];
  /**
   * With `formerImages`: a plan that changes the image runs this in each instance, as that is before the
   * deploy. With the exit code 0 the service moves. With 1 it stays, and the plan shows the last line.
   * @default only `formerImages` decides
   */
  readonly mayChangeImage?: readonly string[];
  /**
   * A plan that changes the service, or renames its system, runs this in each instance. With the exit
   * code 1 the plan refuses, and shows the last line.
   * @default none
   */
  readonly mayUpdate?: readonly string[];
  /** For a system's service: the plan refuses to replace this with data of another name. @default none */
  readonly content?: Content;
  /** How many instances run. @default 1 */
  readonly instances?: number;
  /**
   * Autoscaling, in place of `instances`: a load sets the number, such as
   * `{ min: 2, max: 20, on: Load.requests(50) }`. A deploy does not reset it.
   * @default a fixed number
   */
  readonly scale?: Scale;
  /**
   * With `scale`: the instances above `min` use spare capacity and can be preempted.
   * @default false
   */
  readonly yields?: boolean | Late;
  /**
   * Prints the report for `Load.from(thisService, path)` in a ready instance's container. It finds the
   * path in `COVEY_LOAD_PATH`, and has 5 s.
   * @default the report is read by HTTP from the first port
   */
  readonly loadCommand?: readonly string[];
  /**
   * Runs one instance on every node that meets the constraints, new nodes included. Cannot be
   * combined with `instances`.
   * @default false
   */
  readonly everywhere?: boolean | Late;
  /**
   * Folders whose files may end with their container, such as a cache. A new version is refused if
   * its image has a `VOLUME` that is neither mounted nor within one of these.
   * @default none
   */
  readonly scratch?: readonly string[];
  /**
   * Names of `secrets` with which clients log in to this service. After a change, instances also find
   * each earlier value as `/run/secrets/NAME.former-NN`, until no service or job has it.
   * @default none
   */
  readonly keepsFormer?: readonly string[];
  /** Each tag is another DNS name of the service, `TAG.NAME.service.consul`. @default none */
  readonly tags?: readonly string[];
  /**
   * Never runs two instances at the same time, even if a node is lost. An update ends the old
   * instance first. An instance on a lost node is replaced only when the node is back or declared
   * gone.
   * @default false
   */
  readonly exclusive?: boolean | Late;
  /**
   * An instance that fails this check leaves DNS, and is replaced if it does not recover.
   * @default none: an instance is replaced only when it ends
   */
  readonly health?: Health;
  /**
   * While this check fails, the instance is not in DNS and an update waits, but the instance is not
   * replaced. `false`: an instance without `health` is ready as soon as it runs.
   * @default without `health`, the instance must listen on its first TCP port
   */
  readonly readiness?: Health | false;
  /**
   * Any text, such as a commit or an image's digest. When it changes, all instances are replaced
   * one by one. With `pull: "always"` this rolls out a new build of the same tag.
   * @default none
   */
  readonly revision?: string;
  /**
   * A job that runs once for each new version, before its first instance starts, as for a database's
   * migration. Services with the same job share one run for a release. If it fails, the old version
   * stays, and the next deploy runs it again.
   * @default none
   */
  readonly beforeUpdate?: Job | string;
  /**
   * Whether Covey rolls back to the last good version when a new one does not become healthy.
   * @default true
   */
  readonly rollback?: boolean | Late;
  /**
   * The pace of a rolling update, and its canary.
   * @default a quarter of the instances at a time, without a canary
   */
  readonly update?: Update;
  /** Whether instances move to nodes that join or return. @default true */
  readonly rebalance?: boolean | Late;
  /**
   * Further names, `SERVICE--NAME.service.consul`, each for the instances that pass its check.
   * These checks replace nothing and hold up no update.
   * @default none
   */
  readonly dnsNames?: Readonly<Record<string, Health>>;
  /**
   * Checks by `Health.command`. While one fails in an instance, its output is a standing problem: an
   * error for the exit code 2, otherwise a warning. They replace nothing and hold up no update.
   * @default none
   */
  readonly problems?: Readonly<Record<string, Health>>;
  /**
   * Among nodes with equally many instances, a new one prefers those that hold this volume's members.
   * @default no preference
   */
  readonly near?: DataVolume | string;
  /**
   * Variables that get an attribute of the instance's node: `{ RACK: "rack" }`. If the node has no
   * such attribute, the variable keeps its value in `env`.
   * @default none
   */
  readonly nodeEnv?: Readonly<Record<string, string>>;
  /**
   * With `volumes`: an update, a drain, a move or a shrink stops a ready instance only when this
   * command exits with 0. Otherwise it runs again after a second, and `covey why` shows its output.
   * @default an instance may stop while all others are ready
   */
  readonly mayStop?: StopCommand;
  /**
   * With `volumes`: hands over the instance's work, as a switchover does, once it may stop. The
   * instance stops when this command exits with 0. It must be safe to repeat.
   * @default none
   */
  readonly beforeStop?: StopCommand;
  /**
   * With `volumes`: one of `dnsNames`, such as `primary`. An update stops the instance that has this
   * name after all others.
   * @default instances stop by age
   */
  readonly last?: string;
  /** Gives instances the secrets `consul-token`, `consul-prefix` and `consul-url`. @default false */
  readonly consulToken?: boolean | Late;
  /**
   * With `network: "host"`: ports outside the nodes' range, such as a database's usual one. The
   * first is the service's port in DNS.
   * @default none
   */
  readonly sharedPorts?: readonly number[];
  /** The cluster's firewall leaves these entries of `sharedPorts` open to every machine. @default none */
  readonly publicSharedPorts?: readonly number[];
}

/**
 * A long-running program with several instances, found as `NAME.service.consul`. Made by
 * `Cluster.addService`.
 */
export class Service extends Workload implements Linkable {
  /** 1 if the service runs `everywhere` or has `scale`. */
  readonly instances: number;
  readonly scale: Scale | undefined;
  /** If Terraform knows the value only later, the engine's code for it. */
  readonly everywhere: boolean;
  readonly tags: readonly string[];
  /** If Terraform knows the value only later, the engine's code for it. */
  readonly exclusive: boolean;
  readonly health: Health | undefined;
  readonly readiness: Health | undefined;
  /** The name of a job. */
  readonly beforeUpdate: string | undefined;
  /** If Terraform knows the value only later, the engine's code for it. */
  readonly rollback: boolean;
  readonly revision: string | undefined;
  readonly resource: ServiceResource;
  /** `image`, or the one of `formerImages` that it keeps. For parts that must have the same version. */
  readonly runningImage: string;
  readonly #hasPorts: boolean;

  constructor(scope: Construct, id: string, config: ServiceProps & InCluster) {
    super(scope, id, "service", config);
    refuseNumberOfEach(this.name, config);
    this.everywhere = (config.everywhere ?? false) as boolean;
    this.instances = atLeast(this.title, "instances", config.instances ?? 1, 0);
    this.scale = config.scale;
    this.tags = listOf("tags", config.tags);
    this.exclusive = (config.exclusive ?? false) as boolean;
    this.health = config.health;
    this.readiness = config.readiness === false ? undefined : config.readiness;
    const { beforeUpdate: job } = config;
    this.beforeUpdate = typeof job === "object" ? job.name : job;
    this.rollback = (config.rollback ?? true) as boolean;
    this.revision = config.revision;
    this.#hasPorts = holdsAny(this.ports) || holdsAny(config.sharedPorts ?? []);
    const service = {
      ...this.commonConfig(config.accessKey),
      ...this.count(config),
      ...given(config, "rollback", "update", "rebalance", "consulToken", "last"),
      ...given(config, "isolated", "cloudMetadata"),
      ...given(
        config,
        "sharedPorts",
        "publicSharedPorts",
        "formerImages",
        "scratch",
        "keepsFormer",
      ),
      ...siteConfig(this.title, config),
      ...this.ofSystems(config),
      ...this.optional(config),
    };
    this.resource = new ServiceResource(this, "resource", {
      ...readable(this.title, service),
      ...programDigestOf(service.files, service.mayChangeImage, service.mayUpdate),
    });
    this.runningImage = config.formerImages ? this.resource.image : this.image;
    this.deployAfter(config);
  }

  /**
   * For `links` of a client, which Terraform then deploys when this service is ready.
   * @throws Error if the service has no port, and is not on the cluster network
   */
  get link(): string {
    const refusals = (): string[] =>
      this.#hasPorts || this.isOnClusterNetwork
        ? []
        : [
            `${this.title}: a link leads to the ports of a service, but this one has none; set port to the one on which its program listens`,
          ];
    const [refusal] = refusals();
    if (refusal !== undefined) throw new Error(refusal);
    // A node that is added later may take the cluster's network away.
    if (!this.#hasPorts) this.node.addValidation({ validate: refusals });
    return this.resource.name;
  }

  /** Deploys the service after `node`, and destroys it before. */
  dependOn(node: Node): void {
    dependOn(this.resource, node);
  }

  private deployAfter({ beforeUpdate: job, dependsOn = [] }: ServiceProps): void {
    if (typeof job === "object") dependOn(this.resource, job);
    for (const one of dependsOn) dependOn(this.resource, one);
  }

  private count(props: ServiceProps): Partial<ServiceResourceConfig> {
    const { instances, scale, loadCommand } = props;
    const isCounted = instances !== undefined || !(this.everywhere || scale);
    return {
      ...(isCounted && { instances: this.instances }),
      ...(scale && { scale: scaleConfig(this.title, scale) }),
      ...given(props, "yields"),
      ...(loadCommand && { loadCommand: { command: listOf("loadCommand", loadCommand) } }),
    };
  }

  /** The props that systems with several members need. */
  private ofSystems(props: ServiceProps): Partial<ServiceResourceConfig> {
    const { mayStop, beforeStop, dnsNames, problems, near, nodeEnv, system } = props;
    return {
      ...(system && { systemAttribute: system }),
      ...given(props, "content", "mayChangeImage", "mayUpdate"),
      ...(mayStop && { mayStop: stopConfig(mayStop) }),
      ...(beforeStop && { beforeStop: stopConfig(beforeStop) }),
      ...(dnsNames && { dnsNames: this.namedChecks(dnsNames) }),
      ...(problems && { problems: this.namedChecks(problems) }),
      ...(near !== undefined && { near: typeof near === "object" ? near.resource.name : near }),
      ...(nodeEnv && { nodeEnv: mapOf(nodeEnv) }),
    };
  }

  private namedChecks(checks: Readonly<Record<string, Health>>): ServiceDnsNames[] {
    return Object.entries(checks).map(([name, health]) => {
      const {
        http: path,
        grpc: service,
        tcp: _,
        ...rest
      } = readinessOf(this.name, health, this.ports);
      return {
        name,
        check: { kind: health.kind, ...given({ path, service }, "path", "service"), ...rest },
      };
    });
  }

  private optional({ readiness }: ServiceProps): Partial<ServiceResourceConfig> {
    return {
      ...(this.everywhere && { everywhere: this.everywhere }),
      ...(holdsAny(this.tags) && { tags: listOf("tags", this.tags) }),
      ...(this.exclusive && { exclusive: this.exclusive }),
      ...(this.health && { health: healthOf(this.name, this.health, this.ports) }),
      ...(this.readiness && { readiness: readinessOf(this.name, this.readiness, this.ports) }),
      ...(readiness === false && { awaitPort: false }),
      ...(this.beforeUpdate !== undefined && { beforeUpdate: this.beforeUpdate }),
      ...(this.revision !== undefined && { revision: this.revision }),
    };
  }
}

type ServiceResourceConfig = ConstructorParameters<typeof ServiceResource>[2];

function stopConfig(stop: StopCommand): ServiceMayStop {
  return { ...stop, command: listOf("command", stop.command) };
}

function refuseNumberOfEach(service: string, { everywhere, instances, scale }: ServiceProps): void {
  if (scale && instances !== undefined)
    throw new Error(
      `service '${service}': scale chooses the number of instances, so you cannot also set instances (${instances}); leave out one of the two`,
    );
  if (everywhere === true && instances !== undefined)
    throw new Error(
      `service '${service}': everywhere runs one instance on each node, so you cannot also set instances (${instances}); leave out one of the two`,
    );
}

function healthOf(service: string, health: Health, ports: readonly ServicePort[]): ServiceHealth {
  const { port, ...options } = health.options;
  if (health.kind === "command") return { ...health.asked, ...options };
  if (isLate(ports)) {
    if (port !== undefined) return { ...health.asked, port, ...options };
    throw new Error(
      `service '${service}': health asks its first port, but its ports are known only later; give health the port's name`,
    );
  }
  const first = ports[0];
  if (!first)
    throw new Error(
      `service '${service}': health asks ${port === undefined ? "a port" : `port '${port}'`} by ${health.kind}, but the service has no port; give it one`,
    );
  const asked = port ?? first.name;
  checked(
    asked,
    () => ports.some(({ name }) => name === asked || isLate(name)),
    () =>
      new Error(
        `service '${service}': health asks port '${asked}', but the ports are ${namesOf(ports)}`,
      ),
  );
  return { ...health.asked, port: asked, ...options };
}

function readinessOf(
  service: string,
  readiness: Health,
  ports: readonly ServicePort[],
): ServiceReadiness {
  const { graceMs, replaceAfterMs, maxFailures, ...asked } = healthOf(service, readiness, ports);
  if ((graceMs ?? replaceAfterMs ?? maxFailures) !== undefined)
    throw new Error(
      `service '${service}': readiness has no graceMs and no maxFailures, and no replaceAfterMs, as nothing is killed for it; leave them out`,
    );
  return asked;
}

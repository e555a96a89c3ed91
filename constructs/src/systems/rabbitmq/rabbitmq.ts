import { join } from "node:path";
import {
  defaultPort,
  dependOn,
  File,
  firstNameOf,
  given,
  Health,
  isLate,
  Load,
  loginInUrl,
  MemberSet,
  Size,
} from "../../kit";
import type {
  DataVolume,
  BasicGround,
  FirstNameProps,
  Image,
  MemberDefinition,
  MemberProps,
  Service,
  ServiceProps,
  Usable,
} from "../../kit";
import { chosenImage, defaultImages } from "../default-images";
import { chosenPortsOf } from "./chosen-ports";
import { rabbitmqConf, tickSeconds } from "./settings";
import type { Settings } from "./settings";

export interface RabbitMQProps extends MemberProps, FirstNameProps {
  /** An odd number up to 9. From three on, a lost member is replaced. @default 3 */
  readonly members?: number;
  /** The password of the user `admin`. @default generated from the cluster's seed */
  readonly password?: string;
  /** The password of the user `metrics`. @default generated from the cluster's seed */
  readonly metricsPassword?: string;
  /**
   * The secret that members share, in letters and digits. It cannot change while they run.
   * @default generated from the cluster's seed
   */
  readonly cookie?: string;
  /** The size of each member's volume. @default 10 GiB */
  readonly size?: Size;
  /** The port for AMQP. @default 5672 */
  readonly port?: number;
  /** The port on which members ask each other for their other ports. @default 4369 */
  readonly epmdPort?: number;
  /** RabbitMQ 4.2 or later, in the layout of the official image. @default "rabbitmq:4.3.7-management" */
  readonly image?: string | Image;
  /** The memory of each member. @default 1 GiB */
  readonly memory?: Size;
  /**
   * Settings of rabbitmq.conf, such as `consumer_timeout`. They replace Covey's own.
   * @default none
   */
  readonly settings?: Settings;
  /**
   * Plugins besides those for the web page and the metrics, such as `rabbitmq_shovel`.
   * @default none
   */
  readonly plugins?: readonly string[];
}

const program = join(__dirname, "program");
/** Members are looked up by their numbers, so their count has a bound. */
const membersMost = 9;
/** A broker or the coordinator is ready while this file exists in its container. */
const readyFile = "/tmp/ready";
const scratch = { "/tmp": Size.mebibytes(16) };
/** The image's user `rabbitmq`, who can then read the secrets. */
const user = "999:999";
/** Each check starts a process in the container, which a busy node may be slow to do. */
const sparingly = { intervalMs: 2000, timeoutMs: 5000 };

/** A cluster of RabbitMQ brokers with quorum queues. Made by `Cluster.addRabbitMQ`. */
export class RabbitMQ implements Usable {
  readonly volume: DataVolume;
  /** The brokers. */
  readonly service: Service;
  /** Admits new members, and removes lost and surplus ones. */
  readonly coordinator: Service;
  /** A DNS name of the brokers that are ready. */
  readonly host: string;
  /** For `links` of a client: the brokers that are ready. */
  readonly link: string;
  readonly port: number;
  readonly user = "admin";
  readonly password: string;
  /** The web page and the HTTP API, as `service` of a load balancer's listener or rule. */
  readonly management: string;
  /** A DNS name whose SRV records lead Prometheus to each broker's metrics. */
  readonly metrics: string;
  /** This user sees the metrics and the web page, but no message. */
  readonly metricsUser = "metrics";
  readonly metricsPassword: string;
  readonly #brokers: MemberSet;
  readonly #login: string;

  /** @throws RangeError if `members` is even or too large, Error if a setting is not one line */
  constructor(cluster: BasicGround, name: string, props: RabbitMQProps) {
    this.port = props.port ?? defaultPort(cluster, name, 5672);
    this.metricsPassword = props.metricsPassword ?? cluster.passwordFor(`rabbitmq/${name}/metrics`);
    const erlang = erlangOf(cluster, name, props);
    const brokers = new MemberSet(cluster, name, props, this.#definition(name, erlang, props));
    this.#brokers = brokers;
    this.volume = brokers.volume;
    this.service = brokers.service;
    this.host = brokers.hostOf();
    this.link = brokers.service.link;
    this.password = brokers.password();
    this.#login = loginInUrl(this.user, props.password, this.password);
    this.management = `${name}--management`;
    this.metrics = brokers.hostOf("metrics");
    const coordinator = coordinatorOf(erlang, brokers.members, props);
    this.coordinator = cluster.addService(`${name}-coordinator`, {
      network: "bridge",
      ...coordinator,
    });
    // The service follows its volume, so surplus members have left before either shrinks.
    dependOn(this.volume.resource, this.coordinator);
  }

  /** The URL of the user `admin` and the virtual host `/`, for a client with this name in its `links`. */
  urlAt(host: string): string {
    // Clients take a URL without a path for `/`, and some take a lone slash for an empty name.
    return `amqp://${this.#login}@${host}:${this.port}`;
  }

  /** For `env` of a client. */
  clientEnv(): Record<string, string> {
    const host = this.#brokers.hostForClients();
    return { RABBITMQ_HOST: host, RABBITMQ_PORT: `${this.port}`, RABBITMQ_USER: this.user };
  }

  /** For `secrets` of a client: the file /run/secrets/rabbitmq-password. */
  clientSecrets(): Record<string, string> {
    return { "rabbitmq-password": this.password };
  }

  /**
   * For `scale.on` of a queue's consumers: its ready and unacknowledged messages. The first use restarts
   * the brokers, one by one.
   * @param each how many of them one instance carries
   */
  backlog(queue: string, each: number, { vhost = "/" }: { readonly vhost?: string } = {}): Load {
    if (isLate(queue) || isLate(vhost))
      throw new Error(
        `RabbitMQ '${this.service.name}': the queue of a backlog is known only later; write out its name`,
      );
    this.service.resource.putLoadCommand({ command: ["bash", "/program/backlog.sh"] });
    return Load.from(
      this.service,
      `/${encodeURIComponent(vhost)}/${encodeURIComponent(queue)}`,
      each,
    );
  }

  #definition(name: string, erlang: Erlang, props: RabbitMQProps): MemberDefinition {
    const { memory = Size.gibibytes(1), settings = {}, plugins = [] } = props;
    const { epmdPort, common, launcher } = erlang;
    const { port } = this;
    return {
      ...common,
      kind: "rabbitmq",
      title: "RabbitMQ",
      keepsFirstName: true,
      members: { default: 3, most: membersMost, odd: true },
      cpus: 1,
      memory,
      dataAt: "/var/lib/rabbitmq",
      volume: { size: Size.gibibytes(10), backup: false },
      scratch,
      sharedPorts: [port, epmdPort],
      chosenPorts: chosenPortsOf(plugins),
      ports: ["management", "metrics", "peers"].map((one) => ({ name: one, port: 0 })),
      program: join(program, "member"),
      start: [...launcher, "sh", "/program/start.sh"],
      env: {
        ...common.env,
        PLUGINS: ["rabbitmq_management", "rabbitmq_prometheus", ...plugins].join(","),
        ADMIN_USER: this.user,
        METRICS_USER: this.metricsUser,
        // RabbitMQ's commands need these too, so the start program cannot set them.
        RABBITMQ_USE_LONGNAME: "true",
        RABBITMQ_CONF_ENV_FILE: "/tmp/rabbitmq-env.conf",
        RABBITMQ_ENABLED_PLUGINS_FILE: "/tmp/enabled_plugins",
      },
      passwords: { password: props.password, "metrics-password": this.metricsPassword },
      keepsFormer: ["password", "metrics-password"],
      secrets: {
        ...common.secrets,
        "rabbitmq.conf": rabbitmqConf({ name, user: this.user, port, memory }, settings),
      },
      // A broker that was drained or stopped by hand closes its port.
      readiness: Health.command(
        ["bash", "-c", `test -e ${readyFile} && : </dev/tcp/$HOST/${port}`],
        sparingly,
      ),
      // It asks every replica of the broker's queues, and there may be thousands.
      mayStop: { command: ["escript", "/program/member.erl", "may-stop"], timeoutMs: 300_000 },
    };
  }
}

/** The settings by which brokers and coordinator find and trust each other. */
interface Erlang {
  readonly epmdPort: number;
  readonly common: Pick<
    ServiceProps,
    "image" | "formerImages" | "container" | "env" | "secrets" | "files"
  >;
  /** The words before a start command. */
  readonly launcher: readonly string[];
}

function erlangOf(cluster: BasicGround, name: string, props: RabbitMQProps): Erlang {
  const { epmdPort = defaultPort(cluster, name, 4369) } = props;
  const firstName = firstNameOf(name, props);
  const common = {
    ...chosenImage(props.image, defaultImages.rabbitmq),
    container: { user },
    env: {
      BROKERS: firstName,
      ERL_EPMD_PORT: `${epmdPort}`,
      MEMBERS_MOST: `${membersMost}`,
      READY_FILE: readyFile,
      TICK_SECONDS: `${tickSeconds}`,
    },
    secrets: { cookie: props.cookie ?? cluster.secretFor(`rabbitmq/${name}/cookie`) },
  };
  if (firstName === name) return { epmdPort, common, launcher: [] };
  const folder = "/program/first-name";
  const renamed = {
    env: { ...common.env, PRESENT_NAME: name, ERL_INETRC: `${folder}/inetrc` },
    files: { [folder]: File.program(join(program, "first-name")) },
  };
  return { epmdPort, common: { ...common, ...renamed }, launcher: ["sh", `${folder}/start.sh`] };
}

function coordinatorOf(
  { common, launcher }: Erlang,
  members: number,
  props: RabbitMQProps,
): ServiceProps {
  const files = ["coordinator", "member/shared.hrl"].map(
    (path) => [`/program/${path}`, File.program(join(program, path))] as const,
  );
  return {
    ...common,
    ...given(props, "constraints", "registryAuth"),
    cpus: 0.1,
    memory: Size.mebibytes(192),
    container: {
      ...common.container,
      ...given(props, "readOnlyRoot"),
      tmpfs: scratch,
    },
    files: { ...common.files, ...Object.fromEntries(files) },
    command: [...launcher, "sh", "/program/coordinator/start.sh"],
    env: { ...common.env, MEMBERS: `${members}` },
    readiness: Health.command(["test", "-e", readyFile], sparingly),
    rebalance: false,
  };
}

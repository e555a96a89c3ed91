import { dependOn } from "../../depend-on";
import { given } from "../../given";
import { Health } from "../../health";
import { checked } from "../../late";
import { literal } from "../../literal";
import type { Service, ServiceProps } from "../../service";
import { Size } from "../../size";
import type { DataVolume } from "../../volume";
import { nameForClients } from "../ground";
import type { Ground } from "../ground";
import { volumePropsOf } from "../member-props";
import type { MemberProps } from "../member-props";
import { coordinatorProgram } from "./coordinator-program";
import { memberProgram } from "./member-program";
import { rabbitmqConf } from "./settings";
import type { Settings } from "./settings";
import { mostMembers, readyFile } from "./shared-program";
import { coordinatorStart, escriptOf, memberStart } from "./start";

export interface RabbitMQProps extends MemberProps {
  /** An odd number up to 9. From three on, a lost member is replaced. @default 3 */
  readonly members?: number;
  /** The password of the user `admin`. @default generated from the cluster's token */
  readonly password?: string;
  /** The password of the user `metrics`. @default generated from the cluster's token */
  readonly metricsPassword?: string;
  /**
   * The secret that members share, in letters and digits. It cannot change while they run.
   * @default generated from the cluster's token
   */
  readonly cookie?: string;
  /** The size of each member's volume. @default 10 GiB */
  readonly size?: Size;
  /** The port for AMQP. @default 5672 */
  readonly port?: number;
  /** The port on which members ask each other for their other ports. @default 4369 */
  readonly epmdPort?: number;
  /** RabbitMQ 4.2 or later, in the layout of the official image. @default "rabbitmq:4.3.5-management" */
  readonly image?: string;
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

const dataFolder = "/var/lib/rabbitmq";
/** The image's user `rabbitmq`, who can then read the secrets. */
const user = "999:999";
/** Each check starts a process in the container, which a busy node may be slow to do. */
const sparingly = { intervalMs: 2000, timeoutMs: 5000 };

/** A cluster of RabbitMQ brokers with quorum queues. Made by `Cluster.addRabbitMQ`. */
export class RabbitMQ {
  readonly volume: DataVolume;
  /** The brokers. */
  readonly service: Service;
  /** Admits new members, and removes lost and surplus ones. */
  readonly coordinator: Service;
  /** A DNS name of the brokers that are ready. */
  readonly host: string;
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

  /** @throws RangeError if `members` is even or too large, Error if a setting is not one line */
  constructor(cluster: Ground, name: string, props: RabbitMQProps) {
    const members = checkedMembers(name, props.members ?? 3);
    this.host = hostOf(name);
    this.port = props.port ?? 5672;
    this.password = props.password ?? cluster.secretFor(`rabbitmq/${name}`);
    this.management = `${name}--management`;
    this.metrics = `${name}--metrics.service.consul`;
    this.metricsPassword = props.metricsPassword ?? cluster.secretFor(`rabbitmq/${name}/metrics`);
    const erlang = erlangOf(cluster, name, props);
    const size = props.size ?? Size.gibibytes(10);
    this.volume = cluster.addVolume(name, { size, members, ...volumePropsOf(props) });
    this.service = cluster.addService(name, this.#brokers(erlang, members, props));
    this.coordinator = cluster.addService(`${name}-coordinator`, coordinatorOf(erlang, members));
    // Members start one after the other, and each may have to copy its queues.
    this.service.resource.putTimeouts({ create: "30m", update: "30m" });
    // The service follows its volume, so surplus members have left before either shrinks.
    dependOn(this.volume.resource, this.coordinator);
  }

  /** For `env` of a client. */
  clientEnv(): Record<string, string> {
    const host = hostOf(nameForClients(this.service));
    return { RABBITMQ_HOST: host, RABBITMQ_PORT: `${this.port}`, RABBITMQ_USER: this.user };
  }

  /** For `secrets` of a client: the file /run/secrets/rabbitmq-password. */
  clientSecrets(): Record<string, string> {
    return { "rabbitmq-password": this.password };
  }

  #brokers(
    { name, epmdPort, common }: Erlang,
    members: number,
    props: RabbitMQProps,
  ): ServiceProps {
    const { cpus = 1, memory = Size.gibibytes(1), settings = {}, plugins = [] } = props;
    const { port } = this;
    return {
      ...common,
      instances: members,
      cpus,
      memory,
      volumes: [this.volume.at(dataFolder)],
      network: "host",
      sharedPorts: [port, epmdPort],
      ports: ["management", "metrics", "peers"].map((one) => ({ name: one, port: 0 })),
      command: ["sh", "-c", memberStart],
      env: {
        ...common.env,
        PROGRAM: literal(escriptOf(memberProgram)),
        PLUGINS: ["rabbitmq_management", "rabbitmq_prometheus", ...plugins].join(","),
        ADMIN_USER: this.user,
        METRICS_USER: this.metricsUser,
        RABBITMQ_USE_LONGNAME: "true",
      },
      secrets: {
        ...common.secrets,
        password: this.password,
        "metrics-password": this.metricsPassword,
        "rabbitmq.conf": rabbitmqConf({ name, user: this.user, port, memory }, settings),
      },
      // A broker that was drained or stopped by hand closes its port.
      readiness: Health.command(
        ["bash", "-c", `test -e ${readyFile} && : </dev/tcp/$HOST/${port}`],
        sparingly,
      ),
      // A restarted replica fetches what it has missed before the next one stops.
      update: { pauseMs: 5000 },
      killGraceMs: 60_000,
    };
  }
}

function hostOf(name: string): string {
  return `${name}.service.consul`;
}

/** The settings by which brokers and coordinator find and trust each other. */
interface Erlang {
  readonly name: string;
  readonly epmdPort: number;
  readonly common: ServiceProps;
}

function erlangOf(cluster: Ground, name: string, props: RabbitMQProps): Erlang {
  const { image = "rabbitmq:4.3.5-management", epmdPort = 4369 } = props;
  const common = {
    image,
    ...given(props, "constraints", "registryAuth"),
    container: { user },
    env: { BROKERS: name, ERL_EPMD_PORT: `${epmdPort}` },
    secrets: { cookie: props.cookie ?? cluster.secretFor(`rabbitmq/${name}/cookie`) },
  };
  return { name, epmdPort, common };
}

function coordinatorOf({ common }: Erlang, members: number): ServiceProps {
  return {
    ...common,
    cpus: 0.1,
    memory: Size.mebibytes(192),
    // It is idle but for its start, which would take ten times as long within its share.
    container: { ...common.container, cpuHardLimit: false },
    command: ["sh", "-c", coordinatorStart],
    env: { ...common.env, PROGRAM: literal(escriptOf(coordinatorProgram)), MEMBERS: `${members}` },
    readiness: Health.command(["test", "-e", readyFile], sparingly),
    rebalance: false,
  };
}

function checkedMembers(name: string, members: number): number {
  return checked(
    members,
    () => members % 2 === 1 && members <= mostMembers,
    () =>
      new RangeError(
        `RabbitMQ '${name}': members is ${members}, must be an odd number from 1 to ${mostMembers}; an even number survives no more failures than the odd one below it`,
      ),
  );
}

import { Duration } from "../../duration";
import { Fn, Token } from "../../engine";
import { given } from "../../given";
import { Health } from "../../health";
import type { Job } from "../../job";
import { checked, isLate } from "../../late";
import type { Service } from "../../service";
import { Size } from "../../size";
import type { DataVolume } from "../../volume";
import { nameForClients } from "../ground";
import type { Ground } from "../ground";
import { volumePropsOf } from "../member-props";
import type { MemberProps } from "../member-props";
import { exporterProgram } from "./exporter";
import { clientLogin, clientUser, escapedPassword, memberUser, serverLogin } from "./logins";
import type { Passwords } from "./logins";
import {
  emptinessScript,
  memberScript,
  membersMost,
  readinessScript,
  resizeScript,
} from "./scripts";
import { settingsText } from "./settings";

const officialImage = "zookeeper:3.9.5-jre-17";
const loginFile = "zookeeper-jaas.conf";
const loginOption = `-Djava.security.auth.login.config=/run/secrets/${loginFile}`;
/** Half is the server's heap. The rest must hold Java itself, and `zkCli.sh` while a member joins. */
const memoryLeastMib = 384;
/** The image's entrypoint would write the server id 1 into every member's volume first. */
const inBash = { entrypoint: ["bash", "-c"] };

export interface ZooKeeperProps extends MemberProps {
  /** 1 to 9. Three survive the death of one machine, five of two. @default 3 */
  readonly members?: number;
  /** The password of the user `client`. @default generated from the cluster's token */
  readonly password?: string;
  /** The size of each member's volume. @default 5 GiB */
  readonly size?: Size;
  /** ZooKeeper 3.8 or later in the official image's layout. @default "zookeeper:3.9.5-jre-17" */
  readonly image?: string;
  /** Half of it is Java's heap, which holds all data. At least 384 MiB. @default 1 GiB */
  readonly memory?: Size;
  /** The port for clients. @default 2181 */
  readonly port?: number;
  /** The port on which the leader replicates. @default 2888 */
  readonly quorumPort?: number;
  /** The port on which members elect the leader. @default 3888 */
  readonly electionPort?: number;
  /** Further settings of zoo.cfg, such as `snapCount`. @default none */
  readonly settings?: Readonly<Record<string, string>>;
}

/** An ensemble of ZooKeeper servers that demand SASL. Made by `Cluster.addZooKeeper`. */
export class ZooKeeper {
  readonly volume: DataVolume;
  readonly service: Service;
  /** Runs before each update, and takes the vote from members that are about to be stopped. */
  readonly resizeJob: Job;
  readonly port: number;
  readonly password: string;
  /** All members, as `HOST:PORT,HOST:PORT`. */
  readonly connectString: string;
  /** For `service` of a load balancer's listener: the AdminServer, whose page is /commands. */
  readonly webPage: string;
  /** A DNS name whose SRV records lead Prometheus to each member's metrics. */
  readonly metrics: string;
  /**
   * What the JVM of a client with `clientSecrets()` needs to log in. From ZooKeeper 3.9.4 on, a
   * client sends no password unless its FIPS mode is off.
   */
  readonly javaOptions = `${loginOption} -Dzookeeper.fips-mode=false`;

  readonly #cluster: Ground;
  readonly #name: string;
  readonly #props: ZooKeeperProps;
  readonly #members: number;
  readonly #passwords: Passwords;

  /** @throws Error if `members`, `memory`, `password` or `settings` cannot work */
  constructor(cluster: Ground, name: string, props: ZooKeeperProps) {
    const title = titleOf(name);
    this.#cluster = cluster;
    this.#name = name;
    this.#props = props;
    this.#members = checkedMembers(title, props.members ?? 3);
    this.port = props.port ?? 2181;
    this.password = props.password ?? cluster.secretFor(`zookeeper/${name}`);
    this.#passwords = {
      client: props.password === undefined ? this.password : escapedPassword(title, this.password),
      member: cluster.secretFor(`zookeeper/${name}/members`),
    };
    this.connectString = connectStringOf(name, this.#members, this.port);
    this.webPage = `${name}--web`;
    this.metrics = `${name}--metrics.service.consul`;
    this.volume = cluster.addVolume(name, {
      size: props.size ?? Size.gibibytes(5),
      members: this.#members,
      ...volumePropsOf(props),
    });
    this.resizeJob = this.#addResizeJob();
    this.service = this.#addService();
    // A deploy waits for the job, and then for one member after the other.
    this.service.resource.putTimeouts({ create: "15m", update: "15m" });
  }

  /** For `env` of a client. `zkCli.sh` reads `CLIENT_JVMFLAGS` by itself. */
  clientEnv(): Record<string, string> {
    return {
      ZOOKEEPER_CONNECT: connectStringOf(nameForClients(this.service), this.#members, this.port),
      ZOOKEEPER_USER: clientUser,
      CLIENT_JVMFLAGS: this.javaOptions,
    };
  }

  /** For `secrets` of a client: a JAAS file for Java, and the bare password for other languages. */
  clientSecrets(): Record<string, string> {
    return {
      [loginFile]: clientLogin(clientUser, this.#passwords.client),
      "zookeeper-password": this.password,
    };
  }

  /** `MEMBERS` makes each size a new version of the service, so the job runs before it shrinks. */
  #scriptEnv(): Record<string, string> {
    return {
      ENSEMBLE: this.#name,
      MEMBERS: `${this.#members}`,
      CLIENT_PORT: `${this.port}`,
      CLIENT_JVMFLAGS: this.javaOptions,
    };
  }

  #addResizeJob(): Job {
    return this.#cluster.addJob(`${this.#name}-resize`, {
      image: this.#props.image ?? officialImage,
      ...given(this.#props, "registryAuth"),
      cpus: 0.5,
      memory: Size.mebibytes(192),
      container: inBash,
      command: [resizeScript],
      env: { ...this.#scriptEnv(), CONNECT: this.connectString },
      secrets: { [loginFile]: clientLogin(memberUser, this.#passwords.member) },
      timeout: Duration.minutes(4),
      mayRepeat: true,
    });
  }

  #addService(): Service {
    const title = titleOf(this.#name);
    const props = this.#props;
    const { quorumPort = 2888, electionPort = 3888, memory = Size.gibibytes(1) } = props;
    return this.#cluster.addService(this.#name, {
      image: props.image ?? officialImage,
      cpus: props.cpus ?? 1,
      memory,
      ...given(props, "constraints", "registryAuth"),
      instances: this.#members,
      volumes: [this.volume.at("/data")],
      network: "host",
      sharedPorts: [this.port, quorumPort, electionPort],
      ports: [
        { name: "web", port: 0 },
        { name: "metrics", port: 0 },
      ],
      container: inBash,
      command: [memberScript],
      env: {
        ...this.#scriptEnv(),
        QUORUM_PORT: `${quorumPort}`,
        ELECTION_PORT: `${electionPort}`,
        MEMORY_MIB: `${checkedMemory(title, memory.toMebibytes())}`,
        SETTINGS: settingsText(title, props.settings),
        EXPORTER: exporterProgram,
        SERVER_JVMFLAGS: loginOption,
        // zkServer.sh would open a port for JMX that asks for no password.
        JMXDISABLE: "true",
      },
      secrets: { [loginFile]: serverLogin(this.#passwords) },
      secretAccess: { owner: "zookeeper", mode: "400" },
      // No member serves during an election. An update replaces old members that are not ready at
      // once, so they must stay ready for longer than an election takes.
      readiness: Health.command(["bash", "-c", readinessScript], {
        intervalMs: 2000,
        timeoutMs: 5000,
        minFailures: 10,
      }),
      dnsNames: {
        empty: Health.command(["sh", "-c", emptinessScript], { intervalMs: 5000, timeoutMs: 5000 }),
      },
      beforeUpdate: this.resizeJob,
      // A rollback to fewer members would stop voters that the job has not removed.
      rollback: false,
      update: { pauseMs: 3000 },
      killGraceMs: 60_000,
    });
  }
}

function titleOf(name: string): string {
  return `ZooKeeper '${name}'`;
}

function checkedMembers(title: string, members: number): number {
  return checked(
    members,
    () => Number.isInteger(members) && members >= 1 && members <= membersMost,
    () =>
      new RangeError(
        `${title}: members is ${members}, must be a whole number from 1 to ${membersMost}; 3 or 5 suit most uses`,
      ),
  );
}

function checkedMemory(title: string, mebibytes: number): number {
  return checked(
    mebibytes,
    () => mebibytes >= memoryLeastMib,
    () =>
      new RangeError(
        `${title}: memory is ${mebibytes} MiB, must be ${memoryLeastMib} MiB or more, or Java is killed while a member joins`,
      ),
  );
}

/**
 * Names each member, not the service: a client divides its session's timeout among the entries, so
 * with one entry a dead host would use up all of it.
 */
function connectStringOf(name: string, members: number, port: number): string {
  const entry = (member: string): string => `${name}--${member}.service.consul:${port}`;
  if (!isLate(members))
    return Array.from({ length: members }, (_, member) => entry(`${member}`)).join(",");
  return Fn.join(",", Token.asList(Fn.formatlist(entry("%d"), [Fn.range(0, members)])));
}

import { join } from "node:path";
import { Fn, Token } from "../../engine";
import {
  checked,
  defaultPort,
  Duration,
  File,
  given,
  Health,
  isLate,
  MemberSet,
  nameForClients,
  Size,
} from "../../kit";
import type {
  CommandHealthOptions,
  DataVolume,
  BasicGround,
  Image,
  Job,
  MemberProps,
  Service,
} from "../../kit";
import { defaultImages } from "../default-images";
import { clientLogin, clientUser, escapedPassword, memberUser, serverLogin } from "./logins";
import type { Passwords } from "./logins";
import { settingsText } from "./settings";

const loginFile = "zookeeper-jaas.conf";
const loginOption = `-Djava.security.auth.login.config=/run/secrets/${loginFile}`;
/** Half is the server's heap. The rest must hold Java itself, and `zkCli.sh` while a member joins. */
const memoryLeastMib = 384;
/** Each further voter slows writes down. The resize job looks for running members up to `most`. */
const memberCount = { default: 3, most: 9 };
/** Java keeps small files there. */
const scratch = { "/tmp": Size.mebibytes(16) };
const program = join(__dirname, "program");

export interface ZooKeeperProps extends MemberProps {
  /** 1 to 9. Three survive the death of one machine, five of two. @default 3 */
  readonly members?: number;
  /** The password of the user `client`. @default generated from the cluster's seed */
  readonly password?: string;
  /** The size of each member's volume. @default 5 GiB */
  readonly size?: Size;
  /** The processors of each member. @default 1 */
  readonly cpus?: number;
  /** ZooKeeper 3.8 or later in the official image's layout. @default "zookeeper:3.9.6-jre-17" */
  readonly image?: string | Image;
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
  /** For `links` of a client: the members that are ready. */
  readonly link: string;
  /** For `service` of a load balancer's listener: the AdminServer, whose page is /commands. */
  readonly webPage: string;
  /** A DNS name whose SRV records lead Prometheus to each member's metrics. */
  readonly metrics: string;
  /**
   * What the JVM of a client with `clientSecrets()` needs to log in. From ZooKeeper 3.9.4 on, a
   * client sends no password unless its FIPS mode is off.
   */
  readonly javaOptions = `${loginOption} -Dzookeeper.fips-mode=false`;

  readonly #cluster: BasicGround;
  readonly #name: string;
  readonly #props: ZooKeeperProps;
  readonly #members: number;
  readonly #passwords: Passwords;

  /** @throws Error if `members`, `memory`, `password` or `settings` cannot work */
  constructor(cluster: BasicGround, name: string, props: ZooKeeperProps) {
    const title = titleOf(name);
    this.#cluster = cluster;
    this.#name = name;
    this.#props = props;
    this.#members = props.members ?? memberCount.default;
    this.port = props.port ?? defaultPort(cluster, name, 2181);
    this.password = props.password ?? cluster.secretFor(`zookeeper/${name}`);
    this.#passwords = {
      client: props.password === undefined ? this.password : escapedPassword(title, this.password),
      member: cluster.secretFor(`zookeeper/${name}/members`),
    };
    this.connectString = connectStringOf(name, this.#members, this.port);
    this.webPage = `${name}--web`;
    this.metrics = `${name}--metrics.service.consul`;
    this.resizeJob = this.#addResizeJob();
    const { volume, service } = this.#addMembers();
    this.volume = volume;
    this.service = service;
    this.link = service.link;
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
      network: "bridge",
      // It is only a client, and is deployed before the members.
      image: this.#props.image ?? defaultImages.zookeeper.image,
      ...given(this.#props, "registryAuth"),
      cpus: 0.5,
      memory: Size.mebibytes(192),
      container: {
        entrypoint: ["bash", "/program/resize.sh"],
        ...given(this.#props, "readOnlyRoot"),
        tmpfs: scratch,
      },
      files: {
        "/program/resize.sh": File.program(join(program, "resize.sh")),
        "/program/ensemble.sh": File.program(join(program, "member/ensemble.sh")),
      },
      env: {
        ...this.#scriptEnv(),
        MEMBERS_MOST: `${memberCount.most}`,
        CONNECT: this.connectString,
      },
      secrets: { [loginFile]: clientLogin(memberUser, this.#passwords.member) },
      timeout: Duration.minutes(4),
      mayRepeat: true,
    });
  }

  #addMembers(): MemberSet {
    const title = titleOf(this.#name);
    const props = this.#props;
    const quorumPort = props.quorumPort ?? defaultPort(this.#cluster, this.#name, 2888);
    const electionPort = props.electionPort ?? defaultPort(this.#cluster, this.#name, 3888);
    const { memory = Size.gibibytes(1) } = props;
    return new MemberSet(this.#cluster, this.#name, props, {
      kind: "zookeeper",
      title: "ZooKeeper",
      members: memberCount,
      ...defaultImages.zookeeper,
      cpus: 1,
      memory,
      dataAt: "/data",
      // One of two is no majority.
      volume: {
        size: Size.gibibytes(5),
        backup: false,
        ...(this.#members === 2 && { essential: true }),
      },
      program: join(program, "member"),
      // The image's entrypoint would write the server id 1 into every member's volume first.
      start: ["bash", "/program/start.sh"],
      afterRename: join(program, "after-rename.sh"),
      scratch,
      sharedPorts: [this.port, quorumPort, electionPort],
      ports: [
        { name: "web", port: 0 },
        { name: "metrics", port: 0 },
      ],
      env: {
        ...this.#scriptEnv(),
        QUORUM_PORT: `${quorumPort}`,
        ELECTION_PORT: `${electionPort}`,
        MEMORY_MIB: `${checkedMemory(title, memory.toMebibytes())}`,
        SETTINGS: settingsText(title, props.settings),
        SERVER_JVMFLAGS: loginOption,
        // zkServer.sh would open a port for JMX that asks for no password.
        JMXDISABLE: "true",
      },
      secrets: { [loginFile]: serverLogin(this.#passwords) },
      secretAccess: { owner: "zookeeper", mode: "400" },
      // No member serves during an election. An update replaces old members that are not ready at
      // once, so they must stay ready for longer than an election takes.
      readiness: check("is_voter", { intervalMs: 2000, minFailures: 10 }),
      dnsNames: {
        empty: check("is_empty", { intervalMs: 5000 }),
        leader: check("is_leader", { intervalMs: 2000 }),
      },
      // It asks up to nine members, and waits 3 s for each.
      mayStop: { command: ["bash", "/program/may-stop.sh"], timeoutMs: 40_000 },
      last: "leader",
      beforeUpdate: this.resizeJob,
      // A rollback to fewer members would stop voters that the job has not removed.
      rollback: false,
    });
  }
}

function titleOf(name: string): string {
  return `ZooKeeper '${name}'`;
}

/** A check that runs a function of member.sh. */
function check(name: string, options: CommandHealthOptions): Health {
  return Health.command(["bash", "/program/check.sh", name], { timeoutMs: 5000, ...options });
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

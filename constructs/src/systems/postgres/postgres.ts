import { join } from "node:path";
import { Annotations } from "../../engine";
import { defaultPort, File, given, Health, loginInUrl, MemberSet, Size } from "../../kit";
import type {
  DataVolume,
  DataVolumeProps,
  BasicGround,
  IsolatedProps,
  MemberDefinition,
  MemberProps,
  Service,
  Usable,
} from "../../kit";
import { DatabaseNames } from "../app-database";
import { Database, type DatabaseProps, type DatabaseServer } from "./database/database";
import { whyReserved } from "./database/names";
import { defaultImageOf, type ImageProps, ownImageOf } from "./image/image";
import { addUpgrade, versionOf, type VersionProps } from "./major-version/major-version";
import { versionCheck } from "./minor-version/minor-version";
import { ignoredParameters, urlQueryOf } from "./parameters";
import { archiveEnv, backupOf, recoveryOf, type RecoveryProps } from "./point-in-time";
import { python } from "./python";
import { scrubCommand } from "./refresh/refresh";

const ofData = ["snapshots", "restoreFrom", "refreshFrom", "renamedFrom"] as const;

export interface PostgresProps
  extends
    Omit<MemberProps, "image">,
    ImageProps,
    IsolatedProps,
    VersionProps,
    RecoveryProps,
    Pick<DataVolumeProps, (typeof ofData)[number]> {
  /** From three on, a lost member is replaced, and no commit rests on one machine. @default 3 */
  readonly members?: number;
  /** The password of the user `postgres`. @default generated from the cluster's seed */
  readonly password?: string;
  /** The size of each member's volume. @default 10 GiB */
  readonly size?: Size;
  /** The port for clients. @default 5432 */
  readonly port?: number;
  /** Turns off the warning that the members' minor version lacks security fixes. @default false */
  readonly allowOldVersion?: boolean;
  /** The processors that are reserved for each member. It may also use idle ones. @default 0.25 */
  readonly cpus?: number;
  /** The memory of each member. @default 1 GiB */
  readonly memory?: Size;
  /** Settings of postgresql.conf, such as `shared_buffers`. @default none */
  readonly parameters?: Readonly<Record<string, string>>;
}

/** PostgreSQL with Patroni and synchronous commit. Made by `Cluster.addPostgres`. */
export class Postgres implements Usable {
  readonly volume: DataVolume;
  readonly service: Service;
  readonly port: number;
  readonly password: string;
  /** A DNS name that follows the primary. */
  readonly primary: string;
  /** A DNS name of the replicas that are current. */
  readonly replicas: string;
  /** For `links` of a client: the primary. */
  readonly link: string;
  /** `uses` appends it to the URL: `?sslmode=disable`, unless `parameters` has `ssl`. */
  readonly urlQuery: string;
  readonly #set: MemberSet;
  readonly #server: DatabaseServer & { readonly props: PostgresProps };
  readonly #databases: DatabaseNames;

  constructor(cluster: BasicGround, name: string, written: PostgresProps) {
    const props = {
      ...(written.isolated && { members: 1 }),
      ...written,
      ...recoveryOf(`PostgreSQL '${name}'`, written, cluster),
    };
    this.port = props.port ?? defaultPort(cluster, name, 5432);
    this.#set = new MemberSet(
      cluster,
      name,
      { ...props, ...ownImageOf(name, props) },
      membersOf(name, props, this.port),
    );
    this.urlQuery = urlQueryOf(props.parameters);
    this.#server = { cluster, members: this.#set, props, port: this.port, urlQuery: this.urlQuery };
    this.#databases = new DatabaseNames(this.#set, whyReserved);
    this.volume = this.#set.volume;
    this.service = this.#set.service;
    this.password = this.#set.password();
    this.primary = this.#set.hostOf("primary");
    this.replicas = this.#set.hostOf("replica");
    this.link = `${this.service.link}--primary`;
    // New data must not find what Patroni has noted in Consul about deleted data.
    this.service.resource.addOverride("env.DATA_UID", this.volume.resource.uid);
    addUpgrade(this.#server, props, Boolean(props.backup));
    for (const text of ignoredParameters(props.parameters ?? {}))
      Annotations.of(this.service).addWarning(`${this.#set.title}: ${text}`);
  }

  /**
   * Adds a database for one app, with an owner of the same name. It takes over a database that exists
   * already. No member restarts, and removing the call drops nothing.
   * @throws Error if the name is taken, or no database can have it
   */
  addDatabase(name: string, props: DatabaseProps = {}): Database {
    this.#databases.take(name);
    return new Database(this.#server, name, props);
  }

  /** The superuser's URL of the database `postgres`, for a client with this name in its `links`. */
  urlAt(host: string): string {
    const login = loginInUrl("postgres", this.#server.props.password, this.password);
    return `postgresql://${login}@${host}:${this.port}/postgres`;
  }

  /** For `env` of a client that is the superuser: the variables that libpq reads. */
  clientEnv(): Record<string, string> {
    const primary = this.#set.hostForClients("primary");
    return { PGHOST: primary, PGPORT: `${this.port}`, PGUSER: "postgres" };
  }

  /** For `secrets` of a client: the file /run/secrets/postgres-password. */
  clientSecrets(): Record<string, string> {
    return { "postgres-password": this.password };
  }
}

const members = { default: 3, most: 32 };
const patient = { timeoutMs: 3000 };

function membersOf(name: string, props: PostgresProps, port: number): MemberDefinition {
  const { backup, memory = Size.gibibytes(1), parameters = {} } = props;
  const version = versionOf(`PostgreSQL '${name}'`, props);
  return {
    kind: "postgres",
    title: "PostgreSQL",
    members,
    ...defaultImageOf(name, props),
    ...version,
    ...given(props, "isolated"),
    cpus: 0.25,
    memory,
    dataAt: "/data",
    volume: {
      size: Size.gibibytes(10),
      ...given(props, ...ofData),
      // After both were off, only the last primary may have all commits.
      ...(props.members === 2 && { essential: true }),
      ...(backup !== undefined && { backup: backup && backupOf(backup, props) }),
    },
    scratch: { "/tmp": Size.mebibytes(64) },
    program: join(__dirname, "program"),
    start: python("start.py"),
    checkCopy: python("check_copy.py"),
    scrubCopy: scrubCommand(),
    afterBackup: python("after_backup.py"),
    sharedPorts: [port],
    ports: ["api", "status"].map((name) => ({ name, port: 0 })),
    consulToken: true,
    secretAccess: { mode: "400" },
    passwords: { password: props.password, members: undefined },
    keepsFormer: ["password", "members"],
    files: { "/etc/pam.d/covey": File.program(join(__dirname, "program/pam.conf")) },
    env: {
      PGHOST: "/tmp",
      PGUSER: "postgres",
      PGPORT: `${port}`,
      LANG: "C.UTF-8",
      MEMBERS: `${props.members ?? members.default}`,
      PARAMETERS: JSON.stringify(parameters),
      ...archiveEnv(props),
      ...version.env,
      ...(props.allowOldVersion && { ALLOW_OLD_VERSION: "1" }),
      COVEY_IMPORT_NEEDS: "postgres/PG_VERSION",
      COVEY_IMPORT_ADVICE: `dump each database of the source with pg_dump, declare it by addDatabase("NAME"), deploy, and run: covey exec -i ${name}-database-NAME sh /program/load.sh < DUMP`,
    },
    container: {
      // PostgreSQL's server leaves its parent, and Patroni waits until somebody has reaped it.
      init: true,
      user: "0",
      workdir: "/",
      // Parallel queries keep their work there. It counts as the member's memory.
      shm: memory,
    },
    problems: { version: versionCheck },
    ...roles,
  };
}

const roles: Pick<MemberDefinition, "readiness" | "dnsNames" | "last" | "mayStop" | "beforeStop"> =
  {
    readiness: Health.http("/ready", { ...patient, port: "status" }),
    dnsNames: {
      // After a switchover, clients wait until this check has passed on the new primary.
      primary: Health.http("/primary", { ...patient, intervalMs: 250 }),
      replica: Health.http("/replica", { ...patient, port: "status" }),
    },
    last: "primary",
    mayStop: { command: python("stop.py", "may") },
    // The time covers two checkpoints and the switchover.
    beforeStop: { command: python("stop.py", "before"), timeoutMs: 600_000 },
  };

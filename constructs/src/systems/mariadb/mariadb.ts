import { join } from "node:path";
import { checked, defaultPort, File, given, Health, loginInUrl, MemberSet, Size } from "../../kit";
import type {
  BasicGround,
  DataVolume,
  DataVolumeProps,
  Image,
  IsolatedProps,
  MemberDefinition,
  MemberProps,
  Service,
  Usable,
} from "../../kit";
import { DatabaseNames, type OwnerProps, type SqlServer } from "../app-database";
import { defaultImages, mendedMariaDb } from "../default-images";
import { recipeImage } from "../recipe-image";
import { MariaDbDatabase, whyReserved } from "./database";
import { type MariaDbSettings, settingsFile } from "./settings";

const ofData = ["snapshots", "backup", "restoreFrom", "refreshFrom", "renamedFrom"] as const;

export interface MariaDbProps
  extends
    Omit<MemberProps, "members">,
    IsolatedProps,
    Pick<DataVolumeProps, (typeof ofData)[number]> {
  /** The password of the user `root`. @default generated from the cluster's seed */
  readonly password?: string;
  /** The size of the volume. @default 10 GiB */
  readonly size?: Size;
  /** The port for clients. @default 3306; in a scope, one that follows from the name */
  readonly port?: number;
  /**
   * MariaDB's server and client in Debian's layout, with Perl and the user `mysql`.
   * @default Covey's own, which a node builds
   */
  readonly image?: string | Image;
  /** The processors that are reserved for the member. It may also use idle ones. @default 0.25 */
  readonly cpus?: number;
  /** The member's memory, 256 MiB or more. InnoDB's buffer pool gets half of it. @default 512 MiB */
  readonly memory?: Size;
  /** Options of the server, such as `max_connections`. @default none */
  readonly settings?: MariaDbSettings;
}

/** MariaDB with one member, whose volume has a standby copy. Made by `Cluster.addMariaDb`. */
export class MariaDb implements Usable {
  readonly volume: DataVolume;
  readonly service: Service;
  readonly port: number;
  /** The password of the user `root`. */
  readonly password: string;
  /** For `links` of a client. */
  readonly link: string;
  readonly #server: SqlServer;
  readonly #databases: DatabaseNames;
  readonly #login: string;

  /** @throws Error if the props cannot work */
  constructor(cluster: BasicGround, name: string, props: MariaDbProps) {
    this.port = props.port ?? defaultPort(cluster, name, 3306);
    const withBackup = { ...(cluster.backup && { backup: {} }), ...props };
    const members = new MemberSet(cluster, name, props, memberOf(name, withBackup, this.port));
    this.volume = members.volume;
    this.service = members.service;
    this.password = members.password();
    this.link = this.service.link;
    this.#server = { cluster, members, props, port: this.port };
    this.#databases = new DatabaseNames(members, whyReserved);
    this.#login = loginInUrl("root", props.password, this.password);
  }

  /**
   * Adds a database for one app, with an owner of the same name. It takes over a database that exists
   * already. The member does not restart, and removing the call drops nothing.
   * @throws Error if the name is taken, or no database can have it
   */
  addDatabase(name: string, props: OwnerProps = {}): MariaDbDatabase {
    this.#databases.take(name);
    return new MariaDbDatabase(this.#server, name, props);
  }

  /** The URL of the user `root`, for a client with this name in its `links`. */
  urlAt(host: string): string {
    return `mysql://${this.#login}@${host}:${this.port}`;
  }
}

const program = join(__dirname, "program");
/** It passes also while the server has no free connection, so that an overload does not take it out of DNS. */
const ping = ["mariadb-admin", "ping"];

function memberOf(name: string, props: MariaDbProps, port: number): MemberDefinition {
  const title = `MariaDB '${name}'`;
  const { backup, memory = Size.mebibytes(512), settings = {} } = props;
  checked(
    memory.toMebibytes(),
    (known) => known >= 256,
    () => new RangeError(`${title}: memory is ${memory.toString()}, must be 256 MiB or more`),
  );
  const password = checked(
    props.password,
    (known) => known !== "",
    () => new Error(`${title}: password is empty; give one, or leave it out for a generated one`),
  );
  const { image: base, ...former } = defaultImages.mariadb;
  return {
    kind: "mariadb",
    title: "MariaDB",
    members: { default: 1, most: 1 },
    image: recipeImage(name, join(program, "mariadb"), { BASE: base, VERSION: mendedMariaDb }),
    ...former,
    ...given(props, "isolated"),
    cpus: 0.25,
    memory,
    dataAt: "/data",
    volume: {
      size: Size.gibibytes(10),
      ...given(props, ...ofData),
      ...(backup && { backup: { check: ping, ...backup } }),
    },
    scratch: { "/tmp": Size.mebibytes(16) },
    program: join(program, "member"),
    files: {
      "/program/logins.sh": File.program(join(program, "logins.sh")),
      "/program/server.cnf": settingsFile(title, memory, settings),
    },
    start: ["sh", "/program/start.sh"],
    checkCopy: ["sh", "/program/check-copy.sh"],
    scrubCopy: ["sh", "/program/scrub-copy.sh"],
    sharedPorts: [port],
    passwords: { password },
    keepsFormer: ["password"],
    env: {
      MYSQL_TCP_PORT: `${port}`,
      // The clients read my.cnf there.
      MARIADB_HOME: "/program",
      LANG: "C.UTF-8",
      COVEY_IMPORT_NEEDS: "mariadb/covey-series",
      COVEY_IMPORT_ADVICE: `dump each database of the source with mariadb-dump or mysqldump, declare it by addDatabase("NAME"), deploy, and run: covey exec -i ${name}-database-NAME sh /program/load.sh < DUMP`,
    },
    container: { user: "mysql", workdir: "/" },
    readiness: Health.command(ping, { intervalMs: 2000, timeoutMs: 10_000 }),
  };
}

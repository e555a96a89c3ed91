/** Offers a data system's one line for each service that runs a database which Covey has. */
import {
  call,
  code,
  type Expression,
  type Fields,
  filled,
} from "../../../contract/text/typescript";
import type { Program } from "../program";
import { plainName, runsStore } from "./known-images";
import type { Member } from "./member";

interface System {
  readonly title: string;
  readonly method: string;
  /** Images with extensions or modules that the system lacks get no offer. */
  readonly images: RegExp;
  readonly port: number;
  readonly gain: string;
  readonly database?: {
    /** The first of these that is set names the database. */
    readonly variables: readonly string[];
    /** `addDatabase` refuses these names. */
    readonly reserved: RegExp;
  };
}

const failover = "failover on three nodes, or runs alone with 'members: 1'";

const systems: readonly System[] = [
  {
    title: "MariaDB",
    method: "addMariaDb",
    images: /^(?:mysql(?:-server)?|mariadb|percona)$/,
    port: 3306,
    gain: "a user for each app, and drills that check each table",
    database: {
      variables: ["MARIADB_DATABASE", "MYSQL_DATABASE"],
      reserved: /^(?:mysql|sys|(?:information|performance)_schema|root|public|covey)$/i,
    },
  },
  {
    title: "PostgreSQL",
    method: "addPostgres",
    images: /^(?:postgres(?:ql)?|pgvector|pgautoupgrade)$/,
    port: 5432,
    gain: failover,
    database: {
      variables: ["POSTGRES_DB", "POSTGRESQL_DATABASE", "POSTGRES_USER"],
      reserved: /^(?:postgres|template[01]|public|none|pg_.*|replicator|rewinder)$/,
    },
  },
  {
    title: "Valkey",
    method: "addValkey",
    images: /^(?:redis|valkey)$/,
    port: 6379,
    gain: failover,
  },
];

/** The service of a database is `SYSTEM-database-NAME`, which must be a DNS label. */
const namesMost = 63 - "-database-".length;

export class Offers {
  /** How many of each system were offered so far. */
  private readonly counts = new Map<System, number>();

  constructor(private readonly program: Program) {}

  /**
   * The comments above the member's service.
   * @param env its variables as the program prints them, so that an offer shows no more than they do
   */
  commentsFor({ service, label, isJob }: Member, env: Fields = {}): string[] {
    const image = plainName(service.image?.text ?? "");
    const system = systems.find(({ images }) => images.test(image));
    if (!system || isJob || service.build || !runsStore(service)) return [];
    const { title, gain, database } = system;
    const extensions = image === "pgvector" ? ["vector"] : undefined;
    const more =
      database && call("addDatabase", nameOf(database, label, env), filled({ extensions }));
    const line = [this.systemOf(system, label), ...(more ? [more] : [])].map(code).join(".");
    this.program.remark(
      service.name,
      `Covey's ${title} can take its place; a comment has the line`,
    );
    const data = database ? " Bring the data by a dump." : "";
    return [
      `Covey's ${title} has ${gain}. To use it, replace this service and its volume by the next line, and give its result to the clients by 'uses'.${data}`,
      `${line};`,
    ];
  }

  /** Members use their nodes' network, so a second system of a kind needs another port. */
  private systemOf(system: System, label: string): Expression {
    const count = this.counts.get(system) ?? 0;
    this.counts.set(system, count + 1);
    const port = count > 0 ? system.port + count : undefined;
    return call(`cluster.${system.method}`, label, filled({ port }));
  }
}

function nameOf(
  { variables, reserved }: NonNullable<System["database"]>,
  label: string,
  env: Fields,
): string {
  const name = variables.map((one) => env[one]).find((value) => value);
  const fits =
    typeof name === "string" &&
    /^[A-Za-z](?:[\w-]*[A-Za-z0-9])?$/.test(name) &&
    !reserved.test(name) &&
    label.length + name.length <= namesMost;
  return fits ? name : "app";
}

import { Annotations } from "../../engine";
import { given } from "../../given";
import { Health } from "../../health";
import type { Service, ServiceProps } from "../../service";
import { Size } from "../../size";
import type { DataVolume, DataVolumeProps } from "../../volume";
import { nameForClients } from "../ground";
import type { Ground } from "../ground";
import { volumePropsOf } from "../member-props";
import type { MemberProps } from "../member-props";
import { ignoredParameters } from "./parameters";
import { programFiles, python } from "./program-files";

const ofData = ["snapshots", "backup", "restoreFrom", "renamedFrom"] as const;

export interface PostgresProps extends MemberProps, Pick<DataVolumeProps, (typeof ofData)[number]> {
  /** From three on, a lost member is replaced, and no commit rests on one machine. @default 3 */
  readonly members?: number;
  /** The password of the user `postgres`. @default generated from the cluster's token */
  readonly password?: string;
  /** The size of each member's volume. @default 10 GiB */
  readonly size?: Size;
  /** The port for clients. @default 5432 */
  readonly port?: number;
  /** Patroni with Consul's client, and PostgreSQL 14 or later in Debian's layout. @default Spilo 18 */
  readonly image?: string;
  /** The major version of a new database. Existing data keeps its own. @default the image's newest */
  readonly version?: number;
  /** The processors of each member. @default 0.25, and more while the node has idle ones */
  readonly cpus?: number;
  /** The memory of each member. @default 1 GiB */
  readonly memory?: Size;
  /** Settings of postgresql.conf, such as `shared_buffers`. @default none */
  readonly parameters?: Readonly<Record<string, string>>;
}

/** PostgreSQL with Patroni and synchronous commit. Made by `Cluster.addPostgres`. */
export class Postgres {
  readonly volume: DataVolume;
  readonly service: Service;
  readonly port: number;
  readonly password: string;
  /** A DNS name that follows the primary. */
  readonly primary: string;
  /** A DNS name of the replicas that are current. */
  readonly replicas: string;

  constructor(cluster: Ground, name: string, props: PostgresProps) {
    const { members = 3, size = Size.gibibytes(10) } = props;
    this.port = props.port ?? 5432;
    this.password = props.password ?? cluster.secretFor(`postgres/${name}`);
    this.primary = primaryOf(name);
    this.replicas = `${name}--replica.service.consul`;
    const { backup } = props;
    this.volume = cluster.addVolume(name, {
      size,
      members,
      ...volumePropsOf(props),
      ...given(props, ...ofData),
      ...(backup && { backup: { check: python("current.py"), ...backup } }),
    });
    const membersPassword = cluster.secretFor(`postgres/${name}/members`);
    this.service = cluster.addService(name, this.#members(members, membersPassword, props));
    // Members pull a large image one after the other, and each may have to copy the data.
    this.service.resource.putTimeouts({ create: "30m", update: "30m" });
    for (const text of ignoredParameters(props.parameters ?? {}))
      Annotations.of(this.service).addWarning(`PostgreSQL '${name}': ${text}`);
  }

  /** For `env` of a client: the variables that libpq reads. */
  clientEnv(): Record<string, string> {
    const primary = primaryOf(nameForClients(this.service));
    return { PGHOST: primary, PGPORT: `${this.port}`, PGUSER: "postgres" };
  }

  /** For `secrets` of a client: the file /run/secrets/postgres-password. */
  clientSecrets(): Record<string, string> {
    return { "postgres-password": this.password };
  }

  #members(members: number, membersPassword: string, props: PostgresProps): ServiceProps {
    const { version, parameters = {} } = props;
    const patient = { timeoutMs: 3000 };
    return {
      image: "ghcr.io/zalando/spilo-18:4.1-p2",
      cpus: 0.25,
      memory: Size.gibibytes(1),
      ...given(props, "image", "cpus", "memory", "constraints", "registryAuth"),
      instances: members,
      volumes: [this.volume.at("/data")],
      killGraceMs: 60_000,
      network: "host",
      sharedPorts: [this.port],
      ports: ["api", "status"].map((name) => ({ name, port: 0 })),
      consulToken: true,
      secretAccess: { mode: "400" },
      secrets: { ...programFiles(), password: this.password, members: membersPassword },
      env: {
        PGHOST: "/tmp",
        PGUSER: "postgres",
        PGPORT: `${this.port}`,
        LANG: "C.UTF-8",
        // New data must not find what Patroni has noted in Consul about deleted data.
        DATA_UID: this.volume.resource.uid,
        MEMBERS: `${members}`,
        PARAMETERS: JSON.stringify(parameters),
        ...(version !== undefined && { MAJOR_VERSION: `${version}` }),
      },
      container: {
        entrypoint: python("start.py"),
        // PostgreSQL's server leaves its parent, and Patroni waits until somebody has reaped it.
        init: true,
        user: "0",
        workdir: "/",
        shm: Size.mebibytes(256),
        ...(props.cpus === undefined && { cpuHardLimit: false }),
      },
      readiness: Health.http("/ready", { ...patient, port: "status" }),
      dnsNames: {
        primary: Health.http("/primary", patient),
        replica: Health.http("/replica", { ...patient, port: "status" }),
      },
      // Patroni chooses a synchronous replica within a few of its loops.
      update: { pauseMs: 6000 },
    };
  }
}

function primaryOf(name: string): string {
  return `${name}--primary.service.consul`;
}

import { Fn, Op, Token } from "../../engine";
import { given } from "../../given";
import { Health } from "../../health";
import type { Service } from "../../service";
import { Size } from "../../size";
import type { DataVolume, DataVolumeProps } from "../../volume";
import { nameForClients } from "../ground";
import type { Ground } from "../ground";
import { volumePropsOf } from "../member-props";
import type { MemberProps } from "../member-props";
import { patroniProgram } from "./program";

const ofBackups = ["snapshots", "backup", "restoreFrom"] as const;

export interface PostgresProps
  extends MemberProps, Pick<DataVolumeProps, (typeof ofBackups)[number]> {
  /** From three on, a lost member is replaced, and no commit rests on one machine. @default 3 */
  readonly members?: number;
  /** The password of the user `postgres`. @default generated from the cluster's token */
  readonly password?: string;
  /** The size of each member's volume. @default 10 GiB */
  readonly size?: Size;
  /** @default 5432 */
  readonly port?: number;
  /** Patroni with Consul's client, and PostgreSQL 14 or later in Debian's layout. @default Spilo 16 */
  readonly image?: string;
  /** @default 1 GiB */
  readonly memory?: Size;
  /** Settings of postgresql.conf, such as `shared_buffers`. */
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
  /** A DNS name of the replicas. */
  readonly replicas: string;

  constructor(cluster: Ground, name: string, props: PostgresProps) {
    const { members = 3, size = Size.gibibytes(10), parameters = {} } = props;
    this.port = props.port ?? 5432;
    this.password = props.password ?? cluster.secretFor(`postgres/${name}`);
    this.primary = primaryOf(name);
    this.replicas = `${name}--replica.service.consul`;
    this.volume = cluster.addVolume(name, {
      size,
      members,
      ...volumePropsOf(props),
      ...given(props, ...ofBackups),
    });
    const patient = { timeoutMs: 3000 };
    this.service = cluster.addService(name, {
      image: "ghcr.io/zalando/spilo-16:3.3-p3",
      cpus: 1,
      memory: Size.gibibytes(1),
      ...given(props, "image", "cpus", "memory", "constraints", "registryAuth"),
      instances: members,
      volumes: [this.volume.at("/data")],
      killGraceMs: 60_000,
      network: "host",
      sharedPorts: [this.port],
      ports: [{ name: "api", port: 0 }],
      consulToken: true,
      secretAccess: { mode: "400" },
      secrets: { password: this.password, members: cluster.secretFor(`postgres/${name}/members`) },
      env: {
        PGHOST: "/tmp",
        PGUSER: "postgres",
        PGPORT: `${this.port}`,
        LANG: "C.UTF-8",
        // New data must not find what Patroni has noted in Consul about deleted data.
        DATA_UID: this.volume.resource.uid,
        STRICT: Fn.tostring(Token.asString(Op.gte(members, 3))),
        PARAMETERS: JSON.stringify(parameters),
      },
      container: {
        entrypoint: ["python3", "-c", patroniProgram],
        user: "0",
        workdir: "/",
        shm: Size.mebibytes(256),
      },
      readiness: Health.http("/read-only", patient),
      dnsNames: {
        primary: Health.http("/primary", patient),
        replica: Health.http("/replica", patient),
      },
      // Patroni chooses a synchronous replica within a few of its loops.
      update: { pauseMs: 6000 },
    });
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
}

function primaryOf(name: string): string {
  return `${name}--primary.service.consul`;
}

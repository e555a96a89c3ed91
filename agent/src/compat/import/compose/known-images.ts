import type { ExposedPort } from "../../../cli/init/dockerfile";
import type { Service } from "./load/model";

/** Servers that keep data and call no other service by themselves. */
const stores: readonly (readonly [RegExp, ...number[]])[] = [
  [
    /^(?:(?:\w+-)?postgres(?:ql)?|postgis|pgvector|pgvecto-rs|pgautoupgrade|timescaledb(?:-ha)?)$/,
    5432,
  ],
  [/^(?:mysql(?:-server)?|mariadb|percona)$/, 3306],
  [/^(?:redis(?:mod|-stack(?:-server)?)?|valkey|keydb|dragonfly)$/, 6379],
  [/^mongo(?:db)?$/, 27017],
  [/^memcached$/, 11211],
  [/^rabbitmq$/, 5672],
  [/^(?:azure-sql-edge|mssql-server)$/, 1433],
  [/^influxdb$/, 8086],
  [/^minio$/, 9000],
  [/^clickhouse(?:-server)?$/, 8123, 9000],
  [/^couchdb$/, 5984],
  [/^cassandra$/, 9042],
  [/^neo4j$/, 7474, 7687],
];

const servers: typeof stores = [
  ...stores,
  [/^(?:nginx|httpd)$/, 80],
  [/^(?:caddy|traefik)$/, 80, 443],
  [/^(?:elasticsearch|opensearch)$/, 9200, 9300],
  [/^meilisearch$/, 7700],
  [/^solr$/, 8983],
  [/^qdrant$/, 6333, 6334],
  [/^etcd$/, 2379, 2380],
  [/^eclipse-mosquitto$/, 1883],
  [/^clamav$/, 3310],
  [/^loki$/, 3100],
  [/^(?:smtp|exim4?|postfix)$/, 25],
  [/^kibana$/, 5601],
  [/^(?:cp-)?zookeeper$/, 2181],
  [/^(?:(?:cp-)?kafka|redpanda)$/, 9092],
  [/^nats$/, 4222],
  [/^consul$/, 8500],
  [/^grafana$/, 3000],
  [/^prometheus$/, 9090],
  [/^alertmanager$/, 9093],
  [/^node-exporter$/, 9100],
  [/^(?:cadvisor|adminer|tomcat)$/, 8080],
  [/^(?:mailhog|mailpit)$/, 1025, 8025],
];

/** `docker.io/library/postgres:17` gives `postgres`. */
export function plainName(image: string): string {
  const [path = ""] = image.split("@");
  return path.slice(path.lastIndexOf("/") + 1).replace(/:.*/, "");
}

export function usualPorts(image: string): ExposedPort[] {
  const [, ...ports] = servers.find(([name]) => name.test(plainName(image))) ?? [];
  const php = /^(?:php|wordpress|nextcloud)$/.test(plainName(image));
  const all = php ? [image.includes("fpm") ? 9000 : 80] : ports;
  if (/rabbitmq:.*management/.test(image)) all.push(15_672);
  return all.map((port) => ({ port, protocol: "tcp" }));
}

/** Whether it runs the image's server, and not a client such as a backup. */
export function runsStore({ image, entrypoint, command = [] }: Service): boolean {
  const [first] = command;
  return (
    isStore(image?.text) &&
    !entrypoint &&
    /^(?:-|postgres$|m\w+d$|(?:\w+-)?server$)/.test(first?.text ?? "-")
  );
}

/** The `VOLUME`s of well-known images. Other makers' images of the same name, such as Bitnami's, differ. */
const declared: readonly (readonly [RegExp, ...string[]])[] = [
  [/^(?:mysql|mariadb|mysql\/mysql-server)$/, "/var/lib/mysql"],
  [/^mongo$/, "/data/db", "/data/configdb"],
  [/^(?:redis|valkey\/valkey|minio\/minio)$/, "/data"],
  [/^rabbitmq$/, "/var/lib/rabbitmq"],
  [/^clickhouse(?:\/clickhouse-server)?$/, "/var/lib/clickhouse"],
  [/^couchdb$/, "/opt/couchdb/data"],
  [/^cassandra$/, "/var/lib/cassandra"],
  [/^neo4j$/, "/data", "/logs"],
  [/^zookeeper$/, "/data", "/datalog", "/logs"],
];
const onPostgres = /^(?:postgres|postgis\/postgis|pgvector\/pgvector|timescale\/timescaledb)$/;

/** For an image that this machine's Docker lacks. */
export function usualVolumes(image: string): string[] {
  const [name = "", tag = ""] = image
    .replace(/@.*/, "")
    .replace(/^(?:(?:docker|quay)\.io\/)?(?:library\/)?/, "")
    .split(":");
  if (!onPostgres.test(name)) {
    const [, ...paths] = declared.find(([names]) => names.test(name)) ?? [];
    return paths;
  }
  // The path has changed with version 18. A tag without a number means the latest.
  const major = Number((/pg(\d+)/.exec(tag) ?? /^(\d+)/.exec(tag))?.[1] ?? Infinity);
  return [major < 18 ? "/var/lib/postgresql/data" : "/var/lib/postgresql"];
}

/** The paths at which it keeps data although it has no `VOLUME`. */
export function undeclaredData(image: string): string[] {
  const name = plainName(image);
  return /^(?:elasticsearch|opensearch)$/.test(name) && !image.includes("bitnami")
    ? [`/usr/share/${name}/data`]
    : [];
}

/** Whether it only starts the shell of a base image, which ends at once without an input. */
export function isBareShell({ image, build, entrypoint, command, other }: Service): boolean {
  const hasInput = other.some(
    ({ key, value }) => /^(?:stdin_open|tty)$/.test(key) && value !== false,
  );
  const isBase =
    /^(?:(?:docker\.io\/)?library\/|docker\.io\/)?(?:alpine|busybox|debian|ubuntu|centos|fedora)(?:[:@]|$)/.test(
      image?.text ?? "",
    );
  return isBase && !build && !entrypoint && !command && !hasInput;
}

/** A cache without a volume is meant to lose its data. */
export function isCache({ image }: Service): boolean {
  return usualPorts(image?.text ?? "").some(({ port }) => port === 6379 || port === 11_211);
}

export function isStore(image: string | undefined): boolean {
  return stores.some(([name]) => name.test(plainName(image ?? "")));
}

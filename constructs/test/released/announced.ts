import type { ReleasedVersion } from "../../../scripts/released";

/** Each service of a system names it for the plan. */
const system = /^covey_service\.[\w-]+\.system\b/;

/** ZooKeeper's default image. An existing ensemble keeps its own, and only the resize job moves. */
const zookeeperImage = /^covey_\w+\.\w+_\w+-zk(-resize)?_\w+\.(image|former_images)$/;

/** RabbitMQ's default image, which an existing RabbitMQ keeps. */
const rabbitmqImage = /^covey_service\.shop_service-bus(-coordinator)?_\w+\.(image|former_images)$/;

/** PostgreSQL's members: their program, the check of their version, and what they tell the agents. */
const postgresMembers =
  /^covey_service\.\w+_service-(own-)?db_\w+\.(files|problems|env\.COVEY_(CHECK_COPY|IMPORT_\w+))$/;

/**
 * The attributes, as `TYPE.ID.ATTRIBUTE`, in which today's constructs differ from a release on
 * purpose. The changelog says for each whether it restarts containers.
 */
export const announced: Readonly<Record<ReleasedVersion, readonly RegExp[]>> = {
  "0.1.0": [
    // Nodes that do not vote are created after the voters.
    /^covey_node\.shop_boxed_.*\.depends_on$/,
  ],
  "0.2.0": [
    postgresMembers,
    system,
    zookeeperImage,
    /^covey_node\.shop_node-4_.*\.depends_on$/,
    // The default images of RabbitMQ and PostgreSQL. Existing systems keep theirs.
    /^covey_service\.shop_service-(bus(-coordinator)?|db)_\w+\.(image|former_images)$/,
    // RabbitMQ: the programs and their values, the settings, and the order of updates.
    /^covey_service\.shop_service-(own-)?bus(-coordinator)?_\w+\.(command|files|container\.tmpfs)$/,
    /^covey_service\.shop_service-(own-)?bus(-coordinator)?_\w+\.env\.(PROGRAM|MEMBERS_MOST|READY_FILE|TICK_SECONDS)$/,
    /^covey_service\.shop_service-(own-)?bus_\w+\.(container\.entrypoint|env\.RABBITMQ_\w+_FILE|secrets\.rabbitmq\.conf)$/,
    /^covey_service\.shop_service-(own-)?bus_\w+\.(may_stop|update|timeouts\.update)\b/,
    // PostgreSQL: the members' program and its checks, the defaults, and the check before a backup.
    /^covey_service\.shop_service-(own-)?db_\w+\.(container\.(entrypoint|init|tmpfs)|files)$/,
    /^covey_service\.shop_service-(own-)?db_\w+\.(may_stop|before_stop|last|update)\b/,
    /^covey_service\.shop_service-(own-)?db_\w+\.(env\.(STRICT|MEMBERS)|ports|dns_names|readiness\.\w+)$/,
    /^covey_service\.shop_service-(own-)?db_\w+\.timeouts/,
    /^covey_service\.shop_service-db_\w+\.(cpus|container\.cpu_hard_limit)$/,
    /^covey_volume\.shop_volume-own-db_\w+\.backup\.check$/,
    // ZooKeeper and Spark: the programs and their values, and the order of updates.
    /^covey_\w+\.shop_\w+-((own-)?(zk(-resize)?|spark(-worker)?)|report)_\w+\.(files|container\.(entrypoint|tmpfs))$/,
    /^covey_service\.shop_service-(own-)?(zk|spark)_\w+\.(may_stop|last|dns_names|timeouts)\b/,
    /^covey_\w+\.shop_\w+-(own-)?zk(-resize)?_\w+\.(command|readiness\.command|update|env\.(EXPORTER|MEMBERS_MOST))\b/,
    /^covey_\w+\.shop_\w+-((own-)?spark(-worker)?|report)_\w+\.(health\.command|env\.SPARK_WEB_USER)$/,
    /^covey_service\.shop_service-(own-)?spark_\w+\.kill_grace_ms$/,
    // Spark: the settings and the check for its recovery, and the ports of drivers and executors.
    /^covey_service\.shop_service-(own-)?spark(-worker)?_\w+\.problems$/,
    /^covey_\w+\.shop_\w+-((own-)?spark|report)_\w+\.env\.SPARK_SETTINGS$/,
    /^covey_\w+\.shop_\w+-((own-)?spark-worker|report)_\w+\.ports$/,
  ],
  "0.3.0": [
    postgresMembers,
    system,
    zookeeperImage,
    rabbitmqImage,
    /^covey_service\.lake_service-ceph-client_\w+\.labels\.storage\.needs$/,
    /^covey_service\.\w+_service-(bus(-coordinator)?|db)_\w+\.former_images$/,
    // Hadoop's default image, which an existing HDFS keeps, and hadoop-env.sh.
    /^covey_\w+\.lake_\w+-(data-\w+node|yarn(-nodemanager)?|count)_\w+\.(image|former_images|files)$/,
    // Ceph's programs, its default image, which an existing Ceph keeps, and the problem `keys`.
    /^covey_service\.lake_service-(ceph|outer)(-\w+)?_resource_\w+\.(image|former_images|files)$/,
    /^covey_service\.lake_service-(ceph|outer)-client_\w+\.env\.CEPH_MOUNT$/,
    /^covey_service\.lake_service-ceph_\w+\.problems\b/,
    // Spark: also the programs' fallback for an unknown Spark, and its check.
    /^covey_\w+\.\w+-((own-)?spark(-history|-worker)?|report)_\w+\.(files|problems)$/,
  ],
  "0.4.0": [
    postgresMembers,
    zookeeperImage,
    rabbitmqImage,
    // The program that keeps a declared database. No member of PostgreSQL has it.
    /^covey_service\.\w+_service-db-database-shop_\w+\.(files|env\.MEMBERS_SERVICE)$/,
  ],
};

const reads = (prop: string, ...types: string[]): string[] =>
  types.map((type) => `reads ${type}#${prop}`);

/**
 * The uses of a release's types that cannot compile, because a later release promises the opposite.
 * docs/operations/upgrade.md explains each.
 */
export const conflicts: Readonly<Record<ReleasedVersion, readonly string[]>> = {
  "0.1.0": [
    // Release 0.2.0 takes a late value for each flag.
    ...reads("readOnlyRoot", "ContainerOptions"),
    ...reads("cpuHardLimit", "ContainerOptions"),
    ...reads("init", "ContainerOptions"),
    ...reads("readOnly", "Volume"),
    ...reads("agent", "SshOptions", "SshHostOptions", "SshWayOptions", "SshJump"),
    ...reads("sudo", "SshHostOptions", "SshWayOptions"),
    ...reads("sticky", "HttpListener"),
    ...reads("check", "LoadBalancerProps"),
    ...reads("extract", "Artifact"),
    ...reads("exclusive", "ServiceProps"),
    // Release 0.3.0 takes an `Image`.
    ...reads("image", "ServiceProps", "LoadBalancerProps"),
  ],
  "0.2.0": [
    // Release 0.3.0 takes an `Image` and a `Range`, and lets systems use two more members of `Ground`.
    ...reads("image", "WorkloadProps", "ServiceProps", "JobProps", "LoadBalancerProps"),
    ...reads("image", "PostgresProps", "RabbitMQProps", "ZooKeeperProps"),
    ...reads("image", "SparkProps", "SparkApplication"),
    ...reads("workers", "SparkProps"),
    "implements Ground",
  ],
  "0.3.0": [],
  "0.4.0": [],
};

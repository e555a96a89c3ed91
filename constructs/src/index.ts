/**
 * Covey as constructs for CDKTF and CDK Terrain. Knows the provider's resources, but not how they
 * work.
 */
export { ExistingCluster } from "./existing-cluster";
export type { ExistingClusterProps } from "./existing-cluster";
export { Cloud } from "./clouds/cloud";
export type { AwsFence, FenceProps, HetznerFence } from "./clouds/props";
export type { AwsProps, CloudProps, HetznerProps, OpenPort } from "./clouds/props";
export type { Server, ServerOptions } from "./clouds/servers";
export { Cluster } from "./cluster";
export type { ClusterProps, ExternalConsul } from "./cluster";
export type { ClusterBackup } from "./cluster-backup";
export { CoveyProvider } from "./generated/provider";
export type { CoveyProviderConfig } from "./generated/provider";
export type { ContainerOptions, Volume } from "./container";
export { Framework } from "./framework";
export type { FrameworkProps } from "./framework";
export { Host } from "./host";
export type {
  DockerHostOptions,
  LocalHostOptions,
  SshHostOptions,
  SshJump,
  SshWayOptions,
} from "./host";
export * from "./kit";
export type {
  Balance,
  Guards,
  HttpListener,
  Listener,
  Rule,
  Target,
  TcpListener,
  TrustedProxy,
} from "./listener";
export { LoadBalancer } from "./load-balancer";
export type {
  DomainBalancerProps,
  ErrorAlert,
  Https,
  LoadBalancerProps,
  Stats,
} from "./load-balancer";
export type { Encryption, Firewall, Logs, Network } from "./node";
export { Node } from "./node";
export { Dns } from "./dns";
export type { CloudflareProps, Rfc2136Props, Route53Props } from "./dns";
export type { NodeOptions, NodeReservation, NodeResources } from "./node";
export type { Notify, Receiver } from "./notify";
export { Role } from "./role";
export type { RoleAmounts, RoleProps } from "./role";
export { Schedule } from "./schedule";
export { Scope } from "./scope";
export type { SystemClass } from "./system-target";
export { secretVariable, textVariable } from "./secret-variable";
export type { ServicePort } from "./ports";
export type { SshOptions } from "./ssh";
export { Hdfs } from "./systems/hadoop/hdfs/hdfs";
export type { Racks } from "./systems/hadoop/hdfs/members";
export type { HdfsProps } from "./systems/hadoop/hdfs/props";
export type {
  YarnApplication,
  YarnJar,
  YarnJob,
  YarnStreaming,
} from "./systems/hadoop/yarn/application";
export type { ContainerSizes, YarnProps } from "./systems/hadoop/yarn/props";
export { Yarn } from "./systems/hadoop/yarn/yarn";
export type { OwnerProps } from "./systems/app-database";
export { MariaDbDatabase } from "./systems/mariadb/database";
export type { ConnectionParts } from "./systems/mariadb/database";
export { MariaDb } from "./systems/mariadb/mariadb";
export type { MariaDbProps } from "./systems/mariadb/mariadb";
export type { MariaDbSettings } from "./systems/mariadb/settings";
export { Database } from "./systems/postgres/database/database";
export type { DatabaseProps } from "./systems/postgres/database/database";
export type {
  PointInTime,
  PostgresBackup,
  PostgresDrill,
  RecoveryProps,
} from "./systems/postgres/point-in-time";
export { Postgres } from "./systems/postgres/postgres";
export type { PostgresProps } from "./systems/postgres/postgres";
export { RabbitMQ } from "./systems/rabbitmq/rabbitmq";
export type { RabbitMQProps } from "./systems/rabbitmq/rabbitmq";
export type { SparkApplication } from "./systems/spark/application";
export type { SparkProps } from "./systems/spark/props";
export { Spark } from "./systems/spark/spark";
export { GarageBucket } from "./systems/garage/bucket";
export type { GarageBucketProps } from "./systems/garage/bucket";
export { Garage } from "./systems/garage/garage";
export type { GarageProps } from "./systems/garage/garage";
export { S3Bucket } from "./systems/s3";
export { Bucket } from "./systems/ceph/bucket";
export { Ceph } from "./systems/ceph/ceph";
export { CephStorage } from "./systems/ceph/ceph-storage";
export type { CephClientProps, CephProps, ExternalCephProps } from "./systems/ceph/props";
export type { StormProps, TopologyProps } from "./systems/storm/props";
export type { StormSetting, StormSettings } from "./systems/storm/settings";
export { Storm } from "./systems/storm/storm";
export type { ValkeySettings } from "./systems/valkey/settings";
export { Valkey } from "./systems/valkey/valkey";
export type { ValkeyProps } from "./systems/valkey/valkey";
export { ZooKeeper } from "./systems/zookeeper/zookeeper";
export type { ZooKeeperProps } from "./systems/zookeeper/zookeeper";

/**
 * Covey as constructs for CDKTF and CDK Terrain. Knows the provider's resources, but not how they
 * work.
 */
export { Cluster } from "./cluster";
export type { ClusterProps, ExternalConsul } from "./cluster";
export { CoveyProvider } from "./generated/provider";
export type { CoveyProviderConfig } from "./generated/provider";
export { Constraint } from "./constraint";
export type { ContainerOptions, Volume } from "./container";
export { Duration } from "./duration";
export { File } from "./file";
export type { FileOptions } from "./file";
export { Framework } from "./framework";
export type { FrameworkProps } from "./framework";
export { Health } from "./health";
export type { CommandHealthOptions, HealthOptions, HttpHealthOptions } from "./health";
export { Host } from "./host";
export type {
  DockerHostOptions,
  LocalHostOptions,
  SshHostOptions,
  SshJump,
  SshWayOptions,
} from "./host";
export { Job } from "./job";
export type { JobProps } from "./job";
export type {
  Balance,
  Guards,
  HttpListener,
  Listener,
  Rule,
  Target,
  TcpListener,
} from "./listener";
export { literal } from "./literal";
export { LoadBalancer } from "./load-balancer";
export type { Https, LoadBalancerProps, Stats } from "./load-balancer";
export { Node } from "./node";
export type { NodeOptions, NodeReservation, NodeResources } from "./node";
export { Role } from "./role";
export type { RoleAmounts, RoleProps } from "./role";
export { Schedule } from "./schedule";
export { Service } from "./service";
export type { ServicePort } from "./ports";
export type { ServiceProps, Update } from "./service";
export { Size } from "./size";
export type { SshOptions } from "./ssh";
export type { Ground } from "./systems/ground";
export type { MemberProps } from "./systems/member-props";
export { Postgres } from "./systems/postgres/postgres";
export type { PostgresProps } from "./systems/postgres/postgres";
export { RabbitMQ } from "./systems/rabbitmq/rabbitmq";
export type { RabbitMQProps } from "./systems/rabbitmq/rabbitmq";
export type { SparkApplication } from "./systems/spark/application";
export type { SparkProps } from "./systems/spark/props";
export { Spark } from "./systems/spark/spark";
export { ZooKeeper } from "./systems/zookeeper/zookeeper";
export type { ZooKeeperProps } from "./systems/zookeeper/zookeeper";
export { DataVolume } from "./volume";
export type { Backup, DataVolumeProps, Interval, Repository } from "./volume";
export type { Artifact, VolumeMount, WorkloadProps } from "./workload";

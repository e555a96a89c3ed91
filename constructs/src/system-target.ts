import { Construct } from "./engine";
import type { Ground } from "./members/ground";
import { Garage } from "./systems/garage/garage";
import type { GarageProps } from "./systems/garage/garage";
import { Hdfs } from "./systems/hadoop/hdfs/hdfs";
import type { HdfsProps } from "./systems/hadoop/hdfs/props";
import type { YarnProps } from "./systems/hadoop/yarn/props";
import { Yarn } from "./systems/hadoop/yarn/yarn";
import { MariaDb } from "./systems/mariadb/mariadb";
import type { MariaDbProps } from "./systems/mariadb/mariadb";
import { Postgres } from "./systems/postgres/postgres";
import type { PostgresProps } from "./systems/postgres/postgres";
import { RabbitMQ } from "./systems/rabbitmq/rabbitmq";
import type { RabbitMQProps } from "./systems/rabbitmq/rabbitmq";
import type { SparkProps } from "./systems/spark/props";
import { Spark } from "./systems/spark/spark";
import type { StormProps } from "./systems/storm/props";
import { Storm } from "./systems/storm/storm";
import { Valkey } from "./systems/valkey/valkey";
import type { ValkeyProps } from "./systems/valkey/valkey";
import {
  hdfsUnits,
  postgresUnits,
  sparkUnits,
  storeUnits,
  stormUnits,
  yarnUnits,
} from "./systems/units";
import { ZooKeeper } from "./systems/zookeeper/zookeeper";
import type { ZooKeeperProps } from "./systems/zookeeper/zookeeper";
import { memberUnits } from "./units";
import { inFull, type Written } from "./written";

/** The class of a data system. */
export type SystemClass<System, Props> = new (
  cluster: Ground,
  name: string,
  props: Props,
) => System;

/** A place for data systems: a cluster, or a scope of it. */
export abstract class SystemTarget extends Construct {
  /** Adds a system of your own: `addSystem(MyStore, "store", props)`. */
  abstract addSystem<System, Props>(
    system: SystemClass<System, Props>,
    name: string,
    props: Props,
  ): System;

  /** Adds a replicated PostgreSQL: a volume and a service, both with this name. */
  addPostgres<Text extends string>(
    name: string,
    props: Written<PostgresProps, Text> = {},
  ): Postgres {
    return this.addSystem(
      Postgres,
      name,
      inFull<PostgresProps>(`PostgreSQL '${name}'`, props, postgresUnits),
    );
  }

  /** Adds MariaDB, which also serves MySQL's clients: a volume and a service, both with this name. */
  addMariaDb<Text extends string>(name: string, props: Written<MariaDbProps, Text> = {}): MariaDb {
    const title = `MariaDB '${name}'`;
    return this.addSystem(MariaDb, name, inFull<MariaDbProps>(title, props, storeUnits));
  }

  /** Adds a cluster of RabbitMQ brokers. */
  addRabbitMQ<Text extends string>(
    name: string,
    props: Written<RabbitMQProps, Text> = {},
  ): RabbitMQ {
    return this.addSystem(
      RabbitMQ,
      name,
      inFull<RabbitMQProps>(`RabbitMQ '${name}'`, props, memberUnits),
    );
  }

  /** Adds Valkey, a Redis with failover: a volume and a service, both with this name. */
  addValkey<Text extends string>(name: string, props: Written<ValkeyProps, Text> = {}): Valkey {
    return this.addSystem(Valkey, name, inFull<ValkeyProps>(`Valkey '${name}'`, props, storeUnits));
  }

  /** Adds Garage, a store for buckets of S3: a volume and a service, both with this name. */
  addGarage<Text extends string>(name: string, props: Written<GarageProps, Text> = {}): Garage {
    return this.addSystem(Garage, name, inFull<GarageProps>(`Garage '${name}'`, props, storeUnits));
  }

  /** Adds Spark's masters and workers. */
  addSpark<Text extends string>(name: string, props: Written<SparkProps, Text> = {}): Spark {
    return this.addSystem(Spark, name, inFull(`Spark '${name}'`, props, sparkUnits));
  }

  /** Adds Storm's nimbuses and supervisors. */
  addStorm<Text extends string>(name: string, props: Written<StormProps, Text>): Storm {
    return this.addSystem(Storm, name, inFull(`Storm '${name}'`, props, stormUnits));
  }

  /** Adds Hadoop's file system: NameNodes and DataNodes, and with a ZooKeeper also JournalNodes. */
  addHdfs<Text extends string>(name: string, props: Written<HdfsProps, Text> = {}): Hdfs {
    return this.addSystem(Hdfs, name, inFull(`HDFS '${name}'`, props, hdfsUnits));
  }

  /** Adds Hadoop's ResourceManagers and NodeManagers, which run MapReduce on an HDFS. */
  addYarn<Text extends string>(name: string, props: Written<YarnProps, Text>): Yarn {
    return this.addSystem(Yarn, name, inFull(`YARN '${name}'`, props, yarnUnits));
  }

  /** Adds an ensemble of ZooKeeper servers. */
  addZooKeeper<Text extends string>(
    name: string,
    props: Written<ZooKeeperProps, Text> = {},
  ): ZooKeeper {
    return this.addSystem(
      ZooKeeper,
      name,
      inFull<ZooKeeperProps>(`ZooKeeper '${name}'`, props, memberUnits),
    );
  }
}

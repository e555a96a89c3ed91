import { Construct } from "./engine";
import type { Ground } from "./members/ground";
import { Hdfs } from "./systems/hadoop/hdfs/hdfs";
import type { HdfsProps } from "./systems/hadoop/hdfs/props";
import type { YarnProps } from "./systems/hadoop/yarn/props";
import { Yarn } from "./systems/hadoop/yarn/yarn";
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
import { ZooKeeper } from "./systems/zookeeper/zookeeper";
import type { ZooKeeperProps } from "./systems/zookeeper/zookeeper";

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
  addPostgres(name: string, props: PostgresProps = {}): Postgres {
    return this.addSystem(Postgres, name, props);
  }

  /** Adds a cluster of RabbitMQ brokers. */
  addRabbitMQ(name: string, props: RabbitMQProps = {}): RabbitMQ {
    return this.addSystem(RabbitMQ, name, props);
  }

  /** Adds Valkey, a Redis with failover: a volume and a service, both with this name. */
  addValkey(name: string, props: ValkeyProps = {}): Valkey {
    return this.addSystem(Valkey, name, props);
  }

  /** Adds Spark's masters and workers. */
  addSpark(name: string, props: SparkProps = {}): Spark {
    return this.addSystem(Spark, name, props);
  }

  /** Adds Storm's nimbuses and supervisors. */
  addStorm(name: string, props: StormProps): Storm {
    return this.addSystem(Storm, name, props);
  }

  /** Adds Hadoop's file system: NameNodes and DataNodes, and with a ZooKeeper also JournalNodes. */
  addHdfs(name: string, props: HdfsProps = {}): Hdfs {
    return this.addSystem(Hdfs, name, props);
  }

  /** Adds Hadoop's ResourceManagers and NodeManagers, which run MapReduce on an HDFS. */
  addYarn(name: string, props: YarnProps): Yarn {
    return this.addSystem(Yarn, name, props);
  }

  /** Adds an ensemble of ZooKeeper servers. */
  addZooKeeper(name: string, props: ZooKeeperProps = {}): ZooKeeper {
    return this.addSystem(ZooKeeper, name, props);
  }
}

import type {
  Constraint,
  Duration,
  FirstNameProps,
  Image,
  Interval,
  Range,
  ServiceProps,
  Size,
} from "../../kit";
import type { Hdfs } from "../hadoop/hdfs/hdfs";
import type { ZooKeeper } from "../zookeeper/zookeeper";
import type { Settings } from "./settings";

export interface SparkProps
  extends FirstNameProps, Pick<ServiceProps, "constraints" | "registryAuth"> {
  /**
   * A number, or one on every node that meets the constraints. With `{ min, max }` it autoscales with
   * the pending tasks, a node has at most one, and those above `min` yield.
   * @default as many as `storage` has DataNodes, else 2
   */
  readonly workers?: number | "everywhere" | Range;
  /**
   * The file system for applications, data and event logs. Workers prefer the nodes of its DataNodes,
   * and a history server shows the applications that have ended.
   * @default none
   */
  readonly storage?: Hdfs;
  /** The memory of the history server, which runs only with `storage`. @default 1 GiB */
  readonly historyMemory?: Size;
  /** With it, masters elect a leader, and Spark outlives any one host. @default one master alone */
  readonly zookeeper?: ZooKeeper;
  /** From three on, a lost master is replaced. @default 3 with `zookeeper`, else 1 */
  readonly masters?: number;
  /** Spark 4 in the layout of the official image. @default Spark 4.1.2 with Java 17 and Python */
  readonly image?: string | Image;
  /** The processors of each worker. Spark gets as many cores, rounded up. @default 1 */
  readonly cpus?: number;
  /** The memory of each worker, with its executors. @default 2 GiB */
  readonly memory?: Size;
  /** The memory of each master. @default 768 MiB */
  readonly masterMemory?: Size;
  /** Where masters and the history server may run. @default `constraints` */
  readonly masterConstraints?: readonly Constraint[];
  /** Makes the image's files read-only in each master. @default false */
  readonly masterReadOnlyRoot?: boolean;
  /** When a lost master starts on another node. @default 1 minute */
  readonly replaceAfter?: Interval;
  /** How long a worker that is stopped may finish tasks and hand its data over. @default 1 minute */
  readonly decommissionWithin?: Duration;
  /** The masters' port for workers and drivers. @default 7077 */
  readonly port?: number;
  /** The masters' port for the web page and metrics. @default 8080 */
  readonly webPort?: number;
  /** The password of the user `spark` for all pages and metrics. @default generated */
  readonly webPassword?: string;
  /**
   * Spark's properties for masters, workers and applications. They are not kept secret.
   * @default none
   */
  readonly conf?: Settings;
}

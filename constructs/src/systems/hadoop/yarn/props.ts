import type {
  Constraint,
  Duration,
  FirstNameProps,
  Image,
  Range,
  ServiceProps,
  Size,
} from "../../../kit";
import type { ZooKeeper } from "../../zookeeper/zookeeper";
import type { Hdfs } from "../hdfs/hdfs";

/** The memory of a MapReduce job's containers. Java's heap gets 70 % of each. */
export interface ContainerSizes {
  /** The memory of each map task and reduce task. At least 256 MiB. @default 1 GiB */
  readonly taskMemory?: Size;
  /** The memory of a job's application master. At least 512 MiB. @default 1 GiB */
  readonly applicationMasterMemory?: Size;
}

export interface YarnProps
  extends ContainerSizes, FirstNameProps, Pick<ServiceProps, "constraints" | "registryAuth"> {
  /** It holds the jobs' files, history and logs. */
  readonly storage: Hdfs;
  /** With it, two ResourceManagers run, and the standby takes over. @default that of `storage` */
  readonly zookeeper?: ZooKeeper;
  /**
   * A number, or one on every node that meets the constraints. With `{ min, max }` it autoscales with
   * the pending containers, and those above `min` yield.
   * @default as many as DataNodes
   */
  readonly nodeManagers?: number | "everywhere" | Range;
  /** Hadoop 3.4 in the official image's layout, with all that tasks run. @default that of `storage` */
  readonly image?: string | Image;
  /** The processors of each NodeManager. It runs a container for each, and one more. @default 2 */
  readonly cpus?: number;
  /** The memory of each NodeManager. Its containers get all but 512 MiB. @default 4 GiB */
  readonly memory?: Size;
  /** The memory of each ResourceManager, with the history server. At least 1 GiB. @default 2 GiB */
  readonly masterMemory?: Size;
  /** Where ResourceManagers may run. @default `constraints` */
  readonly masterConstraints?: readonly Constraint[];
  /** Makes the image's files read-only in each ResourceManager. @default false */
  readonly masterReadOnlyRoot?: boolean;
  /**
   * The longest that a job waits for a node with its data.
   * @default 3 minutes, or 15 s with fewer NodeManagers than DataNodes
   */
  readonly localityWait?: Duration;
  /** How long a NodeManager that is stopped may serve its present applications. @default 5 minutes */
  readonly decommissionWithin?: Duration;
  /** Further keys of Hadoop for daemons and jobs. They are not kept secret. @default none */
  readonly settings?: Readonly<Record<string, string>>;
}

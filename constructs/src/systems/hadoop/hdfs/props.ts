import type {
  BackupTerms,
  DataVolumeProps,
  Duration,
  Image,
  MemberProps,
  RenameProps,
} from "../../../kit";
import type { ZooKeeper } from "../../zookeeper/zookeeper";

/** The props that `HdfsProps` has for all three kinds of members. */
export const commonProps = [
  "image",
  "registryAuth",
  "readOnlyRoot",
  "constraints",
  "form",
  "replaceAfter",
  "onDestroy",
  "deleteAfter",
] as const;

export interface HdfsProps extends Pick<
  MemberProps,
  (typeof commonProps)[number] | "renamedFrom" | "startEmpty"
> {
  /**
   * With a ZooKeeper, two NameNodes and three JournalNodes run, and the standby takes over by itself.
   * @default the small form: one NameNode
   */
  readonly zookeeper?: ZooKeeper;
  /** Hadoop 3.4 or later in the official image's layout. @default "ghcr.io/apache/hadoop:3.4.3" */
  readonly image?: string | Image;
  /** They hold the blocks. @default 3 members, each with 1 processor, 1 GiB and a volume of 20 GiB */
  readonly dataNodes?: Omit<MemberProps, keyof RenameProps>;
  /** They hold the names of files, and are not replaced without a person. @default each has 1 processor, 2 GiB and a volume of 5 GiB */
  readonly nameNodes?: Omit<MemberProps, "members" | keyof RenameProps>;
  /** They hold the NameNodes' log. @default each has 0.5 processors, 512 MiB and a volume of 2 GiB */
  readonly journalNodes?: Omit<MemberProps, "members" | keyof RenameProps>;
  /** How many DataNodes hold each block of a new file. @default 3, or all DataNodes if they are fewer */
  readonly replication?: number;
  /**
   * The blocks of a DataNode that has been silent for this long are copied to others. At least 40 s.
   * @default 2 minutes
   */
  readonly deadAfter?: Duration;
  /** The attribute of the nodes that names their rack, such as `"rack"`. @default all share one rack */
  readonly rackAttribute?: string;
  /** Is added to all of Hadoop's usual ports, for a second HDFS on the same nodes. @default 0 */
  readonly portOffset?: number;
  /** Further keys for members and clients, such as `dfs.blocksize`. @default none */
  readonly settings?: Readonly<Record<string, string>>;
  /** The small form only: saves the NameNode's volume, which has no blocks. @default the cluster's */
  readonly backup?: BackupTerms | false;
  /** The small form only: a new NameNode starts with this backup. @default it starts empty */
  readonly restoreFrom?: NonNullable<DataVolumeProps["restoreFrom"]>;
}

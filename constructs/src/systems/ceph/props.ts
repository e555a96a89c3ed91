import type { Duration, Image, MemberProps, ServiceProps, Size } from "../../kit";

/** The props of both a Ceph that Covey runs and one that it only uses. */
export interface CephClientProps extends Pick<ServiceProps, "registryAuth"> {
  /** Ceph 18 or later in the official image's layout. @default "quay.io/ceph/ceph:v20.2.5" */
  readonly image?: string | Image;
  /** The nodes whose tasks may mount its volumes. @default all */
  readonly clientConstraints?: ServiceProps["constraints"];
  /**
   * `"auto"` mounts by the kernel where that can, and otherwise by ceph-fuse.
   * @default "fuse", or "auto" while the Ceph has keys of the old type
   */
  readonly mount?: "auto" | "fuse";
  /** Further options for ceph.conf, such as `{ osd_max_backfills: "2" }`. They are not kept secret. @default none */
  readonly settings?: Readonly<Record<string, string>>;
  /** Makes the image's files read-only in all its services. @default false */
  readonly readOnlyRoot?: boolean;
}

export interface CephProps
  extends
    CephClientProps,
    Pick<
      MemberProps,
      "renamedFrom" | "startEmpty" | "constraints" | "form" | "onDestroy" | "deleteAfter"
    > {
  /**
   * By node, the empty block devices that become OSDs, on at least three nodes. An empty list moves a
   * node's data to the others.
   * @default OSDs on volumes
   */
  readonly disks?: Readonly<Record<string, readonly string[]>>;
  /** Without `disks`: the number of OSDs on volumes, each on a node of its own. @default 3 */
  readonly osds?: number;
  /** Without `disks`: the size of each OSD's volume. At least 2 GiB. @default 20 GiB */
  readonly size?: Size;
  /** The memory of each OSD. At least 512 MiB. @default 2 GiB */
  readonly osdMemory?: Size;
  /** The memory of each metadata server, of which half is its cache. At least 512 MiB. @default 1 GiB */
  readonly metadataMemory?: Size;
  /** 3, or 5 to survive two dead nodes. @default 3 */
  readonly monitors?: number;
  /** When a dead node's data is copied to the others, and its monitor starts elsewhere. @default 10 minutes */
  readonly replaceAfter?: Duration;
  /** Turns off the standing problem `keys`, which warns of a login bypass in older versions. @default false */
  readonly allowOldKeys?: boolean;
  /** An image with Node.js 26, for the coordinator. @default "node:26.15.1-slim" */
  readonly coordinatorImage?: string | Image;
}

export interface ExternalCephProps extends CephClientProps {
  /** The monitors, each as `HOST` or `HOST:PORT`. */
  readonly monitors: readonly string[];
  /** The name of its CephFS. @default "cephfs" */
  readonly fileSystem?: string;
  /** A user of Ceph without `client.`, with the rights that docs/systems/ceph.md lists. */
  readonly user: string;
  /** The user's key, as `ceph auth get-key` prints it. */
  readonly key: string;
}

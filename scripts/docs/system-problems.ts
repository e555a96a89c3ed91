import type { ProblemRow } from "../../agent/src/contract/problem-table";

interface SystemProblem extends Omit<ProblemRow, "alert"> {
  readonly system: string;
  /** The services that report it. `NAME` is the system's name. */
  readonly services: readonly string[];
  readonly cause: string;
}

/** The checks in the data systems' `problems`. They are not in the agent's table, because it knows no system. */
export const systemProblems: readonly SystemProblem[] = [
  {
    system: "Ceph",
    services: ["NAME"],
    cause: "daemons",
    meaning: "Daemons of Ceph are down.",
    remedy: "Bring their nodes back. `covey exec NAME ceph health detail` names them.",
    page: "systems/ceph",
  },
  {
    system: "Ceph",
    services: ["NAME"],
    cause: "copies",
    meaning: "Some data has too few copies, or is being copied.",
    remedy: "Wait for Ceph's recovery. Bring back or replace missing disks.",
    page: "systems/ceph",
  },
  {
    system: "Ceph",
    services: ["NAME"],
    cause: "space",
    meaning: "A disk is 75% full. From 85% Ceph takes no writes.",
    remedy: "Add disks before Ceph is full, or delete data.",
    page: "systems/ceph",
  },
  {
    system: "Ceph",
    services: ["NAME"],
    cause: "other",
    meaning: "Ceph has another health warning.",
    remedy: "`covey exec NAME ceph health detail` explains it.",
    page: "systems/ceph",
  },
  {
    system: "Ceph",
    services: ["NAME"],
    cause: "keys",
    meaning: "This version of Ceph has a login bypass (CVE-2025-30156).",
    remedy:
      "Read about versions and keys before you change `image`. `allowOldKeys: true` turns the warning off.",
    page: "systems/ceph",
  },
  {
    system: "Ceph",
    services: ["NAME-coordinator"],
    cause: "changes",
    meaning:
      "A declared change cannot go on, such as the removal of a disk that the others cannot spare.",
    remedy: "Remove the obstacle that the message names, or undo the change.",
    page: "systems/ceph",
  },
  {
    system: "Ceph",
    services: ["NAME-osd", "NAME-osd-NODE"],
    cause: "disks",
    meaning: "A disk cannot be used, for example because it is not empty.",
    remedy: "Correct `disks`, or clear the disk if you do not need its data.",
    page: "systems/ceph",
  },
  {
    system: "Garage",
    services: ["NAME"],
    cause: "space",
    meaning: "A member's volume is nearly full. It is an error when the buckets are read-only.",
    remedy: "Raise `size`.",
    page: "systems/garage",
  },
  {
    system: "HDFS",
    services: ["NAME-namenode"],
    cause: "writes",
    meaning: "No NameNode is active, it is in safe mode, or its volume is empty.",
    remedy:
      "`covey logs NAME-namenode` says why. In safe mode, start the DataNodes, or free space on the NameNode's volume.",
    page: "systems/hdfs",
  },
  {
    system: "HDFS",
    services: ["NAME-namenode"],
    cause: "blocks",
    meaning: "Blocks have too few copies. It is an error if some have none.",
    remedy: "Bring the DataNodes back. `hdfs fsck /` names the files.",
    page: "systems/hdfs",
  },
  {
    system: "HDFS",
    services: ["NAME-namenode"],
    cause: "space",
    meaning: "HDFS is over 90% full. It is an error if no DataNode can take a block.",
    remedy: "Delete files, raise `dataNodes.size`, or add DataNodes.",
    page: "systems/hdfs",
  },
  {
    system: "MariaDB",
    services: ["NAME-database-DATABASE"],
    cause: "database",
    meaning:
      "SQL has dropped a declared database or its owner. As a warning: the database has tables in MyISAM.",
    remedy: "Run the command that the message names. A dropped database returns empty.",
    page: "systems/mariadb",
  },
  {
    system: "PostgreSQL",
    services: ["NAME"],
    cause: "version",
    meaning: "The members run a minor version that lacks security fixes.",
    remedy:
      "Set the `minorVersion` that the message names, and deploy. `allowOldVersion: true` turns the warning off.",
    page: "systems/postgres-versions",
  },
  {
    system: "PostgreSQL",
    services: ["NAME-database-DATABASE"],
    cause: "database",
    meaning: "SQL has dropped a declared database or extension, or has changed the owner.",
    remedy:
      "`covey restart NAME-database-DATABASE` sets it up again. A dropped database returns empty.",
    page: "systems/postgres",
  },
  {
    system: "Spark",
    services: ["NAME", "NAME-worker"],
    cause: "slow-recovery",
    meaning:
      "Covey's code for fast failover does not fit the image, so Spark uses its own slower recovery.",
    remedy: "Set `image` to a tested version of Spark.",
    page: "systems/spark",
  },
  {
    system: "Storm",
    services: ["NAME-TOPOLOGY"],
    cause: "topology",
    meaning:
      "The topology is missing, inactive or short of workers, or a component has reported an error within 5 minutes.",
    remedy:
      "Correct the error that the message quotes. If workers lack slots, raise `supervisors`.",
    page: "systems/storm",
  },
  {
    system: "Storm",
    services: ["NAME-keeper"],
    cause: "storm",
    meaning:
      "No nimbus leads, a removed topology runs again, or one that was submitted by hand has a problem.",
    remedy:
      "Without a leader, read `covey logs NAME`. `covey restart NAME-keeper` kills a removed topology.",
    page: "systems/storm",
  },
  {
    system: "Valkey",
    services: ["NAME"],
    cause: "memory",
    meaning: "The data takes over 90% of `maxmemory`. It is an error when Valkey refuses writes.",
    remedy: "Raise `memory`, or delete keys.",
    page: "systems/valkey",
  },
  {
    system: "YARN",
    services: ["NAME"],
    cause: "history",
    meaning: "The history server has not answered for two minutes.",
    remedy: "`covey logs NAME` shows why.",
    page: "systems/yarn",
  },
  {
    system: "YARN",
    services: ["NAME"],
    cause: "scheduling",
    meaning:
      "Applications have waited for a minute, and no running task will free resources for them.",
    remedy: "Raise `nodeManagers`, repair unhealthy ones, or ask for less memory.",
    page: "systems/yarn",
  },
  {
    system: "YARN",
    services: ["NAME-nodemanager"],
    cause: "disk",
    meaning:
      "A NodeManager takes no containers, because Docker's disk fails or has less than 1 GiB free.",
    remedy: "Free 2 GiB on that disk, or repair it.",
    page: "systems/yarn",
  },
];

/** Which props of the data systems are sizes and times. */
import { memberUnits, type Units, volumeUnits } from "../kit";
import type { CephProps } from "./ceph/props";
import type { HdfsProps } from "./hadoop/hdfs/props";
import type { YarnProps } from "./hadoop/yarn/props";
import type { PostgresProps } from "./postgres/postgres";
import type { SparkProps } from "./spark/props";
import type { StormProps } from "./storm/props";

const range = { downAfter: "time" } as const;

/** The props of PostgreSQL, MariaDB, Valkey and Garage include those for backups. */
export const storeUnits = { ...memberUnits, ...volumeUnits };

export const postgresUnits: Units<PostgresProps> = {
  ...storeUnits,
  pointInTime: { archive: "size" },
};

export const cephUnits: Units<CephProps> = {
  ...memberUnits,
  osdMemory: "size",
  metadataMemory: "size",
};

export const hdfsUnits: Units<HdfsProps> = {
  ...volumeUnits,
  deadAfter: "time",
  dataNodes: memberUnits,
  nameNodes: memberUnits,
  journalNodes: memberUnits,
};

export const yarnUnits: Units<YarnProps> = {
  memory: "size",
  masterMemory: "size",
  taskMemory: "size",
  applicationMasterMemory: "size",
  localityWait: "time",
  decommissionWithin: "time",
  nodeManagers: range,
};

export const sparkUnits: Units<SparkProps> = {
  memory: "size",
  masterMemory: "size",
  historyMemory: "size",
  replaceAfter: "time",
  decommissionWithin: "time",
  workers: range,
};

export const stormUnits: Units<StormProps> = {
  ...memberUnits,
  workerMemory: "size",
  nimbusMemory: "size",
  supervisors: range,
};

/** Which props of services, jobs, volumes and members are sizes and times. */
import type { JobProps } from "./job";
import type { MemberProps } from "./members/member-props";
import type { ServiceProps } from "./service";
import type { DataVolumeProps } from "./volume";
import type { BackupTerms } from "./volume-backup";
import type { WorkloadProps } from "./workload";
import type { Units } from "./written";

const workloadUnits: Units<WorkloadProps> = {
  memory: "size",
  memoryLimit: "size",
  killGraceMs: "time",
  container: { shm: "size", tmpfs: { "*": "size" }, logs: { maxSize: "size" } },
};

export const serviceUnits: Units<ServiceProps> = {
  ...workloadUnits,
  scale: { downAfter: "time" },
  update: { pauseMs: "time", watchMs: "time" },
  mayStop: { timeoutMs: "time" },
  beforeStop: { timeoutMs: "time" },
};

/** For `inFull`, in a system that takes a job's props. */
export const jobUnits: Units<JobProps> = {
  ...workloadUnits,
  retryDelay: "time",
  timeout: "time",
  startWithin: "time",
  missedWithin: "time",
  notify: { lateAfter: "time" },
};

export const backupUnits: Units<BackupTerms> = {
  memory: "size",
  every: "time",
  notify: jobUnits.notify,
  drill: { every: "time", timeout: "time" },
};

/** For `inFull`, in a system that takes a volume's props, such as `backup`. */
export const volumeUnits: Units<DataVolumeProps> = {
  size: "size",
  replaceAfter: "time",
  deleteAfter: "time",
  snapshots: { every: "time" },
  standby: { every: "time" },
  backup: backupUnits,
  restoreFrom: { memory: "size" },
  refreshFrom: { memory: "size" },
};

/** For `inFull`, in a system that takes `MemberProps`. */
export const memberUnits: Units<MemberProps> = {
  size: "size",
  memory: "size",
  replaceAfter: "time",
  deleteAfter: "time",
  standby: { every: "time" },
};

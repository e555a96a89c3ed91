/** Variables by which a request changes one run of a volume's jobs. */
export const runVariables = {
  /** The job that restores only lists the backups. */
  list: "COVEY_LIST_BACKUPS",
  /** With `list`: a repository that does not exist yet has no backups. */
  mayLack: "COVEY_MAY_LACK",
  /** With `list`: the node that looks, because each may have a folder of its own. */
  listOn: "COVEY_LIST_ON",
  /** The job that restores only stores the log of the member with this number. */
  saveLog: "COVEY_SAVE_LOG",
  /** A restore asks for this backup, so it prunes nothing and takes no other backup's place. */
  extra: "COVEY_EXTRA",
  /** The job that backs up accepts a new repository and an empty volume. */
  force: "COVEY_FORCE",
  /** The restored copy is discarded after its checks. */
  drill: "COVEY_DRILL",
  /** The time up to which the log is replayed, as ISO 8601 in UTC. */
  time: "COVEY_RESTORE_TIME",
  /** The same, in seconds since 1970. */
  seconds: "COVEY_RESTORE_SECONDS",
  /** The run checks the restored copy, and its container is not restic's. */
  check: "COVEY_CHECK",
} as const;

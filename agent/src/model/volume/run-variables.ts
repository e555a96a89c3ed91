/** Variables by which a request changes one run of a volume's jobs. */
export const runVariables = {
  /** The job that restores only lists the backups. */
  list: "COVEY_LIST_BACKUPS",
  /** The job that backs up accepts a new repository and an empty volume. */
  force: "COVEY_FORCE",
} as const;

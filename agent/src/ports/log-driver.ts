/** Docker's side of the node's log driver. Calls reject if Docker does not answer. */
export interface LogDriverEngine {
  /** Why the driver does not start. undefined: it does. A silent receiver delays this for minutes. */
  tryDriver(): Promise<string | undefined>;
  /** The services of running tasks that should have the node's present driver, but lack it. */
  servicesWithoutDriver(): Promise<readonly string[]>;
}

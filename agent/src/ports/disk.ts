/** The node's own small durable files (term and vote, last desired state), by name. */
export interface Disk {
  /**
   * Identifies the machine's current boot. Some disks confirm writes that are not durable yet, so
   * files from an earlier boot may lack the last writes. The end of the process alone loses
   * nothing.
   */
  readonly boot: string;
  /** undefined: the file does not exist. Throws if it cannot be read or is not JSON. */
  read(name: string): unknown;
  /**
   * Writes the whole file or nothing. It is durable (fsync of file and folder) when this returns.
   * Throws if that fails.
   */
  write(name: string, value: unknown): void;
  /**
   * Like `write`, but neither a slow disk nor a large value stops the agent. The value is read
   * later. Of the values that wait for the disk, only the last is written, and all their promises
   * settle with that write. Use only one of the two methods for a name.
   */
  writeBehind(name: string, value: object): Promise<void>;
  /** How full the file system is. Absent: it has no size. */
  usedPercent?(): Promise<number>;
}

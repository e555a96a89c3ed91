/** The contents of the folder, and the machine around it. */
export interface Surroundings {
  /** An absolute path. */
  readonly folder: string;
  /** Names of the entries in the folder. */
  readonly names: readonly string[];
  /** Whether there is a file at this path from the folder. */
  readonly has: (name: string) => boolean;
  /** undefined: there is no such file. Throws if it cannot be read. */
  readonly read: (name: string) => string | undefined;
  /** Whether a package is installed, in this folder or above. */
  readonly hasPackage: (name: string) => boolean;
  /** The machine's addresses. */
  readonly addresses: readonly string[];
  /** As `process.platform`. */
  readonly system: string;
  readonly isRoot: boolean;
  readonly hasDocker: boolean;
  /** As a package manager describes itself to the programs that it runs. */
  readonly userAgent: string | undefined;
  /** The program on PATH; undefined: neither. */
  readonly terraform: "terraform" | "tofu" | undefined;
}

/** A part of a plan. */
export interface Step {
  /** File texts by name; all files of a plan are written together. */
  readonly files: Readonly<Record<string, string>>;
  /** Sentences for people about everything that was done or left unchanged. */
  readonly lines: readonly string[];
}

import type { SshHost, SshServer } from "../contract/index";

/** A cluster that was found automatically, and how to reach it. */
export interface ClusterPlace {
  readonly name: string;
  /** The file or folder that describes the cluster. */
  readonly source: string;
  readonly endpoints: readonly string[];
  readonly token: string;
  /** PEM. */
  readonly ca: string;
  readonly ssh?: readonly SshHost[];
  /** By node: the SSH server of its own machine. Only Terraform's state has them. */
  readonly machines?: ReadonlyMap<string, SshServer>;
  /** Only Terraform's state has it. */
  readonly joinKey?: string | undefined;
}

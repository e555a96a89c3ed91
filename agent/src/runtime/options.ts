import type { ElectionOptions } from "../cluster/election/election";
import type { MembershipOptions } from "../cluster/membership/membership";
import type { GarbageTerms } from "../model/node/garbage";
import type { MemberRecord, MemberStatus } from "../model/mesh/member";
import type { Portion } from "../model/sharing/portion";
import type { Resources } from "../model/sharing/resources";
import type { TaskRecord } from "../model/task/task";
import type { CertificateEnds } from "../model/node/tls";

export interface NodeOptions {
  readonly cluster: string;
  readonly datacenter: string;
  readonly record: MemberRecord;
  /** The declared voters, name to address. They are also the seeds of the mesh. */
  readonly voters: Readonly<Record<string, string>>;
  /** The first electorate. */
  readonly founders: readonly string[];
  readonly meshPort: number;
  /**
   * From the configuration, in hex. The first encrypts, all decrypt, until the master sends others.
   */
  readonly gossipKeys: readonly string[];
  readonly resources: Resources;
  /** The parts of the resources that are reserved for one role. */
  readonly reserved?: readonly Portion[] | undefined;
  readonly attributes: Readonly<Record<string, string>>;
  /** As Docker names it: `linux/amd64`. */
  readonly platform?: string;
  /** As in `NodeInfo`. */
  readonly isolation?: string | undefined;
  /** As in `NodeInfo`. A machine may get its IPv6 address after the agent has started. */
  readonly publicAddresses?: () => readonly string[] | undefined;
  /** The ports on which the agent and its Consul listen. No task gets them. */
  readonly ownPorts?: readonly number[];
  readonly membership: MembershipOptions;
  readonly election: Omit<ElectionOptions, "voters" | "self">;
  /** undefined: the defaults. */
  readonly garbage?: GarbageTerms;
  /** Returns the same object until the certificate changes. */
  readonly certificateEnds?: () => CertificateEnds;
  /** Returns undefined until the node has started a Consul of its own. */
  readonly consulVersion?: () => string | undefined;
  readonly configHash: string;
  readonly pid: number;
  /**
   * Called when most voters are lost, perhaps with Consul's servers. Returns what was done, or must
   * be done.
   */
  readonly recoverConsul: () => Promise<string>;
  /** Called when the node has left the cluster: end the process. */
  readonly left: () => void;
  /** Called at the start, and when the voters change. */
  readonly votes?: (isVoter: boolean) => void;
  /** Called with each status of this node's tasks, also when it is sent again. */
  readonly reported?: (task: TaskRecord) => void;
  /** Called when the status of another member changes. */
  readonly seen?: (member: MemberRecord, status: MemberStatus) => void;
}

/** The result of one check of a node, or of the machine that runs `covey doctor`. */
export interface CheckResult {
  /**
   * A node has `start`, `mount`, `port`, `dns`, `link`, `outbound`, `inbound`, `peers` and `clock`.
   * Later versions may add words.
   */
  readonly check: string;
  readonly status: "ok" | "skipped" | "warning" | "error";
  /** Says what was tried, or why not. After a failure also the likely cause and its remedy. */
  readonly message: string;
}

export type NodeCheck =
  | "start"
  | "mount"
  | "port"
  | "dns"
  | "link"
  | "outbound"
  | "inbound"
  | "peers"
  | "clock"
  | "consul"
  | "store"
  | "logs"
  | "reboot"
  | "encryption"
  | "network";

/** A result of this agent's own self-test. The table of problems has a row for each check. */
export interface NodeCheckResult extends CheckResult {
  readonly check: NodeCheck;
}

export interface SelfTestView {
  readonly node: string;
  /** A test is under way, and `checks` are those of the one before. Ask again. */
  readonly running: boolean;
  readonly checks: readonly CheckResult[];
}

/** A node's answer to a peer that wants its ports tried. */
export interface CallBackView {
  /** The TCP ports to which no connection could be made. */
  readonly closed: readonly number[];
  /** The calendar time at which the request arrived. */
  readonly wallMs: number;
}

export function isFailure({ status }: CheckResult): boolean {
  return status === "warning" || status === "error";
}

/** Two clocks that differ by less count as equal. NTP keeps them within milliseconds. */
const clockToleranceMs = 10_000;

/**
 * By how much the own clock is at least ahead of another, which showed `otherMs` at some moment
 * between a request and its answer. So a slow answer is never taken for a wrong clock.
 * Negative: it is behind. 0: they agree.
 */
export function clockAheadMs(askedMs: number, otherMs: number, answeredMs: number): number {
  const aheadMs = Math.max(0, askedMs - otherMs) + Math.min(0, answeredMs - otherMs);
  return Math.abs(aheadMs) > clockToleranceMs ? aheadMs : 0;
}

/**
 * The name of the self-test's container, image and table of packet rules. It is the same for each
 * test, so the next test, or the node's removal, finds what a killed agent has left.
 */
export function selfTestName(cluster: string, node: string): string {
  return `covey_self-test__${cluster}_${node}`;
}

/** The targets of the test container's links. No service can have such a name. */
export const selfTestTarget = { onBridge: "_self-test", onNetwork: "_self-test-network" } as const;

/** These fields decide whether a failed check concerns a task. */
export interface TaskNeeds {
  readonly network: string;
  readonly links?: Readonly<Record<string, string>> | undefined;
}

/** Whether a new container of such a task may work worse than one that runs already. */
export function concerns(
  { check, status }: CheckResult,
  { network, links = {} }: TaskNeeds,
): boolean {
  if (status !== "error") return false;
  if (check === "start" || check === "mount") return true;
  if (network === "host") return false;
  if (check === "network") return network === "cluster";
  return check === "link"
    ? Object.keys(links).length > 0
    : ["port", "dns", "outbound"].includes(check);
}

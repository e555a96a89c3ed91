import type { Portion } from "../sharing/portion";
import type { Resources } from "../sharing/resources";
import type { RefusedLink } from "./refused-link";
import type { CheckResult } from "./self-test";
import type { CertificateEnds } from "./tls";

/** A node's description of itself when it attaches to the master. */
export interface NodeInfo {
  readonly name: string;
  readonly address: string;
  /** Where visitors reach it. Empty: it shall get none. undefined: no such address is known. */
  readonly publicAddresses?: readonly string[] | undefined;
  readonly resources: Resources;
  /** The part of `resources` that the node's configuration reserves for roles. undefined: none. */
  readonly reserved?: readonly Portion[] | undefined;
  readonly attributes: Readonly<Record<string, string>>;
  /** The ports on which the agent and its Consul listen. undefined: the agent is too old to say. */
  readonly ownPorts?: readonly number[] | undefined;
  readonly voter: boolean;
  readonly version: string;
  /**
   * Why the node cannot run tasks (Docker does not answer, ...) and is not offered. undefined: it
   * is healthy.
   */
  readonly unhealthy: string | undefined;
  /** The use of the fuller one of the agent's and Docker's disks. undefined: it is below 90 %. */
  readonly fullDiskPercent?: number | undefined;
  /** The tasks with the most files of their own on a nearly full disk, in words. */
  readonly largestContainers?: string | undefined;
  /** The checks of its self-test that fail. undefined: none does. */
  readonly failedChecks?: readonly CheckResult[] | undefined;
  /** The ports at which its links were lately refused. undefined: none. */
  readonly refusedLinks?: readonly RefusedLink[] | undefined;
  /**
   * When the agent's process started, in calendar time. Distinguishes it from the previous process.
   * undefined: the agent is too old to say.
   */
  readonly startedAtMs?: number | undefined;
  /** As Docker names it: `linux/amd64`. undefined: the agent is too old to say. */
  readonly platform?: string | undefined;
  /** The mode of its cluster network. undefined: it is configured without one. */
  readonly isolation?: string | undefined;
  /** undefined: the agent is too old to say. */
  readonly certificateEnds?: CertificateEnds | undefined;
}

/** Durable: an admitted node is missed when it is unavailable, until an operator forgets it. */
export interface AdmittedNode {
  readonly name: string;
  readonly address: string;
  readonly voter: boolean;
  readonly draining: boolean;
  /**
   * When the remaining tasks are or were killed, in calendar time. undefined: the node is not
   * draining, or the time is unknown.
   */
  readonly drainedByMs?: number | undefined;
  /**
   * For a drain: `when-empty` if the node will be gone once it is empty, `now` if it is. Ends when
   * the drain is cancelled.
   */
  readonly gone?: "when-empty" | "now" | undefined;
  /**
   * For a drain before a shutdown: `startedAtMs` of the current agent. The drain ends when another
   * agent process attaches.
   */
  readonly untilRestartOf?: number | undefined;
}

/**
 * A node that an operator declared gone. Its tasks are lost for good, whatever its agent reports.
 */
export interface GoneNode {
  readonly name: string;
  /** Since when, in calendar time. */
  readonly atMs: number;
}

/** The certificates of one name that begin before a time. A renewal keeps a certificate's beginning. */
export interface Revocation {
  readonly name: string;
  /** Calendar time, by the clock that made the certificates. */
  readonly atMs: number;
}

const undrained = {
  draining: false,
  drainedByMs: undefined,
  gone: undefined,
  untilRestartOf: undefined,
} as const;

/**
 * `byMs` undefined ends the drain and `gone`. Another drain does not cancel `gone`. The result does
 * not end with a restart.
 */
export function drainedBy(
  node: AdmittedNode,
  byMs: number | undefined,
  gone?: AdmittedNode["gone"],
): AdmittedNode {
  if (byMs === undefined) return { ...node, ...undrained };
  const departure = node.gone === "now" ? node.gone : (gone ?? node.gone);
  return { ...node, ...undrained, draining: true, drainedByMs: byMs, gone: departure };
}

/**
 * Drains until an agent process other than the one from `startedAtMs` attaches. A drain by an
 * operator stays permanent and gets this deadline.
 */
export function drainedUntilRestart(
  node: AdmittedNode,
  byMs: number,
  startedAtMs: number,
): AdmittedNode {
  const isOperators = node.draining && node.untilRestartOf === undefined;
  return { ...drainedBy(node, byMs), untilRestartOf: isOperators ? undefined : startedAtMs };
}

/** The node was drained until its agent restarts, and the agent has restarted. */
export function hasRestarted(
  { untilRestartOf }: AdmittedNode,
  info: Pick<NodeInfo, "startedAtMs"> | undefined,
): boolean {
  const { startedAtMs } = info ?? {};
  return (
    untilRestartOf !== undefined && startedAtMs !== undefined && startedAtMs !== untilRestartOf
  );
}

export function isSameAdmission(a: AdmittedNode, b: AdmittedNode): boolean {
  return (
    a.address === b.address &&
    a.voter === b.voter &&
    a.draining === b.draining &&
    a.drainedByMs === b.drainedByMs &&
    a.gone === b.gone &&
    a.untilRestartOf === b.untilRestartOf
  );
}

import type { AuditEntry, AuditQuery, AuditView } from "../../contract/audit";
import type { RaisedProblem } from "../../contract/index";
import type { ActivityView } from "../../contract/console";
import type { ListedTask } from "./figures";

type Words = Pick<AuditEntry, "kind" | "name" | "text" | "role" | "program">;

/** An action or an event, in the words of the audit log. Never holds a secret. */
export interface Deed extends Words {
  /** It is done even while the store is unavailable. Its entry then waits on the node's disk. */
  readonly isUrgent?: true;
  /** For a request that clients repeat until it takes effect: whether this one did. */
  readonly hasChanged?: (answer: unknown) => boolean;
}

/** Arguments may hold secrets, and so may a first word that is not the name of a program. */
export function programOf([program = ""]: readonly string[]): Pick<Deed, "program"> {
  return /^[\w./+-]{1,100}$/.test(program) ? { program } : {};
}

export interface AuditReport extends Words, Doer {
  /** Reports with the same key are one entry, so a report may be repeated. */
  readonly key?: string;
  /** Calendar time. undefined: now, by the master's clock. */
  readonly atMs?: number;
  /** `unchanged` hides the entry: see `Deed.hasChanged`. */
  readonly outcome: AuditEntry["outcome"] | "unchanged";
}

/** Cuts the texts that callers choose, so that every entry fits into a page. */
export function shortened(report: AuditReport): AuditReport {
  const cut = (text: string, most: number): string =>
    text.length <= most ? text : `${text.slice(0, most)}...`;
  const { text, name, by, role } = report;
  return {
    ...report,
    text: cut(text, 500),
    name: cut(name, 255),
    by: by && cut(by, 128),
    role: role && cut(role, 255),
  };
}

/** The cause of an activity, and the principal behind it. */
export type Doer = Pick<ActivityView, "cause" | "by">;

export const byCluster: Doer = { cause: "cluster" };

/** `principal` undefined: the caller used the cluster's token without a name. */
export function doerOf(principal: string | undefined): Doer {
  return principal === undefined ? { cause: "token" } : { cause: "principal", by: principal };
}

/** The master's methods for those who watch the cluster. They throw ControlError. */
export interface WatchControl {
  /**
   * Grows with each input that the master handles in its term. While it stays the same, no task and
   * no node has changed.
   */
  revision(): number;
  /**
   * The tasks that have not ended. `spec` and `status` stay the same objects until they change.
   * Throws `recovering` while agents are returning.
   */
  liveTasks(): readonly ListedTask[];
  /** The last tasks that ended in this term, newest first. */
  endedTasks(): readonly ListedTask[];
  /** Newest first. Throws `recovering` or `store-unavailable` until the log has been read. */
  activity(): readonly ActivityView[];
  /** Searches the audit log. Throws like `activity`. */
  audit(query: AuditQuery): Promise<AuditView>;
  /** The problems of the audit log, and of stored values and records that cannot be read. */
  storeProblems(): RaisedProblem[];
  /** Resolves when the report is in the store. Throws `store-unavailable` or `deposed`. */
  record(report: AuditReport): Promise<void>;
}

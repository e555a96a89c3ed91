import type { Causes } from "./problem-table";

/** `GET /v1/problems` (master): a fault that lasts until somebody or something mends it. */
export interface StandingProblem {
  readonly kind:
    "cluster" | "store" | "node" | "volume" | "image" | "service" | "job" | "backup" | "receiver";
  readonly name: string;
  /** The volume's member, where the fault concerns only one. */
  readonly member?: number | undefined;
  /** A word for programs, such as `lost` or `backup-fails`. Later versions may add words. */
  readonly cause: string;
  /** `error`: work or data is affected. `warning`: it may be soon, or it was not done as asked. */
  readonly severity: "error" | "warning";
  /** One sentence for people, with the way out where there is one. */
  readonly message: string;
  /** `message` as a headline, without ids, lists and commands. undefined: it has no shorter form. */
  readonly brief?: string | undefined;
  /** Reading the entry needs `read` in this role. undefined: everybody may read it. */
  readonly role?: string | undefined;
}

type Kind = StandingProblem["kind"];

/** Lists show causes, such as a lost node, before their effects. */
export const causesFirst: readonly Kind[] = [
  "cluster",
  "store",
  "node",
  "volume",
  "image",
  "service",
  "job",
  "backup",
  "receiver",
];

type ReportedCause = string & { readonly isReported: true };

/** A problem that this master raises: its cause has a row in `problemTable`, or another program reported it. */
export type RaisedProblem<Of extends Kind = Kind> = {
  [One in Of]: Omit<StandingProblem, "kind" | "cause"> & {
    readonly kind: One;
    readonly cause: Causes[One] | ReportedCause;
  };
}[Of];

/** Admits a cause that this code does not choose: the name of a service's check, or of another agent's. */
export function reportedCause(cause: string): ReportedCause {
  return cause as ReportedCause;
}

/** Stays the same while a problem stands, even if its message changes. */
export function problemKey({ kind, name, member, cause }: StandingProblem): string {
  return `${kind} ${name} ${cause} ${member ?? ""}`.trimEnd();
}

import * as z from "zod";
import { parseTime } from "../lib/calendar/time";
import type { ActivityView } from "./console";

/** An entry of the audit log. */
export interface AuditEntry extends ActivityView {
  /**
   * `unknown`: it is under way, or the master or the store failed meanwhile, so it may have taken
   * effect. `failed`: the cluster refused it.
   */
  readonly outcome: "done" | "failed" | "unknown";
  /** The program of a command in a task, without its arguments. */
  readonly program?: string | undefined;
}

/** `GET /v1/audit`, in the order in which the entries were stored. */
export interface AuditView {
  readonly entries: readonly AuditEntry[];
  /** The `after` of the next request, even if there are no entries. undefined: the log ends here. */
  readonly next?: string | undefined;
}

const time = z.iso.datetime({ offset: true }).transform(parseTime);

export const auditQuerySchema = z.strictObject({
  since: time.optional(),
  until: time.optional(),
  by: z.string().min(1).max(128).optional(),
  cause: z.enum(["principal", "token", "cluster"]).optional(),
  after: z
    .string()
    .regex(/^\d+-\d+-\d+$/, "must be the id of an entry")
    .optional(),
  limit: z.coerce.number().int().min(1).max(1000).default(1000),
});

/** `since` and `until` are calendar times in milliseconds. */
export type AuditQuery = z.output<typeof auditQuerySchema>;

/** Unknown fields are dropped and any kind is taken, because a newer agent may report. */
export const auditReportsSchema = z.object({
  reports: z.array(
    z.object({
      key: z.string().max(64),
      atMs: z.number().min(0).max(8.64e15).optional(),
      cause: z.enum(["principal", "token", "cluster"]),
      by: z.string().optional(),
      kind: z.string().max(32),
      name: z.string(),
      text: z.string(),
      role: z.string().optional(),
      program: z.string().max(100).optional(),
      outcome: z.enum(["done", "failed", "unknown", "unchanged"]),
    }),
  ),
});

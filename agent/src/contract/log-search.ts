/** The search in the week of output that each node keeps of its services and jobs. */
import * as z from "zod";
import { logsSchema } from "./task";

/** V8 finds a text of up to 250 characters in linear time, whatever it is. */
const textMost = 250;

const names = z
  .string()
  .max(8000)
  .regex(
    /^[a-z0-9-]{1,63}\*?(,[a-z0-9-]{1,63}\*?)*$/,
    "must be names of services or jobs with commas between them, such as web,staging-*",
  );

/** `GET /v1/logs?...` */
export const logSearchSchema = logsSchema.pick({ since: true, stream: true }).extend({
  names: names.optional(),
  except: z.string().max(12_000).optional(),
  task: z.string().min(1).max(200).optional(),
  grep: z
    .string()
    .max(textMost, `must have at most ${textMost} characters: search for a part of the text`)
    .regex(/^[^\n]*$/, "must be one line: search for one, and ask for its context")
    .optional(),
  ignoreCase: z.enum(["true", "false"]).default("false"),
  until: logsSchema.shape.since,
  context: z.coerce.number().int().min(0).max(200).default(0),
  order: z.enum(["oldest", "newest"]).default("oldest"),
  limit: z.coerce.number().int().min(1).max(5000).default(1000),
  cursor: z
    .string()
    .max(4000)
    .regex(/^\d{1,15}~[^~]*~[^~]*$/, "must be the `next` of the previous page")
    .optional(),
});

export interface LogSearchQuery {
  /** Services and jobs, with commas between them. `staging-*` is a prefix. Default: all. */
  readonly names?: string | undefined;
  /** Services, jobs and tasks to leave out, with commas between them. */
  readonly except?: string | undefined;
  /** A task's id, or `JOB.RUN` for all attempts of a run. */
  readonly task?: string | undefined;
  /** A literal text of at most 250 characters. Default: every line matches. */
  readonly grep?: string | undefined;
  readonly ignoreCase?: boolean | undefined;
  /** ISO 8601. */
  readonly since?: string | undefined;
  /** ISO 8601. Only lines before this time match. */
  readonly until?: string | undefined;
  readonly stream?: "stdout" | "stderr" | "both" | undefined;
  /** The lines before and after each match, at most 200. */
  readonly context?: number | undefined;
  /** Which lines come first. Default: the oldest. */
  readonly order?: "oldest" | "newest" | undefined;
  /** The most matches of one page, up to 5000. Default: 1000. */
  readonly limit?: number | undefined;
  /** The `next` of the previous page. All other fields but `limit` must stay the same. */
  readonly cursor?: string | undefined;
}

export interface KeptLine {
  /** `2026-01-01T02:00:00.123456789Z`. No two lines of a task have the same. */
  readonly time: string;
  readonly stream: "stdout" | "stderr";
  /** As the task wrote it, with any control characters, but without the line's end. */
  readonly text: string;
  /** The line has no end here. The task's next line may continue it. */
  readonly isPart?: true | undefined;
}

export interface FoundLine extends KeptLine {
  /** Its first word is the service or the job. */
  readonly task: string;
  readonly node: string;
  /**
   * With `context`: the task's lines around this one, the oldest first. They stop at another match,
   * so two matches may share lines.
   */
  readonly before?: readonly KeptLine[] | undefined;
  readonly after?: readonly KeptLine[] | undefined;
}

/** A part of the output that the search could not see. */
export interface LogGap {
  readonly node: string;
  /**
   * The whole node was not searched if it is `dead`, `silent` or too `old`. Lines were removed for
   * the `budget` or a full `disk`, `rotated` away by Docker, `damaged`, or are still `unread`.
   */
  readonly cause: "dead" | "silent" | "budget" | "disk" | "rotated" | "damaged" | "unread";
  /** A sentence for people. Several pages may have the same. */
  readonly message: string;
}

/** `GET /v1/logs`: what the nodes found in about a second. */
export interface LogPage {
  /** In the order that was asked for. A page may have none although more follow. */
  readonly lines: readonly FoundLine[];
  /** The `cursor` of the next page. Absent: the search is complete. */
  readonly next?: string | undefined;
  /** With `next`: the time that the search has reached, if it has begun. */
  readonly reached?: string | undefined;
  readonly gaps: readonly LogGap[];
  /** The tasks that have lines in the period, whether they match or not: each node's newest 200. */
  readonly tasks: readonly string[];
}

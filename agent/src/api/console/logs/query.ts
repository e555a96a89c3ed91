import { logsSchema } from "../../../contract/index";
import * as z from "zod";

/** Less than for plain logs, because a service's stream has this many lines of each instance. */
const tail = z.coerce.number().int().min(0).max(10_000).default(100);

export const serviceLinesSchema = logsSchema.pick({ since: true }).extend({ tail });
export const taskLinesSchema = logsSchema.pick({ since: true, at: true }).extend({ tail });

export type LinesQuery = z.output<typeof serviceLinesSchema>;

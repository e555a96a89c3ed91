import * as z from "zod";
import { nameSchema } from "./service";

/** `POST /v1/nodes/NAME/drain`; `DELETE` of the same path ends the drain. */
export const drainSchema = z.strictObject({
  /** After this time the node's remaining tasks are killed. */
  deadlineMs: z.number().int().min(0).max(7_200_000).default(30_000),
  /** For a machine that shuts down: the drain ends when the node's agent restarts. */
  untilRestart: z.boolean().default(false),
});

/** `POST /v1/nodes/NAME/revoke`. */
export const revokeSchema = z.strictObject({
  /** The node's certificates that begin before this time are refused. Milliseconds since 1970. */
  beforeMs: z.number().int().min(0),
});

/** `POST /v1/master/transfer`. */
export const transferSchema = z.strictObject({
  /** A voter; if absent, any suitable one. */
  to: nameSchema.optional(),
});

const voterNames = z
  .array(nameSchema)
  .refine(
    (names) => [1, 3, 5, 7].includes(names.length),
    "must be 1, 3, 5 or 7 names: an even number survives no more failures than one voter fewer, and without voters there is no master",
  )
  .refine((names) => new Set(names).size === names.length, "must not name a node twice");

/** `POST /v1/agent/recover`. */
export const recoverSchema = z.strictObject({
  voters: voterNames,
  /** Voters that will not come back. They must be named, so that nobody removes them by mistake. */
  lost: z.array(nameSchema).min(1, "must name the voters that are lost for good").max(7),
});

/** `PUT /v1/voters`. */
export const votersSchema = z.strictObject({
  names: voterNames,
  /** Unknown nodes are waited for instead of refused. */
  awaitUnknown: z.boolean().default(false),
});

/** The schemas of all bodies and queries. `routes.ts` refers to them by name. */
import * as z from "zod";
import { pageQuery } from "./page";
import { nameSchema } from "./service";
import { logsSchema } from "./task";

export {
  clusterBackupSchema,
  downloadSchema,
  restorePlanSchema,
  restoreSchema,
  uploadSchema,
} from "./backup";
export { auditQuerySchema, auditReportsSchema } from "./audit";
export { roleSchema } from "./frameworks";
export { imageSchema, pieceSchema, recipeSchema } from "./image";
export { backfillSchema, jobSchema, oneOffSchema, runRequestSchema } from "./job";
export { logSearchSchema } from "./log-search";
export { shutdownSchema } from "./maintenance";
export { secretsStepSchema } from "./new-secrets";
export { drainSchema, recoverSchema, revokeSchema, transferSchema, votersSchema } from "./node";
export { fenceSchema } from "./fence";
export { notifySchema } from "./notify";
export { ownerSchema } from "./owner";
export { principalSchema } from "./principal";
export { retireSchema, rollbackSchema, serviceSchema } from "./service";
export { logsSchema, runOutputSchema, statsSchema } from "./task";
export { importPieceSchema, importSchema, volumeActionSchema, volumeSchema } from "./volume";
export { plannedChangesSchema, survivalSchema, whatIfSchema } from "./what-if-requests";

export const leaveSchema = z.strictObject({ stopTasks: z.boolean().default(false) });

export const callBackSchema = z.strictObject({
  node: nameSchema,
  ports: z.array(z.int().min(1).max(65_535)).max(16),
  /** Tries the node's test container on the cluster network, not the node itself. */
  onNetwork: z.boolean().optional(),
});

export const renewalSchema = z.strictObject({ publicKey: z.string().max(1024) });

export const serviceFilterSchema = z.strictObject({ service: nameSchema.optional() });

export const usageSchema = z.strictObject({ range: z.enum(["day", "week"]).default("week") });

export const supplySchema = z.strictObject({ role: z.string().optional() });

export const offersSchema = z.strictObject({
  framework: z.string().optional(),
  node: z.string().optional(),
  ...pageQuery,
});

/** Less than for plain logs, because a service's stream has this many lines of each instance. */
const tail = z.coerce.number().int().min(0).max(10_000).default(100);

export const serviceLinesSchema = logsSchema.pick({ since: true }).extend({ tail });
export const taskLinesSchema = logsSchema.pick({ since: true, at: true }).extend({ tail });

export type LinesQuery = z.output<typeof serviceLinesSchema>;

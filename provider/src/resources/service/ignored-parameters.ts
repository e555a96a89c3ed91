/** The one change of an upgrade from 0.2.0 that a plan shows in no attribute. */
import { isUnknown } from "../../plugin";
import type { DeferrableContext } from "../../plugin";
import type { ServiceModel, ServicePlan } from "./schema";

/** Covey 0.2.0 wrote these into the file of a member of PostgreSQL, where Patroni ignores them. */
const ignored = new Set([
  "max_connections",
  "max_locks_per_transaction",
  "max_prepared_transactions",
  "max_replication_slots",
  "max_wal_senders",
  "max_worker_processes",
  "track_commit_timestamp",
  "wal_keep_size",
  "wal_level",
  "wal_log_hints",
]);

/** Warns of each parameter that begins to take effect when members of 0.2.0 are replaced. */
export function warnOfIgnoredParameters(
  { diagnostics }: DeferrableContext,
  { env }: ServicePlan,
  prior: ServiceModel | undefined,
): void {
  if (!prior?.env || env === null || isUnknown(env)) return;
  // Only the members of 0.2.0 have the variable STRICT.
  if (!("STRICT" in prior.env && "DATA_UID" in prior.env) || "STRICT" in env) return;
  for (const [name, value] of parametersOf(env["PARAMETERS"]))
    if (ignored.has(name.toLowerCase()))
      diagnostics.warn(
        `PostgreSQL '${prior.name}' gets ${name} = ${String(value)}`,
        `Covey 0.2.0 ignored this entry of 'parameters'. This deploy applies it, in place of the default or of a value from 'patronictl edit-config'. 'SHOW ${name}' tells the present value; to keep that, write it into 'parameters'.`,
      );
}

function parametersOf(json: unknown): [string, unknown][] {
  try {
    return typeof json === "string" ? Object.entries(JSON.parse(json) as object) : [];
  } catch {
    // A service of the user's own may have variables of these names.
    return [];
  }
}

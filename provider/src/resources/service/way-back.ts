import type { ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";

/**
 * Advice for a reverted release whose job has failed: most migration tools refuse a database that is
 * newer than they are. It begins with a space. Empty in any other case, or if the cluster does not answer.
 */
export async function wayBack(
  client: CoveyClient,
  { spec: { name, beforeUpdate: job }, version }: ServiceView,
): Promise<string> {
  if (job === undefined) return "";
  const runs = await client.runs(job).catch(() => []);
  if (runs.find(({ cause }) => cause === "update")?.state !== "failed") return "";
  const history = await client.serviceHistory(name).catch(() => []);
  const successor = history.findIndex((one) => one.version !== version);
  const earlier = successor === -1 ? [] : history.slice(successor);
  return earlier.some((one) => one.version === version && one.state !== "bad")
    ? ` This version was deployed before. If job '${job}' fails only because the database is newer than this release, go back without the job: run 'covey rollback ${name} --to ${version}', and deploy again.`
    : "";
}

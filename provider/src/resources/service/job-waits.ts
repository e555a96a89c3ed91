import type { ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { PluginError } from "../../plugin";
import { withCluster } from "../cluster-client";
import type { AccessKey } from "../keys/access-key";

const answerWithinMs = 5000;

/**
 * The services of this deploy that have had to wait for their job in `beforeUpdate`. The master cannot
 * tell a service that comes late in a failed deploy from the next deploy, so it would run the job again
 * for it. One process of the provider serves one deploy, and so knows the difference.
 */
export class JobWaits {
  /** By cluster and job: the service that began to wait last, as it was put. */
  readonly #latest = new Map<string, ServiceView>();

  note(access: AccessKey, put: ServiceView): void {
    if (put.step) this.#latest.set(keyOf(access, put.step.job), put);
  }

  /** @throws PluginError if the job has failed for another service of this deploy */
  async refuseAfterFailure(access: AccessKey, service: string, job: string): Promise<void> {
    const other = this.#latest.get(keyOf(access, job));
    if (!other || other.spec.name === service) return;
    // Without an answer the service is put, and the master holds it until a run has succeeded.
    const asked = withCluster(access, (client) => hasJobFailed(client, other, job));
    if (!(await asked.catch(() => false))) return;
    throw new PluginError(
      `Service '${service}' was not deployed`,
      `Job '${job}' must succeed first, and it has failed in this deploy, for service '${other.spec.name}'. Correct the cause and deploy again: the job then runs again, once for all its services.`,
    );
  }
}

function keyOf({ cluster }: AccessKey, job: string): string {
  return `${cluster}/${job}`;
}

async function hasJobFailed(client: CoveyClient, put: ServiceView, job: string): Promise<boolean> {
  const call = { signal: AbortSignal.timeout(answerWithinMs) };
  const view = await client.findService(put.spec.name, call);
  if (view?.version === put.version)
    return view.step?.state === "failed" && view.step.run !== undefined;
  if (view?.rolledBack?.from !== put.version) return false;
  // A service is also rolled back if its job has succeeded and its instances fail.
  const runs = await client.runs(job, call);
  return runs.find(({ cause }) => cause === "update")?.state === "failed";
}

import type { RunView, ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { PluginError } from "../../plugin";
import { withCluster } from "../cluster-client";
import type { AccessKey } from "../keys/access-key";

const answerWithinMs = 5000;

interface Wait {
  /** `service 'web'`. */
  readonly who: string;
  readonly hasFailed: (client: CoveyClient) => Promise<boolean>;
}

/**
 * The services and jobs of this deploy that have had to wait for their job in `beforeUpdate`. The master cannot
 * tell a service that comes late in a failed deploy from the next deploy, so it would run the job again
 * for it. One process of the provider serves one deploy, and so knows the difference.
 */
export class JobWaits {
  /** By cluster and job: the one that began to wait last. */
  readonly #latest = new Map<string, Wait>();

  note(access: AccessKey, put: ServiceView): void {
    const job = put.step?.job;
    if (job === undefined) return;
    const hasFailed = (client: CoveyClient) => hasJobFailed(client, put, job);
    this.#latest.set(keyOf(access, job), { who: `service '${put.spec.name}'`, hasFailed });
  }

  /** The job `waiting` waits for this run. */
  noteRun(access: AccessKey, waiting: string, { job, id }: RunView): void {
    const hasFailed = async (client: CoveyClient) =>
      (await client.run(job, id, { signal: AbortSignal.timeout(answerWithinMs) })).state ===
      "failed";
    this.#latest.set(keyOf(access, job), { who: `job '${waiting}'`, hasFailed });
  }

  /** @throws PluginError if the job has failed for another service or job of this deploy */
  async refuseAfterFailure(
    access: AccessKey,
    name: string,
    job: string,
    noun: "Service" | "Job" = "Service",
  ): Promise<void> {
    const other = this.#latest.get(keyOf(access, job));
    if (!other || other.who === `${noun.toLowerCase()} '${name}'`) return;
    // Without an answer it is put, and the master holds it until a run has succeeded.
    if (!(await withCluster(access, other.hasFailed).catch(() => false))) return;
    throw new PluginError(
      `${noun} '${name}' was not deployed`,
      `Job '${job}' must succeed first, and it has failed in this deploy, for ${other.who}. Correct the cause and deploy again: the job then runs again, once for all its services.`,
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

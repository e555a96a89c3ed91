import type { ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";

type Spec = ServiceView["spec"];

const namesShown = 20;

/**
 * Sentences about what a rollback does not undo: other users of the failed image, and the work
 * of the job before the update. Each begins with a space. A caller may lack the right to see jobs.
 */
export async function leftBehind(client: CoveyClient, failed: Spec, good: Spec): Promise<string> {
  const parts = await Promise.allSettled([
    usersOfImage(client, failed, good),
    jobBefore(client, failed),
  ]);
  return parts.map((part) => (part.status === "fulfilled" ? part.value : "")).join("");
}

async function usersOfImage(client: CoveyClient, failed: Spec, good: Spec): Promise<string> {
  const { name, image } = failed;
  // Under one tag, a new revision is the sign of a new image.
  if (image === good.image && failed.revision === good.revision) return "";
  const [jobs, services] = await Promise.all([client.jobs(), client.services()]);
  const users = [
    ...jobs.flatMap(({ spec }) => (spec.image === image ? `job '${spec.name}'` : [])),
    ...services.flatMap(({ spec }) =>
      spec.image === image && image !== good.image && spec.name !== name
        ? `service '${spec.name}'`
        : [],
    ),
  ];
  if (users.length === 0) return "";
  const more = users.length > namesShown ? ` and ${users.length - namesShown} more` : "";
  return ` These stay on image '${image}': ${users.slice(0, namesShown).join(", ")}${more}.`;
}

async function jobBefore(client: CoveyClient, { beforeUpdate: job }: Spec): Promise<string> {
  if (job === undefined) return "";
  const run = (await client.runs(job)).find(({ cause }) => cause === "update");
  return run?.state === "succeeded"
    ? ` Job '${job}' has run for the new version, and its changes are not undone.`
    : "";
}

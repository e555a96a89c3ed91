/**
 * Keeps an app from going live on an empty volume whose data is in its repository, as after a loss of
 * all servers. Only a node can read the repository, so the apply asks, before any task has the volume.
 */
import { randomBytes } from "node:crypto";
import { text } from "node:stream/consumers";
import { jobsOf, listingEnv, parseBackups, runVariables } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { type OperationContext, PluginError } from "../../plugin";
import { accessOf, callsUntil, persist, withCluster } from "../cluster-client";
import { lastOutput, toEnd } from "../job/run-on-deploy";
import { told } from "../problems";
import { type Deadline, deadlineIn } from "../waiting";
import type { VolumeModel } from "./schema";

/** The node may have to pull restic's image. */
const listWithinMs = 600_000;

/** @throws PluginError if the new volume would start empty, and its repository has data or does not tell */
export async function refuseEmptyStart(
  context: OperationContext,
  volume: VolumeModel,
): Promise<void> {
  const { name, backup, restore_from: source, adopt, nodes, start_empty: isMeant } = volume;
  if (!backup || isMeant || (source ?? adopt) !== null || nodes?.length) return;
  const deadline = deadlineIn(listWithinMs, context.signal);
  const found = await withCluster(accessOf(volume.cluster), (client) =>
    told(`The backups of volume '${name}' cannot be listed`, () => list(client, volume, deadline)),
  );
  if (typeof found !== "string") {
    const last = found.findLast(({ files }) => files > 0);
    if (last) throw hasBackups(volume, last);
    return;
  }
  const summary = `The repository of volume '${name}' cannot be read`;
  // A folder may exist only on the node that the volume's first task chooses.
  if (backup.repository.startsWith("/")) context.diagnostics.warn(summary, found);
  else
    throw new PluginError(
      summary,
      `${found}\n\nCovey cannot tell whether it has data of this volume, so the volume was not made. Correct the backup's settings, and deploy again. To start empty without that look, give the volume or its system:\n\n  startEmpty: true,`,
    );
}

/** A text says why there is no list. */
async function list(client: CoveyClient, { name, uid }: VolumeModel, deadline: Deadline) {
  const [job, call] = [jobsOf(name).restore, callsUntil(deadline)];
  const env = { ...listingEnv, [runVariables.mayLack]: "1" };
  const request = { args: [], env, key: randomBytes(6).toString("hex") };
  const begun = await persist(deadline, () => client.requestRun(job, request, call));
  const run = await toEnd(client, begun, deadline);
  if (run.state !== "succeeded") return `restic: ${run.message}${await lastOutput(client, run)}`;
  const output = await persist(deadline, async () =>
    text(await client.runOutput(job, run.id, { stream: "stdout" }, call)),
  );
  return parseBackups(output, uid ?? "");
}

function hasBackups(
  { name }: VolumeModel,
  { id, time, files }: ReturnType<typeof parseBackups>[number],
): PluginError {
  return new PluginError(
    `Volume '${name}' would start empty, but its repository has its data`,
    `The last backup is from ${time}, and has ${files} files. The volume was not made, so nothing that uses it has started. To restore that backup, give the volume or its system this line, and deploy again:\n\n  restoreFrom: { backup: "${id}" },\n\nIn HCL, restore_from also repeats the settings of the repository. If you want new data, write startEmpty: true instead, and remove it after the deploy. The old backups stay.`,
  );
}

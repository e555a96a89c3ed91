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

type Backup = ReturnType<typeof parseBackups>[number];

/** One node has listed the repository's backups, or has failed to. */
interface Look {
  readonly node: string;
  readonly backups?: readonly Backup[];
  readonly failure?: string;
  /** With `failure`: restic itself has failed. */
  readonly hasRun?: boolean;
}

/** @throws PluginError if the new volume would start empty, and its repository has data or does not tell */
export async function refuseEmptyStart(
  context: OperationContext,
  volume: VolumeModel,
): Promise<void> {
  const { name, backup, restore_from: source, adopt, nodes, start_empty: isMeant } = volume;
  if (!backup || isMeant || (source ?? adopt) !== null || nodes?.length) return;
  const deadline = deadlineIn(listWithinMs, context.signal);
  const looks = await withCluster(accessOf(volume.cluster), (client) =>
    told(`The backups of volume '${name}' cannot be listed`, async () => {
      const places = backup.repository.startsWith("/") ? await nodesOf(client, deadline) : [""];
      return Promise.all(places.map((node) => list(client, volume, node, deadline)));
    }),
  );
  for (const { node, backups = [] } of looks) {
    const last = backups.findLast(({ files }) => files > 0);
    const isEverywhere = looks.every((one) => one.backups?.some(({ id }) => id === last?.id));
    if (last) throw hasBackups(volume, last, isEverywhere ? undefined : node);
  }
  // A node without the folder starts no container, and a program may keep the volume away from that node.
  const isRead = looks.some(({ backups }) => backups);
  const failed = looks.find(({ failure, hasRun }) => failure !== undefined && (hasRun || !isRead));
  if (failed)
    throw new PluginError(
      `The repository of volume '${name}' cannot be read`,
      `${failed.failure}\n\nCovey cannot tell whether it has data of this volume, so the volume was not made. Correct the backup's settings or create its folder, and deploy again. To start empty without that look, give the volume or its system:\n\n  startEmpty: true,`,
    );
}

/** Each node may have a folder of its own under the same path. */
async function nodesOf(client: CoveyClient, deadline: Deadline): Promise<string[]> {
  const nodes = await persist(deadline, () => client.nodes(callsUntil(deadline)));
  return nodes.flatMap(({ name, attached }) => (attached ? [name] : []));
}

/** `node` empty: any node looks. */
async function list(
  client: CoveyClient,
  { name, uid }: VolumeModel,
  node: string,
  deadline: Deadline,
): Promise<Look> {
  const [job, call] = [jobsOf(name).restore, callsUntil(deadline)];
  const env = { ...listingEnv, [runVariables.mayLack]: "1", [runVariables.listOn]: node };
  const request = { args: [], env, key: randomBytes(6).toString("hex") };
  const begun = await persist(deadline, () => client.requestRun(job, request, call));
  const run = await toEnd(client, begun, deadline);
  if (run.state !== "succeeded") {
    const hasRun = run.attempts.some(({ exitCode }) => exitCode !== undefined);
    return { node, hasRun, failure: `restic: ${run.message}${await lastOutput(client, run)}` };
  }
  const output = await persist(deadline, async () =>
    text(await client.runOutput(job, run.id, { stream: "stdout" }, call)),
  );
  return { node, backups: parseBackups(output, uid ?? "") };
}

/** `onlyOn`: a node whose folder has the backup, if others lack it. */
function hasBackups(
  { name, backup }: VolumeModel,
  { id, time, files }: Backup,
  onlyOn: string | undefined,
): PluginError {
  const first = onlyOn
    ? ` Node ${onlyOn} has that backup and others lack it, so first copy its ${backup?.repository} to them.`
    : "";
  return new PluginError(
    `Volume '${name}' would start empty, but its repository has its data`,
    `The last backup is from ${time}, and has ${files} files. The volume was not made, so nothing that uses it has started.${first} To restore that backup, give the volume or its system this line, and deploy again:\n\n  restoreFrom: { backup: "${id}" },\n\nIn HCL, restore_from also repeats the settings of the repository. If you want new data, write startEmpty: true instead, and remove it after the deploy. The old backups stay.`,
  );
}

/** `covey backup`: a backup on the voters, and from there to a file, or else one in the repository. */
import { createHash, randomBytes } from "node:crypto";
import { resolve } from "node:path";
import type { NewBackupView } from "../../contract/backup";
import { type ApiClient, ApiError } from "../../contract/index";
import { backupJob, backupParts } from "../../model/backup/backup";
import { runVariables } from "../../model/volume/run-variables";
import { RunFollower } from "../jobs/follow-run";
import type { Terminal } from "../terminal";
import { imagePart, passwordOf, type Piece, writeSealed } from "./file";

export async function backUp(client: ApiClient, terminal: Terminal, force: boolean): Promise<void> {
  await toVoters(client, terminal);
  const { repository } = await client.backup();
  if (!repository) {
    terminal.out(
      "It is lost with them: set 'backup' on the cluster, or run 'covey backup FILE'.\n",
    );
    return;
  }
  const request = {
    key: randomBytes(4).toString("hex"),
    env: force ? { [runVariables.force]: "1" } : {},
  };
  const run = await new RunFollower(client, await client.startRun(backupJob, request), {
    streams: [],
    show: () => Promise.resolve(),
    tell: (sentence) => terminal.error(`covey: ${sentence}\n`),
  }).untilEnd();
  if (run.state !== "succeeded")
    throw new Error(
      `the backup to the repository failed: ${run.message}. 'covey logs ${backupJob}' has restic's output`,
    );
  terminal.out(`A backup is in ${repository.spec.repository}, and was read back.\n`);
}

export async function backUpToFile(
  client: ApiClient,
  terminal: Terminal,
  file: string,
  joinKey: string | undefined,
): Promise<void> {
  const password = passwordOf(terminal);
  const { id, blobs } = await toVoters(client, terminal);
  async function* pieces(): AsyncGenerator<Piece> {
    if (joinKey !== undefined) yield [backupParts.joinKey, Buffer.from(joinKey)];
    yield* download(client, id, backupParts.store);
    for (const { digest, isCurrent } of blobs)
      if (isCurrent || (await isKept(client, digest)))
        yield* download(client, digest, imagePart(digest));
  }
  await writeSealed(resolve(terminal.folder, file), password, pieces());
  terminal.out(`${file} has it with the built images, and was read back.\n`);
  if (joinKey === undefined)
    terminal.error(
      "covey: the file has NO JOIN KEY, so it cannot make the cluster anew: run this command in the project that has Terraform's state\n",
    );
}

async function toVoters(client: ApiClient, terminal: Terminal): Promise<NewBackupView> {
  const made = await client.backUp();
  terminal.out(`Backup ${made.id} is on the voters ${made.nodes.join(", ")}.\n`);
  for (const fault of made.faults) terminal.error(`covey: there is no copy on ${fault}\n`);
  return made;
}

/** A lost earlier version of an image cannot be built again, so it must not fail every backup. */
async function isKept(client: ApiClient, file: string): Promise<boolean> {
  try {
    await client.downloadBackup({ file, offset: 0 });
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.problem.status === 404) return false;
    throw error;
  }
}

async function* download(client: ApiClient, file: string, name: string): AsyncGenerator<Piece> {
  const hash = createHash("sha256");
  for (let offset = 0, bytes = 1; offset < bytes;) {
    const piece = await client.downloadBackup(
      { file, offset },
      { signal: AbortSignal.timeout(120_000) },
    );
    const data = Buffer.from(piece.data, "base64");
    [offset, bytes] = [offset + data.length, piece.bytes];
    hash.update(data);
    yield [name, data];
  }
  if (name !== backupParts.store && file !== `sha256:${hash.digest("hex")}`)
    throw new Error(
      `${file} of an image is damaged on a node: try again after the nodes' daily check`,
    );
}

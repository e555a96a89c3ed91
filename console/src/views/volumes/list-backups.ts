import {
  type Backup,
  listingEnv,
  parseBackups,
  type RunView,
  type VolumeView,
} from "../../contract";
import { get, post, send, v1 } from "../../live/api";
import { sleep } from "../../live/sleep";

const everyMs = 500;

/** Lets the volume's job read the repository. Throws Error if it cannot. */
export async function listBackups({ spec, uid }: VolumeView): Promise<Backup[]> {
  const job = `restore-${spec.name}`;
  let run = await post<RunView>(v1`/jobs/${job}/runs`, { env: listingEnv });
  while (run.endedMs === undefined) {
    await sleep(everyMs);
    run = await get<RunView>(v1`/jobs/${job}/runs/${run.id}`);
  }
  if (run.state !== "succeeded") throw new Error(`the backups cannot be listed: ${run.message}`);
  const output = await send(`${v1`/jobs/${job}/runs/${run.id}/output`}?stream=stdout`);
  return parseBackups(await output.text(), uid);
}

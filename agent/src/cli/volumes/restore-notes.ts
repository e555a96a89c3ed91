/** A program can leave notes in its backup, such as what a restore cannot bring back. */
import type { ApiClient, VolumeView } from "../../contract/index";
import { jobsOf } from "../../model/volume/volume";
import { printable } from "../table";
import { type Client, outputOf } from "./backups";
import type { Tell } from "./follow";

/** Tells the notes that `restore.sh` has printed in the volume's last restore or drill. */
export async function tellRestoreNotes(
  client: Client & Pick<ApiClient, "runs">,
  { spec, lastRestore }: VolumeView,
  tell: Tell,
): Promise<void> {
  if (!lastRestore) return;
  const beganMs = lastRestore.atMs - lastRestore.tookMs;
  // The restore has succeeded, so the command must not fail for its notes.
  const runs = await client.runs(jobsOf(spec.name).restore).catch(() => []);
  for (const run of runs.filter(({ endedMs = 0 }) => endedMs >= beganMs)) {
    const { stdout } = await outputOf(client, run, tell);
    for (const [note] of stdout.matchAll(/^note: .*/gm)) tell(printable(note));
  }
}

import { compactTime } from "../../lib/calendar/time";
import type { DesiredState } from "../../model/desired-state";
import type { BackupsWorld } from "../../ports/backups";
import type { Clock } from "../../ports/clock";
import type { Random } from "../../ports/random";
import { statusOf } from "./status";

/** Backs up the store on this node alone, for a master whose frameworks do not run yet. */
export async function keepUndo(
  world: BackupsWorld,
  state: DesiredState,
  clock: Clock,
  random: Random,
): Promise<void> {
  const line = statusOf({ desired: () => state })?.line ?? random.hex(8);
  const atMs = Math.floor(clock.wallMs());
  const works = await world.works();
  const backup = { ...world.identity, ...(await works.readContents()), atMs, line };
  await works.keep(`${compactTime(atMs)}-${line}-undo`, backup);
}

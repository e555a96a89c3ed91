/** The orders of events that the model plays, and that `point-in-time` replays on the real PostgreSQL. */
import { SeededRandom } from "../fakes/seeded-random";

const events = [
  "write",
  "write a segment",
  "overflow the archive",
  "back up",
  "back up in vain",
  "fail over",
  "snapshot",
  "restore a snapshot",
  "restore a backup",
  "restore without a repository afterwards",
  "restore a time",
  "undo",
  "make a mistake",
  "make a large mistake",
  "fill the volume",
] as const;

export type Event = (typeof events)[number];
export type Story = readonly Event[];

export function storyOf(seed: string): { members: number; story: Story } {
  const random = new SeededRandom(`recovery ${seed}`);
  const weighted: Story = [...events, "write", "write", "back up", "back up", "undo"];
  const story = Array.from({ length: 16 }, () => random.pick(weighted));
  return { members: Number(seed) % 3 === 0 ? 3 : 1, story };
}

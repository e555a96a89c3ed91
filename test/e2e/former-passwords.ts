import type { Covey } from "../../scripts/covey";
import { waitToPass } from "../../scripts/wait";

/** A system restarts once more after the deploy that changes its password, to drop the former one. */
export async function awaitEndOfFormer(covey: Covey): Promise<void> {
  const patience = { deadlineMs: 600_000, everyMs: 2000 };
  await waitToPass("the end of the former passwords", patience, async () => {
    const all = await covey.json("services");
    const busy = all.filter(({ formerPasswords, phase }) => formerPasswords ?? phase !== "running");
    expect(
      busy.map(({ spec, phase, formerPasswords }) => [spec.name, phase, formerPasswords]),
    ).toEqual([]);
  });
}

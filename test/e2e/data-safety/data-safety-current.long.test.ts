/** 107 steps of operators try to lose data, with current restic, PostgreSQL and Patroni, both versions of rsync, `pointInTime` and drills. */
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { OrdinaryDays } from "./ordinary-days";

jest.setTimeout(7_200_000);

const days = new OrdinaryDays();
afterAll(() => days.end());

it("loses no data with current programs", async () => {
  await days.expectNoLoss("current programs", {
    restic: await ensureResticImage(() => undefined),
    postgres: await ensurePostgresImage(() => undefined),
    recovers: true,
    oldRsyncOn: ["h1"],
    // The sparse file is larger than the volume.
    holeMiB: 120,
  });
});

/** 103 steps of operators try to lose data, with rsync 3.2.7, restic 0.14, PostgreSQL 15 and Patroni 3. */
import { ensureOldPostgresImage } from "../../../scripts/images/postgres-image";
import { ensureOldResticImage } from "../../../scripts/images/restic-image";
import { OrdinaryDays } from "./ordinary-days";

jest.setTimeout(7_200_000);

const days = new OrdinaryDays();
afterAll(() => days.end());

it("loses no data with old programs", async () => {
  await days.expectNoLoss("old programs", {
    restic: await ensureOldResticImage(() => undefined),
    postgres: await ensureOldPostgresImage(() => undefined),
    oldRsyncOn: ["h1", "h2", "h3"],
    // restic 0.14 restores a hole as zeros, so the whole file must fit into the volume.
    holeMiB: 4,
  });
});

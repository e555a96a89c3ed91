/** 101 steps of operators try to lose data, with the files on Ceph and their backups in its bucket. */
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { ensureCephImages } from "../systems/ceph-lab";
import { OrdinaryDays } from "./ordinary-days";

jest.setTimeout(7_200_000);

const days = new OrdinaryDays();
afterAll(() => days.end());

it("loses no data on Ceph", async () => {
  await days.expectNoLoss("Ceph", {
    restic: await ensureResticImage(() => undefined),
    postgres: await ensurePostgresImage(() => undefined),
    ceph: await ensureCephImages(),
    oldRsyncOn: [],
    // CephFS counts a hole against the volume's size.
    holeMiB: 4,
  });
});

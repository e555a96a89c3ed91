/** Ceph serves on any two of three hosts after all were off, and gets all copies back. */
import { CephDriver } from "./drivers/ceph";
import { coldStartOf, stepWithinMs } from "./story";

const { steps, end } = coldStartOf((site) => [new CephDriver(site)]);

jest.setTimeout(stepWithinMs);
afterAll(end);

it.each(steps)("%s", (_, expectStep) => expectStep());

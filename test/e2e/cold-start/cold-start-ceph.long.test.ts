/** Ceph serves on any two of three hosts after all were off, and gets all copies back. */
import { CephDriver } from "./drivers/ceph";
import { testColdStart } from "./story";

testColdStart((site) => [new CephDriver(site)]);

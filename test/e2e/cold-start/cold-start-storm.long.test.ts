/** ZooKeeper and Storm serve on any two of three hosts after all were off, and get all copies back. */
import { StormDriver } from "./drivers/storm";
import { ZooKeeperDriver } from "./drivers/zookeeper";
import { testColdStart } from "./story";

testColdStart((site) => {
  const zookeeper = new ZooKeeperDriver(site);
  return [zookeeper, new StormDriver(site, zookeeper)];
});

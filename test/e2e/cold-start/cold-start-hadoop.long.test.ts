/** ZooKeeper, HDFS and YARN serve on any two of three hosts after all were off, and get all copies back. */
import { HdfsDriver } from "./drivers/hdfs";
import { YarnDriver } from "./drivers/yarn";
import { ZooKeeperDriver } from "./drivers/zookeeper";
import { coldStartOf, stepWithinMs } from "./story";

const { steps, end } = coldStartOf((site) => {
  const zookeeper = new ZooKeeperDriver(site);
  const hdfs = new HdfsDriver(site, zookeeper);
  return [zookeeper, hdfs, new YarnDriver(site, hdfs)];
});

jest.setTimeout(stepWithinMs);
afterAll(end);

it.each(steps)("%s", (_, expectStep) => expectStep());

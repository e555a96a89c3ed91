/** ZooKeeper and Spark serve on any two of three hosts after all were off, and get all copies back. */
import { SparkDriver } from "./drivers/spark";
import { ZooKeeperDriver } from "./drivers/zookeeper";
import { coldStartOf, stepWithinMs } from "./story";

const { steps, end } = coldStartOf((site) => {
  const zookeeper = new ZooKeeperDriver(site);
  return [zookeeper, new SparkDriver(site, zookeeper)];
});

jest.setTimeout(stepWithinMs);
afterAll(end);

it.each(steps)("%s", (_, expectStep) => expectStep());

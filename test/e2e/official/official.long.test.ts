/** One system on its default images: deploy, write, kill one host, read. Only `--official` runs this file. */
import type { DefaultImageName } from "../../../constructs/src/systems/default-images";
import { errorMessage } from "../../../agent/src/model/error-message";
import { ensureCephImage, ensureNodeJsImage } from "../../../scripts/images/ceph-image";
import { ensureHadoopImage } from "../../../scripts/images/hadoop-image";
import { buildPostgresOn, ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureRabbitMQImage } from "../../../scripts/images/rabbitmq-image";
import { ensureSparkImage } from "../../../scripts/images/spark-image";
import { ensureStormImage } from "../../../scripts/images/storm-image";
import { ensureValkeyImage } from "../../../scripts/images/valkey-image";
import { ensureZooKeeperImage } from "../../../scripts/images/zookeeper-image";
import { docker } from "../../../scripts/test-run/official-images";
import type { OfficialOrder, OfficialSystem } from "../../../scripts/test-run/official-images";
import { waitFor } from "../../../scripts/wait";
import type { Driver } from "../cold-start/driver";
import { CephDriver } from "../cold-start/drivers/ceph";
import { HdfsDriver } from "../cold-start/drivers/hdfs";
import { PostgresDriver } from "../cold-start/drivers/postgres";
import { RabbitMQDriver } from "../cold-start/drivers/rabbitmq";
import { SparkDriver } from "../cold-start/drivers/spark";
import { StormDriver } from "../cold-start/drivers/storm";
import { ValkeyDriver } from "../cold-start/drivers/valkey";
import { YarnDriver } from "../cold-start/drivers/yarn";
import { ZooKeeperDriver } from "../cold-start/drivers/zookeeper";
import { Site } from "../cold-start/site";
import { expectDone } from "../terraform-project";

const { COVEY_OFFICIAL: orderText } = process.env;
if (orderText === undefined) throw new Error("run this by 'npm run test:long -- --official'");
const { system, images } = JSON.parse(orderText) as OfficialOrder;

const replaced = new Map<unknown, DefaultImageName>([
  [ensureCephImage, "ceph"],
  [ensureNodeJsImage, "nodejs"],
  [ensureHadoopImage, "hadoop"],
  [ensurePostgresImage, "postgres"],
  [ensureRabbitMQImage, "rabbitmq"],
  [ensureSparkImage, "spark"],
  [ensureStormImage, "storm"],
  [ensureValkeyImage, "valkey"],
  [ensureZooKeeperImage, "zookeeper"],
]);

const layersFormat = "{{json .RootFS.Layers}}";

/** Its hosts reach no public registry, so the pulled images go to them through the lab's. */
class OfficialSite extends Site {
  /** The layers of each image that the drivers have got. */
  readonly brought = new Set<string>();

  override async bring(ensure: unknown): Promise<string> {
    const pulled = images.find(({ name }) => name === replaced.get(ensure));
    if (!pulled) throw new Error(`${system} needs an image that --official has not pulled`);
    const local = `official/${pulled.name}:${process.pid}`;
    // This build takes PostgreSQL's own repository, as a user's does.
    if (pulled.name === "postgres") await buildPostgresOn(pulled.source, local);
    else await docker("tag", pulled.source, local);
    this.brought.add((await docker("image", "inspect", "-f", layersFormat, local)).trim());
    await this.lab.push(local).finally(() => docker("rmi", local));
    return this.image(local);
  }
}

const site = new OfficialSite();
const zookeeper = new ZooKeeperDriver(site);
const hdfs = new HdfsDriver(site, zookeeper);
const driversOf: Record<OfficialSystem, () => Driver[]> = {
  zookeeper: () => [zookeeper],
  postgres: () => [new PostgresDriver(site)],
  rabbitmq: () => [new RabbitMQDriver(site)],
  valkey: () => [new ValkeyDriver(site)],
  hadoop: () => [zookeeper, hdfs, new YarnDriver(site, hdfs)],
  spark: () => [zookeeper, new SparkDriver(site, zookeeper)],
  storm: () => [zookeeper, new StormDriver(site, zookeeper)],
  ceph: () => [new CephDriver(site)],
};
const drivers = driversOf[system]();

async function eachEventually(what: string, act: (driver: Driver) => Promise<void>): Promise<void> {
  for (const driver of drivers)
    await waitFor({ what: `${driver.name} to ${what}`, deadlineMs: 420_000, everyMs: 2000 }, () =>
      act(driver).then(() => true),
    );
}

/** The layers of the images of all containers that run. */
async function runningImages(): Promise<string[]> {
  const script = `docker ps -q | xargs -r docker inspect -f '{{.Image}}' | xargs -r docker image inspect -f '${layersFormat}'`;
  const ofHosts = await Promise.all(site.livingHosts.map((host) => host.shell(script)));
  return ofHosts.flatMap((text) => text.trim().split("\n"));
}

async function expectDataKept(): Promise<void> {
  await site.start();
  for (const driver of drivers) await driver.prepare();
  site.write((cluster) => {
    for (const driver of drivers) driver.declare(cluster);
  });
  expectDone(await site.project.start("apply", "-auto-approve").ended);
  expect(site.brought.size).toBeGreaterThan(0);
  expect(await runningImages()).toEqual(expect.arrayContaining([...site.brought]));
  await eachEventually("write", (driver) => driver.write(1));
  await eachEventually("have all copies", (driver) => driver.expectWhole([1]));
  await site.lab.host("h1").kill();
  await eachEventually("write on two hosts", (driver) => driver.write(2));
  await eachEventually("read on two hosts", (driver) => driver.check([1, 2]));
}

afterAll(async () => {
  for (const driver of drivers) driver.stop?.();
  await site.down();
}, 300_000);

it(`${system} runs on the pulled images, and keeps its data when a host dies`, async () => {
  await expectDataKept().catch(async (error: unknown) => {
    const file = await site.saveEvidence("official", system).catch(errorMessage);
    process.stderr.write(`The containers' logs: ${file}\n`);
    throw error;
  });
}, 3_600_000);

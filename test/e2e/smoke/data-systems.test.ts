/** Each data system in its smallest form: it starts, takes a write, answers a read and lets no stranger in. */
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { missingForLab } from "../../../scripts/lab/lab-programs";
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
import { SmokeSite } from "./smoke-site";

jest.setTimeout(900_000);

/** If this file runs alone, it builds its images first. */
const startWithinMs = 1_800_000;

/** A list stands for its first free port. */
type Port = number | readonly number[];

/** These lie among the ephemeral ports, so any outgoing connection may hold one. The highest comes first. */
const ofRabbitmqctl = Array.from({ length: 11 }, (_, index) => 35_682 - index);

interface Group {
  readonly title: string;
  readonly hosts: number;
  /** Ports that the systems may choose, but not in so short a test. 0: one that the kernel gives out. */
  readonly closed: readonly Port[];
  /** Ports that the systems leave to other programs. */
  readonly open: readonly Port[];
  readonly driversOf: (site: SmokeSite) => readonly Driver[];
}

/** Each has its own lab, because all systems at once starve each other on two processors. */
const groups: readonly Group[] = [
  {
    title: "PostgreSQL, RabbitMQ and Valkey",
    closed: [6500, ofRabbitmqctl],
    open: [7568],
    hosts: 1,
    driversOf: (site) => [
      new PostgresDriver(site),
      new RabbitMQDriver(site),
      new ValkeyDriver(site),
    ],
  },
  {
    title: "Hadoop",
    closed: [0],
    open: [6500],
    hosts: 1,
    driversOf: (site) => {
      const zookeeper = new ZooKeeperDriver(site);
      const hdfs = new HdfsDriver(site, zookeeper);
      return [zookeeper, hdfs, new YarnDriver(site, hdfs)];
    },
  },
  {
    title: "Spark and Storm",
    closed: [0],
    open: [6500],
    hosts: 1,
    driversOf: (site) => {
      const zookeeper = new ZooKeeperDriver(site);
      return [zookeeper, new SparkDriver(site, zookeeper), new StormDriver(site, zookeeper)];
    },
  },
  // Ceph always keeps three copies.
  {
    title: "Ceph",
    closed: [7568],
    open: [0],
    hosts: 3,
    driversOf: (site) => [new CephDriver(site)],
  },
];

describeWith("Docker", dockerProbe, "data systems", () => {
  for (const { title, hosts, closed, open, driversOf } of groups)
    describeWith("a lab", missingForLab, `in the lab of ${title}`, () => {
      const site = new SmokeSite();
      const drivers = driversOf(site);

      beforeAll(() => site.startWith(hosts, drivers), startWithinMs);
      afterAll(async () => {
        for (const driver of drivers) driver.stop?.();
        await site.down();
      });

      it.each(drivers)("$name starts, writes and reads, closed to strangers", (driver) =>
        site.expectWriteAndRead(driver),
      );

      it("closes the ports that the systems may choose, and no others", async () => {
        const ports = [...closed, ...open];
        const reached = await Promise.all(ports.map((port) => site.strangerReaches([port].flat())));
        expect(ports.filter((_, index) => reached[index])).toEqual(open);
      });
    });
});

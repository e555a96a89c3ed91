import { synthesized } from "../../test/synthesized";
import type { Cluster } from "../index";

const disks = { a: ["/dev/sdb"], b: ["/dev/sdb"], c: ["/dev/sdb"] };

it.each<[string, (cluster: Cluster) => unknown, string, boolean | undefined]>([
  ["a ZooKeeper of two", (on) => on.addZooKeeper("it", { members: 2 }), "it", true],
  ["a ZooKeeper of three", (on) => on.addZooKeeper("it"), "it", undefined],
  ["a PostgreSQL of two", (on) => on.addPostgres("it", { members: 2 }), "it", true],
  ["a PostgreSQL of three", (on) => on.addPostgres("it"), "it", undefined],
  ["an HDFS with one copy", (on) => on.addHdfs("it", { replication: 1 }), "it-datanode", true],
  ["an HDFS with three copies", (on) => on.addHdfs("it"), "it-datanode", undefined],
  ["one node's disks in Ceph", (on) => on.addCeph("it", { disks }), "it-osd-a", false],
])("says whether %s needs each of its members", (_what, add, volume, essential) => {
  const find = synthesized((cluster) => void add(cluster), { trustedNetwork: true });
  expect(find("volume", volume)["essential"]).toBe(essential);
});

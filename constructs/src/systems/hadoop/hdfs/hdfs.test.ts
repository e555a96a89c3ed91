import { createHash } from "node:crypto";
import { TerraformVariable, type TerraformStack } from "cdktf";
import { running, synthesized } from "../../../../test/synthesized";
import { Duration, type Hdfs, type HdfsProps, Size } from "../../../index";

type Props = HdfsProps | ((stack: TerraformStack) => HdfsProps);

function declared(props: Props = {}, form: "small" | "failover" = "small") {
  let hdfs!: Hdfs;
  const find = synthesized(
    (cluster, stack) => {
      hdfs = cluster.addHdfs("data", {
        ...(form === "failover" && { zookeeper: cluster.addZooKeeper("zk") }),
        ...(typeof props === "function" ? props(stack) : props),
      });
      cluster.addJob("client", { image: "app", env: hdfs.clientEnv(), files: hdfs.clientFiles() });
    },
    { firewall: true },
  );
  const fileOf = (type: string, name: string, path: string) =>
    (find(type, name)["files"] as { path: string; text: string }[]).find((one) => one.path === path)
      ?.text;
  return { hdfs, find, fileOf };
}

const hdfsSite = "/etc/hadoop/hdfs-site.xml";

describe("HDFS", () => {
  it("has one NameNode, three DataNodes and no JournalNode in the small form", () => {
    const { hdfs, find } = declared();
    const image = "ghcr.io/apache/hadoop:3.4.3";
    expect(find("service", "data-namenode")).toMatchObject({ image, instances: 1 });
    expect(find("service", "data-datanode")).toMatchObject({ image, instances: 3 });
    expect(() => find("service", "data-journalnode")).toThrow("has no service");
    expect(hdfs.clientSettings).toMatchObject({
      "fs.defaultFS": "hdfs://data",
      "dfs.namenode.rpc-address.data": `${hdfs.nameNodes.addressOf(0)}:8020`,
    });
  });

  it("tells a single DataNode its size, which several learn from the agent", () => {
    const sizeOf = (members: number) =>
      declared({ dataNodes: { members, size: Size.gibibytes(2) } }).find("service", "data-datanode")
        .env["COVEY_MEMBER_MIB"];
    expect([sizeOf(1), sizeOf(2)]).toEqual(["2048", undefined]);
  });

  it("deploys ZooKeeper and the JournalNodes, then the NameNodes, the DataNodes and the clients", () => {
    const { find } = declared({}, "failover");
    const nameNodes = find("service", "data-namenode");
    expect(nameNodes.env["ZOOKEEPER_CONNECT"]).toMatch(/^\$\{covey_service\..*zk.*\.name\}--0/);
    expect(nameNodes.depends_on.join(" ")).toMatch(/covey_service\.\S*journalnode/);
    expect(nameNodes.depends_on.join(" ")).toMatch(/covey_volume\.\S*datanode/);
    expect(find("service", "data-datanode").depends_on.join(" ")).toMatch(/service\.\S*namenode/);
    expect(find("job", "client").env["HDFS_DATANODES"]).toMatch(/^\$\{covey_service\.\S*datanode/);
  });

  it("asks each member before it stops, and updates the active NameNode last", () => {
    const { find } = declared({}, "failover");
    const [may_stop, before_stop] = ["may_stop", "hand_over"].map((name) => ({
      command: ["bash", "/program/checks.sh", name],
    }));
    expect(find("service", "data-journalnode")).toMatchObject({ instances: 3, may_stop });
    expect(find("service", "data-datanode")).toMatchObject({ may_stop, before_stop });
    expect(find("service", "data-namenode")).toMatchObject({
      instances: 2,
      may_stop,
      before_stop,
      last: "active",
    });
  });

  it("restarts no member for a change of the number of DataNodes", () => {
    const { find: before } = declared({ dataNodes: { members: 4 } }, "failover");
    const { find: after } = declared({ dataNodes: { members: 5 } }, "failover");
    for (const name of ["data-journalnode", "data-namenode"])
      expect(after("service", name)).toEqual(before("service", name));
    expect(after("service", "data-datanode")).toEqual({
      ...before("service", "data-datanode"),
      instances: 5,
    });
  });

  it("declares every port, and moves all of them by portOffset", () => {
    const { find } = declared({ portOffset: 100 }, "failover");
    const portsOf = (kind: string) => find("service", `data-${kind}`)["shared_ports"];
    expect(["namenode", "journalnode", "datanode"].map(portsOf)).toEqual([
      [9970, 8120, 8119],
      [8580, 8585],
      [9964, 9966, 9967],
    ]);
  });

  it("turns deadAfter into the NameNode's interval", () => {
    const { fileOf } = declared({ deadAfter: Duration.seconds(50) });
    expect(fileOf("service", "data-namenode", hdfsSite)).toContain(
      "<name>dfs.namenode.heartbeat.recheck-interval</name><value>10000</value>",
    );
  });

  it("gives DataNodes their rack, and the NameNode the script that asks them", () => {
    const { find, fileOf } = declared({ rackAttribute: "zone" });
    expect(find("service", "data-datanode")["node_env"]).toEqual({ RACK: "zone" });
    expect(fileOf("service", "data-namenode", "/etc/hadoop/rack.sh")).toContain("covey.rack");
    expect(declared().hdfs.racks).toEqual({ settings: {}, files: {} });
  });

  it("gives settings to members and clients as text, also late ones", () => {
    const { fileOf } = declared((stack) => {
      const late = new TerraformVariable(stack, "v", { type: "string" }).stringValue;
      return { settings: { "dfs.a": "</value>&", "dfs.b": `<${late}` } };
    });
    for (const text of [
      fileOf("job", "client", hdfsSite),
      fileOf("service", "data-datanode", hdfsSite),
    ]) {
      expect(text).toContain("<value>&lt;/value&gt;&amp;</value>");
      expect(text).toContain(
        '<value>&lt;${replace(replace(replace(var.v, "&", "&amp;"), "<", "&lt;"), ">", "&gt;")}</value>',
      );
    }
  });

  it("keeps fewer copies by default if there are fewer DataNodes, and takes a late number of them", () => {
    const copies = (props: Props) => declared(props).hdfs.clientSettings["dfs.replication"];
    expect(copies({ dataNodes: { members: 2 } })).toBe("2");
    expect(copies((stack) => ({ dataNodes: { members: lateNumber(stack) } }))).toBe("3");
  });

  it("names a uid that the client's image does not know", () => {
    const { hdfs } = declared();
    expect(hdfs.clientFiles({ uid: 4711 })["/etc/passwd"]).toContain("app:x:4711:4711:");
    expect(hdfs.clientFiles()).not.toHaveProperty(["/etc/passwd"]);
  });

  it("lets the plan compare its form with that of the first deploy", () => {
    expect(declared().find("service", "data-namenode")).toMatchObject({
      labels: { "hdfs.form": "small" },
      lifecycle: {
        ignore_changes: ['labels["hdfs.form"]'],
        postcondition: [{ condition: '${self.labels["hdfs.form"] == "small"}' }],
      },
    });
  });

  it("synthesizes what is pinned here: a change restarts members, and needs a changeset", () => {
    const digestOf = (form: "small" | "failover", kind: string): string => {
      const service = declared({ rackAttribute: "rack" }, form).find("service", `data-${kind}`);
      return createHash("sha256")
        .update(JSON.stringify(running(service)))
        .digest("hex")
        .slice(0, 12);
    };
    expect({
      small: ["namenode", "datanode"].map((kind) => digestOf("small", kind)),
      failover: ["journalnode", "namenode", "datanode"].map((kind) => digestOf("failover", kind)),
    }).toEqual({
      small: ["ccf858f06c80", "f430052b4b2b"],
      failover: ["827e4b000d9b", "c8a5f90e2e44", "93da9e1365b5"],
    });
  });

  it("is refused on a cluster that is open to strangers", () => {
    expect(() => synthesized((cluster) => cluster.addHdfs("data"))).toThrow(
      "HDFS 'data' has no passwords",
    );
  });

  it("has no backup with two NameNodes", () => {
    expect(() => declared({ backup: { repository: "/b", password: "p" } }, "failover")).toThrow(
      "backup and restoreFrom are for the small form",
    );
  });

  it.each<[string, Props]>([
    ["replication is 4, but dataNodes.members is 3", { replication: 4 }],
    ["replication is 0, must be", { replication: 0 }],
    ["dataNodes.members is 0, must be", { dataNodes: { members: 0 } }],
    ["journalNodes is set, but they run only for two NameNodes", { journalNodes: {} }],
    ["deadAfter is 10 s, must be 40 s or more", { deadAfter: Duration.seconds(10) }],
    ["nameNodes.memory is 256 MiB, must be 768", { nameNodes: { memory: Size.mebibytes(256) } }],
    ["dataNodes.size is 100 MiB, must be 256", { dataNodes: { size: Size.mebibytes(100) } }],
    ["portOffset is 30000, must be 20000 or less", { portOffset: 30_000 }],
    ["portOffset is known only when", (stack) => ({ portOffset: lateNumber(stack) })],
    ["settings has 'dfs.replication', which Covey sets", { settings: { "dfs.replication": "1" } }],
    [
      "settings has 'dfs.datanode.data.dir', which Covey sets",
      { settings: { "dfs.datanode.data.dir": "/tmp" } },
    ],
    ["settings has 'dfs.a', which Hadoop's files cannot hold", { settings: { "dfs.a": "\0" } }],
  ])("refuses: %s", (message, props) => {
    expect(() => declared(props)).toThrow(`HDFS 'data': ${message}`);
  });
});

function lateNumber(stack: TerraformStack): number {
  return new TerraformVariable(stack, "number", { type: "number" }).numberValue;
}

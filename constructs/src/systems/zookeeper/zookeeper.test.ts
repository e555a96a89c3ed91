import { TerraformVariable, type TerraformStack } from "cdktf";
import { synthesized } from "../../../test/synthesized";
import { literal, Size, type ZooKeeper, type ZooKeeperProps } from "../../index";

function declared(props: ZooKeeperProps | ((stack: TerraformStack) => ZooKeeperProps) = {}) {
  let zk!: ZooKeeper;
  const find = synthesized((cluster, stack) => {
    zk = cluster.addZooKeeper("zk", typeof props === "function" ? props(stack) : props);
  });
  return {
    zk,
    service: find("service", "zk"),
    job: find("job", "zk-resize"),
    volume: find("volume", "zk"),
  };
}

describe("ZooKeeper", () => {
  it("has three members of the official image, and clients get the name of each", () => {
    const { zk, service, volume } = declared();
    expect(service).toMatchObject({ image: "zookeeper:3.9.6-jre-17", instances: 3 });
    expect(volume).toMatchObject({ members: 3 });
    expect(zk.connectString).toBe(
      "zk--0.service.consul:2181,zk--1.service.consul:2181,zk--2.service.consul:2181",
    );
  });

  it("makes each number of members a new version, before which its job runs", () => {
    const [three, one] = [declared(), declared({ members: 1 })];
    expect(one.service.env).not.toEqual(three.service.env);
    expect(one.service).toMatchObject({ before_update: "zk-resize", rollback: false });
    expect(one.job).toMatchObject({ name: "zk-resize", env: { MEMBERS: "1" } });
  });

  it("asks a member before it stops, and updates the leader last, without a pause", () => {
    const { service } = declared();
    expect(service).toMatchObject({
      may_stop: { command: ["bash", "/program/may-stop.sh"] },
      last: "leader",
    });
    expect(service).not.toHaveProperty("update");
  });

  it("gives the job only its own program, so that a change of it restarts no member", () => {
    const { service, job } = declared();
    expect(job["files"]).toMatchObject([
      { path: "/program/ensemble.sh" },
      { path: "/program/resize.sh" },
    ]);
    expect(JSON.stringify(service["files"])).not.toContain("resize.sh");
  });

  it("keeps the password in secrets alone", () => {
    const { zk, service, job } = declared({ password: "open-sesame" });
    const { secrets, ...rest } = service;
    expect(JSON.stringify([rest, job, zk.clientEnv()])).not.toContain("open-sesame");
    expect(secrets["zookeeper-jaas.conf"]).toContain('user_client="open-sesame"');
  });

  it("gives clients a login that is not the members', with the password quoted", () => {
    const { zk } = declared({ password: String.raw`a"b\c` });
    expect(zk.clientSecrets()).toEqual({
      "zookeeper-password": String.raw`a"b\c`,
      "zookeeper-jaas.conf": String.raw`Client {
  org.apache.zookeeper.server.auth.DigestLoginModule required
    username="client"
    password="a\"b\\c";
};
`,
    });
  });

  it("lets settings replace its defaults", () => {
    const lines = declared({ settings: { tickTime: "2000" } }).service.env["SETTINGS"]?.split("\n");
    expect(lines?.filter((line) => line.startsWith("tickTime="))).toEqual(["tickTime=2000"]);
  });

  it("takes a number of members that Terraform knows only later", () => {
    const { job } = declared((stack) => ({
      members: new TerraformVariable(stack, "members", { type: "number" }).numberValue,
    }));
    expect(job.env).toMatchObject({
      MEMBERS: "${var.members}",
      CONNECT: '${join(",", formatlist("zk--%d.service.consul:2181", range(0, var.members, 1)))}',
    });
  });

  it.each<[ZooKeeperProps, string]>([
    [{ members: 0 }, "members is 0, must be a whole number from 1 to 9"],
    [{ members: 10 }, "members is 10, must be a whole number from 1 to 9"],
    [{ memory: Size.mebibytes(128) }, "memory is 128 MiB, must be 384 MiB or more"],
    [{ password: "" }, "password is empty, or has"],
    [{ password: "two\nlines" }, "password is empty, or has a control character"],
    [
      { password: literal("${user.home}") },
      "password is empty, or has a control character or '${'",
    ],
    [{ settings: { superUser: "client" } }, "settings has 'superUser', which Covey sets itself"],
    [{ settings: { "server.4": "x:1:2" } }, "settings has 'server.4', which Covey sets itself"],
    [
      { settings: { snapCount: "1\nskipACL=yes" } },
      "settings has 'snapCount', which is not one line",
    ],
  ])("refuses %j", (props, message) => {
    expect(() => declared(props)).toThrow(`ZooKeeper 'zk': ${message}`);
  });
});

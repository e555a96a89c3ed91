import { TerraformVariable } from "cdktf";
import { synthesized } from "../../../test/synthesized";
import { Size } from "../../index";
import type { RabbitMQProps } from "../../index";

const busWith = (props: RabbitMQProps) =>
  synthesized((cluster) => cluster.addRabbitMQ("bus", props));
const confOf = (props: RabbitMQProps) => busWith(props)("service", "bus").secrets["rabbitmq.conf"];

describe("RabbitMQ", () => {
  it("has three members of the official image, each with a volume", () => {
    const resource = busWith({});
    expect(resource("service", "bus")).toMatchObject({
      image: "rabbitmq:4.3.7-management",
      instances: 3,
      shared_ports: [5672, 4369],
    });
    expect(resource("volume", "bus")).toMatchObject({ members: 3, size_mib: 10_240 });
  });

  it("tells the number of members to the coordinator alone, so that no broker restarts for it", () => {
    const [three, five] = [busWith({ members: 3 }), busWith({ members: 5 })];
    expect(five("service", "bus")).toEqual({ ...three("service", "bus"), instances: 5 });
    expect(five("service", "bus-coordinator").env["MEMBERS"]).toBe("5");
  });

  it("changes the coordinator before the volume, and the volume before the brokers", () => {
    const resource = busWith({});
    expect(resource("volume", "bus").depends_on).toContainEqual(
      expect.stringMatching(/coordinator/),
    );
    expect(JSON.stringify(resource("service", "bus")["volumes"])).toContain("${covey_volume.");
  });

  it("gives brokers and coordinator only their own programs, so that a change restarts no others", () => {
    const resource = busWith({});
    const pathsOf = (name: string) =>
      (resource("service", name)["files"] as { path: string }[]).map(({ path }) => path);
    expect(pathsOf("bus").join()).not.toContain("coordinator");
    expect(pathsOf("bus-coordinator")).toEqual([
      "/program/coordinator/coordinator.erl",
      "/program/coordinator/start.sh",
      "/program/member/shared.hrl",
    ]);
  });

  it.each(["bus", "bus-coordinator"])("makes the root of %s read-only on request", (name) => {
    expect(busWith({ readOnlyRoot: true })("service", name)["container"]).toMatchObject({
      read_only_root: true,
      tmpfs: [{ path: "/tmp" }],
    });
  });

  it("has passwords and settings only among its secrets", () => {
    const resource = synthesized((cluster) => {
      const bus = cluster.addRabbitMQ("bus", {
        password: "hidden-1",
        metricsPassword: "hidden-2",
        cookie: "hidden3",
        settings: { "auth_ldap.dn_lookup_bind.password": "hidden-4" },
      });
      cluster.addService("shop", {
        image: "i",
        env: bus.clientEnv(),
        secrets: bus.clientSecrets(),
      });
    });
    for (const name of ["bus", "bus-coordinator", "shop"]) {
      const { secrets, ...rest } = resource("service", name);
      expect(JSON.stringify(secrets)).toContain("hidden");
      expect(JSON.stringify(rest)).not.toContain("hidden-");
      expect(JSON.stringify(rest)).not.toContain("hidden3");
    }
    expect(resource("service", "shop")).toMatchObject({
      env: { RABBITMQ_PORT: "5672", RABBITMQ_USER: "admin" },
      secrets: { "rabbitmq-password": "hidden-1" },
    });
  });

  it("generates a different secret for each purpose", () => {
    const { secrets } = busWith({})("service", "bus");
    const generated = ["password", "metrics-password", "cookie"].map((name) => secrets[name]);
    expect(new Set(generated).size).toBe(3);
    for (const secret of generated) expect(secret).toContain("sha256(");
  });

  it("fits RabbitMQ's limits to the container's memory", () => {
    const conf = confOf({ memory: Size.gibibytes(2) });
    expect(conf).toContain("total_memory_available_override_value = 2048MiB\n");
    expect(conf).toContain("raft.wal_max_size_bytes = 134217728\n");
  });

  it("lets a setting replace its own", () => {
    const conf = confOf({ settings: { default_queue_type: "classic" } });
    expect(conf?.match(/^default_queue_type.*/gm)).toEqual(["default_queue_type = classic"]);
  });

  it("takes numbers that Terraform knows only later", () => {
    const resource = synthesized((cluster, stack) => {
      const late = new TerraformVariable(stack, "late", {}).numberValue;
      cluster.addRabbitMQ("bus", { members: late, port: late, memory: Size.mebibytes(late) });
    });
    expect(resource("service", "bus-coordinator").env["MEMBERS"]).toBe("${var.late}");
    expect(resource("service", "bus").secrets["rabbitmq.conf"]).toContain("$(HOST):${var.late}\n");
    expect(JSON.stringify(resource("service", "bus"))).not.toMatch(/e\+\d{3}/);
  });

  it.each([0, 2, 1.5, -1, 11])("refuses %d members", (members) => {
    expect(() => busWith({ members })).toThrow(
      `RabbitMQ 'bus': members is ${members}, must be an odd number from 1 to 9`,
    );
  });

  it.each([
    [{ heartbeat: "1\nloopback_users = none" }, "'heartbeat' is empty or has a line break"],
    [{ heartbeat: "" }, "'heartbeat' is empty"],
    [{ "heartbeat = 1": 2 }, "must be a key of rabbitmq.conf"],
  ])("refuses the settings %j", (settings, message) => {
    expect(() => busWith({ settings })).toThrow(message);
  });
});

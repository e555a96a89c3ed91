import { dockerTask, scalar } from "../../../../test/benches/scheduler-bench";
import type { ContainerInfo, Resource, TaskInfo } from "../messages";
import { TaskRefused } from "../refusal";
import { toTaskSpec } from "./task-info";

const origin = { framework: "f1-1", node: "n1", role: "*" };
const ports = (...numbers: number[]): Resource => ({
  name: "ports",
  type: "RANGES",
  ranges: { range: numbers.map((port) => ({ begin: port, end: port })) },
});
const needs = [scalar("cpus", 0.5), scalar("mem", 64)];
const container = (docker: object, more: object = {}): Partial<TaskInfo> => ({
  container: { type: "DOCKER", docker: { image: "web:1", ...docker }, ...more },
});
const own = (more: object): ContainerInfo => ({
  type: "MESOS",
  mesos: { image: { type: "DOCKER", docker: { name: "web:1" }, ...more } },
});
const spec = (more: Partial<TaskInfo> = {}) => toTaskSpec(dockerTask("a", "n1", more), origin);

describe("a TaskInfo becomes a task", () => {
  it("as small as it can be: its image's own command on the node's network", () => {
    expect(spec()).toEqual({
      id: "f1-1.a",
      framework: "f1-1",
      name: "a",
      role: "*",
      image: "web:1",
      command: undefined,
      env: { MESOS_TASK_ID: "a", MESOS_SANDBOX: "/mnt/mesos/sandbox" },
      labels: {},
      cpus: 0.5,
      memMiB: 64,
      ports: [],
      network: "host",
      health: undefined,
      killGraceMs: 5000,
      container: undefined,
      provision: { sandbox: "open" },
      catalogName: undefined,
    });
  });

  it.each([
    [{ value: "echo $HOME" }, ["/bin/sh"], ["-c", "echo $HOME"]],
    [{ shell: false, value: "echo", arguments: ["a", "b"] }, undefined, ["echo", "a", "b"]],
    [{ shell: false, arguments: ["-p", "80"] }, undefined, ["-p", "80"]],
    [{ shell: false }, undefined, undefined],
  ])("with the command %j", (command, entrypoint, words) => {
    const made = spec({ command });
    expect(made.command).toEqual(words);
    expect(made.container?.entrypoint).toEqual(entrypoint);
  });

  it("with its environment, labels, name in the catalog, time to end", () => {
    const variables = [{ name: "A", value: "1" }, { name: "A", value: "2" }, { name: "EMPTY" }];
    const made = spec({
      command: { shell: false, environment: { variables } },
      labels: { labels: [{ key: "team", value: "eng" }, { key: "flag" }] },
      discovery: { visibility: "CLUSTER", name: "web" },
      kill_policy: { grace_period: { nanoseconds: 2.5e9 } },
    });
    expect(made).toMatchObject({
      env: { MESOS_TASK_ID: "a", A: "2", EMPTY: "" },
      labels: { team: "eng", flag: "" },
      catalogName: "web",
      killGraceMs: 2500,
    });
  });

  it("with ports on the node's network: inside as outside", () => {
    const made = spec({ resources: [...needs, ports(31_000, 31_005)] });
    expect(made.ports).toEqual([
      { name: "p0", containerPort: 31_000, hostPort: 31_000, protocol: "tcp" },
      { name: "p1", containerPort: 31_005, hostPort: 31_005, protocol: "tcp" },
    ]);
  });

  it("with mapped ports in a network of its own; those not mapped lead to the same number", () => {
    const made = spec({
      resources: [...needs, ports(31_000, 31_001)],
      ...container({
        network: "BRIDGE",
        port_mappings: [{ host_port: 31_001, container_port: 53, protocol: "UDP" }],
      }),
    });
    expect(made.network).toBe("bridge");
    expect(made.ports).toEqual([
      { name: "p0", containerPort: 53, hostPort: 31_001, protocol: "udp" },
      { name: "p1", containerPort: 31_000, hostPort: 31_000, protocol: "tcp" },
    ]);
  });

  it("with volumes, a hostname and the parameters of docker run that are there", () => {
    const parameters = [
      { key: "cap-add", value: "net_admin" },
      { key: "cap-add", value: "CAP_SYS_TIME" },
      { key: "ulimit", value: "nofile=1024:2048" },
      { key: "add-host", value: "db:10.0.0.9" },
      { key: "read-only", value: "true" },
      { key: "stop-signal", value: "SIGQUIT" },
    ];
    const volumes = [{ mode: "RO" as const, host_path: "/etc/ssl", container_path: "/ssl" }];
    const made = spec(container({ parameters }, { volumes, hostname: "web-1" }));
    expect(made.container).toEqual({
      capAdd: ["NET_ADMIN", "SYS_TIME"],
      ulimits: [{ name: "nofile", soft: 1024, hard: 2048 }],
      extraHosts: [{ name: "db", address: "10.0.0.9" }],
      readOnlyRoot: true,
      stopSignal: "QUIT",
      volumes: [{ source: "/etc/ssl", target: "/ssl", readOnly: true }],
      hostname: "web-1",
    });
  });

  it.each([
    [
      { type: "HTTP", http: { port: 80, path: "/up" } },
      { kind: "http", port: "p0", path: "/up" },
    ],
    // As npm mesos-framework 0.5.3 sends it: without a type, with the port outside.
    [{ http: { port: 31_000, statuses: [200] } }, { kind: "http", port: "p0", path: "/" }],
    [
      { type: "TCP", tcp: { port: 80 } },
      { kind: "tcp", port: "p0" },
    ],
    [
      { type: "COMMAND", command: { value: "true" } },
      { kind: "command", port: "", command: ["/bin/sh", "-c", "true"] },
    ],
  ] as const)("with the health check %j", (check, health) => {
    const made = spec({
      resources: [...needs, ports(31_000)],
      ...container({
        network: "BRIDGE",
        port_mappings: [{ host_port: 31_000, container_port: 80 }],
      }),
      health_check: check,
    });
    const times = { intervalMs: 10_000, timeoutMs: 20_000, maxFailures: 3 };
    expect(made.health).toMatchObject({ ...health, ...times, delayMs: 15_000 });
  });

  it("with a check of its TCP port, where a UDP port has the same number inside", () => {
    const mapping = (host_port: number, protocol: string) => ({
      host_port,
      container_port: 53,
      protocol,
    });
    const port_mappings = [mapping(31_000, "udp"), mapping(31_001, "tcp")];
    const made = spec({
      resources: [...needs, ports(31_000, 31_001)],
      ...container({ network: "BRIDGE", port_mappings }),
      health_check: { type: "TCP", tcp: { port: 53 } },
    });
    expect(made.health).toMatchObject({ kind: "tcp", port: "p1" });
  });

  it.each([
    ["in the image of its framework's commands", undefined, "tools:1"],
    ["in that also for Mesos' own containerizer", { type: "MESOS" }, "tools:1"],
    [
      "in the image that it has Mesos' own containerizer use",
      { type: "MESOS", mesos: { image: { type: "DOCKER", docker: { name: "own:1" } } } },
      "own:1",
    ],
  ] as const)("%s, on the node's network", (_where, container, image) => {
    const { name, task_id, agent_id, resources = [] } = dockerTask("a", "n1");
    const command = { value: "date" };
    const info = { name, task_id, agent_id, resources, command, ...(container && { container }) };
    expect(toTaskSpec(info, { ...origin, commandImage: "tools:1" })).toMatchObject({
      image,
      network: "host",
      command: ["-c", "date"],
    });
  });

  it("with an image that is pulled always, where it says so", () => {
    expect(spec(container({ force_pull_image: true })).provision?.pull).toBe("always");
    expect(spec(container({ force_pull_image: false })).provision?.pull).toBeUndefined();
  });

  it("with memory and disk in whole MiB, and scalars named twice added", () => {
    const resources = [...needs, scalar("mem", 10.9), scalar("disk", 5.5), scalar("cpus", 0.1)];
    expect(spec({ resources })).toMatchObject({ cpus: 0.6, memMiB: 74, diskMiB: 5 });
  });
});

describe("a TaskInfo is refused, never run otherwise than it says,", () => {
  const command = { shell: false };
  it.each<[Partial<TaskInfo>, string]>([
    [{ executor: { executor_id: { value: "e" } } }, "executors are not supported"],
    [{ check: { type: "TCP" } }, "check is not supported"],
    [{ max_completion_time: { nanoseconds: 1 } }, "max_completion_time is not supported"],
    [{ limits: { cpus: { value: 2 } } }, "limits: cpus is 2, but must be"],
    [{ command: {} }, "command.shell is true, but command.value is missing"],
    [{ command: { ...command, arguments: Array<string>(257).fill("x") } }, "more than 256"],
    [{ container: own({}), command: { ...command, user: "a b" } }, "container: user must be"],
    [
      { command: { ...command, environment: { variables: [{ name: "S", type: "SECRET" }] } } },
      "type SECRET is not supported",
    ],
    [
      { command: { ...command, environment: { variables: [{ name: "A=B" }] } } },
      "must have a name without '='",
    ],
    [{ agent_id: { value: "n2" } }, "agent_id is 'n2', but the offer is for 'n1'"],
    [{ task_id: { value: "../x" } }, "task_id must not be"],
    [{ task_id: { value: "x".repeat(201) } }, "task_id is too long"],
    [{ labels: { labels: [{ key: "covey.service" }] } }, "label 'covey.service'"],
    [
      { discovery: { name: "a".repeat(254) } },
      "cannot be a name of the catalog: must have at most 253",
    ],
    [{ discovery: { name: "consul" } }, "discovery.name 'consul' cannot be a name"],
    [{ kill_policy: { grace_period: { nanoseconds: -1 } } }, "kill_policy.grace_period is -1 ns"],
    [{ container: { type: "MESOS" } }, "set the image in container.docker.image"],
    [
      { container: { type: "MESOS", mesos: { image: { type: "APPC" } } } },
      "container.mesos.image.type APPC is not supported; use DOCKER",
    ],
    [{ container: { ...own({}), network_infos: [{ name: "cni" }] } }, "there are no CNI networks"],
    [{ container: { type: "DOCKER" } }, "set the image in container.docker.image"],
    [container({ image: "" }), "must have 1 to 512 characters"],
    [container({ privileged: true }), "docker.privileged is not supported"],
    [container({ network: "USER" }), "docker.network USER"],
    [
      { ...container({ network: "NONE" }), resources: [...needs, ports(31_000)] },
      "docker.network NONE",
    ],
    [
      container({}, { tty_info: { window_size: { rows: 25, columns: 80 } } }),
      "container.tty_info is not supported",
    ],
    [container({ parameters: [{ key: "privileged", value: "true" }] }), "privileged is 'true'"],
    [container({ parameters: [{ key: "__proto__", value: "x" }] }), "'__proto__' is not supported"],
    [container({ parameters: [{ key: "ulimit", value: "x=1" }] }), "container: ulimits.0.name"],
    [
      container({ network: "HOST", parameters: [{ key: "network", value: "web" }] }),
      "HOST contradicts",
    ],
    [
      container({ port_mappings: [{ host_port: 31_000, container_port: 80 }] }),
      "docker.port_mappings belong to network BRIDGE",
    ],
    [
      container({ network: "BRIDGE", port_mappings: [{ host_port: 22, container_port: 80 }] }),
      "host_port 22 is not among the task's ports",
    ],
    [
      container({}, { volumes: [{ mode: "RW", container_path: "/data", source: {} }] }),
      "volume '/data': only paths of the node",
    ],
    [
      container({}, { volumes: [{ mode: "RW", host_path: "data", container_path: "/data" }] }),
      "volume '/data': only paths of the node can be mounted, by an absolute host_path",
    ],
    [{ resources: [scalar("mem", 64)] }, "cpus is 0, it must be 0.01 or more"],
    [{ resources: [scalar("cpus", 1), scalar("mem", 3)] }, "mem is 3, it must be 4"],
    [{ resources: [...needs, scalar("tpus", 1)] }, "resource 'tpus' does not exist"],
    [
      { resources: [...needs, scalar("gpus", 0.5)] },
      "resource 'gpus' is 0.5, it must be a whole number",
    ],
    [{ resources: [...needs, { name: "ports", type: "SET" }] }, "'ports' is SET, it must be"],
    [{ resources: [...needs, { name: "seats", type: "SET" }] }, "name them in set.item"],
    [
      { resources: [...needs, { name: "Seats", type: "SET" }] },
      "the name of a SET must be 1 to 63",
    ],
    [
      { resources: [...needs, { name: "seats", type: "SET", set: { item: ["a b"] } }] },
      "item 'a b' does not exist: an item must be 1 to 128 characters without space",
    ],
    [{ resources: [...needs, scalar("disk", Number.NaN)] }, "must have a value of 0 or more"],
    [{ resources: [...needs, { ...scalar("disk", 1), disk: {} }] }, "must have disk.persistence"],
    [{ resources: [...needs, { ...scalar("disk", 1), reservations: [{}] }] }, "STATIC or DYNAMIC"],
    [
      { resources: [...needs, { ...scalar("disk", 1), disk: { source: { type: "RAW" } } }] },
      "a node has one disk",
    ],
    [
      { resources: [...needs, { ...scalar("disk", 1), revocable: {} }] },
      "revocable and shared resources are not supported",
    ],
    [
      { resources: [...needs, { ...scalar("disk", 1), allocation_info: { role: "eng" } }] },
      "is allocated to role 'eng', but the offer is for role '*'",
    ],
    [
      {
        resources: [
          ...needs,
          { name: "ports", type: "RANGES", ranges: { range: [{ begin: 1, end: 65_535 }] } },
        ],
      },
      "more than 32 ports",
    ],
    [{ resources: [...needs, ports(0)] }, "ports 0-0: must be a range within 1-65535"],
    [{ health_check: { type: "HTTP", http: { port: 80 } } }, "port 80 is not one of the task's"],
    [{ health_check: { type: "HTTP", http: { port: 80, scheme: "https" } } }, "must be http"],
    [{ health_check: { type: "TCP" } }, "health_check of type TCP lacks the settings of that type"],
    [
      { health_check: { command: { value: "true" }, consecutive_failures: 0 } },
      "consecutive_failures is 0",
    ],
    [
      { health_check: { command: { value: "true" }, timeout_seconds: 0 } },
      "timeout_seconds is 0: must be from 0.05",
    ],
  ])("as %j", (more, why) => {
    expect(() => spec(more)).toThrow(TaskRefused);
    expect(() => spec(more)).toThrow(why);
  });
});

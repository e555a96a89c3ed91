/** Docker's parameters, networks and volumes, and the other fields that are translated. */
import * as fc from "fast-check";
import { dockerTask } from "../../../../test/benches/scheduler-bench";
import { nameSchema, serviceSchema } from "../../../contract/index";
import type { TaskSpec } from "../../../model/task/task";
import { mesosContainerStatus } from "../../../model/task/task-names";
import { decodeCall } from "../codec";
import { TaskRefused } from "../refusal";
import { assignment } from "./parameter-values";
import { toTaskSpec } from "./task-info";

const seeded = { seed: 37, numRuns: 300 };

/** Goes through the decoder, which drops the fields that it does not know. */
function spec(more: object): TaskSpec {
  const launch = { task_infos: [dockerTask("a", "n1", more)] };
  const call = { type: "ACCEPT", accept: { operations: [{ type: "LAUNCH", launch }] } };
  const { accept } = decodeCall("application/json", Buffer.from(JSON.stringify(call)));
  const [info] = accept?.operations?.[0]?.launch?.task_infos ?? [];
  if (!info) throw new Error("the call has lost its task");
  return toTaskSpec(info, { framework: "f", node: "n1", role: "*" });
}

const docker = (own: object, more: object = {}): TaskSpec =>
  spec({ container: { type: "DOCKER", docker: { image: "web:1", ...own }, ...more } });
const parametersOf = (texts: readonly string[]): object[] =>
  texts.map(assignment).map(([key, value]) => ({ key, value }));
/** Takes parameters as `KEY=VALUE`. */
const withParameters = (...texts: string[]): TaskSpec =>
  docker({ parameters: parametersOf(texts) });
const data = (source: string, readOnly = false): object => ({
  volumes: [{ source, target: "/data", readOnly }],
});

describe("docker.parameters", () => {
  it.each([
    [["volume=db:/data"], data("db")],
    [["volume=/srv:/data:ro,cached"], data("/srv", true)],
    [["mount=src=db,dst=/data,volume-driver=local"], data("db")],
    [["mount=type=bind,source=/srv,target=/data,readonly"], data("/srv", true)],
    [["tmpfs=/run:rw,noexec,size=65536k"], { tmpfs: [{ path: "/run", sizeMiB: 64 }] }],
    [["shm-size=1.5GB"], { shmMiB: 1536 }],
    [["shm-size=1000"], { shmMiB: 1 }],
    [["cpu-quota=-1"], { cpuHardLimit: false }],
    [["device=/dev/fuse:/dev/fuse:rwm"], { devices: ["/dev/fuse"] }],
    [["add-host=db=[::1]"], { extraHosts: [{ name: "db", address: "::1" }] }],
    [["init=0", "read-only="], { init: false, readOnlyRoot: true }],
    [["stop-signal=sigint"], { stopSignal: "INT" }],
    [["log-opt=max-size=1m"], { logs: { maxSizeMiB: 1, maxFiles: 3 } }],
    [
      ["log-driver=syslog", "log-opt=tag=a=b", "log-opt=cache-max-file=2"],
      {
        logDriver: { name: "syslog", options: [{ name: "tag", value: "a=b" }] },
        logs: { maxSizeMiB: 10, maxFiles: 2 },
      },
    ],
  ])("%j become options of the container", (texts, options) => {
    expect(withParameters(...texts).container).toEqual(options);
  });

  it.each([
    ..."volume-driver=local log-driver=json-file privileged=false tty=0 rm=true".split(" "),
    ..."restart=no memory-swap=0 cpu-shares=0 ipc=private expose=80 pull=missing".split(" "),
    ..."user= hostname= dns= net=host pids-limit=0 shm-size=0 runtime=runc".split(" "),
  ])("%s asks for nothing", (text) => {
    expect(withParameters(text)).toEqual(withParameters());
  });

  it.each([
    ["privileged=", "privileged is ''"],
    ["volume-driver=nfs", "volume-driver is 'nfs'"],
    ["restart=always", "restart is 'always'"],
    ["pid=host", "'pid' is not supported"],
    ["ipc=host", "ipc is 'host'"],
    ["security-opt=seccomp=unconfined", "'security-opt' is not supported"],
    ["memory=2g", "memory is '2g'"],
    ["env=HOME", "env must be NAME=VALUE"],
    ["label=covey.task=x", "covey.* is reserved"],
    ["log-driver=none", "would leave nothing for covey logs"],
    ["volume=/data", "must be SOURCE:TARGET"],
    ["volume=/a:/b:rshared", "must be SOURCE:TARGET"],
    ["volume=/a/../etc:/b", "volumes.0.source"],
    ["mount=src=a,dst=/b,volume-opt=type=nfs", "at most readonly"],
    ["mount=type=bind,src=db,dst=/b", "at most readonly"],
    ["tmpfs=/run:exec", "its only option is size"],
    ["device=/dev/sda:/dev/sda:r", "has the rights rwm"],
    ["shm-size=much", "must be a size"],
    ["init=yes", "must be true or false"],
    ["pull=never", "must be always or missing"],
  ])("%s is refused", (text, why) => {
    expect(() => withParameters(text)).toThrow(TaskRefused);
    expect(() => withParameters(text)).toThrow(why);
  });

  it("env and label reach the container as they are", async () => {
    const name = fc.constantFrom("A", "a.b", "__proto__", "constructor");
    const property = fc.property(name, fc.string(), (key, value) => {
      const made = withParameters(`env=${key}=${value}`, `label=${key}=${value}`);
      expect(Object.entries(made.env)).toContainEqual([key, value]);
      expect(Object.entries(made.containerLabels ?? {})).toEqual([[key, value]]);
    });
    await fc.assert(property, seeded);
  });

  it("pull=always pulls", () => {
    expect(withParameters("pull=always").provision?.pull).toBe("always");
  });
});

describe("the network", () => {
  const named = (name: string): object => ({ network_infos: [{ name }] });
  const net = (value: string): object => ({ parameters: [{ key: "net", value }] });

  it.each([
    [{ network: "USER" }, named("shop"), "bridge", "shop"],
    [{ network: "USER" }, named("default"), "bridge", undefined],
    [{ network: "USER" }, named("host"), "host", undefined],
    [{ network: "BRIDGE" }, named("shop"), "bridge", undefined],
    [{ network: "NONE" }, {}, "bridge", "none"],
    [{ network: "NONE", ...net("shop") }, {}, "bridge", "shop"],
    // apache/mesos#583: a parameter replaces the default.
    [net("shop"), {}, "bridge", "shop"],
  ])("of %j and %j is %s, %s", (own, more, kind, name) => {
    const { network, container } = docker(own, more);
    expect([network, container?.network]).toEqual([kind, name]);
  });

  it("none is refused for a service with a port, which Docker would drop", () => {
    const container = { network: "none" };
    const service = { name: "a", image: "a:1", instances: 1, cpus: 1, memMiB: 64, container };
    expect(serviceSchema.safeParse(service).error).toBeUndefined();
    const { error } = serviceSchema.safeParse({
      ...service,
      ports: [{ name: "p", containerPort: 80 }],
    });
    expect(error?.message).toContain("no ports and no links");
  });

  it("USER with two networks is refused", () => {
    const network_infos = [{ name: "a" }, { name: "b" }];
    expect(() => docker({ network: "USER" }, { network_infos })).toThrow("needs one entry");
  });

  // mesos-compose restarts its tasks in this way.
  it.each(["default", "shop"])(
    "USER %s is the same with the entry of the task's status",
    (name) => {
      const first = docker({ network: "USER" }, named(name));
      const { network_infos } = mesosContainerStatus(first, "c1", "10.0.0.1");
      expect(docker({ network: "USER" }, { network_infos })).toEqual(first);
    },
  );
});

describe("a volume", () => {
  const volume = (more: object, own: object = {}): unknown =>
    docker(own, { volumes: [{ mode: "RW", container_path: "/data", ...more }] }).container;
  const ofDocker = (more: object): object => ({
    source: { type: "DOCKER_VOLUME", docker_volume: { name: "db", ...more } },
  });

  it("is one of Docker's driver local, or a path of the node", () => {
    expect(volume(ofDocker({}))).toEqual(data("db"));
    expect(volume(ofDocker({ driver: "local", driver_options: {} }))).toEqual(data("db"));
    expect(volume({ host_path: "db" }, { volume_driver: "local" })).toEqual(data("db"));
    const path = { source: { type: "HOST_PATH", host_path: { path: "/srv" } } };
    expect(volume(path)).toEqual(data("/srv"));
  });

  it("of another driver, or with options, is refused", () => {
    const driver_options = { parameter: [{ key: "type", value: "nfs" }] };
    for (const more of [{ driver: "rexray" }, { driver_options }])
      expect(() => volume(ofDocker(more))).toThrow("only the driver local without options");
  });
});

describe("linux_info", () => {
  const image = { type: "DOCKER", docker: { name: "web:1" } };
  const own = (linux_info: object): unknown =>
    spec({ container: { type: "MESOS", mesos: { image }, linux_info } }).container;
  const admin = { effective_capabilities: { capabilities: ["NET_ADMIN"] } };

  it("gives a task of type MESOS exactly its capabilities, and the size of /dev/shm", () => {
    expect(own({ ...admin, shm_size: 128 })).toEqual({
      capDrop: ["ALL"],
      capAdd: ["NET_ADMIN"],
      shmMiB: 128,
    });
    expect(own({ effective_capabilities: {} })).toEqual({ capDrop: ["ALL"] });
  });

  it.each([
    admin,
    { share_pid_namespace: true },
    { ipc_mode: "SHARE_PARENT" },
    { seccomp: { unconfined: true } },
    { seccomp: { profile_name: "own.json" } },
  ])("%j is refused with type DOCKER", (linux_info) => {
    expect(() => docker({}, { linux_info })).toThrow("container.linux_info");
  });
});

it("limits let a task use more than it holds", () => {
  const limits = { cpus: { value: "Infinity" }, mem: { value: 4096 } };
  expect(spec({ limits })).toMatchObject({ memLimitMiB: 4096, container: { cpuHardLimit: false } });
  expect(() => spec({ limits: { mem: { value: 5 } } })).toThrow("limits: mem is 5");
});

describe("discovery.name", () => {
  const named = (name: string): TaskSpec => spec({ discovery: { visibility: "CLUSTER", name } });

  it("that is no DNS label gets one, and is kept for Mesos' tools", () => {
    const { catalogName, labels } = named("mc.Shop.web");
    expect(catalogName).toMatch(/^mc-shop-web-[0-9a-f]{8}$/);
    expect(labels).toEqual({ "covey.discovery-name": "mc.Shop.web" });
  });

  it("is never shared by two different names", async () => {
    const name = fc.string({ unit: fc.constantFrom(..."aA1.-_é".split("")), minLength: 1 });
    const property = fc.property(fc.uniqueArray(name), (names) => {
      const made = names.map((one) => nameSchema.parse(named(one).catalogName));
      expect(new Set(made).size).toBe(names.length);
    });
    await fc.assert(property, seeded);
  });
});

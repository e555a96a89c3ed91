import { taskSpec, taskStatus } from "../../../test/samples/specs";
import type { TaskPort, TaskRecord, TaskSpec, TaskState } from "../task/task";
import { taskLabels } from "../task/task-labels";
import { taskPortsOf } from "./task-ports";

function task(changes: Partial<TaskSpec>, state: TaskState = "TASK_RUNNING"): TaskRecord {
  return { spec: taskSpec("t", changes), status: taskStatus("t", "n1", state) };
}

function port(hostPort: number, changes: Partial<TaskPort> = {}): TaskPort {
  return { name: `p${hostPort}`, containerPort: 80, hostPort, protocol: "tcp", ...changes };
}

function sharing(ports: string, open?: string): Partial<TaskSpec> {
  const marked = open === undefined ? {} : { [taskLabels.publicSharedPorts]: open };
  return { network: "host", labels: { [taskLabels.sharedPorts]: ports, ...marked } };
}

function balancer(attributes: string): TaskRecord {
  const env = { COVEY_LOAD_BALANCER: attributes };
  return task({ ...sharing("443,80,8404"), ports: [port(31_005)], env });
}

it("sorts ports by the task's network, and opens only the marked ones", () => {
  const bridged = task({ ports: [port(31_002, { public: true }), port(31_001)] });
  const hosted = task({ ...sharing("7000,7001", "7001"), ports: [port(31_003)] });
  expect(taskPortsOf([bridged, hosted])).toEqual({
    open: [7001, 31_002],
    published: [31_001, 31_002],
    hosted: [7000, 7001, 31_003],
  });
});

it("opens a load balancer's listeners, but not its statistics or its status", () => {
  expect(taskPortsOf([balancer('{"stats":{"port":8404}}')]).open).toEqual([80, 443]);
  expect(taskPortsOf([balancer('{"stats":null}')]).open).toEqual([80, 443, 8404]);
});

it("opens no listener on loopback", () => {
  expect(taskPortsOf([balancer('{"loopback_ports":[443,80]}')]).open).toEqual([8404]);
});

it.each(["", "null", "{"])("opens nothing for the unreadable attributes '%s'", (attributes) => {
  expect(taskPortsOf([balancer(attributes)]).open).toEqual([]);
});

it("keeps a shared port closed while one of its live holders wants that", () => {
  const open = task(sharing("7000", "7000"));
  expect(taskPortsOf([open, task(sharing("7000"), "TASK_KILLING")]).open).toEqual([]);
  expect(taskPortsOf([open, task(sharing("7000"), "TASK_KILLED")]).open).toEqual([7000]);
});

it("closes the public port of a task that has ended", () => {
  const ended = task(sharing("7000", "7000"), "TASK_FAILED");
  expect(taskPortsOf([ended])).toEqual({ open: [], published: [], hosted: [7000] });
});

it("opens a front only for its protocol, and only if it is public", () => {
  const ports = [
    port(31_001, { front: 53 }),
    port(31_002, { front: 53, protocol: "udp", public: true }),
  ];
  expect(taskPortsOf([task({ ports })])).toEqual({
    open: [31_002],
    published: [53, 31_001, 31_002],
    hosted: [],
    openFronts: [{ protocol: "udp", port: 53 }],
  });
});

it("closes chosen ports only for tasks on the host's network, also for ended ones", () => {
  const env = { COVEY_CHOSEN_PORTS: "ephemeral, 6000-6500" };
  const ended = task({ network: "host", env }, "TASK_FAILED");
  expect(taskPortsOf([ended, ended]).chosen).toEqual(["6000-6500", "ephemeral"]);
  expect(taskPortsOf([task({ network: "bridge", env })]).chosen).toBeUndefined();
});

it.each(["", "0", "010", "9-8", "1-65536", "1-2-3", "ssh", "1 }"])(
  "keeps the choice '%s' out of the rules",
  (text) => {
    const env = { COVEY_CHOSEN_PORTS: `${text},5552` };
    expect(taskPortsOf([task({ network: "host", env })]).chosen).toEqual(["5552"]);
  },
);

it("does not take a user's own Spark, RabbitMQ or Ceph for Covey's", () => {
  const env = { SPARK_WORKER_CORES: "2", ERL_EPMD_PORT: "4369", CEPH_SETTINGS: "{}" };
  expect(taskPortsOf([task({ network: "host", env })]).chosen).toBeUndefined();
});

it("closes the ports of a broker that 0.5.0 has launched, and takes a declaration in their place", () => {
  const env = { BROKERS: "3", ERL_EPMD_PORT: "4369", PLUGINS: "rabbitmq_mqtt" };
  const chosenWith = (more: object) =>
    taskPortsOf([task({ network: "host", env: { ...env, ...more } })]).chosen;
  expect(chosenWith({})).toEqual(["1883", "35672-35682", "6000-6500"]);
  expect(chosenWith({ COVEY_CHOSEN_PORTS: "7000-7001" })).toEqual(["7000-7001"]);
});

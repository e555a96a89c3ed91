/** The services of Storm's nimbuses, supervisors, keeper and UI. */
import { Lazy } from "../../engine";
import {
  atLeast,
  checked,
  dependOn,
  given,
  Health,
  isLate,
  isRange,
  Load,
  MemberSet,
  Size,
} from "../../kit";
import type { Ground, Service, ServiceProps } from "../../kit";
import { run } from "./installation";
import type { Installation } from "./installation";
import { mebibytesOf, supervisorHeapMib } from "./slots";

export const webUser = "storm";
const nimbusesMost = 5;
/** Longer than a check's own calls wait for a nimbus that is dead. */
const checkTimeoutMs = 25_000;

export function addNimbuses(cluster: Ground, storm: Installation): MemberSet {
  const { name, title, props } = storm;
  const { zookeeper, nimbusMemory = Size.gibibytes(1), nimbuses = 2 } = props;
  const members = checked(
    nimbuses,
    () => Number.isInteger(nimbuses) && nimbuses >= 1 && nimbuses <= nimbusesMost,
    () =>
      new RangeError(
        `${title}: nimbuses is ${nimbuses}, must be a whole number from 1 to ${nimbusesMost}`,
      ),
  );
  // The other half holds Java itself, and the JVM of a command such as `storm list`.
  const heapMib = Math.floor(mebibytesOf(`${title}: nimbusMemory`, nimbusMemory, 512) / 2);
  const nimbus = storm.container("member.py");
  const check = { port: "checks", intervalMs: 2000, timeoutMs: checkTimeoutMs };
  const own = {
    ...given(props, "size", "form", "replaceAfter", "onDestroy", "deleteAfter"),
    ...given(props, "renamedFrom", "createdAs", "startEmpty"),
    members,
    constraints: props.nimbusConstraints ?? props.constraints ?? [],
  };
  return new MemberSet(cluster, name, own, {
    ...nimbus,
    kind: "storm",
    title: "Storm",
    // Topologies and Trident keep their state below paths in ZooKeeper.
    keepsFirstName: true,
    members: { default: 2, most: nimbusesMost },
    cpus: 0.25,
    memory: nimbusMemory,
    dataAt: "/data",
    volume: { size: Size.gibibytes(5), backup: false },
    start: run("member.py", "start"),
    after: [zookeeper.service],
    sharedPorts: [storm.port],
    ports: [{ name: "checks", port: 0 }],
    env: {
      ...nimbus.env,
      ZOOKEEPER_CONNECT: zookeeper.connectString,
      MEMBERS: `${members}`,
      HEAP_MIB: `${heapMib}`,
    },
    secrets: zookeeper.clientSecrets(),
    readiness: Health.http("/has_code", check),
    health: Health.http("/is_electable", { ...check, graceMs: 30_000, maxFailures: 5 }),
    dnsNames: { leader: Health.http("/leads", { ...check, intervalMs: 1000 }) },
    mayStop: { command: run("member.py", "may_stop") },
    last: "leader",
  });
}

export function tooFewNodes({ title }: Installation, nimbuses: number, nodes: number): string[] {
  if (isLate(nimbuses) || nimbuses <= nodes) return [];
  return [
    `${title}: nimbuses is ${nimbuses}, and each needs a node of its own, but the cluster has ${nodes}; add nodes, or lower nimbuses`,
  ];
}

export function addSupervisors(cluster: Ground, storm: Installation, nimbuses: Service): Service {
  const { name, props, slots, supervisorMemory: memory } = storm;
  const jars = Size.mebibytes(Math.floor(memory.toMebibytes() / 4));
  const supervisor = storm.container("supervisor.py", ["worker.xml"], jars);
  const slotNames = Array.from({ length: slots.count }, (_, slot) => `slot-${slot}`);
  const service = cluster.addService(`${name}-supervisor`, {
    ...supervisor,
    system: { kind: "Storm", name, ...given(props, "renamedFrom") },
    ...numberOfSupervisors(storm),
    ...given(props, "constraints"),
    cpus: props.cpus ?? 1,
    memory,
    // Workers tell each other the address and port that they listen on.
    network: "host",
    ports: ["thrift", ...slotNames].map((port) => ({ name: port, port: 0 })),
    env: {
      ...supervisor.env,
      ZOOKEEPER_CONNECT: props.zookeeper.connectString,
      HEAP_MIB: `${supervisorHeapMib}`,
      WORKER_HEAP_MIB: `${slots.heapMib}`,
    },
    secrets: props.zookeeper.clientSecrets(),
    // A supervisor opens its port when it has registered, and ends itself at any error.
    readiness: Health.tcp({ intervalMs: 2000, timeoutMs: 5000 }),
    // Workers end with their supervisor, and must run elsewhere before the next one stops.
    update: { atOnce: 1, pauseMs: 30_000 },
    rebalance: false,
  });
  // Nodes pull a large image, and an update takes one supervisor at a time.
  service.resource.putTimeouts({ create: "15m", update: "2h" });
  dependOn(service.resource, nimbuses);
  return service;
}

function numberOfSupervisors({ name, title, props, slots }: Installation): Partial<ServiceProps> {
  const { supervisors = 2 } = props;
  if (supervisors === "everywhere") return { everywhere: true };
  if (isRange(supervisors))
    return { scale: { ...supervisors, on: Load.from(`${name}-keeper`, "/slots", slots.count) } };
  if (typeof supervisors !== "number")
    throw new Error(
      `${title}: supervisors is '${String(supervisors)}', must be a number, { min, max } or "everywhere"`,
    );
  return { instances: atLeast(title, "supervisors", supervisors, 0) };
}

/** The keeper gets the names of all declared topologies, so each change of them starts a new one. */
export function addKeeper(cluster: Ground, storm: Installation, names: () => string[]): Service {
  const keeper = storm.container("keeper.py");
  const service = cluster.addService(`${storm.name}-keeper`, {
    network: "bridge",
    ...keeper,
    ...given(storm.props, "constraints"),
    memory: Size.mebibytes(96),
    ports: [{ name: "metrics", port: 8080 }],
    env: { ...keeper.env, TOPOLOGIES: Lazy.stringValue({ produce: () => names().join(" ") }) },
    readiness: Health.http("/ready", { intervalMs: 2000, timeoutMs: 5000 }),
    problems: { storm: problemCheck("keeper.py", "problem") },
    // The list of an earlier version is not what the program declares.
    rollback: false,
  });
  service.resource.putTimeouts({ create: "15m", update: "15m" });
  return service;
}

export function problemCheck(file: string, ...args: string[]): Health {
  return Health.command(run(file, ...args), { intervalMs: 5000, timeoutMs: checkTimeoutMs });
}

export function addUi(cluster: Ground, storm: Installation, password: string): Service {
  const ui = storm.container("ui.py", ["login.py"]);
  return cluster.addService(`${storm.name}-ui`, {
    network: "bridge",
    ...ui,
    ...given(storm.props, "constraints"),
    memory: Size.mebibytes(640),
    port: 8080,
    env: { ...ui.env, HEAP_MIB: "320", WEB_USER: webUser },
    secrets: { "storm-web-password": password },
    readiness: Health.command(run("ui.py", "answers"), { intervalMs: 10_000, timeoutMs: 5000 }),
  });
}

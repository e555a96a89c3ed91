import {
  type ClusterNetworkView,
  shortName,
  type CanaryView,
  type MemberView,
  type NodeView,
  type ServiceView,
  type StatusView,
  type TaskView,
  type WhyView,
} from "../contract/index";
import { setsOf, usedSets } from "./sets";
import { scopeColumn } from "./scopes";
import { cell, table } from "./table";

export function showStatus(status: StatusView): string {
  const { master, members, voters } = status;
  const alive = voters.filter((voter) => voter.status === "alive").length;
  const names = voters.map((voter) => `${voter.name} ${voter.status}`).join(", ");
  const counts = Object.entries(members).map(([state, count]) => `${count} ${state}`);
  return table(
    ["CLUSTER", `${status.cluster} (datacenter ${status.datacenter})`],
    [
      ["ASKED", `${status.node}, version ${status.version}`],
      [
        "MASTER",
        master
          ? `${master.name} at ${master.api}, term ${status.term}`
          : `none known, term ${status.term}`,
      ],
      ["VOTERS", `${alive} of ${voters.length} alive: ${names}`],
      ["MEMBERS", counts.join(", ")],
      ["CONSUL", status.consul ?? "ok"],
      ["DOCKER", status.docker ?? "ok"],
      ...(status.encryption ? [["NETWORK", showEncryption(status.encryption)]] : []),
      ...(status.network ? [["RANGE", showNetwork(status.network)]] : []),
    ],
  );
}

function showNetwork(network: NonNullable<StatusView["network"]>): string {
  const { range, subnet, isolation, isEnding } = network;
  if (isEnding) return `${range}; switching off when the node's last task has left it`;
  return `${range}, isolation ${isolation}; this node ${subnet ? `has ${subnet}` : "waits for a subnet"}`;
}

/** The rows of `covey status` for the services that tell their program's version. */
export function versionRows(services: readonly ServiceView[]): string {
  return services
    .flatMap(({ spec, programVersions }) =>
      programVersions ? `SERVICE  ${spec.name} runs ${cell(programVersions.join(", "))}\n` : [],
    )
    .join("");
}

/** The rows of `covey status` for the tasks that the isolation does not restrict. */
export function notIsolatedRows({ notIsolated }: ClusterNetworkView): string {
  return notIsolated
    .map(({ framework, name, network, tasks }) => {
      const owner = name ? `${framework.replace(/s$/, "")} ${name}` : `framework ${framework}`;
      const why = network === "cluster" ? "isolated: false" : `network: "${network}"`;
      return `OPEN     ${owner} is not isolated (${why}, ${tasks} ${tasks === 1 ? "task" : "tasks"})\n`;
    })
    .join("");
}

function showEncryption({ state, waitsFor }: NonNullable<StatusView["encryption"]>): string {
  const words = {
    encrypted: "encrypted",
    incomplete: "plain traffic is possible",
    "switching-off": "switching to plain traffic",
  };
  return words[state] + (waitsFor.length > 0 ? `; waiting for ${waitsFor.join(", ")}` : "");
}

export function showNodes(nodes: readonly NodeView[]): string {
  // Most clusters have no GPUs, and need no column of zeros.
  const gpus = nodes.some(({ total }) => (total?.gpus ?? 0) > 0);
  const sets = nodes.some(({ total }) => setsOf(total ?? {}).length > 0);
  return table(
    [
      ...["NODE", "ADDRESS", "STATUS", "ROLE", "CPUS", "MEMORY"],
      ...(gpus ? ["GPUS"] : []),
      ...(sets ? ["SETS"] : []),
      ...["TASKS", "ATTRIBUTES", "REMARK"],
    ],
    nodes.map((node) => [
      node.name,
      node.address,
      node.status,
      roleOf(node),
      usedOf(node, "cpus"),
      usedOf(node, "memMiB", " MiB"),
      ...(gpus ? [usedOf(node, "gpus")] : []),
      ...(sets ? [cell(usedSets(node))] : []),
      cell(node.tasks?.toString()),
      cell(attributesOf(node)),
      cell(remarksOn(node).join("; ")),
    ]),
  );
}

export function showServices(services: readonly ServiceView[]): string {
  const scope = scopeColumn(services);
  const tries = services.some(({ canary }) => canary !== undefined);
  return table(
    [
      ...["SERVICE", ...scope.title, "IMAGE", "PHASE", "WANTED", "RUNNING", "HEALTHY", "UPDATED"],
      ...(tries ? ["CANARY"] : []),
      "PROBLEM",
    ],
    services.map((service) => [
      service.spec.name,
      ...scope.of(service),
      shortName(service.spec.image),
      service.phase,
      wantedWords(service),
      String(service.running),
      String(service.healthy),
      String(service.updated),
      ...(tries ? [cell(service.canary && canaryWord(service.canary))] : []),
      cell(problemsOf(service).join("; ")),
    ]),
  );
}

function wantedWords({ spec, nodes, scale }: ServiceView): string {
  if (scale && spec.scale) return `${scale.wish} (${spec.scale.min} to ${spec.scale.max})`;
  return nodes === undefined ? String(spec.instances) : `${nodes} nodes`;
}

/** `1/2 starting`: one of two instances is ready. */
function canaryWord({ ready, wanted, state }: CanaryView): string {
  return `${ready}/${wanted} ${state === "waits" ? "waits for 'covey promote'" : state}`;
}

function problemsOf({ problem, certificate, routes, retired }: ServiceView): string[] {
  const ofCertificate = certificate?.problem && `certificate: ${certificate.problem}`;
  const ofRetired =
    retired && `retired by a deploy, still used by ${retired.users.join(", ") || "nothing"}`;
  return [problem, routes?.problem, ofCertificate, ofRetired].filter(
    (one) => one !== undefined && one !== "",
  ) as string[];
}

export function showTasks(tasks: readonly TaskView[]): string {
  return table(
    ["TASK", "SERVICE", "NODE", "STATE", "HEALTHY", "PORTS", "CONTAINER", "MESSAGE"],
    tasks.map((task) => [
      task.id,
      cell(task.service),
      task.node,
      stateWord(task.state),
      task.healthy === undefined ? "-" : task.healthy ? "yes" : "no",
      cell(task.ports.map((port) => `${port.name} ${task.address}:${port.hostPort}`).join(" ")),
      cell(task.containerId?.slice(0, 12)),
      cell(task.message),
    ]),
  );
}

/** `TASK_RUNNING` as `running`. */
export function stateWord(state: TaskView["state"]): string {
  return state.replace(/^TASK_/, "").toLowerCase();
}

export function showMembers(members: readonly MemberView[]): string {
  // In most meshes UDP passes everywhere.
  const isBlocked = members.some(({ udpBlocked }) => udpBlocked !== undefined);
  return table(
    ["MEMBER", "ADDRESS", "STATUS", "INCARNATION", "VOTER", ...(isBlocked ? ["UDP"] : [])],
    members.map((member) => [
      member.name,
      member.address,
      member.status,
      String(member.incarnation),
      member.voter ? "yes" : "no",
      ...(isBlocked ? [member.udpBlocked ? `blocked ${member.udpBlocked} it` : "passes"] : []),
    ]),
  );
}

export function showWhy(why: WhyView): string {
  const parts = [
    `${why.service}: ${why.summary}\n`,
    `${why.healthy} of ${why.wanted} instances are healthy\n`,
  ];
  if (why.scale) parts.push(`it wants ${why.scale.wish}: ${cell(why.scale.reason)}\n`);
  if (why.scale?.takenBack)
    parts.push(`${why.scale.takenBack} instances were preempted; see Activity in the console\n`);
  if (why.refusals.length > 0)
    parts.push(
      "\n",
      table(
        ["NODE", "RULE", "WHY NOT"],
        why.refusals.map((refusal) => [refusal.node, refusal.rule, cell(refusal.message)]),
      ),
    );
  if (why.failures.length > 0)
    parts.push(
      "\n",
      table(
        ["ENDED", "TASK", "NODE", "HOW"],
        why.failures.map((failure) => [
          new Date(failure.atMs).toISOString(),
          failure.taskId,
          failure.node,
          cell(failure.message),
        ]),
      ),
    );
  return parts.join("");
}

/** `1/4`; the amounts are unknown until the node's agent has attached to a new master. */
function usedOf({ used, total }: NodeView, kind: "cpus" | "memMiB" | "gpus", unit = ""): string {
  return used && total ? `${used[kind]}/${total[kind]}${unit}` : "-";
}

function roleOf(node: NodeView): string {
  if (node.master) return "master";
  return node.voter ? "voter" : "-";
}

function attributesOf(node: NodeView): string {
  return Object.entries(node.attributes ?? {})
    .map(([name, value]) => `${name}=${value}`)
    .join(",");
}

function remarksOn(node: NodeView): string[] {
  return [
    ...(node.gone ? ["gone"] : node.draining ? ["draining"] : []),
    ...(node.deactivated ? ["deactivated"] : []),
    ...(node.attached ? [] : ["not attached to the master"]),
    ...(node.unhealthy === undefined ? [] : [node.unhealthy]),
  ];
}

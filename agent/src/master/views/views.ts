import type { NodeView, TaskView, OfferView } from "../../contract/index";
import type { Member } from "../../model/mesh/member";
import { type CertificateEnds, dayMs } from "../../model/node/tls";
import { isTerminal } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import type { Kernel } from "../kernel/kernel";
import type { Eligibility } from "../operations/successor";
import { grouped } from "../../model/groups";
import { sumResources, thousandths } from "../../model/sharing/resources";
import type { Allocations, NodeAttachment, Holding } from "../../ports/control/frameworks";
import type { Instant } from "../../ports/framework";
import { offerTimeoutMs } from "../kernel/offers";
import type { Inventory, ListedTask } from "../../ports/control/figures";
import type { Term } from "../term/term";

/** Admitted nodes and other members of the mesh, each once and sorted by name. */
export function nodeViews(
  kernel: Kernel,
  members: readonly Member[],
  { master, voters }: { readonly master: string; readonly voters: readonly string[] },
  wallMs: number,
): NodeView[] {
  const byName = new Map(members.map((member) => [member.record.name, member]));
  const names = new Set([...kernel.nodes().keys(), ...byName.keys()]);
  return [...names].sort().map((name) => ({
    name,
    ...admittedPart(kernel, name, byName.get(name)),
    ...attachedPart(kernel, name),
    ...daysLeft(kernel.nodes().get(name)?.info?.certificateEnds, wallMs),
    publicAddresses: kernel.nodes().get(name)?.info?.publicAddresses,
    ...(isOverdue(kernel, name) && { overdue: true }),
    deactivated: kernel.isDeactivated(name),
    gone: kernel.isGone(name),
    voter: voters.includes(name),
    master: name === master,
    status: byName.get(name)?.status ?? "unknown",
  }));
}

/** A node's fitness without the cost of a full view. undefined: there is no such node. */
export function eligibilityOf(
  kernel: Kernel,
  members: readonly Member[],
  name: string,
): Eligibility | undefined {
  const member = members.find((one) => one.record.name === name);
  if (!member && !kernel.nodes().has(name)) return undefined;
  const { draining } = admittedPart(kernel, name, member);
  const { attached = false, info } = kernel.nodes().get(name) ?? {};
  const status = member?.status ?? "unknown";
  return { status, draining, attached, unhealthy: info?.unhealthy };
}

function isOverdue(kernel: Kernel, name: string): boolean {
  const node = kernel.nodes().get(name);
  return node?.attached === false && node.lostAtMs === undefined;
}

function daysLeft(
  ends: CertificateEnds | undefined,
  wallMs: number,
): Pick<NodeView, "certificateDaysLeft" | "authorityDaysLeft"> {
  if (!ends) return {};
  const until = (atMs: number): number => Math.ceil((atMs - wallMs) / dayMs);
  return { certificateDaysLeft: until(ends.nodeMs), authorityDaysLeft: until(ends.authorityMs) };
}

function admittedPart(
  kernel: Kernel,
  name: string,
  member: Member | undefined,
): Pick<NodeView, "address" | "draining" | "untilRestart"> {
  const admitted = kernel.nodes().get(name)?.admitted;
  if (admitted) {
    const { address, draining, untilRestartOf } = admitted;
    return { address, draining, ...(untilRestartOf !== undefined && { untilRestart: true }) };
  }
  return { address: member?.record.mesh.address ?? "", draining: false };
}

/** From the last attach in this term. Empty for a node that has not attached. */
function attachedPart(
  kernel: Kernel,
  name: string,
): Pick<
  NodeView,
  | "attached"
  | "unhealthy"
  | "fullDiskPercent"
  | "largestContainers"
  | "failedChecks"
  | "refusedLinks"
  | "attributes"
  | "platform"
  | "total"
  | "used"
  | "tasks"
> {
  const node = kernel.nodes().get(name);
  if (!node?.info) return { attached: false, unhealthy: undefined };
  const { unhealthy, fullDiskPercent, attributes, platform, resources: total } = node.info;
  const used = kernel.usedOn(name);
  const tasks = kernel.liveTasksOn(name);
  return {
    attached: node.attached,
    unhealthy,
    fullDiskPercent,
    largestContainers: node.info.largestContainers,
    failedChecks: node.info.failedChecks,
    refusedLinks: node.info.refusedLinks,
    attributes,
    platform,
    total,
    used,
    tasks,
  };
}

export function taskViews(kernel: Kernel): TaskView[] {
  return kernel.tasks().map(({ spec, status, node, role }) => ({
    id: spec.id,
    framework: spec.framework,
    role,
    service: spec.labels[taskLabels.service],
    version: spec.labels[taskLabels.version],
    node,
    address: kernel.nodes().get(node)?.admitted.address ?? "",
    state: status.state,
    healthy: status.healthy,
    message: status.message,
    containerId: status.containerId,
    ...(status.address !== undefined && { networkAddress: status.address }),
    ports: spec.ports,
    atMs: status.atMs,
  }));
}

export function liveTasksOf(kernel: Kernel): ListedTask[] {
  return kernel
    .tasks()
    .filter(({ status }) => !isTerminal(status.state))
    .map(({ spec, status, role }) => ({ spec, status, role }));
}

export function allocationsOf(kernel: Kernel): Allocations {
  const offers = kernel.offers().map(({ offer }) => offer);
  const nodes = new Map<string, NodeAttachment>();
  for (const [name, { attachedAtMs, tasks }] of kernel.nodes())
    if (attachedAtMs !== undefined) nodes.set(name, { attachedAtMs, idle: tasks.size === 0 });
  return { offers, held: heldByTasks(kernel, offers), nodes };
}

/** Frameworks also hold the resources in their offers, which do not belong to their tasks. */
function heldByTasks(kernel: Kernel, offers: Allocations["offers"]): Holding[] {
  const offered = grouped(offers, ({ framework, role }) => `${framework}\n${role}`);
  return [...kernel.frameworks().keys()].flatMap((framework) =>
    Object.entries(kernel.shares.heldBy(framework)).map(([role, held]) => {
      const own = offered.get(`${framework}\n${role}`) ?? [];
      const out = sumResources(own.map(({ resources }) => resources));
      const amounts = {
        cpus: thousandths(held.cpus - out.cpus),
        memMiB: thousandths(held.memMiB - out.memMiB),
        diskMiB: thousandths(held.diskMiB - out.diskMiB),
        gpus: thousandths(held.gpus - out.gpus),
      };
      return { framework, role, amounts };
    }),
  );
}

/** The open offers, the oldest first. */
export function offerViews(kernel: Kernel, { nowMs, wallMs }: Instant): OfferView[] {
  return kernel.offers().map(({ offer, untilMs: dueMs }) => {
    const { id, framework, role, node, resources } = offer;
    const untilMs = wallMs + dueMs - nowMs;
    return { id, framework, role, node, resources, sinceMs: untilMs - offerTimeoutMs, untilMs };
  });
}

export function inventoryOf(term: Term, nodes: readonly NodeView[]): Inventory {
  const { kernel, schedulers } = term;
  const frameworks = schedulers.views().map((view) => {
    const ended = kernel.frameworks().get(view.id)?.endings.all() ?? {};
    return { ...view, ended };
  });
  const tasks = kernel.tasks().map(({ spec, status, role }) => ({ spec, status, role }));
  return { electedAtMs: term.begun.wallMs, nodes, frameworks, tasks, ...kernel.history() };
}

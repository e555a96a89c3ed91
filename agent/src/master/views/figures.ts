import type { Member, MemberStatus } from "../../model/mesh/member";
import { thousandths } from "../../model/sharing/resources";
import { isTerminal, type TaskState } from "../../model/task/task";
import type {
  Amounts,
  MasterFigures,
  NodeStanding,
  OwnedTasks,
  StoreFigures,
} from "../../ports/control/figures";
import type { Kernel } from "../kernel/kernel";
import type { KernelNode } from "../kernel/state";

interface FiguresSource {
  readonly kernel: Kernel;
  readonly members: readonly Member[];
  readonly uptimeMs: number;
  readonly store: StoreFigures;
}

/** Makes one pass over the nodes, because metrics are read all the time. */
export function masterFigures({ kernel, members, uptimeMs, store }: FiguresSource): MasterFigures {
  const status = new Map(members.map((member) => [member.record.name, member.status]));
  const standings: Record<NodeStanding, number> = {
    active: 0,
    unhealthy: 0,
    draining: 0,
    deactivated: 0,
    detached: 0,
    unreachable: 0,
  };
  for (const [name, node] of kernel.nodes()) {
    const standing =
      standingOf(node, status.get(name)) ?? (kernel.isDeactivated(name) ? "deactivated" : "active");
    standings[standing]++;
  }
  const attached = [...kernel.nodes()].filter(([, node]) => node.attached);
  const frameworks = [...kernel.frameworks().values()];
  const connected = frameworks.filter((one) => one.connected).length;
  const { recovering, desiredKnown } = kernel;
  return {
    uptimeMs,
    recovering,
    nodes: desiredKnown ? standings : undefined,
    total: recovering ? undefined : sum(attached.map(([, node]) => node.info?.resources)),
    allocated: recovering ? undefined : sum(attached.map(([name]) => kernel.usedOn(name))),
    tasks: recovering ? undefined : liveTasks(kernel),
    ended: kernel.ended(),
    offers: frameworks.reduce((count, { offers }) => count + offers.size, 0),
    frameworks: desiredKnown
      ? { connected, disconnected: frameworks.length - connected }
      : undefined,
    store,
  };
}

/** undefined: nothing is wrong with the node. */
function standingOf(
  node: Readonly<KernelNode>,
  status: MemberStatus | undefined,
): NodeStanding | undefined {
  const isUp = status === "alive" || status === "suspect";
  if (!node.attached) return isUp && node.lostAtMs !== undefined ? "detached" : "unreachable";
  if (node.admitted.draining) return "draining";
  return node.info?.unhealthy === undefined ? undefined : "unhealthy";
}

function liveTasks(kernel: Kernel): OwnedTasks[] {
  const owners = new Map<string, { framework: string; role: string; states: States }>();
  for (const { spec, role, status } of kernel.tasks()) {
    if (isTerminal(status.state)) continue;
    const framework = kernel.frameworks().get(spec.framework)?.info?.name ?? spec.framework;
    const key = JSON.stringify([framework, role]);
    const owner = owners.get(key) ?? { framework, role, states: {} };
    owner.states[status.state] = (owner.states[status.state] ?? 0) + 1;
    owners.set(key, owner);
  }
  return [...owners.values()];
}

type States = Partial<Record<TaskState, number>>;

/** Adds scalars only, because a sum of ports means nothing. */
function sum(all: readonly (Amounts | undefined)[]): Amounts {
  const total = { cpus: 0, memMiB: 0, diskMiB: 0, gpus: 0 };
  for (const one of all) {
    total.cpus += one?.cpus ?? 0;
    total.memMiB += one?.memMiB ?? 0;
    total.diskMiB += one?.diskMiB ?? 0;
    total.gpus += one?.gpus ?? 0;
  }
  return { ...total, cpus: thousandths(total.cpus) };
}

import { agentPid, agentPort, mesosVersion } from "../../../contract/index";
import type { NodeView } from "../../../contract/index";
import { grouped } from "../../../model/groups";
import type { Offer } from "../../../model/sharing/offer";
import { portion } from "../../../model/sharing/portion";
import type { Portion } from "../../../model/sharing/portion";
import { noResources, subtractResources, sumResources } from "../../../model/sharing/resources";
import type { NodeAttachment } from "../../../ports/control/frameworks";
import type { SchedulerCluster } from "../../../ports/control/scheduler-door";
import { toMesosDomain } from "../mesos-offer";
import type { Resource } from "../messages";
import { offeredIn, toMesosResources } from "../portions";

const toNobody = { role: "*", refined: true } as const;

type Cluster = Pick<SchedulerCluster, "agent" | "master">;

export function agentsOf(cluster: Cluster): object {
  const { agent, master } = cluster;
  const recovered = master.nodes().filter((node) => !isKnown(node) && !node.gone);
  return {
    agents: [...agentsByName(cluster).values()].map((tell) => tell()),
    recovered_agents: recovered.map((node) => agentInfoOf(node, agent.apiOf(node.name))),
  };
}

/**
 * The node's agent has attached to the present master. Before that, Mesos lists an agent as
 * recovered, without resources.
 */
function isKnown({ total }: NodeView): boolean {
  return total !== undefined;
}

/**
 * Each agent is described only when it is read. Agents that have not returned to a new master are
 * left out.
 */
export function agentsByName({ agent, master }: Cluster): ReadonlyMap<string, () => object> {
  const reserved = new Map(master.reserved().map(({ node, portions }) => [node, portions]));
  const { offers, nodes } = master.allocations();
  const offered = grouped(offers, ({ node }) => node);
  return new Map(
    master
      .nodes()
      .filter((node) => isKnown(node) && !node.gone)
      .map((node) => {
        const { name } = node;
        const tell = (): object =>
          agentOf(node, {
            api: agent.apiOf(name),
            reserved: reserved.get(name) ?? [],
            offers: offered.get(name) ?? [],
            attendance: nodes.get(name),
          });
        return [name, tell] as const;
      }),
  );
}

interface AgentFacts {
  readonly api: string | undefined;
  readonly reserved: readonly Portion[];
  readonly offers: readonly Offer[];
  readonly attendance: NodeAttachment | undefined;
}

function agentOf(node: NodeView, facts: AgentFacts): object {
  const { address, total = noResources, used = noResources } = node;
  const { api, reserved, offers, attendance } = facts;
  const deactivated = node.draining || node.deactivated;
  const free = portion(subtractResources(total, sumResources(reserved)));
  return {
    agent_info: agentInfoOf(node, api),
    active: node.attached && !deactivated && node.unhealthy === undefined,
    deactivated,
    version: mesosVersion,
    pid: agentPid(address, api),
    ...(attendance && { registered_time: { nanoseconds: attendance.attachedAtMs * 1e6 } }),
    total_resources: toMesosResources([free, ...reserved], toNobody).map(unallocated),
    allocated_resources: toMesosResources([portion(used)], toNobody).map(unallocated),
    offered_resources: offeredIn(offers),
    ...(node.draining && { drain_info: drainOf(attendance) }),
  };
}

function agentInfoOf(
  { name, address, attributes = {} }: NodeView,
  api: string | undefined,
): object {
  const domain = toMesosDomain(attributes);
  return {
    id: { value: name },
    hostname: address,
    port: agentPort(api),
    attributes: Object.entries(attributes).map(([key, value]) => ({
      name: key,
      type: "TEXT",
      text: { value },
    })),
    ...(domain && { domain }),
  };
}

/** While a node has not returned to a new master, nobody knows what runs there. */
function drainOf(attendance: NodeAttachment | undefined): object {
  return { state: attendance?.idle === true ? "DRAINED" : "DRAINING", config: {} };
}

function unallocated({ allocation_info: _of, ...resource }: Resource): Resource {
  return resource;
}

import { explainTooOld } from "../../contract/index";
import type { Member } from "../../model/mesh/member";
import type { NodeInfo } from "../../model/node/node-info";
import type { AgentConnection, MasterMessage } from "../../ports/master-link";

/**
 * The streams to attached agents, and what was agreed on each. Every agent has one stream: the
 * newest.
 */
export class AgentLinks {
  /** By node: the version of the mesh's key ring that its agent has confirmed since it attached. */
  readonly keyVersions = new Map<string, number>();
  private readonly byNode = new Map<string, AgentConnection>();

  /** Returns false if the agent was refused. It is told why. */
  attach(connection: AgentConnection, node: NodeInfo, members: readonly Member[]): boolean {
    const refusal =
      refusalOf(connection.node, node, members) ?? explainTooOld(node.name, node.version);
    if (refusal !== undefined) {
      connection.close(refusal);
      return false;
    }
    const before = this.byNode.get(connection.node);
    this.byNode.set(connection.node, connection);
    this.keyVersions.delete(connection.node);
    if (before && before !== connection) before.close("the agent has attached again");
    return true;
  }

  /** Returns false if the stream had been replaced, or never attached. */
  detach(connection: AgentConnection): boolean {
    if (!this.holds(connection)) return false;
    return this.byNode.delete(connection.node);
  }

  holds(connection: AgentConnection): boolean {
    return this.byNode.get(connection.node) === connection;
  }

  send(node: string, message: MasterMessage): void {
    this.byNode.get(node)?.send(message);
  }

  close(node: string, reason: string): void {
    this.byNode.get(node)?.close(reason);
  }

  closeAll(reason: string): void {
    const all = [...this.byNode.values()];
    this.byNode.clear();
    for (const connection of all) connection.close(reason);
  }
}

/**
 * Two agents with the same name (a cloned machine) would keep replacing each other, and tasks of
 * one would be missing on the other. The agent that the mesh knows keeps the name.
 */
function refusalOf(
  certified: string,
  { name, address }: NodeInfo,
  members: readonly Member[],
): string | undefined {
  if (name !== certified) return `this agent's certificate is for '${certified}', not '${name}'`;
  const known = members.find(({ record }) => record.name === name);
  if (!known || known.status === "dead" || known.status === "left") return undefined;
  const there = known.record.mesh.address;
  if (there === address) return undefined;
  return `another agent already runs as node '${name}' at ${there}: give the agent at ${address} another name, or stop the other one (a node that has moved is admitted as soon as the mesh has lost it at its old address)`;
}

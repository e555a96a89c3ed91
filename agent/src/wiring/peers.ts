import type { Member } from "../model/mesh/member";
import type { CoveyNode } from "../runtime/node";

/** The other agents, as this node's mesh knows them. */
export class Peers {
  /** @param node is made after its parts, so it is not called before the first use */
  constructor(private readonly node: () => CoveyNode) {}

  members(): readonly Member[] {
    return this.node().members();
  }

  voters(): readonly string[] {
    return this.node()
      .control()
      .agent.status()
      .voters.map(({ name }) => name);
  }

  /** Where a node's agent takes the calls of other agents. */
  endpointOf(name: string): [address: string, port: number] {
    const { record } = this.members().find((one) => one.record.name === name) ?? {};
    if (!record) throw new Error(`the mesh does not know node '${name}'`);
    return [record.host ?? record.mesh.address, record.grpcPort];
  }

  /** Does the work only if `from` is the master. */
  async forMaster<T>(from: string, work: () => Promise<T>): Promise<T> {
    if (from === this.node().control().agent.master()?.view.name) return work();
    throw new Error(`it does not know '${from}' as the master`);
  }
}

import type { DialerOptions } from "../api/grpc/dialer";
import { PeerClient } from "../api/grpc/peer-client";
import type { CallTypes, PeerService } from "../api/grpc/peer-service";
import type { Member } from "../model/mesh/member";
import type { MasterControl } from "../ports/control";
import type { CoveyNode } from "../runtime/node";

/** The other agents, as this node's mesh knows them. */
export class Peers {
  private readonly clients: { close(): void }[] = [];

  /** @param node is made after its parts, so it is not called before the first use */
  constructor(
    private readonly options: DialerOptions,
    private readonly node: () => CoveyNode,
  ) {}

  /** Each client has its own connections, so that no service waits behind the data of another. */
  client<Calls extends CallTypes<Calls>, Streams>(
    service: PeerService<Calls, Streams>,
  ): PeerClient<Calls, Streams> {
    const client = new PeerClient(service, this.options, (name) => this.endpointOf(name));
    this.clients.push(client);
    return client;
  }

  close(): void {
    for (const client of this.clients) client.close();
  }

  members(): readonly Member[] {
    return this.node().members();
  }

  voters(): readonly string[] {
    return this.node()
      .control()
      .agent.status()
      .voters.map(({ name }) => name);
  }

  /** The master's node. Throws if none is known. */
  master(): string {
    const master = this.node().control().agent.master();
    if (!master) throw new Error("no master is known");
    return master.view.name;
  }

  /** For handlers of calls that only the master answers. Throws on other nodes. */
  asMaster(): MasterControl {
    const { master } = this.node().control();
    if (!master) throw new Error("it is not the master");
    return master;
  }

  /** Where a node's agent takes the calls of other agents. */
  private endpointOf(name: string): [address: string, port: number] {
    const { record } = this.members().find((one) => one.record.name === name) ?? {};
    if (!record) throw new Error(`the mesh does not know node '${name}'`);
    return [record.host ?? record.mesh.address, record.grpcPort];
  }

  /** A handler that refuses each caller but the master. */
  onlyMaster<Request, Answer>(
    work: (request: Request) => Promise<Answer>,
  ): (request: Request, from: string) => Promise<Answer> {
    return async (request, from) => {
      if (from === this.node().control().agent.master()?.view.name) return work(request);
      throw new Error(`it does not know '${from}' as the master`);
    };
  }
}

import type { ContainerNames } from "../../../model/node/container-names";
import { sharedRuns } from "../../../model/shared-runs";

/** The containers of a Docker network: their names by their addresses. */
export type Members = ReadonlyMap<string, string>;

export interface OwnName {
  readonly address: string;
  /** An answer from the node's resolvers wins, because programs without aliases always got that. */
  readonly yields: boolean;
}

/** The links and aliases of the container that asks. */
export class OwnNames {
  private readonly networks = new Map<string, () => Promise<Members>>();

  constructor(
    private readonly world: {
      holdersOf(name: string): readonly ContainerNames[];
      membersOf(network: string): Promise<Members>;
      mayBeContainer(address: string): boolean;
    },
  ) {}

  /** Docker is asked only if some container of the node has this name. */
  async find(name: string, client: string): Promise<OwnName | undefined> {
    const holders = this.world.holdersOf(name);
    if (holders.length === 0 || !this.world.mayBeContainer(client)) return undefined;
    const networks = [...new Set(holders.map(({ network }) => network))];
    const all = await Promise.all(networks.map((one) => this.membersOf(one)));
    const asker = holders.find(({ container }) => all.some((one) => one.get(client) === container));
    if (!asker) return undefined;
    const [, address = client] = asker.links.find(([link]) => link === name) ?? [];
    return { address, yields: asker.aliases.length === 0 };
  }

  /**
   * Docker gives a free address to the next container at once, so an earlier answer counts only
   * while Docker gives none.
   */
  private membersOf(network: string): Promise<Members> {
    let known: Members = new Map();
    const ask =
      this.networks.get(network) ??
      sharedRuns(async () => (known = await this.world.membersOf(network).catch(() => known)));
    this.networks.set(network, ask);
    return ask();
  }
}

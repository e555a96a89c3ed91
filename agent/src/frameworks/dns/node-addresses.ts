import { list, object, type StoredOf, text } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { publicAddressesMost } from "../../model/node/public-addresses";
import type { FrameworkHost } from "../../ports/framework";
import { RecordReader } from "../kit/record-reader";

const recordFields = {
  nodes: list({
    of: object({
      fields: { name: text({}), addresses: list({ of: text({}), max: publicAddressesMost }) },
    }),
    max: 100_000,
  }),
} as const;

/**
 * Knows which node has a public address. Only its agent tells that, so the addresses are stored for
 * the masters that come after the node's death.
 */
export class NodeAddresses {
  private readonly records: RecordReader<StoredOf<typeof recordFields>>;
  private stored: ReadonlyMap<string, readonly string[]> | undefined;

  constructor(private readonly host: FrameworkHost) {
    this.records = new RecordReader(host, {
      framework: "dns",
      folder: "addresses/",
      read: (value) => readStored(recordFields, value),
      effect: "the master knows the public addresses only of nodes that have attached to it",
    });
  }

  of(node: string): readonly string[] {
    const info = this.host.master?.infoOf(node);
    return (info ? info.publicAddresses : this.stored?.get(node)) ?? [];
  }

  /** The nodes of each address, also forgotten ones. Several may be behind one router. */
  owners(): ReadonlyMap<string, readonly string[]> {
    const { nodes } = this.host.desired();
    const owners = new Map<string, string[]>();
    for (const name of new Set([...Object.keys(nodes), ...(this.stored?.keys() ?? [])]))
      for (const address of new Set([...this.of(name), nodes[name]?.address ?? []].flat()))
        owners.getOrInsert(address, []).push(name);
    return owners;
  }

  /**
   * Throws ControlError.
   * @param isNeeded whether the address of a node that has left the cluster is still of interest
   */
  async store(isNeeded: (address: string) => boolean): Promise<void> {
    const { host } = this;
    const found = this.stored ? undefined : (await this.records.read()).found.get("all");
    this.stored ??= new Map(found?.nodes.map(({ name, addresses }) => [name, addresses]));
    const left = [...this.stored].flatMap(([name, all]) => (all.some(isNeeded) ? name : []));
    const names = [...new Set([...Object.keys(host.desired().nodes), ...left])].sort();
    const all = names.map((name) => [name, this.of(name)] as const);
    const next = new Map(all.filter(([, addresses]) => addresses.length > 0));
    if (JSON.stringify([...next]) === JSON.stringify([...this.stored])) return;
    const nodes = [...next].map(([name, addresses]) => ({ name, addresses }));
    await host.records.write(new Map([["addresses/all", JSON.stringify({ nodes })]]));
    this.stored = next;
  }
}

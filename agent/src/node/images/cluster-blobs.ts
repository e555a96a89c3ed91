import { hashOf } from "../../model/hash";
import type { BlobPart } from "../../model/image/blob";
import { byKeeperOrder } from "../../model/image/keeper-order";
import type { Member } from "../../model/mesh/member";
import type { BlobHolder, Codec, OpenBlob } from "../../ports/images";

interface ClusterWorld {
  /** This node. */
  readonly self: string;
  readonly own: BlobHolder;
  readonly codec: Codec;
  members(): readonly Member[];
  holderOn(node: string): BlobHolder;
}

interface Found extends BlobPart {
  readonly node: string;
}

/** Reads blobs from whichever node has them. It needs neither the master nor Consul. */
export class ClusterBlobs {
  /** The other node that answered last. It is likely to have the next blob, too. */
  private last: string | undefined;

  constructor(private readonly world: ClusterWorld) {}

  async open(digest: string, offset: number): Promise<OpenBlob | undefined> {
    const first = await this.find(digest, offset);
    return first && { bytes: first.bytes, data: this.dataOf(digest, offset, first) };
  }

  private async *dataOf(digest: string, from: number, first: Found): AsyncGenerator<Uint8Array> {
    const hash = from === 0 ? this.world.codec.sha256() : undefined;
    const sources = new Set<string>();
    let [offset, part] = [from, first];
    for (;;) {
      sources.add(part.node);
      hash?.update(part.data);
      offset += part.data.length;
      if (offset >= first.bytes || part.data.length === 0) break;
      yield part.data;
      const next = await this.find(digest, offset, part.node);
      if (!next) throw new Error(`no available node has the rest of ${digest}`);
      part = next;
    }
    // The last part waits for the verdict, so that no reader gets a damaged blob whole.
    if (hash && hash.digest() !== digest) {
      await Promise.allSettled([...sources].map(async (node) => this.on(node).doubt(digest)));
      throw new Error(`${digest} is damaged on ${[...sources].join(" or ")}`);
    }
    yield part.data;
  }

  private async find(digest: string, offset: number, first?: string): Promise<Found | undefined> {
    for (const node of this.nodes(first)) {
      const part = await this.on(node)
        .read(digest, offset)
        .catch(() => undefined);
      if (!part) continue;
      if (node !== this.world.self) this.last = node;
      return { ...part, node };
    }
    return undefined;
  }

  /** Each node begins with another voter, so that a new version is not read from one alone. */
  private *nodes(first: string | undefined): Iterable<string> {
    const { self } = this.world;
    if (first !== undefined) yield first;
    if (first !== self) yield self;
    const rank = ({ name, voter }: Member["record"]): number =>
      name === this.last ? -1 : voter ? hashOf(`${name} ${self}`) : 2 ** 32;
    yield* this.world
      .members()
      .filter(({ status }) => status === "alive" || status === "suspect")
      .map(({ record }) => record)
      .filter(({ name }) => name !== self && name !== first)
      .sort((a, b) => rank(a) - rank(b) || byKeeperOrder(a, b))
      .map(({ name }) => name);
  }

  private on(node: string): BlobHolder {
    return node === this.world.self ? this.world.own : this.world.holderOn(node);
  }
}

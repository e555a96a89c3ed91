/** The master's orders for the blobs of images, and the blobs themselves. */
import type { MethodDefinition } from "@grpc/grpc-js";
import type { BlobOrder, BlobPart, BlobReport } from "../../model/image/blob";
import type { BlobHolder } from "../../ports/images";
import { jsonMethod, starting, unary } from "./json-calls";
import { PeerClient } from "./peer-client";

interface Asked {
  readonly digest: string;
  readonly offset: number;
}

const service = "/covey.images.v1.Blobs";
const sizeBytes = 8;

const orderMethod = jsonMethod<BlobOrder, BlobReport>(`${service}/Order`);
const doubtMethod = jsonMethod<Pick<Asked, "digest">, object>(`${service}/Doubt`);

/** The answer is the blob's size and then the data. It is empty if there is no such blob. */
export const partMethod = <Request extends object>(
  path: string,
): MethodDefinition<Request, { readonly part?: BlobPart | undefined }> => ({
  ...jsonMethod<Request, object>(path),
  responseSerialize: ({ part }) => {
    if (!part) return Buffer.alloc(0);
    const size = Buffer.alloc(sizeBytes);
    size.writeDoubleBE(part.bytes);
    return Buffer.concat([size, part.data]);
  },
  responseDeserialize: (bytes) =>
    bytes.length === 0
      ? {}
      : { part: { bytes: bytes.readDoubleBE(), data: bytes.subarray(sizeBytes) } },
});
const readMethod = partMethod<Asked>(`${service}/Read`);

interface OwnBlobs extends BlobHolder {
  /** `from`: the node that calls. */
  obey(from: string, order: BlobOrder): Promise<BlobReport>;
}

export class BlobDoor {
  #blobs: OwnBlobs = { obey: starting, read: starting, doubt: starting };

  readonly service = { Order: orderMethod, Read: readMethod, Doubt: doubtMethod };
  readonly handlers = {
    Order: unary((from, order: BlobOrder) => this.#blobs.obey(from, order)),
    Read: unary(async (_from, { digest, offset }: Asked) => ({
      part: await this.#blobs.read(digest, offset),
    })),
    Doubt: unary((_from, { digest }: Asked) => this.#blobs.doubt(digest).then(() => ({}))),
  };

  serve(blobs: OwnBlobs): void {
    this.#blobs = blobs;
  }
}

export class BlobClient extends PeerClient {
  /** gRPC's own window of 64 KiB would make each part wait for sixteen round trips. */
  protected override readonly channel = { "grpc-node.flow_control_window": 4 << 20 };

  order(address: string, port: number, order: BlobOrder): Promise<BlobReport> {
    return this.call(address, port, orderMethod, order);
  }

  holder(endpoint: () => [address: string, port: number]): BlobHolder {
    return {
      read: async (digest, offset) =>
        (await this.call(...endpoint(), readMethod, { digest, offset })).part,
      doubt: async (digest) => {
        await this.call(...endpoint(), doubtMethod, { digest });
      },
    };
  }
}

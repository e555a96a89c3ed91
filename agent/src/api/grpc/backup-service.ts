/** The cluster's backups on the voters' disks. */
import type { BackupHolder, KeptFile } from "../../ports/backups";
import { partMethod } from "./blob-service";
import { jsonMethod, starting, unary } from "./json-calls";
import { PeerClient } from "./peer-client";

interface Asked {
  readonly id: string;
  readonly offset: number;
}

const service = "/covey.backups.v1.Backups";

const methods = {
  List: jsonMethod<object, KeptFile[]>(`${service}/List`),
  Fetch: { ...jsonMethod<Pick<Asked, "id">, object>(`${service}/Fetch`), workMs: 50_000 },
  Read: partMethod<Asked>(`${service}/Read`),
};

/** Rejects if the calling node has no business with backups. */
type HolderFor = (caller: string) => Promise<BackupHolder>;

export class BackupDoor {
  #holderFor: HolderFor = starting;

  readonly service = methods;
  readonly handlers = {
    List: unary(async (from) => (await this.#holderFor(from)).list()),
    Fetch: unary(async (from, { id }: Asked) =>
      (await this.#holderFor(from)).fetch(id, from).then(() => ({})),
    ),
    Read: unary(async (from, { id, offset }: Asked) => ({
      part: await (await this.#holderFor(from)).read(id, offset),
    })),
  };

  serve(holderFor: HolderFor): void {
    this.#holderFor = holderFor;
  }
}

export class BackupClient extends PeerClient {
  /** It fetches from this node, whichever the caller names. */
  holder(endpoint: () => [address: string, port: number]): BackupHolder {
    return {
      list: async () => this.call(...endpoint(), methods.List, {}),
      fetch: async (id) => {
        await this.call(...endpoint(), methods.Fetch, { id });
      },
      read: async (id, offset) =>
        (await this.call(...endpoint(), methods.Read, { id, offset })).part,
    };
  }
}

/** The parts of backups that touch the disk and the store. An agent loads them at their first use. */
import { join } from "node:path";
import { decode, encode } from "../../adapters/backups/format";
import { Incoming } from "../../adapters/backups/incoming";
import { KeptFiles } from "../../adapters/backups/kept-files";
import { type NodeImages, Outgoing } from "../../adapters/backups/outgoing";
import { ConsulContents } from "../../adapters/consul/store/contents";
import type { ConsulStoreOptions } from "../../adapters/consul/store/store";
import type { BackupHolder, BackupWorks } from "../../ports/backups";

export interface NodeWorks extends BackupWorks {
  readonly files: KeptFiles;
  readonly outgoing: Outgoing;
}

export function openWorks(
  root: string,
  store: ConsulStoreOptions,
  images: NodeImages,
  holderOn: (node: string) => BackupHolder,
): NodeWorks {
  const contents = new ConsulContents(store);
  const files = new KeptFiles(root, holderOn);
  const incoming = new Incoming(root, images.folder);
  return {
    files,
    outgoing: new Outgoing(join(root, "outgoing"), images),
    readContents: () => contents.read(),
    add: (more) => contents.add(more),
    keep: async (id, backup) => files.write(id, await encode(backup)),
    open: async (id, from) =>
      decode(await (from === undefined ? incoming.read(id) : files.download(id, from))),
    upload: (piece) => incoming.take(piece),
    hasBlob: async (digest) => (await images.open(digest, 0)) !== undefined,
    readBlob: async (digest, offset) => {
      const blob = await images.open(digest, offset);
      if (blob) for await (const data of blob.data) return { bytes: blob.bytes, data };
      return undefined;
    },
  };
}

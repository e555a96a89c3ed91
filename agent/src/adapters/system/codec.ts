import { createHash } from "node:crypto";
import { promisify } from "node:util";
import type { Codec } from "../../ports/images";

/** With the option `info`, zlib returns this object. Its types do not say so. */
interface Unpacked {
  readonly buffer: Buffer;
  readonly engine: { readonly bytesWritten: number };
}

export const systemCodec: Codec = {
  sha256: () => {
    const hash = createHash("sha256");
    return {
      update: (data) => void hash.update(data),
      digest: () => `sha256:${hash.digest("hex")}`,
    };
  },
  gunzip: async (data, maxOutputLength) => {
    // Loaded here, because most agents never take an upload.
    const { gunzip } = await import("node:zlib");
    const options = { maxOutputLength, chunkSize: 256 * 1024, info: true };
    const { buffer, engine } = (await promisify(gunzip)(data, options)) as unknown as Unpacked;
    // Node.js ignores such bytes, but Docker would refuse the layer.
    if (engine.bytesWritten !== data.length) throw new Error("other bytes follow the gzip data");
    return buffer;
  },
};

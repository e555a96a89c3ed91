import { createHash } from "node:crypto";
import { promisify } from "node:util";
import type { Codec } from "../../ports/images";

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
    return promisify(gunzip)(data, { maxOutputLength, chunkSize: 256 * 1024 });
  },
};

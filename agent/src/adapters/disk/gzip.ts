import { promisify } from "node:util";
import { constants, gunzip, gzip } from "node:zlib";
import type { Gzip } from "../../ports/log-search";

export const systemGzip: Gzip = {
  pack: (data) => promisify(gzip)(data),
  unpack: (data, bytes) =>
    promisify(gunzip)(data, {
      // With room for everything, zlib needs one buffer and one call of its thread.
      chunkSize: bytes + constants.Z_MIN_CHUNK,
      maxOutputLength: bytes,
      finishFlush: constants.Z_SYNC_FLUSH,
    }).catch(() => Buffer.alloc(0)),
};

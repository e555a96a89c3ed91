/** A file of an image: a compressed layer, a configuration, a manifest or an index. */
export interface Blob {
  readonly digest: string;
  readonly bytes: number;
}

const mebibyte = 1024 * 1024;

export const imageLimits = {
  /** Nodes that keep every image. */
  copies: 3,
  /** An image is stored only when this many nodes have it. */
  firstCopies: 2,
  platforms: 8,
  /** Docker's own limit is 127. */
  layers: 128,
  /** One piece of an upload, before it is compressed. */
  pieceBytes: 4 * mebibyte,
  /** Nothing is removed for this long after its upload. */
  freshMs: 24 * 3_600_000,
  /** An image leaves this much of a node's disk free. */
  spareBytes: 256 * mebibyte,
} as const;

/** The master's order to a node. It may arrive twice, or late. */
export interface BlobOrder {
  /** The node copies those that it lacks from other nodes. */
  readonly keep: readonly Blob[];
  /** If present, the node may remove the blobs that are neither here nor in `keep`. */
  readonly spare?: readonly string[] | undefined;
}

export interface BlobReport {
  /** The digests of all blobs on the node. */
  readonly held: readonly string[];
  /** The bytes of `keep` that are still to be copied. */
  readonly leftBytes: number;
  /** Why the node's disk takes no more. undefined: it does. */
  readonly refusal?: string | undefined;
}

/** A part of a blob, from the offset that was asked for. */
export interface BlobPart {
  /** The size of the whole blob. */
  readonly bytes: number;
  readonly data: Uint8Array;
}

/** A part of a layer's tar file, compressed by gzip on its own. */
export interface LayerPiece {
  /** The digest of the whole tar file, which Docker calls the diff id. */
  readonly layer: string;
  /** Where the piece begins in the tar file. */
  readonly offset: number;
  readonly isLast: boolean;
  readonly data: Uint8Array;
}

/** How far the upload of a layer has come. */
export interface LayerUpload {
  readonly layer: string;
  /** The next piece must begin here. */
  readonly offset: number;
  readonly isWhole: boolean;
}

export function bytesOf(blobs: readonly Blob[]): number {
  return blobs.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** `12.3 MiB`, or `4 KiB` below a tenth of that unit. */
export function sizeText(bytes: number): string {
  return bytes < mebibyte / 10
    ? `${Math.ceil(bytes / 1024)} KiB`
    : `${(bytes / mebibyte).toFixed(1)} MiB`;
}

import type {
  Blob,
  BlobOrder,
  BlobPart,
  BlobReport,
  LayerPiece,
  LayerUpload,
} from "../model/image/blob";
import type { BuildReport, Built, Recipe } from "../model/image/build";

export interface ShelvedBlob extends Blob {
  /** Calendar time. */
  readonly writtenMs: number;
}

/** A file that is being written. It is lost when the process ends. */
export interface BlobDraft {
  append(data: Uint8Array): Promise<void>;
  /** Makes it the blob with this digest. From then on it outlives a loss of power. */
  keep(digest: string): Promise<void>;
  /** Never rejects. */
  discard(): Promise<void>;
}

/** The blobs on this node's disk, by their digests. Each call rejects with the disk's reason. */
export interface BlobShelf {
  list(): Promise<ShelvedBlob[]>;
  /** At most `length` bytes. undefined: there is no such blob. */
  read(digest: string, offset: number, length: number): Promise<BlobPart | undefined>;
  draft(): Promise<BlobDraft>;
  /** Succeeds if there is no such blob. */
  remove(digest: string): Promise<void>;
  freeBytes(): Promise<number>;
}

export interface Hash {
  update(data: Uint8Array): void;
  /** `sha256:...`. Call it once. */
  digest(): string;
}

export interface Codec {
  sha256(): Hash;
  /** Rejects if the data is not gzip, or holds more than `mostBytes`. */
  gunzip(data: Uint8Array, mostBytes: number): Promise<Uint8Array>;
}

/** The blobs of one node, as other nodes reach them. */
export interface BlobHolder {
  /** undefined: the node has no such blob. */
  read(digest: string, offset: number): Promise<BlobPart | undefined>;
  /** Makes the node compare the blob with its digest, and remove it if it is damaged. */
  doubt(digest: string): Promise<void>;
}

/** A blob from some offset on. `data` throws if no node gives the rest, or if the blob is damaged. */
export interface OpenBlob {
  /** The size of the whole blob. */
  readonly bytes: number;
  readonly data: AsyncIterable<Uint8Array>;
}

/** The blobs of the whole cluster. undefined: no available node has this one. */
export type OpenClusterBlob = (digest: string, offset: number) => Promise<OpenBlob | undefined>;

/** Gives a node an order. Rejects if the node does not answer. */
export type OrderBlobs = (node: string, order: BlobOrder) => Promise<BlobReport>;

/** Lets a node's Docker pull an own image before a task needs it. Rejects if that fails. */
export type PreloadImage = (node: string, image: string) => Promise<unknown>;

/** Begins a build on a node, or asks how far it is. Rejects if the node does not answer. */
export type OrderBuild = (node: string, recipe: Recipe) => Promise<BuildReport>;

/**
 * Builds with this node's Docker, and leaves no image there. Rejects with the build's last lines.
 * @param keep gets the compressed layer
 */
export type BuildImage = (
  recipe: Recipe,
  told: (step: string) => void,
  keep: (data: AsyncIterable<Uint8Array>) => Promise<Blob>,
) => Promise<Built>;

/** Takes uploads on the master's own node. Each call throws ControlError. */
export interface LayerUploads {
  /** The node's name. */
  readonly node: string;
  /** A piece at another offset than the expected one changes nothing. */
  take(piece: LayerPiece): Promise<LayerUpload>;
  /** The layer's blob, or the offset at which its upload goes on. */
  find(layer: string): Promise<Blob | number>;
  /** Keeps a small text, such as a manifest. */
  keepText(text: string): Promise<Blob>;
}

/** A service, a job or a task that names an image. */
export interface ImageUse {
  readonly image: string;
  /** `service 'web'` */
  readonly user: string;
}

/** A framework whose definitions name images. The cluster keeps those that it has built. */
export interface ImageUsers {
  imagesInUse(): readonly ImageUse[];
  /** Those that a rollback may bring back. Throws ControlError. */
  earlierImages?(): Promise<readonly ImageUse[]>;
}

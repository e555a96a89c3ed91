/** An image that a node builds from a few small files, so that the machine that deploys needs no Docker. */
import type { Blob } from "./blob";

/** As `builder` of an image. */
export const clusterBuilder = "cluster";

export const recipeLimits = {
  files: 32,
  /** A recipe's files may have this many bytes together. */
  bytes: 256 * 1024,
  /** A folder below the top has no place in a recipe. */
  name: /^\w[\w.-]{0,63}$/,
} as const;

export interface Recipe {
  /** The texts of `Dockerfile` and its neighbours, by their names. */
  readonly files: Readonly<Record<string, string>>;
  readonly args: Readonly<Record<string, string>>;
  /** Any text. A node builds anew unless its last build of these files had the same one. */
  readonly freshAs?: string | undefined;
}

export interface Built {
  /** The image's configuration. */
  readonly config: string;
  /** The digest of the tar file of its only layer. */
  readonly layer: string;
  readonly blob: Blob;
}

export type BuildReport =
  | { readonly kind: "building"; readonly step: string }
  | { readonly kind: "failed"; readonly why: string }
  | ({ readonly kind: "built" } & Built);

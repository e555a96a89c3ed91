import type { ImageWant } from "./containers";

/** The paths that an image declares by `VOLUME`, or how far the node's pull of it is. */
export type FoldersAnswer = { readonly folders: readonly string[] } | { readonly pulling: string };

export interface ImageFolders {
  /** Pulls the image as a task would, but answers within seconds. Throws ContainerError. */
  foldersOf(want: ImageWant): Promise<FoldersAnswer>;
}

/** The master's `foldersOf` on a node. Rejects if its agent is unavailable or too old, or the pull fails. */
export type AskFolders = (node: string, want: ImageWant) => Promise<FoldersAnswer>;

import type { Mount } from "../load/model";

/** The translation of one mount. */
export interface Fate {
  readonly mount: Pick<
    Mount,
    "target" | "readOnly" | "subpath" | "noCopy" | "tmpfsSizeBytes" | "tmpfsOptions"
  >;
  /**
   * `node`: a path or a Docker volume of the node. `image`: the image has these files.
   * `empty`: a read-only folder without files. `scratch`: the files may end with the container.
   */
  readonly kind: "volume" | "files" | "node" | "tmpfs" | "empty" | "image" | "scratch" | "none";
  /** Where Compose has the data. `system`: a path of the operating system, such as `/proc`. */
  readonly origin: "project" | "host" | "system" | "named" | "anonymous";
  /** A path, or the name of a volume. Mounts with the same source share their data. */
  readonly source: string;
  readonly note?: string;
  readonly todo?: string;
}

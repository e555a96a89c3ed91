/** Describes one file of a tree, for archives and for comparisons. */
import { type BigIntStats, constants } from "node:fs";

const kinds = new Map([
  [constants.S_IFREG, "file"],
  [constants.S_IFDIR, "folder"],
  [constants.S_IFLNK, "symbolic link"],
  [constants.S_IFIFO, "FIFO"],
  [constants.S_IFSOCK, "socket"],
  [constants.S_IFCHR, "character device"],
  [constants.S_IFBLK, "block device"],
]);

/** Paths and links have one character for each byte (Latin-1), because names need not be UTF-8. */
export interface Entry {
  readonly path: string;
  readonly kind: string;
  readonly owner: string;
  readonly mode?: string;
  readonly size?: string;
  readonly content?: string;
  readonly target?: string;
  readonly device?: string;
  /** The first path of a file that has several hard links. */
  readonly firstName?: string;
}

/** Equal trees give equal batches in the same order. */
export type Listing = AsyncIterable<readonly Entry[]>;

export interface Found {
  readonly path: string;
  readonly stats: BigIntStats;
}

export function attributesOf({ path, stats }: Found): Entry {
  const mode = Number(stats.mode);
  return {
    path,
    kind: kinds.get(mode & constants.S_IFMT) ?? "unknown",
    owner: `${stats.uid}:${stats.gid}`,
    ...(!stats.isSymbolicLink() && { mode: (mode & 0o7777).toString(8) }),
    ...((stats.isBlockDevice() || stats.isCharacterDevice()) && { device: String(stats.rdev) }),
  };
}

/** Escapes control characters, so that a file's name cannot break a line of a log. */
export function shown(latin1: string | undefined): string {
  if (latin1 === undefined) return "nothing";
  return JSON.stringify(Buffer.from(latin1, "latin1").toString().slice(-200));
}

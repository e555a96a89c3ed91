/** The forms in which a node stores a copy in its folder. */
import { chmod, chown, lstat, mkdir, readdir, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import type { VolumeForm } from "../../model/volume/volume";
import { longMs, run, succeeds } from "./program";
import { mebibyte, needRoom } from "./room";

const btrfsMagic = 0x9123683e;

interface Form {
  /** Why the node cannot have this form in the folder. undefined: it can. */
  lack(folder: string): Promise<string | undefined>;
  make(folder: string, sizeMiB: number): Promise<void>;
  /** Resolves to the path of the data. */
  mount(folder: string): Promise<string>;
  /** `isIdle`: no task has the copy. */
  grow(folder: string, sizeMiB: number, isIdle?: boolean): Promise<unknown>;
  /** Absent: the files are counted. */
  usedMiB?(data: string): Promise<number>;
  /** Absent: the files are copied. */
  snapshot?(data: string, target: string): Promise<unknown>;
}

const directory: Form = {
  lack: () => Promise.resolve(undefined),
  make: (folder) => openFolder(join(folder, "data")),
  mount: (folder) => Promise.resolve(join(folder, "data")),
  grow: () => Promise.resolve(),
};

/**
 * A file with ext4 in it. It is fully allocated, because a sparse one gets I/O errors on a full disk.
 * The data is a folder inside, so no container starts on an image that is not mounted.
 */
const image: Form = {
  async lack() {
    const loop = await run(["losetup", "--find"]).catch(() => "");
    if (process.getuid?.() !== 0 || !(await succeeds(stat(loop))))
      return "it needs root and loop devices";
    return (await succeeds(run(["mkfs.ext4", "-V"])))
      ? undefined
      : "it needs the package e2fsprogs";
  },
  async make(folder, sizeMiB) {
    const file = join(folder, "image");
    await allocate(folder, sizeMiB);
    // The kernel would initialize the rest later, by punching holes into the file.
    const eager = "nodiscard,lazy_itable_init=0,lazy_journal_init=0";
    await run(["mkfs.ext4", "-q", "-m", "0", "-T", "default", "-E", eager, file]);
    await allocate(folder, sizeMiB);
    await mkdir(join(folder, "mounted"));
    await openFolder(await image.mount(folder));
  },
  async mount(folder) {
    const place = join(folder, "mounted");
    if (!(await isMounted(folder)))
      await run([
        "mount",
        "-t",
        "ext4",
        "-o",
        "loop,nodev,noinit_itable",
        join(folder, "image"),
        place,
      ]);
    return join(place, "data");
  },
  async grow(folder, sizeMiB, isIdle) {
    await allocate(folder, sizeMiB);
    const device = await run([
      "findmnt",
      "-nf",
      "-o",
      "SOURCE",
      "--mountpoint",
      join(folder, "mounted"),
    ]);
    await run(["losetup", "--set-capacity", device]);
    await run(["resize2fs", device]).catch((cause: unknown) => {
      if (isIdle) return growUnmounted(folder);
      throw new Error(
        "it cannot grow while a task uses it (the agent needs CAP_SYS_RESOURCE for that): restart its service",
        { cause },
      );
    });
    await allocate(folder, sizeMiB);
  },
  async usedMiB(data) {
    const { blocks, bfree, bsize } = await statfs(data);
    return Math.ceil(((blocks - bfree) * bsize) / mebibyte);
  },
};

async function growUnmounted(folder: string): Promise<void> {
  const file = join(folder, "image");
  await unmount(folder);
  if ((await run(["losetup", "--associated", file])) !== "")
    throw new Error("it cannot grow, because a process still has it mounted");
  // 1: it has corrected something.
  await run(["e2fsck", "-fp", file], { fine: [1], deadlineMs: longMs });
  await run(["resize2fs", file], { deadlineMs: longMs });
}

/** A subvolume with a quota. */
const btrfs: Form = {
  ...directory,
  async lack(folder) {
    if (!(await isBtrfs(folder))) return `${folder} is not on btrfs`;
    const works = await succeeds(run(["btrfs", "subvolume", "list", "-o", folder]));
    return works ? undefined : "it needs root and the package btrfs-progs";
  },
  async make(folder, sizeMiB) {
    await run(["btrfs", "quota", "enable", folder]);
    await run(["btrfs", "subvolume", "create", join(folder, "data")]);
    await openFolder(join(folder, "data"));
    await btrfs.grow(folder, sizeMiB);
  },
  grow: (folder, sizeMiB) => run(["btrfs", "qgroup", "limit", `${sizeMiB}M`, join(folder, "data")]),
  snapshot: (data, target) => run(["btrfs", "subvolume", "snapshot", data, target]),
};

/** The best first. */
export const forms: Readonly<Record<VolumeForm, Form>> = { btrfs, image, directory };

/** Any user of a container may write here. The folders above keep all others out. */
async function openFolder(path: string): Promise<void> {
  await mkdir(path, { recursive: true });
  await chmod(path, 0o777);
}

/** `owner` is `UID` or `UID:GID`. The mode is that of a Docker volume. */
export async function giveTo(owner: string, data: string): Promise<void> {
  const [uid = 0, gid = uid] = owner.split(":").map(Number);
  await chmod(data, 0o755);
  await chown(data, uid, gid).catch((cause: unknown) => {
    throw new Error(`it cannot get the owner ${owner}: run the agent as root`, { cause });
  });
}

async function allocate(folder: string, sizeMiB: number): Promise<void> {
  const file = join(folder, "image");
  const { blocks } = await stat(file).catch(() => ({ blocks: 0 }));
  await needRoom(folder, sizeMiB - Math.floor((blocks * 512) / mebibyte));
  await run(["fallocate", "--length", `${sizeMiB}MiB`, file]);
}

async function isMounted(folder: string): Promise<boolean> {
  const inner = await stat(join(folder, "mounted")).catch(() => undefined);
  return inner !== undefined && inner.dev !== (await stat(folder)).dev;
}

export async function unmount(folder: string): Promise<void> {
  if (await isMounted(folder))
    await run(["umount", join(folder, "mounted")], { deadlineMs: 60_000 });
}

async function isBtrfs(path: string): Promise<boolean> {
  return (await statfs(path)).type >>> 0 === btrfsMagic;
}

/** Removes the path if it is a subvolume, or else the subvolumes directly in it. */
export async function removeSubvolumes(path: string, depth = 1): Promise<void> {
  const found = await lstat(path).catch(() => undefined);
  if (!found?.isDirectory() || !(await isBtrfs(path))) return;
  // The root of every subvolume has this inode (btrfs-subvolume(8)).
  if (found.ino === 256) await run(["btrfs", "subvolume", "delete", path]);
  else if (depth > 0)
    for (const name of await readdir(path)) await removeSubvolumes(join(path, name), depth - 1);
}

/** Runs a program in the task that has the volume, and resolves to its output. */
type Inside = (...words: string[]) => Promise<string>;

type Result = Record<"read" | "write", { readonly iops: number }>;

async function fio(inside: Inside, folder: string, options: string): Promise<Result | undefined> {
  const printed = await inside(
    "fio",
    `--directory=${folder}`,
    "--output-format=json",
    ...options.split(" "),
  );
  return (JSON.parse(printed) as { jobs: Result[] }).jobs[0];
}

/** Writes of 8 KiB a second, each synced as a database's log is. */
export async function syncedWrites(inside: Inside, folder: string): Promise<number> {
  const options =
    "--name=log --size=16m --overwrite=1 --rw=write --bs=8k --fdatasync=1 --time_based --runtime=2";
  return (await fio(inside, folder, options))?.write.iops ?? NaN;
}

/** MiB a second. The file is larger than the cache of ceph-fuse, and fio empties the kernel's. */
export async function sequentialRead(inside: Inside, folder: string): Promise<number> {
  return (
    (await fio(inside, folder, "--name=large --size=400m --rw=read --bs=1m"))?.read.iops ?? NaN
  );
}

/** Copies files with owners, permissions, links and attributes, on one node and between two. */
import { stat, writeFile } from "node:fs/promises";
import type { Duplex } from "node:stream";
import type { Words } from "../system/run-program";
import { longMs, run } from "./program";

const exact = ["rsync", "-aHAXS", "--numeric-ids"] as const;
/** `--inplace` writes only changed blocks, and needs no room for a second copy of a file. */
const rsync = [...exact, "--delete-before", "--inplace", "--modify-window=-1"] as const;
/** For files that are known to have changed. Each is written anew, whatever its size and time. */
const rsyncKnown = [...exact, "--ignore-times", "--force"] as const;
/** Files that a running task removes or shortens during the first pass. */
const changedMeanwhile = [23, 24];
/** Each changed file is emptied and written anew. Only then does every rsync get holes right. */
const anew = "--whole-file";
/**
 * `first` and `quick` send the changed blocks of files whose size or time differs. That can leave old
 * bytes: a write through a memory map may keep a file's time, and before 3.3.0 `--sparse --inplace`
 * does not write the zeros at a file's end. `thorough` has neither fault, but reads all files.
 * Leaving out `--sparse` would fill holes, and leaving out `--inplace` needs room for a file's double.
 */
const passes = {
  first: { options: [], fine: changedMeanwhile },
  quick: { options: ["--block-size=131072"], fine: [] },
  thorough: { options: ["--checksum", anew], fine: [] },
} as const;
/** A "remote shell" that leads rsync to its descriptor 3. Like ssh, it ends when the peer does. */
const toDescriptor = "sh -c 'exec 4<&0; cat <&4 >&3 2>&- & exec cat <&3'";

/** Serves a folder for reading, to the rsync at the other end of the stream. */
export async function send(folder: string, configFile: string, peer: Duplex): Promise<void> {
  const asRoot =
    process.getuid?.() === 0 ? "uid = 0\ngid = 0\nuse chroot = yes" : "use chroot = no";
  const settings = `reverse lookup = no\nlog file = /dev/null\n[data]\npath = ${folder}\nread only = yes\nnumeric ids = yes\nmunge symlinks = no\n${asRoot}\n`;
  await writeFile(configFile, settings, { mode: 0o600 });
  await run(["rsync", "--server", "--daemon", `--config=${configFile}`, "."], {
    deadlineMs: longMs,
    talk: {
      stdio: "pipe",
      connect: (child) => {
        const end = (): void => {
          child.kill();
          child.stdout?.destroy();
        };
        if (child.stdin) peer.pipe(child.stdin).on("error", () => undefined);
        // The stream ends only after a success, so that it can still carry an error.
        child.stdout?.pipe(peer, { end: false });
        peer.on("close", end);
        if (peer.destroyed) end();
      },
    },
    fine: changedMeanwhile,
  });
  peer.end();
}

interface Target {
  readonly folder: string;
  readonly signal: AbortSignal;
  dial(): Duplex;
}

/** Fills a folder from `send` at the other end of the stream. */
export async function receive(target: Target, pass: keyof typeof passes): Promise<void> {
  const { options, fine } = passes[pass];
  await unlinkShared(target.folder);
  await receiveBy([...rsync, ...options], target, { fine });
  await flush(target.folder);
}

/**
 * Adds the listed files to the folder, or all that `send` has. Blocks that a file of the same name in
 * `basis` has too are not sent. A running task may remove a listed file meanwhile.
 */
export async function receiveChanges(
  target: Target,
  { list, basis }: Record<"list" | "basis", string | undefined>,
): Promise<void> {
  const options = [
    ...(list === undefined ? [] : await only(list)),
    ...(basis === undefined ? [] : [`--copy-dest=${basis}`]),
  ];
  // Otherwise rsync 3.2.5 and later hold each file against the whole list, which takes hours.
  const env = { LC_ALL: "C", RSYNC_OLD_ARGS: "1" };
  const fine = list === undefined ? [] : changedMeanwhile;
  return receiveBy([...rsyncKnown, ...options], target, { fine, env });
}

async function receiveBy(
  command: Words,
  target: Target,
  options: { readonly fine: readonly number[]; readonly env?: NodeJS.ProcessEnv },
): Promise<void> {
  const { folder, signal } = target;
  const peer = target.dial();
  let broken: Error | undefined;
  // The stream may fail before rsync has started.
  peer.on("error", (error) => (broken ??= error));
  await run([...command, "--blocking-io", "-e", toDescriptor, "peer::data/", `${folder}/`], {
    deadlineMs: longMs,
    signal,
    ...options,
    talk: {
      stdio: ["ignore", "ignore", "pipe", "pipe"],
      connect: (child) => {
        const own = child.stdio[3] as Duplex;
        peer.on("error", () => own.destroy());
        if (broken) own.destroy();
        own
          .on("error", () => undefined)
          .pipe(peer)
          .pipe(own);
        child.on("exit", () => own.destroy());
      },
    },
  })
    .catch((error: unknown) => {
      throw broken ?? error;
    })
    .finally(() => peer.destroy());
}

/** The options for the listed entries and the folders above them. With an empty list, that is the root alone. */
async function only(list: string): Promise<string[]> {
  return (await stat(list)).size > 0 ? ["--from0", `--files-from=${list}`] : ["--exclude=*"];
}

export async function copyListed(
  from: string,
  to: string,
  list: string,
  signal?: AbortSignal,
): Promise<void> {
  await run([...rsyncKnown, ...(await only(list)), `${from}/`, to], {
    deadlineMs: longMs,
    ...(signal && { signal }),
  });
}

/** Puts the files of one folder into another. `isWhole`: all other files there are deleted. */
export async function copyOver(from: string, to: string, isWhole: boolean): Promise<void> {
  const options = isWhole ? ["--delete-before"] : [];
  await run([...rsyncKnown, ...options, `${from}/`, to], { deadlineMs: longMs });
}

/** Copies a folder of this node. `copyAgain` will take files with a time after `sinceMs` in any case. */
export async function copyFirst(from: string, to: string, sinceMs: number): Promise<void> {
  const long = { deadlineMs: longMs };
  const since = `@${Math.floor(sinceMs / 1000)}`;
  await run([...rsync, anew, `${from}/`, to], { ...long, fine: changedMeanwhile });
  await unlinkShared(to);
  await run(
    ["find", to, "-type", "f", "-newermt", since, "-exec", "touch", "-d", "@0", "{}", "+"],
    long,
  );
}

export async function copyAgain(from: string, to: string, signal: AbortSignal): Promise<void> {
  await run([...rsync, anew, `${from}/`, to], { signal });
}

/** Two names of one file may be two files in the source by now. A write in place would change both. */
async function unlinkShared(folder: string): Promise<void> {
  await run(["find", folder, "-type", "f", "-links", "+1", "-delete"], { deadlineMs: longMs });
}

export async function flush(folder: string): Promise<void> {
  await run(["sync", "--file-system", folder]);
}

/** Copies files with owners, permissions, links and attributes, on one node and between two. */
import { writeFile } from "node:fs/promises";
import type { Duplex } from "node:stream";
import { longMs, run } from "./program";

/** `--inplace` writes only changed blocks, and needs no room for a second copy of a file. */
const rsync = [
  "rsync",
  "-aHAXS",
  "--numeric-ids",
  "--delete-before",
  "--inplace",
  "--modify-window=-1",
] as const;
/** Files that a running task removes or shortens during the first pass. */
const changedMeanwhile = [23, 24];
/** Tasks are paused for at most this long. */
const stillMs = 300_000;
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

/** The last pass compares checksums, because a write through a memory map may leave a file's time. */
export async function receive(
  folder: string,
  dial: () => Duplex,
  { last, signal }: { readonly last: boolean; readonly signal: AbortSignal },
): Promise<void> {
  await unlinkShared(folder);
  const peer = dial();
  let broken: Error | undefined;
  const compared = last ? ["--checksum", "--block-size=131072"] : [];
  await run(
    [...rsync, ...compared, "--blocking-io", "-e", toDescriptor, "peer::data/", `${folder}/`],
    {
      deadlineMs: longMs,
      signal,
      fine: last ? [] : changedMeanwhile,
      talk: {
        stdio: ["ignore", "ignore", "pipe", "pipe"],
        connect: (child) => {
          const own = child.stdio[3] as Duplex;
          peer.on("error", (error) => own.destroy((broken = error)));
          own
            .on("error", () => undefined)
            .pipe(peer)
            .pipe(own);
          child.on("exit", () => own.destroy());
        },
      },
    },
  )
    .catch((error: unknown) => {
      throw broken ?? error;
    })
    .finally(() => peer.destroy());
  await flush(folder);
}

/** Copies a folder while tasks write to it, and then, while they stand still, what has changed. */
export async function copyStill(
  from: string,
  to: string,
  still: (work: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const long = { deadlineMs: longMs };
  const since = `@${Math.floor(Date.now() / 1000) - 2}`;
  // After a flush the first write through a memory map changes the file's time, but later ones may
  // not. So files with a newer time are copied again in any case.
  await flush(from);
  await run([...rsync, `${from}/`, to], { ...long, fine: changedMeanwhile });
  await unlinkShared(to);
  await run(
    ["find", to, "-type", "f", "-newermt", since, "-exec", "touch", "-d", "@0", "{}", "+"],
    long,
  );
  await still(async () => {
    await run([...rsync, `${from}/`, to], { deadlineMs: stillMs });
  });
  await flush(to);
}

/** Two names of one file may be two files in the source by now. A write in place would change both. */
async function unlinkShared(folder: string): Promise<void> {
  await run(["find", folder, "-type", "f", "-links", "+1", "-delete"], { deadlineMs: longMs });
}

export async function flush(folder: string): Promise<void> {
  await run(["sync", "--file-system", folder]);
}

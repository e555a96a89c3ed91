/** rsync copies the files. A copy counts only after a comparison, which does not use rsync. */
import { createReadStream, createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import type { Duplex } from "node:stream";
import { finished } from "node:stream/promises";
import type { Entry, Listing } from "../../lib/archive/entry";
import type { DataSource } from "../../model/volume/order";
import { firstDifference } from "./comparison";
import { readLines, writeLines } from "./json-lines";
import { Tree } from "./listing";
import { longMs, succeeds } from "./program";
import { measure, type Usage } from "./room";
import { copyAgain, copyFirst, flush, receive, send } from "./rsync";

/** Tasks are paused for at most this long. */
const stillMs = 300_000;

/** The target's question to the source. undefined: it asks rsync's daemon for the files. */
export type Question = "usage" | "listing" | "lists" | undefined;

/** A target's request to the node of its source. With `round`, it concerns a standby copy's round. */
export type Request = DataSource & { readonly question?: Question; readonly round?: string };

interface Target {
  readonly folder: string;
  readonly signal: AbortSignal;
  dial(question?: Question): Duplex;
}

/** The source's end of `pullFirst` and `pullLast`. */
export async function answer(
  question: Question,
  { folder, configFile }: { readonly folder: string; readonly configFile: string },
  peer: Duplex,
): Promise<void> {
  if (question === undefined) return send(folder, configFile, peer);
  const usage = question === "usage" ? [await measure(folder)] : undefined;
  await sendLines(peer, (signal) => usage ?? new Tree(folder).list(signal));
}

/** The signal aborts when the peer has closed the stream. */
export function sendLines(
  peer: Duplex,
  values: (signal: AbortSignal) => AsyncIterable<object> | Iterable<object>,
): Promise<void> {
  const closed = new AbortController();
  peer.on("close", () => closed.abort());
  if (peer.destroyed) closed.abort();
  return writeLines(peer, values(closed.signal), closed.signal);
}

/** Copies while tasks write. `checkRoom` rejects if the source does not fit into the target. */
export async function pullFirst(
  target: Target,
  checkRoom: (source: Usage) => Promise<void>,
): Promise<void> {
  const check = (): Promise<void> =>
    asking(target, "usage", async (peer) => {
      for await (const usage of readLines<Usage>(peer)) await checkRoom(usage);
    });
  await check();
  await receive(target, "first");
  // The source may have grown, and this is the last chance to fail before its tasks stop.
  await check();
}

/**
 * Copies the rest of a source that stands still, and rejects unless both are equal then. The quick
 * pass can leave old bytes or fail over them (see `passes`), and one thorough pass follows then.
 * `settle` runs before each comparison.
 */
export async function pullLast(target: Target, settle?: () => Promise<unknown>): Promise<void> {
  const compare = async (): Promise<string | undefined> => {
    await settle?.();
    return differenceFrom(target);
  };
  if ((await succeeds(receive(target, "quick"))) && (await compare()) === undefined) return;
  await receive(target, "thorough");
  assertEqual(await compare());
}

/** Reads the target and its source, and names their first difference. undefined: they are equal. */
export function differenceFrom(target: Target): Promise<string | undefined> {
  return asking(target, "listing", (peer, signal) =>
    firstDifference(readLines<Entry[]>(peer), new Tree(target.folder).list(signal)),
  );
}

/**
 * Copies a folder while tasks write to it, and then, while they stand still, what has changed. The
 * pause only lists the source and reads its changed files. The copy is read after the pause.
 */
export async function copyStill(
  from: string,
  to: string,
  still: (work: () => Promise<void>) => Promise<void>,
): Promise<void> {
  // After a flush the first write through a memory map changes the file's time, but later ones may
  // not. So files with a newer time are copied and read again in any case.
  const sinceMs = Date.now() - 2000;
  const [source, listingFile] = [new Tree(from, sinceMs), `${to}.listing`];
  await flush(from);
  await copyFirst(from, to, sinceMs);
  await source.readAhead(AbortSignal.timeout(longMs));
  try {
    await still(async () => {
      const signal = AbortSignal.timeout(stillMs);
      try {
        await copyAgain(from, to, signal);
        await store(listingFile, source.list(signal), signal);
      } catch (cause) {
        if (!signal.aborted) throw cause;
        throw new Error(
          `its tasks would be paused for over ${stillMs / 1000} s: move it to btrfs`,
          { cause },
        );
      }
    });
    await flush(to);
    const copy = new Tree(to).list(AbortSignal.timeout(longMs));
    assertEqual(await firstDifference(readLines<Entry[]>(createReadStream(listingFile)), copy));
  } finally {
    await rm(listingFile, { force: true });
  }
}

async function store(path: string, listing: Listing, signal: AbortSignal): Promise<void> {
  const file = createWriteStream(path, { mode: 0o600 });
  try {
    await Promise.all([writeLines(file, listing, signal), finished(file)]);
  } finally {
    file.destroy();
  }
}

function assertEqual(difference: string | undefined): void {
  if (difference !== undefined)
    throw new Error(
      `the copy differs from its source (${difference}): check the disks, and that only tasks write to the volume`,
    );
}

/** The signal of `read` aborts when it has ended, so that no listing goes on behind it. */
export async function asking<T>(
  target: Target,
  question: Question,
  read: (peer: Duplex, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  target.signal.throwIfAborted();
  // An error reaches the reader. Closing the stream raises another, which nobody needs.
  const peer = target.dial(question).on("error", () => undefined);
  const over = new AbortController();
  const end = (): void => {
    over.abort();
    peer.destroy();
  };
  const deadline = setTimeout(end, longMs);
  target.signal.addEventListener("abort", end);
  try {
    return await read(peer, over.signal);
  } finally {
    clearTimeout(deadline);
    target.signal.removeEventListener("abort", end);
    end();
  }
}

/** The standby's side of a round: it collects the changes beside the data, and then puts them in. */
import { createReadStream } from "node:fs";
import { appendFile, mkdir, readFile, realpath, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Duplex } from "node:stream";
import { shown } from "../../../lib/archive/entry";
import { readLines } from "../json-lines";
import { longMs, removeTree, run, succeeds } from "../program";
import { copyOver, flush, receiveChanges } from "../rsync";
import { asking, type Question } from "../transfer";
import { script } from "./outgoing";

/** The lists that each step has, and those that only the cut has. `whole`: the source has no base. */
const stepLists = ["changed", "removed"];
const allLists = [...stepLists, "expected", "replaced", "whole"];

/** A piece of a list. Each character of `text` is a byte, because a file's name may have any. */
interface Piece {
  readonly name: string;
  readonly text: string;
}

export interface Standby {
  /** The copy's folder. */
  readonly folder: string;
  readonly data: string;
}

export function incomingOf(folder: string): string {
  return join(folder, "incoming");
}

/** The source's answer to the question for a round's lists. */
export async function* listsIn(work: string): AsyncGenerator<Piece> {
  const isCut = await succeeds(stat(join(work, "expected")));
  for (const name of isCut ? allLists : stepLists) {
    if (name === "whole" && !(await succeeds(stat(join(work, name))))) continue;
    yield { name, text: "" };
    for await (const text of createReadStream(join(work, name), "latin1"))
      yield { name, text: text as string };
  }
}

/** A first round writes the data itself, so the remains of an earlier try must go. */
export async function prepare({ folder, data }: Standby, isFirst: boolean): Promise<void> {
  await removeTree(incomingOf(folder));
  await mkdir(join(incomingOf(folder), "files"), { recursive: true });
  if (isFirst)
    await run(["find", data, "-xdev", "-mindepth", "1", "-delete"], { deadlineMs: longMs });
}

interface Step {
  readonly isCut: boolean;
  readonly isFirst: boolean;
  readonly isSent: boolean;
  readonly signal: AbortSignal;
  dial(question?: Question): Duplex;
}

/** After the cut, it rejects unless all changes are here, and makes them durable. */
export async function fetchChanges({ folder, data }: Standby, step: Step): Promise<void> {
  const { isCut, isFirst, signal } = step;
  const incoming = incomingOf(folder);
  const target = { ...step, folder: isFirst ? data : join(incoming, "files") };
  await asking(target, "lists", async (peer) => {
    for await (const { name, text } of readLines<Piece>(peer))
      if (allLists.includes(name))
        await (text === "" ? writeFile : appendFile)(join(incoming, name), text, "latin1");
  });
  await removeListed(target.folder, join(incoming, "removed"));
  const list = isCut ? undefined : join(incoming, "changed");
  if (!step.isSent) await receiveChanges(target, { list, basis: isFirst ? undefined : data });
  if (!isCut) return;
  const lacking = await script("verify", [incoming, target.folder], signal);
  if (lacking !== "")
    throw new Error(`${shown(lacking)} has not arrived whole: check the disks of both nodes`);
  await flush(target.folder);
}

/** It can be repeated from any point. Removing first leaves room in a full volume. */
export async function apply({ folder, data }: Standby): Promise<void> {
  const incoming = incomingOf(folder);
  await removeListed(data, join(incoming, "replaced"));
  await copyOver(join(incoming, "files"), data, await succeeds(stat(join(incoming, "whole"))));
  await flush(data);
}

/** A folder of a listed path may be a symbolic link by now, which could lead anywhere on the node. */
async function removeListed(folder: string, list: string): Promise<void> {
  const bytes = (path: string): Buffer => Buffer.from(path, "latin1");
  const root = await realpath(folder, "latin1");
  const isInside = new Map<string, boolean>();
  const paths: string[] = [];
  for (const name of (await readFile(list, "latin1")).split("\0").slice(0, -1)) {
    const path = join(root, name);
    const parent = dirname(path);
    if (!isInside.has(parent))
      isInside.set(parent, parent === (await realpath(bytes(parent), "latin1").catch(() => "")));
    if (isInside.get(parent) && path.startsWith(`${root}/`)) paths.push(`${path}\0`);
  }
  if (paths.length === 0) return;
  await writeFile(`${list}.inside`, paths.join(""), "latin1");
  await run(["xargs", "-0", "-a", `${list}.inside`, "rm", "-rf", "--one-file-system"], {
    deadlineMs: longMs,
  });
}

import { Semaphore } from "../../../model/semaphore";
import { instanceNameOf } from "../../../model/task/output-copies";
import type { Clock } from "../../../ports/clock";
import type { EndedInstance, InstanceCopy } from "../../../ports/instance-copies";
import { isPlain, readWhole, type Shelf } from "../../../ports/shelf";
import { bytesOf, copiesBeyond, keptCopies } from "./instance-retention";
import { entryBytes, limitOf } from "../jobs/retention";

interface CopyFile extends EndedInstance {
  readonly path: string;
  readonly bytes: number;
}

const mostBytes = 256 * 1024 ** 2;
const outcomes = ["failed", "stopped", "lost"] as const;

/**
 * Keeps the last output of instances, each as one file `SERVICE/TASK_NODE_OUTCOME_AT_RAN_CODE`.
 * The shelf is not that of jobs, so neither takes the other's room.
 */
export class InstanceKeeper {
  private readonly turns = new Semaphore(1);
  /** What may be added before the shelf must be measured again. */
  private roomBytes = 0;

  constructor(private readonly world: { readonly clock: Clock; readonly shelf: Shelf }) {}

  /**
   * Replaces an earlier copy of the task. A repeated or late call changes nothing. An empty copy of a
   * running instance only removes the earlier one.
   */
  async keep(copy: InstanceCopy): Promise<void> {
    const { shelf, clock } = this.world;
    const { task, node, outcome, atMs, ranMs, exitCode = "" } = copy;
    const name = [task, node, outcome, Math.round(atMs), Math.round(ranMs), exitCode].join("_");
    const service = instanceNameOf(task)?.service;
    if (service === undefined || !instanceIn(name))
      throw new Error(`'${task}' is not an instance of a service on a node`);
    await this.turns.run(async () => {
      const before = await this.filesOf(service);
      if (before.some((one) => one.task === task && !isLater(copy, one))) return;
      const data = Buffer.from(copy.data, "base64");
      const file = { ...copy, path: `${service}/${name}`, bytes: data.length + entryBytes };
      await shelf.append(file.path, data).catch(async (error: unknown) => {
        await shelf.remove(file.path);
        throw error;
      });
      const others = before.filter((one) => one.task !== task);
      const isWithdrawn = outcome === "lost" && data.length === 0;
      const kept = keptCopies(isWithdrawn ? others : [...others, file], clock.wallMs());
      await this.remove([...before, file].filter((one) => !kept.includes(one)));
      this.roomBytes -= bytesOf(kept) - bytesOf(before);
    });
    if (this.roomBytes < 0) await this.tidy();
  }

  async services(): Promise<string[]> {
    return (await this.world.shelf.list("")).map(({ name }) => name).filter(isPlain);
  }

  async list(service: string): Promise<EndedInstance[]> {
    return (await this.turns.run(() => this.filesOf(service))).map(withoutFile);
  }

  read(task: string): Promise<InstanceCopy | undefined> {
    return this.turns.run(async () => {
      const files = await this.filesOf(instanceNameOf(task)?.service ?? "");
      const file = files.find((one) => one.task === task);
      if (!file) return undefined;
      const data = await readWhole(this.world.shelf, file.path);
      return { ...withoutFile(file), data: data.toString("base64") };
    });
  }

  /** Removes what is too old or too much. */
  tidy(): Promise<void> {
    const { shelf, clock } = this.world;
    return this.turns.run(async () => {
      const held: CopyFile[][] = [];
      for (const service of await this.services()) {
        const files = await this.filesOf(service);
        const kept = keptCopies(files, clock.wallMs());
        await this.remove(files.filter((one) => !kept.includes(one)));
        if (kept.length === 0) await shelf.remove(service);
        else held.push(kept);
      }
      if (held.length === 0) return;
      const heldBytes = bytesOf(held.flat());
      const limit = Math.min(mostBytes, limitOf({ heldBytes, freeBytes: await shelf.freeBytes() }));
      const spent = copiesBeyond(held, limit);
      await this.remove(spent);
      this.roomBytes = limit - heldBytes + bytesOf(spent);
    });
  }

  private async remove(files: readonly CopyFile[]): Promise<void> {
    for (const { path } of files) await this.world.shelf.remove(path);
  }

  private async filesOf(service: string): Promise<CopyFile[]> {
    const entries = isPlain(service) ? await this.world.shelf.list(service) : [];
    return entries.flatMap(({ name, bytes }) => {
      const instance = instanceIn(name);
      return instance
        ? [{ ...instance, path: `${service}/${name}`, bytes: bytes + entryBytes }]
        : [];
    });
  }
}

/** Of two copies of one task, that with the task's end is the last. */
export function isLater(one: EndedInstance, other: EndedInstance): boolean {
  return other.outcome === "lost" && (one.outcome !== "lost" || one.atMs > other.atMs);
}

function instanceIn(name: string): EndedInstance | undefined {
  const [, task = "", node = "", word, atMs, ranMs, code] =
    /^([^_/]+)_([^_/]+)_([a-z]+)_(\d+)_(\d+)_(-?\d+)?$/.exec(name) ?? [];
  const outcome = outcomes.find((one) => one === word);
  const exitCode = code === undefined ? undefined : Number(code);
  return outcome && { task, node, outcome, atMs: Number(atMs), ranMs: Number(ranMs), exitCode };
}

function withoutFile({ path: _path, bytes: _bytes, ...instance }: CopyFile): EndedInstance {
  return instance;
}

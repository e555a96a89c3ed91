/** Mounts with `subpath` or `copyFromImage` (docs/decisions/0092). */
import { createHash } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { errorMessage } from "../../../../model/error-message";
import { Semaphore } from "../../../../model/semaphore";
import { ContainerError, type Mount, type VolumePart } from "../../../../ports/containers";
import { run, succeeds } from "../../../volumes/program";
import type { EngineOptions } from "../../engine/engine-calls";
import { findNamedVolume, isVolumeName } from "../named-volumes";
import scripts from "./generated.json";
import { copyOutOfImage } from "./image-copy";

/** Outside of all folders that Covey removes as a tree, because a pin shows a volume's data. */
const pinsRoot = "/run/covey-subpaths";

type PartMount = Mount & { readonly part: VolumePart };

export class VolumeParts {
  /** By source. A new subfolder must not get in the way of the image's files. */
  private readonly turns = new Map<string, { readonly turn: Semaphore; users: number }>();
  /** Several nodes may share one machine. */
  private readonly prefix: string;
  private swept: Promise<unknown> | undefined;

  constructor(private readonly options: EngineOptions & { readonly cluster: string }) {
    this.prefix = `${options.cluster}+${options.node}+`;
  }

  /** Removes, once, the pins of an agent that was killed. They would keep their volumes mounted. */
  sweep(): Promise<unknown> {
    return (this.swept ??= succeeds(
      readdir(pinsRoot).then((names) => {
        const own = names.filter((name) => name.startsWith(this.prefix));
        return unpin(own.map((name) => join(pinsRoot, name.replace(/\.mount$/, ""))));
      }),
    ));
  }

  /** Outer folders come first, because a subfolder would count as their data. */
  async copyFrom(image: string, mounts: readonly Mount[]): Promise<void> {
    const wanted = mounts.filter(isPart).filter(({ part }) => part.copyFromImage);
    for (const mount of wanted.sort((a, b) => a.part.names.length - b.part.names.length))
      await this.inTurn(mount, async (path) => {
        const key = digestOf(mount.source);
        const pin = this.pinOf(key);
        const draft = (verb: string): Promise<string> =>
          runScript(scripts.draft, [verb, pin, this.options.node, ...path]);
        try {
          if ((await draft("begin")) !== "empty") return;
          await copyOutOfImage(this.options, { key, image, path: mount.target, into: pin });
          await draft("finish");
        } catch (error) {
          await succeeds(draft("drop"));
          throw error;
        } finally {
          await unpin([pin]);
        }
      });
  }

  /** During `work`, each subpath has a source that no task can redirect. A started container needs none. */
  async pinned<T>(mounts: readonly Mount[], work: (pinned: Mount[]) => Promise<T>): Promise<T> {
    const pins = new Map<Mount, string>();
    try {
      for (const mount of mounts.filter(isPart).filter(({ part }) => part.names.length > 0)) {
        const { task, frozen } = mount.part;
        const pin = this.pinOf(digestOf(task + mount.target));
        pins.set(mount, pin);
        await this.inTurn(mount, (path) =>
          runScript(scripts.pin, [pin, frozen ? "yes" : "", ...path]),
        );
      }
      return await work(mounts.map((one) => ({ ...one, source: pins.get(one) ?? one.source })));
    } finally {
      await unpin([...pins.values()]);
    }
  }

  /** `work` gets the volume's folder and the subpath's names. Throws ContainerError. */
  private async inTurn(
    { source, target, part }: PartMount,
    work: (path: string[]) => Promise<unknown>,
  ): Promise<void> {
    const queue = this.turns.get(source) ?? { turn: new Semaphore(1), users: 0 };
    this.turns.set(source, queue);
    queue.users++;
    try {
      const root = await this.folderOf(source);
      await this.sweep();
      await queue.turn.run(() => work([root, ...part.names]));
    } catch (cause) {
      if (cause instanceof ContainerError && cause.fault !== "refused") throw cause;
      const why = errorMessage(cause).replace(/^sh failed: /, "");
      throw new ContainerError("refused", `volume '${part.volume}' at ${target}: ${why}`, {
        cause,
      });
    } finally {
      if (--queue.users === 0) this.turns.delete(source);
    }
  }

  private async folderOf(source: string): Promise<string> {
    if (process.getuid?.() !== 0)
      throw new Error(
        `subpath and copyFromImage need an agent that runs as root: give node ${this.options.node} 'sudo: true'`,
      );
    const folder = isVolumeName(source) ? await findNamedVolume(this.options, source) : source;
    if (folder !== undefined) return folder;
    throw new Error(`Docker's volume '${source}' is missing: bring it back`);
  }

  private pinOf(key: string): string {
    return join(pinsRoot, this.prefix + key);
  }
}

function isPart(mount: Mount): mount is PartMount {
  return mount.part !== undefined;
}

function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 24);
}

/** A failure must not hide the outcome of the work. The next agent's sweep tries again. */
async function unpin(pins: readonly string[]): Promise<void> {
  if (pins.length > 0) await succeeds(runScript(scripts.unpin, pins));
}

/** In a process of its own, because a call on a shared storage hangs for as long as that does. */
function runScript(script: string, words: readonly string[]): Promise<string> {
  return run(["sh", "-c", script, "covey", ...words]);
}

import type { PulledImage } from "../../ports/containers";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";

interface Remembered extends PulledImage {
  /** Calendar time. */
  usedAtMs: number;
}

const fileName = "pulled-images";
/** How precisely the file records when an image was last used. */
const writtenEveryMs = 3_600_000;

/**
 * The images that agents of this node have pulled, over all restarts. Covey removes no others. If
 * the disk does not accept the list, an image may stay for good.
 */
export class PulledImages {
  private readonly images = new Map<string, Remembered>();
  private writtenAtMs = 0;

  constructor(
    private readonly disk: Disk,
    private readonly log: Log,
  ) {
    try {
      for (const one of readImages(disk.read(fileName))) this.images.set(keyOf(one), one);
    } catch (error) {
      log.warn(
        "the list of pulled images is unreadable: images pulled so far will not be removed",
        { error: String(error) },
      );
    }
  }

  all(): readonly Remembered[] {
    return [...this.images.values()];
  }

  add({ image, id }: PulledImage, nowMs: number): void {
    const pulled = { image, id, usedAtMs: nowMs };
    this.images.set(keyOf(pulled), pulled);
    this.write(nowMs);
  }

  /** Updates the `asked` images: `images` are those that still exist, the others are forgotten. */
  found(
    asked: readonly PulledImage[],
    images: readonly (PulledImage & { readonly inUse: boolean })[],
    nowMs: number,
  ): void {
    const there = new Map(images.map((one) => [keyOf(one), one]));
    const gone = asked.map(keyOf).filter((key) => !there.has(key));
    for (const key of gone) this.images.delete(key);
    for (const [key, one] of this.images) if (there.get(key)?.inUse) one.usedAtMs = nowMs;
    if (gone.length > 0 || nowMs - this.writtenAtMs >= writtenEveryMs) this.write(nowMs);
  }

  private write(nowMs: number): void {
    this.writtenAtMs = nowMs;
    // A pull has just filled the disk's queue.
    this.disk
      .writeBehind(fileName, this.all())
      .catch((error: unknown) =>
        this.log.warn("cannot store the list of pulled images", { error: String(error) }),
      );
  }
}

function keyOf({ image, id }: PulledImage): string {
  return `${id} ${image}`;
}

function readImages(stored: unknown): Remembered[] {
  if (stored === undefined) return [];
  if (!Array.isArray(stored) || !stored.every(isRemembered))
    throw new Error("not a list of images");
  return stored;
}

function isRemembered(value: unknown): value is Remembered {
  const { image, id, usedAtMs } = Object(value) as Partial<Record<keyof Remembered, unknown>>;
  return typeof image === "string" && typeof id === "string" && typeof usedAtMs === "number";
}

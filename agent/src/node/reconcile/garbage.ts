/**
 * Decides what a node deletes of the things that it keeps longer than needed. Knows no engine and
 * no clock.
 */

/** A container whose task is over, kept for its log. */
export interface EndedContainer {
  readonly id: string;
  readonly taskId: string;
  /** The container's service. undefined: it belonged to none, and nothing replaced it. */
  readonly owner: string | undefined;
  readonly endedAtMs: number;
}

/** An image that was pulled for a task. */
export interface SpareImage {
  /** The name it was pulled by. */
  readonly image: string;
  readonly id: string;
  readonly bytes: number;
  /** A container uses the image, or a task will. */
  readonly needed: boolean;
  /** When the image was last needed. */
  readonly usedAtMs: number;
  /** Removing the image makes no room on the disk that counts. */
  readonly isElsewhere?: boolean;
}

interface DiskUse {
  readonly usedBytes: number;
  readonly totalBytes: number;
}

export interface GarbageRules {
  /** Limits for ended containers: their age, the number for each service, and the total. */
  readonly endedForMs: number;
  readonly endedPerService: number;
  readonly endedAtMost: number;
  /** How long an unneeded image stays. */
  readonly imageUnusedForMs: number;
  /** Cleaning starts at `high` and stops below `low`. */
  readonly diskHighPercent: number;
  readonly diskLowPercent: number;
  /** Anything used more recently than this stays even if the disk is full. */
  readonly leastAgeMs: number;
}

export interface GarbageView {
  readonly ended: readonly EndedContainer[];
  readonly images: readonly SpareImage[];
  /** undefined: unknown. */
  readonly disk: DiskUse | undefined;
}

export type Removal =
  | { readonly kind: "container"; readonly container: EndedContainer; readonly reason: string }
  | { readonly kind: "image"; readonly image: SpareImage; readonly reason: string };

/**
 * On a full disk logs are removed first, and images only when no log is left to remove. How much a
 * container occupied shows when the disk is measured again before the next round.
 */
export function decideGarbage(view: GarbageView, rules: GarbageRules, nowMs: number): Removal[] {
  const pressure = pressureOf(view.disk, rules);
  const containers = overdueContainers(view.ended, rules, nowMs, pressure);
  const bytes = containers.length === 0 ? (pressure?.excessBytes ?? 0) : 0;
  return [
    ...containers,
    ...overdueImages(view.images, rules, nowMs, { bytes, why: pressure?.why }),
  ];
}

interface Pressure {
  readonly why: string;
  readonly excessBytes: number;
}

function pressureOf(disk: DiskUse | undefined, rules: GarbageRules): Pressure | undefined {
  if (!disk || disk.totalBytes === 0) return undefined;
  const percent = (100 * disk.usedBytes) / disk.totalBytes;
  if (percent < rules.diskHighPercent) return undefined;
  return {
    why: `the disk is ${Math.floor(percent)} % full`,
    excessBytes: disk.usedBytes - (disk.totalBytes * rules.diskLowPercent) / 100,
  };
}

function overdueContainers(
  ended: readonly EndedContainer[],
  rules: GarbageRules,
  nowMs: number,
  pressure: Pressure | undefined,
): Removal[] {
  const newestFirst = [...ended].sort((a, b) => b.endedAtMs - a.endedAtMs);
  const perOwner = new Map<string, number>();
  let kept = 0;
  return newestFirst.flatMap((container): Removal[] => {
    const { owner } = container;
    const ofOwner = owner === undefined ? 0 : (perOwner.get(owner) ?? 0);
    const ageMs = nowMs - container.endedAtMs;
    const reason = [
      ageMs >= rules.endedForMs && "it ended long ago",
      owner !== undefined &&
        ofOwner >= rules.endedPerService &&
        `${ofOwner} later ones of ${owner} are kept`,
      kept >= rules.endedAtMost && `${kept} later ones are kept on this node`,
      ageMs >= rules.leastAgeMs && pressure?.why,
    ].find((one) => typeof one === "string");
    if (reason !== undefined) return [{ kind: "container", container, reason }];
    if (owner !== undefined) perOwner.set(owner, ofOwner + 1);
    kept++;
    return [];
  });
}

/** The images that were unused longest come first. */
function overdueImages(
  images: readonly SpareImage[],
  rules: GarbageRules,
  nowMs: number,
  wanted: { readonly bytes: number; readonly why: string | undefined },
): Removal[] {
  let freedBytes = 0;
  return images
    .filter(({ needed }) => !needed)
    .sort((a, b) => a.usedAtMs - b.usedAtMs)
    .flatMap((image): Removal[] => {
      const ageMs = nowMs - image.usedAtMs;
      const helps = image.isElsewhere !== true && freedBytes < wanted.bytes;
      const full = ageMs >= rules.leastAgeMs && helps ? wanted.why : undefined;
      const reason =
        ageMs >= rules.imageUnusedForMs ? "it has not been needed for a long time" : full;
      if (reason === undefined) return [];
      if (image.isElsewhere !== true) freedBytes += image.bytes;
      return [{ kind: "image", image, reason }];
    });
}

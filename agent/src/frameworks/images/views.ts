import type { ImageView } from "../../contract/image";
import type { RaisedProblem } from "../../contract/index";
import { bytesOf, imageLimits } from "../../model/image/blob";
import { runsOn } from "../../model/image/platform";
import { referenceOf, shortName } from "../../model/image/reference";
import type { FrameworkHost } from "../../ports/framework";
import type { ImageUse } from "../../ports/images";
import type { Copies } from "./copies";
import type { Marks } from "./marks";
import type { ImageRecords, ImageVersion } from "./records";

/** Longer than a keeper may be away, so that its successor has had time to copy. */
const shortForMs = 900_000;

interface Sources {
  readonly host: Pick<FrameworkHost, "clock" | "master">;
  readonly records: ImageRecords;
  readonly copies: Copies;
  readonly marks: Marks;
}

/** Describes images to users. */
export class ImageViews {
  /** By reference: since when the version has had too few copies, monotonic. */
  private shortSinceMs: ReadonlyMap<string, number> = new Map();

  constructor(private readonly sources: Sources) {}

  of(versions: readonly ImageVersion[], earlier: readonly ImageUse[] = []): ImageView[] {
    if (versions.length === 0) return [];
    const { host, records, copies, marks } = this.sources;
    const current = marks.current();
    const ofNodes = new Set(
      copies.available().flatMap((node) => host.master?.infoOf(node)?.platform ?? []),
    );
    return versions.map((version) => {
      const { name, platforms, blobs, atMs } = version;
      const reference = referenceOf(version);
      const users = usersOf(reference, current);
      return {
        name,
        reference,
        source: records.named(name) === version ? records.names.get(name)?.source : undefined,
        platforms,
        lacks: [...ofNodes].filter((platform) => !runsOn(platforms, platform)).sort(),
        bytes: bytesOf(blobs),
        atMs,
        copies: copies.isSurveyed ? copies.holdersOf(blobs) : undefined,
        isLost: copies.isSurveyed && !blobs.every((blob) => copies.isHeld(blob)),
        users,
        earlierUsers: usersOf(reference, earlier).filter((user) => !users.includes(user)),
      };
    });
  }

  /** Call it after each round. */
  noteShortage(): void {
    const { host, copies } = this.sources;
    const wanted = Math.min(imageLimits.copies, copies.available().length);
    const short = this.needed().filter((view) => (view.copies?.length ?? wanted) < wanted);
    const nowMs = host.clock.nowMs();
    this.shortSinceMs = new Map(
      short.map(({ reference }) => [reference, this.shortSinceMs.get(reference) ?? nowMs]),
    );
  }

  problems(): RaisedProblem[] {
    const { host, copies } = this.sources;
    const longAgoMs = host.clock.nowMs() - shortForMs;
    const ofVersions = this.needed().flatMap((view) => {
      if (view.isLost) return lost(view);
      const isShort = (this.shortSinceMs.get(view.reference) ?? Infinity) <= longAgoMs;
      return isShort ? short(view, copies.troubles()) : [];
    });
    // An image has one problem of each cause, however many of its versions have it.
    const byKey = new Map(ofVersions.map((one) => [`${one.name} ${one.cause}`, one]));
    return [...byKey.values()];
  }

  private needed(): ImageView[] {
    const all = this.of([...this.sources.records.versions.values()]);
    return all.filter(({ source, users }) => source !== undefined || users.length > 0);
  }
}

function usersOf(reference: string, uses: readonly ImageUse[]): string[] {
  return [
    ...new Set(uses.filter(({ image }) => image === reference).map(({ user }) => user)),
  ].sort();
}

function lost({ name, reference }: ImageView): RaisedProblem {
  const brief = "no available node has the image";
  const message = `no available node has all of ${shortName(reference)}, so it starts only where Docker has it: bring its nodes back, or deploy again to build it anew`;
  return { kind: "image", name, cause: "lost", severity: "error", message, brief };
}

function short({ name, reference, copies = [] }: ImageView, troubles: string[]): RaisedProblem {
  const brief = "the image has too few copies";
  const why =
    troubles.length > 0 ? troubles.slice(0, 4).join("; ") : "see the logs of the voters' agents";
  const message = `only ${copies.join(" and ") || "parts on several nodes"} keep ${shortName(reference)}, and no other node takes a copy: ${why}`;
  return { kind: "image", name, cause: "few-copies", severity: "warning", message, brief };
}

import { imageLimits } from "../../model/image/blob";
import { ownImage, referenceOf } from "../../model/image/reference";
import type { TaskSpec } from "../../model/task/task";
import type { FrameworkHost } from "../../ports/framework";
import type { ImageUse, ImageUsers } from "../../ports/images";
import type { ImageRecords } from "./records";

type Host = Pick<FrameworkHost, "clock" | "desired" | "master" | "recovering" | "unread">;

/** Finds out who needs which image, and removes the records of those that nobody needs. */
export class Marks {
  /** The tasks with an own image, by id. Some have ended. */
  private readonly tasks = new Map<string, ImageUse>();

  constructor(
    private readonly host: Host,
    private readonly records: ImageRecords,
    private readonly users: () => readonly ImageUsers[],
  ) {}

  task({ id, image, framework }: TaskSpec): void {
    if (ownImage(image)) this.tasks.set(id, { image, user: `tasks of '${framework}'` });
  }

  /** Tasks are named only if their image has no other user. */
  current(): ImageUse[] {
    for (const id of this.tasks.keys()) if (!this.host.master?.task(id)) this.tasks.delete(id);
    const defined = this.users().flatMap((one) => one.imagesInUse());
    const images = new Set(defined.map(({ image }) => image));
    return [...defined, ...[...this.tasks.values()].filter(({ image }) => !images.has(image))];
  }

  /** Throws ControlError. */
  async earlier(): Promise<ImageUse[]> {
    const found = this.users().map(async (one) => (await one.earlierImages?.()) ?? []);
    return (await Promise.all(found)).flat();
  }

  /** Removes nothing while some user may be unknown. Throws ControlError. */
  async removeUnused(): Promise<void> {
    const { host, records } = this;
    await records.read();
    // A version that is replaced while the histories are read is in `before`.
    const before = this.current();
    const earlier = await this.earlier();
    await records.removeVersions(() => {
      const hasUnread = Object.keys(host.desired().unread ?? {}).length > 0 || records.hasUnread;
      if (host.recovering() || host.unread() || hasUnread || !records.isCurrent) return [];
      const marked = new Set([...before, ...earlier, ...this.current()].map(({ image }) => image));
      return [...records.versions.values()].filter(
        (version) =>
          !marked.has(referenceOf(version)) &&
          records.named(version.name) !== version &&
          host.clock.wallMs() - version.atMs >= imageLimits.freshMs,
      );
    });
  }
}

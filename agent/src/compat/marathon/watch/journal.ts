import type { Change } from "../seam";

/** How many entries of each kind are remembered. */
const entriesKept = 10_000;

interface Deletion {
  readonly id: string;
  readonly version: string;
}

/** Remembers the facts about recent requests that the stored services do not show. */
export class Journal {
  /** Grows with each cancellation, which the master's revision does not count. */
  cancellations = 0;
  private readonly deletions = new Map<string, Deletion>();
  private readonly failed = new Map<string, boolean>();

  note({ deploymentId: id, version, before, after }: Change): void {
    const remaining = new Set(after.map((app) => app.id));
    for (const app of before) {
      if (!remaining.has(app.id)) remember(this.deletions, app.view.spec.name, { id, version });
      // One interrupted app is enough to fail the deployment of a group.
      if (!this.hasFailed(app.deploymentId))
        remember(this.failed, app.deploymentId, app.view.phase !== "running");
    }
    for (const app of after) this.deletions.delete(app.view.spec.name);
  }

  noteCancelled(id: string): void {
    remember(this.failed, id, true);
    this.cancellations += 1;
  }

  deletionOf(service: string): Deletion | undefined {
    return this.deletions.get(service);
  }

  /** Whether a request has cancelled or interrupted the deployment. undefined: none has touched it. */
  hasFailed(id: string): boolean | undefined {
    return this.failed.get(id);
  }
}

function remember<Value>(map: Map<string, Value>, key: string, value: Value): void {
  map.delete(key);
  map.set(key, value);
  const [oldest] = map.keys();
  if (map.size > entriesKept && oldest !== undefined) map.delete(oldest);
}

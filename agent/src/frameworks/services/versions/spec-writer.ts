import type { DesiredChange } from "../../../model/desired-state";
import { formerSecretsOf } from "../../../model/former-secrets";
import type { ServiceSpec } from "../../../model/service";
import type { FrameworkHost } from "../../../ports/framework";
import { isUnread } from "../state/unread";

type Host = Pick<FrameworkHost, "commit" | "desired" | "settled">;

/**
 * Writes the definitions of services. The master adds facts of its own to them, and must never
 * overwrite a user's change with that, so an addition waits for the writes that are under way.
 */
export class SpecWriter {
  /** The last write of each service that has one under way. Writes end in their order. */
  private readonly writes = new Map<string, Promise<void>>();
  private additions: Promise<unknown> = Promise.resolve();

  constructor(private readonly host: Host) {}

  put(wanted: ServiceSpec, { endsFormer = false, isClosed = false } = {}): Promise<void> {
    // A definition that a rollback brings back may be older than these facts, or have ones that are gone.
    const stored = this.host.desired().services[wanted.name];
    const {
      retired: _retired,
      maintenance: _maintenance,
      formerSecrets: _former,
      ...rest
    } = wanted;
    const formerSecrets = endsFormer ? [] : formerSecretsOf(stored, wanted);
    const spec = {
      ...rest,
      ...(stored?.retired && { retired: true }),
      ...((stored?.maintenance ?? isClosed) && wanted.domains && { maintenance: true }),
      ...(formerSecrets.length > 0 && { formerSecrets }),
    };
    return this.write(spec.name, { kind: "put-service", spec });
  }

  delete(name: string): Promise<void> {
    return this.write(name, { kind: "delete-service", name });
  }

  /**
   * Changes the definition that is stored by then, unless `change` returns it as it is. Additions go
   * one at a time, so that a thousand of them do not hold up users' writes.
   */
  add(name: string, change: (stored: ServiceSpec) => ServiceSpec): Promise<void> {
    return this.withStored(name, async (stored) => {
      const spec = stored && change(stored);
      if (spec && spec !== stored) await this.write(name, { kind: "put-service", spec });
    });
  }

  /** Resolves to false if a user has declared the service again meanwhile. */
  deleteIfRetired(name: string): Promise<boolean> {
    return this.withStored(name, async (stored) => {
      if (stored?.retired) await this.delete(name);
      return stored?.retired === true;
    });
  }

  private withStored<T>(
    name: string,
    work: (stored: ServiceSpec | undefined) => Promise<T>,
  ): Promise<T> {
    const done = this.additions.then(async () => {
      do {
        await this.writes.get(name)?.catch(() => undefined);
        await this.host.settled();
      } while (this.writes.has(name));
      const desired = this.host.desired();
      return work(isUnread(desired, name) ? undefined : desired.services[name]);
    });
    this.additions = done.catch(() => undefined);
    return done;
  }

  private write(name: string, change: DesiredChange): Promise<void> {
    const done = this.host.commit([change]).finally(() => {
      if (this.writes.get(name) === done) this.writes.delete(name);
    });
    this.writes.set(name, done);
    return done;
  }
}

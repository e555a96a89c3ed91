import type { Principal } from "../../model/principal";
import { decodePrincipal } from "../../model/stored/principals";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";
import type { KnownPrincipals } from "./access";

const bookFile = "principals";

/**
 * The principals as last read from the store. A copy on disk serves an agent that starts while the
 * store is unavailable.
 */
export class PrincipalCache implements KnownPrincipals {
  private byName: ReadonlyMap<string, Principal> = new Map();
  private byToken: ReadonlyMap<string, Principal> = new Map();
  private byCertificate: ReadonlyMap<string, Principal> = new Map();

  /** As JSON. The store repeats the same principals after each outage. */
  private told = "";

  constructor(private readonly world: { readonly disk: Disk; readonly log: Log }) {
    this.index(this.load());
  }

  /**
   * Replaces all principals. Those in `unread` have values that this version cannot read, so they
   * stay as they were.
   */
  take(readable: readonly Principal[], unread: readonly string[] = []): void {
    const principals = [...readable, ...unread.flatMap((name) => this.byName.get(name) ?? [])];
    const text = JSON.stringify(principals);
    if (text === this.told) return;
    this.told = text;
    this.index(principals);
    try {
      this.world.disk.write(bookFile, principals);
    } catch (error) {
      this.world.log.error("cannot keep the principals on disk", { error: String(error) });
    }
  }

  named(name: string): Principal | undefined {
    return this.byName.get(name);
  }

  withToken(digest: string): Principal | undefined {
    return this.byToken.get(digest);
  }

  withCertificate(digest: string): Principal | undefined {
    return this.byCertificate.get(digest);
  }

  private index(principals: readonly Principal[]): void {
    const by = (keys: (principal: Principal) => readonly string[]): Map<string, Principal> =>
      new Map(principals.flatMap((one) => keys(one).map((key) => [key, one] as const)));
    this.byName = by(({ name }) => [name]);
    this.byToken = by(({ tokens }) => tokens);
    this.byCertificate = by(({ certificates }) => certificates);
  }

  /** Another version may have written the file. */
  private load(): readonly Principal[] {
    try {
      const found = this.world.disk.read(bookFile);
      return Array.isArray(found) ? found.flatMap(readable) : [];
    } catch (error) {
      this.world.log.error(
        "the principals on disk are unreadable: no principal is known until Consul answers",
        {
          error: String(error),
        },
      );
      return [];
    }
  }
}

function readable(value: unknown): Principal[] {
  try {
    return [decodePrincipal((value as Partial<Principal> | null)?.name ?? "", value)];
  } catch {
    return [];
  }
}

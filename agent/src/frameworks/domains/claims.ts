import { type Claim, claimsOf, nearestTo, placeOf } from "../../contract/domain";
import type { OwnersView } from "../../contract/owner";
import { fitsAny } from "../../model/access/scopes";
import { domainsMost } from "../../model/routes";
import { Semaphore } from "../../model/semaphore";
import type { ServiceSpec } from "../../model/service";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import { holdersOf } from "./tables";

/**
 * Refuses a domain that another owner has, and a path below it without that owner's consent. A plan
 * refuses both earlier, but cannot see a deploy that runs at the same time. Two services of one stack
 * may have a domain, so that a deploy can move it.
 */
export class Claims {
  private readonly turns = new Semaphore(1);

  constructor(
    private readonly host: Pick<FrameworkHost, "desired">,
    private readonly owners: () => Promise<OwnersView>,
  ) {}

  /** Calls `store` unless a domain is refused. Throws ControlError. */
  claim<T>(spec: ServiceSpec, store: () => Promise<T>): Promise<T> {
    if (this.newClaimsOf(spec).length === 0) return store();
    return this.turns.run(async () => {
      this.refuseTooMany(spec);
      await this.refuseTaken(spec);
      return store();
    });
  }

  private newClaimsOf(spec: ServiceSpec): Claim[] {
    const stored = this.host.desired().services[spec.name];
    // Another service may have taken the domains of a retired one.
    const had = new Set(!stored || stored.retired ? [] : claimsOf(stored).map(placeOf));
    return spec.domains ? claimsOf(spec).filter((claim) => !had.has(placeOf(claim))) : [];
  }

  private refuseTooMany(spec: ServiceSpec): void {
    const all = Object.values({ ...this.host.desired().services, [spec.name]: spec });
    const { size } = new Set(
      all
        .filter(({ domains }) => domains)
        .flatMap(claimsOf)
        .map(placeOf),
    );
    if (size > domainsMost)
      throw new ControlError(
        "conflict",
        `with service '${spec.name}' the cluster would have ${size} domains, but the limit is ${domainsMost}: remove some that 'covey domains' lists`,
      );
  }

  private async refuseTaken(spec: ServiceSpec): Promise<void> {
    const { services } = this.host.desired();
    const holders = holdersOf(Object.values(services).filter(({ name }) => name !== spec.name));
    const shared = this.newClaimsOf(spec).flatMap((claim) => {
      const nearest = nearestTo(claim, holders.get(claim.domain) ?? []);
      return nearest ? { claim, ...nearest } : [];
    });
    if (shared.length === 0) return;
    const owners = await this.owners();
    const stackOf = (service: string): string | undefined => owners[`service/${service}`]?.stack;
    const own = stackOf(spec.name);
    const names = [spec.scope, own].filter((name) => name !== undefined);
    for (const { claim, service, path } of shared) {
      if (own !== undefined && stackOf(service) === own) continue;
      const has = `domain ${claim.domain}${path ?? ""} belongs to service '${service}'`;
      if (path === claim.path)
        throw new ControlError(
          "conflict",
          `${has}, and a domain leads to one service: give '${spec.name}' another domain, or first deploy '${service}' without it`,
        );
      const consent = services[service]?.sharedWith ?? [];
      if (![...names, "*"].some((name) => fitsAny(consent, name)))
        throw new ControlError(
          "conflict",
          `${has} of another stack, so '${spec.name}' needs its consent for ${placeOf(claim)}: first deploy '${service}' with sharedWith: ["${names[0] ?? "*"}"]`,
        );
    }
  }
}

import type { OwnersView } from "../../contract/owner";
import { domainsMost } from "../../model/routes";
import { Semaphore } from "../../model/semaphore";
import type { ServiceSpec } from "../../model/service";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import { holdersOf } from "./tables";

/**
 * Refuses a domain that another owner has. A plan refuses it earlier, but cannot see a deploy that
 * runs at the same time. Two services of one stack may have it, so that a deploy can move it.
 */
export class Claims {
  private readonly turns = new Semaphore(1);

  constructor(
    private readonly host: Pick<FrameworkHost, "desired">,
    private readonly owners: () => Promise<OwnersView>,
  ) {}

  /** Calls `store` unless a domain is refused. Throws ControlError. */
  claim<T>(spec: ServiceSpec, store: () => Promise<T>): Promise<T> {
    if (this.newDomainsOf(spec).length === 0) return store();
    return this.turns.run(async () => {
      this.refuseTooMany(spec);
      await this.refuseTaken(spec);
      return store();
    });
  }

  private newDomainsOf({ name, domains = [] }: ServiceSpec): string[] {
    const stored = this.host.desired().services[name];
    // Another service may have taken the domains of a retired one.
    const had = stored?.retired ? [] : (stored?.domains ?? []);
    return domains.filter((domain) => !had.includes(domain));
  }

  private refuseTooMany(spec: ServiceSpec): void {
    const all = Object.values({ ...this.host.desired().services, [spec.name]: spec });
    const { size } = new Set(all.flatMap(({ domains = [] }) => domains));
    if (size > domainsMost)
      throw new ControlError(
        "conflict",
        `with service '${spec.name}' the cluster would have ${size} domains, but the limit is ${domainsMost}: remove some that 'covey domains' lists`,
      );
  }

  private async refuseTaken(spec: ServiceSpec): Promise<void> {
    const holders = holdersOf(Object.values(this.host.desired().services));
    const taken = this.newDomainsOf(spec).flatMap((domain) =>
      (holders.get(domain) ?? []).map((holder) => ({ domain, holder })),
    );
    if (taken.length === 0) return;
    const owners = await this.owners();
    const stackOf = (service: string): string | undefined => owners[`service/${service}`]?.stack;
    const own = stackOf(spec.name);
    const foreign = taken.find(({ holder }) => own === undefined || stackOf(holder) !== own);
    if (foreign)
      throw new ControlError(
        "conflict",
        `domain ${foreign.domain} belongs to service '${foreign.holder}', and a domain leads to one service: give '${spec.name}' another domain, or first deploy '${foreign.holder}' without it`,
      );
  }
}

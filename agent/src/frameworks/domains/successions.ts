import { claimsOf, clashes } from "../../contract/domain";
import type { ServiceSpec } from "../../model/service";
import type { FrameworkHost } from "../../ports/framework";

/** The deploy may build an image or migrate a database first. */
const awaitedMs = 30 * 60_000;

/**
 * Terraform removes a renamed service before it changes anything that the service has used, and
 * creates the new one afterwards. Its domains must not lead to another app in between.
 */
export class Successions {
  /** The removed services whose program still has one of their domains. */
  private readonly awaiting = new Map<string, ServiceSpec>();

  constructor(
    private readonly host: Pick<FrameworkHost, "after" | "desired">,
    private readonly serversOf: (service: string) => readonly string[],
    private readonly changed: () => void,
  ) {}

  /** A deploy removes the service, and is about to give its domains to another. */
  expect(spec: ServiceSpec): void {
    const removed = { ...spec, retired: true };
    this.awaiting.set(spec.name, removed);
    this.host.after(awaitedMs, () => {
      if (this.awaiting.get(spec.name) === removed) this.forget(spec.name);
    });
  }

  private forget(service: string): void {
    if (this.awaiting.delete(service)) this.changed();
  }

  /** The services that had to end before their successors came. Their domains answer 503. */
  ended(): ServiceSpec[] {
    const { services } = this.host.desired();
    for (const [name, spec] of this.awaiting)
      if (this.heirsOf(spec).some((heir) => this.isReady(heir))) this.awaiting.delete(name);
    return [...this.awaiting.values()].filter(({ name }) => !Object.hasOwn(services, name));
  }

  /** Names the visitors who need the removed service to run on. */
  usersOf(spec: ServiceSpec): string[] {
    const heirs = this.heirsOf(spec);
    if (heirs.length === 0)
      return this.awaiting.has(spec.name) ? [`the visitors of ${spec.domains?.[0]}`] : [];
    const unready = heirs.filter((heir) => !this.isReady(heir));
    return unready.map((heir) => `the visitors of service '${heir}', which is not ready`);
  }

  /** Whether a service that has one of its domains, or had it until this deploy, is in maintenance. */
  inheritsMaintenance(spec: ServiceSpec): boolean {
    const all = [...Object.values(this.host.desired().services), ...this.awaiting.values()];
    return all.some((one) => one.maintenance && shareDomain(one, spec));
  }

  private isReady(service: string): boolean {
    return this.serversOf(service).length > 0;
  }

  private heirsOf(spec: ServiceSpec): string[] {
    if (!spec.domains) return [];
    return Object.values(this.host.desired().services)
      .filter(({ retired, domains }) => domains && !retired)
      .filter((other) => shareDomain(other, spec))
      .map(({ name }) => name);
  }
}

function shareDomain(a: ServiceSpec, b: ServiceSpec): boolean {
  const own = claimsOf(a);
  return claimsOf(b).some((claim) => own.some((one) => clashes(one, claim)));
}

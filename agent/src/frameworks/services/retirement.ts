import type { ServiceView } from "../../contract/index";
import { type Leading, servicesUsedBy } from "../../model/leads-to";
import { endsAtOnce, type ServiceSpec } from "../../model/service";
import type { FrameworkHost } from "../../ports/framework";
import { RetryLoop } from "../kit/retry-loop";
import type { GoodVersions } from "./versions/good-versions";
import type { SpecWriter } from "./versions/spec-writer";
import { specVersion } from "./versions/version";

type Host = Pick<FrameworkHost, "clock" | "after" | "desired" | "settled" | "recovering" | "log">;

export interface RetirementParts {
  readonly specs: SpecWriter;
  readonly versions: Pick<GoodVersions, "fallback" | "specOf">;
  /** The tasks of the service's ready instances, which may be of an older version. */
  readonly readyTasks: (service: string) => readonly Leading[];
  /** With the definitions that open runs still use. */
  readonly jobs: () => readonly (Leading & { readonly name: string })[];
  /** In words: those who need its domains, until its successor is ready. */
  readonly visitors: (spec: ServiceSpec) => readonly string[];
  readonly remove: (service: string) => Promise<void>;
  /** Drops the history of a service that is deleted. */
  readonly forget: (service: string) => void;
}

interface User {
  readonly title: string;
  readonly targets: readonly string[];
}

/** A service is removed when two looks in a row find no user, so that requests under way can end. */
const lookEveryMs = 2000;
/** A deploy changes its users over in less time. */
const lastingMs = 600_000;

/**
 * Keeps a service that a deploy has removed for as long as something leads to it. Terraform destroys
 * a renamed service before it updates the load balancer, and before it knows whether the new one works.
 */
export class Retirement {
  private known = new Map<string, { readonly users: string[]; readonly sinceMs: number }>();
  private readonly looks: RetryLoop;

  constructor(
    private readonly host: Host,
    private readonly parts: RetirementParts,
  ) {
    this.looks = new RetryLoop(host, {
      name: "removing retired services",
      pauseMs: lookEveryMs,
      attempt: () => this.removeUnused(),
      isLeft: () => Object.values(host.desired().services).some(({ retired }) => retired),
    });
  }

  /** Resolves to the users for which the service stays. Without any, it is removed. */
  async retire(name: string): Promise<string[]> {
    await this.host.settled();
    const spec = this.host.desired().services[name];
    const users = (spec && this.mayStay(spec) && (await this.usersOf(name)).get(name)) || [];
    if (users.length === 0) await this.parts.remove(name);
    else await this.parts.specs.add(name, (stored) => ({ ...stored, retired: true }));
    return users;
  }

  /** Call it before a user declares the service again. Resolves to whether it was retired. */
  async cancel(name: string): Promise<boolean> {
    if (!this.host.desired().services[name]?.retired) return false;
    await this.parts.specs.add(name, ({ retired: _retired, ...stored }) => stored);
    this.known.delete(name);
    return true;
  }

  viewOf(name: string): Pick<ServiceView, "retired"> {
    if (!this.host.desired().services[name]?.retired) return {};
    const nowMs = this.host.clock.nowMs();
    const { users = [], sinceMs = nowMs } = this.known.get(name) ?? {};
    return { retired: { users, isLasting: users.length > 0 && nowMs - sinceMs >= lastingMs } };
  }

  /** Call it when the services have changed. */
  look(): void {
    this.looks.soon();
  }

  private mayStay(spec: ServiceSpec): boolean {
    const mayServe = this.host.recovering() || this.parts.readyTasks(spec.name).length > 0;
    return !endsAtOnce(spec) && (mayServe || spec.scale !== undefined);
  }

  private async removeUnused(): Promise<void> {
    await this.host.settled();
    if (this.host.recovering()) return;
    const [before, all] = [this.known, await this.usersOf()];
    const nowMs = this.host.clock.nowMs();
    this.known = new Map(
      [...all].map(([name, users]) => [
        name,
        { users, sinceMs: before.get(name)?.sinceMs ?? nowMs },
      ]),
    );
    for (const [name, users] of all) {
      if (users.length > 0 || before.get(name)?.users.length !== 0) continue;
      if (await this.parts.specs.deleteIfRetired(name)) this.parts.forget(name);
      this.known.delete(name);
    }
  }

  /**
   * The users of each retired service, and of `retiring`. A retired service counts as a user only
   * while it has one itself, so two that lead to each other are both removed.
   */
  private async usersOf(retiring?: string): Promise<ReadonlyMap<string, string[]>> {
    const { services } = this.host.desired();
    const isRetired = ({ name, retired }: ServiceSpec): boolean =>
      retired === true || name === retiring;
    const all = Object.values(services);
    const found = new Map(all.filter(isRetired).map(({ name }) => [name, new Set<string>()]));
    const users: User[] = [
      ...(await Promise.all(all.filter((one) => !isRetired(one)).map((one) => this.asUser(one)))),
      ...this.parts
        .jobs()
        .map((job) => ({ title: `job '${job.name}'`, targets: this.usedBy(job) })),
      ...all
        .filter(isRetired)
        .flatMap((one) =>
          this.parts.visitors(one).map((title) => ({ title, targets: [one.name] })),
        ),
    ];
    // The list grows while it is walked.
    for (const { title, targets } of users)
      for (const target of targets) {
        const [titles, spec] = [found.get(target), services[target]];
        if (spec && titles?.size === 0) users.push(await this.asUser(spec));
        titles?.add(title);
      }
    return new Map([...found].map(([name, titles]) => [name, [...titles].sort()]));
  }

  private async asUser(spec: ServiceSpec): Promise<User> {
    const { name } = spec;
    const fallback = this.parts.versions.fallback(spec, specVersion(spec));
    const good = fallback === undefined ? spec : await this.parts.versions.specOf(name, fallback);
    const versions = [spec, good ?? spec, ...this.parts.readyTasks(name)];
    const targets = versions.flatMap((one) => this.usedBy(one)).filter((one) => one !== name);
    return { title: `service '${name}'`, targets };
  }

  private usedBy(definition: Leading): string[] {
    const { services } = this.host.desired();
    return servicesUsedBy(definition, (name) => Object.hasOwn(services, name));
  }
}

import type { ServiceView } from "../../contract/index";
import { type Holding, holdsAny, loginSecretsOf } from "../../model/former-secrets";
import { servicesUsedBy } from "../../model/leads-to";
import type { ServiceSpec } from "../../model/service";
import type { FrameworkHost } from "../../ports/framework";
import { RetryLoop } from "../kit/retry-loop";

type Host = Pick<FrameworkHost, "clock" | "after" | "desired" | "settled" | "recovering" | "log">;
export type Client = Holding & Pick<ServiceSpec, "name" | "scope" | "links">;

export interface PasswordChangeParts {
  /** Whether an earlier version of the service runs, or may return by a rollback. */
  readonly isChanging: (spec: ServiceSpec) => boolean;
  /** With the definitions that open runs still use. */
  readonly jobs: () => readonly Client[];
  /** Replaces the instances by ones without the former secrets, unless the definition has changed. */
  readonly end: (spec: ServiceSpec) => Promise<void>;
}

/** A change ends when two looks in a row find no holder, because a new master learns in steps. */
const lookEveryMs = 2000;
/** A deploy gives the clients their new passwords in less time. */
const lastingMs = 600_000;

/** Ends the former passwords of a service when no client needs them. */
export class PasswordChanges {
  private known = new Map<string, { readonly holders: string[]; readonly sinceMs: number }>();
  private readonly looks: RetryLoop;

  constructor(
    private readonly host: Host,
    private readonly parts: PasswordChangeParts,
  ) {
    this.looks = new RetryLoop(host, {
      name: "ending former passwords",
      pauseMs: lookEveryMs,
      attempt: () => this.endUnused(),
      isLeft: () => this.keepers().length > 0,
    });
  }

  /** Call it when the services have changed. */
  look(): void {
    this.looks.soon();
  }

  /** Whether the definition has a former password that still works. */
  spares(client: Client): boolean {
    return this.keepers().some(
      (keeper) =>
        this.mayLogIn(client, keeper) &&
        holdsAny(client, keeper.formerSecrets ?? [], loginSecretsOf(keeper)),
    );
  }

  /** The passwords that the services accept. */
  live(): ReadonlySet<string> {
    const secrets = Object.values(this.host.desired().services).flatMap((one) => [
      ...loginSecretsOf(one),
      ...(one.formerSecrets ?? []),
    ]);
    return new Set(secrets.map(({ value }) => value));
  }

  viewOf(name: string): Pick<ServiceView, "formerPasswords"> {
    if (!this.host.desired().services[name]?.formerSecrets) return {};
    const nowMs = this.host.clock.nowMs();
    const { holders = [], sinceMs = nowMs } = this.known.get(name) ?? {};
    const isLasting = holders.length > 0 && nowMs - sinceMs >= lastingMs;
    return { formerPasswords: { holders, isLasting } };
  }

  private keepers(): ServiceSpec[] {
    return Object.values(this.host.desired().services).filter((one) => one.formerSecrets);
  }

  private async endUnused(): Promise<void> {
    await this.host.settled();
    if (this.host.recovering()) return;
    const [before, keepers, nowMs] = [this.known, this.keepers(), this.host.clock.nowMs()];
    this.known = new Map(
      keepers.map((one) => [
        one.name,
        { holders: this.holdersOf(one), sinceMs: before.get(one.name)?.sinceMs ?? nowMs },
      ]),
    );
    for (const one of keepers)
      if ([before, this.known].every((look) => look.get(one.name)?.holders.length === 0))
        await this.parts.end(one);
  }

  private holdersOf(keeper: ServiceSpec): string[] {
    const hasFormer = (one: Holding): boolean =>
      holdsAny(one, keeper.formerSecrets ?? [], loginSecretsOf(keeper));
    const services = Object.values(this.host.desired().services).filter((one) =>
      one === keeper
        ? this.parts.isChanging(one)
        : this.mayLogIn(one, keeper) && (hasFormer(one) || this.lags(one, keeper)),
    );
    const jobs = this.parts.jobs().filter((one) => this.mayLogIn(one, keeper) && hasFormer(one));
    const titles = [
      ...services.map(({ name }) => `service '${name}'`),
      ...jobs.map(({ name }) => `job '${name}'`),
    ];
    return [...new Set(titles)].sort();
  }

  /**
   * Whether a service that has the new password is still on its way to it. That includes
   * a client whose own passwords change, so that a database restarts after all that use it.
   */
  private lags(client: ServiceSpec, keeper: ServiceSpec): boolean {
    if (!holdsAny(client, loginSecretsOf(keeper))) return false;
    const comesFirst = client.formerSecrets && !holdsAny(keeper, loginSecretsOf(client));
    return comesFirst === true || this.parts.isChanging(client);
  }

  /** Strangers do not count, or a service could test guesses against their secrets. */
  private mayLogIn(client: Client, { scope }: ServiceSpec): boolean {
    if (client.scope === scope) return true;
    const { services } = this.host.desired();
    const targets = servicesUsedBy(client, (name) => Object.hasOwn(services, name));
    return targets.some((name) => services[name]?.scope === scope);
  }
}

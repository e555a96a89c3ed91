import type { CertificateView } from "../../contract/index";
import { isWildcard, wildcardFor } from "../../model/dns";
import { errorMessage } from "../../model/error-message";
import type { Semaphore } from "../../model/semaphore";
import { type Authority, AuthorityError, type Proof, type ProofByDns } from "../../ports/authority";
import type { Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import type { Resolver } from "../../ports/resolver";
import { tolerate } from "../kit/unexpected";
import type { Account, Accounts } from "./accounts";
import { type Answerers, checkDomain, type DomainProblem, ipv6Hint } from "./domain-check";
import {
  adviceAgainMs,
  advisedMs,
  checkAgainMs,
  mayDoubt,
  refusedBy,
  renewalMs,
  restMs,
} from "./pace";
import type { CertificateRecords, StoredCertificate } from "./records";
import type { Wish } from "./wishes";

/** An instance starts within seconds, and asking whether it has costs nothing. */
const instanceAgainMs = 500;
/** An instance that never becomes ready must not prevent the certificate. */
const allInstancesWithinMs = 60_000;
const storeAgainMs = 10_000;
/** Timers do not notice when the calendar is set or the machine sleeps. */
const calendarCheckMs = 3_600_000;

export interface Instances {
  /** The nodes with a ready instance of the service. */
  readyOn(service: string): readonly string[];
  hasUnready(service: string): boolean;
}

/** The records that the cluster keeps. */
interface OwnDns {
  publicAddressesOf(node: string): readonly string[];
  /** The domain's first records are on their way. */
  isComing(domain: string): boolean;
  /** undefined: no load balancer has `dns` for the domain. */
  zoneOf(
    domain: string,
  ): { readonly isUntried: boolean; readonly failure: string | undefined } | undefined;
  /** As `ProofByDns.publish`, in the zone of the domain. */
  prove(domain: string, proofs: readonly Proof[]): Promise<() => void>;
}

export interface CertificateParts {
  readonly dns: OwnDns;
  readonly host: FrameworkHost;
  readonly records: CertificateRecords;
  readonly authority: Authority;
  readonly resolver: Resolver;
  /** Bounds how many certificates are ordered at once. */
  readonly orders: Semaphore;
  readonly accounts: Accounts;
  readonly instances: Instances;
  /** There is a new certificate. */
  readonly issued: () => void;
}

/**
 * One certificate and its successors. It is ordered while somebody wants it. Every step is stored
 * before the next, so that a new master continues where the one before has stopped.
 */
export class Certificate {
  private wish: Wish | undefined;
  private checkFailures = 0;
  private waitedForInstancesMs = 0;
  /** Why the authority has not been asked. */
  private hindrance: string | undefined;
  private isBusy = false;
  /** When the authority is next asked for its renewal window, calendar time. */
  private adviceMs = 0;
  private next: { readonly wallMs: number; readonly timer: Timer } | undefined;

  constructor(
    private readonly parts: CertificateParts,
    private readonly id: string,
    private stored: StoredCertificate,
  ) {}

  get issued(): StoredCertificate["issued"] {
    return this.stored.issued;
  }

  /** How many of the domains an issued certificate is good for. */
  covers(domains: readonly string[]): number {
    const { issued, domains: own } = this.stored;
    if (!issued || issued.notAfterMs <= this.now()) return 0;
    return domains.filter((domain) => own.includes(domain) || own.includes(wildcardFor(domain)))
      .length;
  }

  /** Removes the record if nobody will miss it, and returns whether it has. */
  forgetIfSpent(): boolean {
    const { issued, refused } = this.stored;
    const keptMs = Math.max(issued?.notAfterMs ?? 0, refused?.untilMs ?? 0);
    if (this.wish || this.isBusy || keptMs > this.now()) return false;
    // If it stays, the next master removes it.
    void this.parts.records
      .putCertificate(this.id, undefined)
      .catch(tolerate(this.parts.host, "deleting a certificate"));
    return true;
  }

  /** undefined: no service needs it any more. It is kept for the next one until it expires. */
  want(wish: Wish | undefined): void {
    const before = this.wish;
    this.wish = wish;
    if (!wish) {
      this.next?.timer.cancel();
      this.next = undefined;
    } else if (!before) this.wakeAfter(0);
    else if (before.terms !== wish.terms) this.tryAgain();
  }

  view(): Omit<CertificateView, "domains" | "delivered"> {
    const { issued, refused } = this.stored;
    // The check may be wrong, so it does not hide what the authority said.
    const why = [refused?.why, this.hindrance].filter((one) => one !== undefined).join("; ");
    return {
      notAfterMs: issued?.notAfterMs,
      problem: why === "" ? undefined : issued ? `it could not be renewed: ${why}` : why,
      nextMs: this.next?.wallMs,
      ...(issued && issued.notAfterMs <= this.now() && { expired: true }),
    };
  }

  /**
   * Orders a certificate now. Only a pause that the authority has named still holds. Throws
   * ControlError.
   */
  async renew(): Promise<void> {
    await this.renewBy(this.now());
    if (this.isBusy) return;
    this.checkFailures = 0;
    this.stored = { ...this.stored, doubtedMs: undefined };
    this.tryAgain();
  }

  /** Moves the renewal to an earlier time. Throws ControlError. */
  private async renewBy(renewMs: number): Promise<void> {
    const { issued } = this.stored;
    if (!issued || issued.renewMs <= Math.max(renewMs, this.now())) return;
    if (this.isBusy)
      throw new ControlError("conflict", "the certificate is being stored right now: try again");
    this.isBusy = true;
    try {
      await this.save({ ...this.stored, issued: { ...issued, renewMs } });
    } finally {
      this.isBusy = false;
      this.wakeAfter(0);
    }
  }

  /** The authority may want an early renewal, for example because it revokes the certificate. */
  private async takeAdvice({ directoryCa }: Wish): Promise<void> {
    const { authority, host, orders } = this.parts;
    const { directory, issued } = this.stored;
    if (!issued || this.now() < this.adviceMs) return;
    this.adviceMs = this.now() + adviceAgainMs();
    const { chain } = issued;
    const window = await orders.run(() =>
      authority.renewalWindow({ directory, directoryCa, chain }),
    );
    if (!window || this.stored.issued?.chain !== chain) return;
    this.adviceMs = this.now() + adviceAgainMs(window);
    await this.renewBy(advisedMs(issued.renewMs, window, host.random.next()));
  }

  /** Somebody has changed the terms, perhaps because of the refusal. */
  private tryAgain(): void {
    const { refused } = this.stored;
    if (refused && !refused.isOrder)
      this.stored = { ...this.stored, refused: { ...refused, untilMs: 0 } };
    if (!this.isBusy) this.wakeAfter(0);
  }

  private wakeAfter(pauseMs: number): void {
    const { host } = this.parts;
    this.next?.timer.cancel();
    const timer = host.after(Math.min(pauseMs, calendarCheckMs), () => void this.act());
    this.next = { wallMs: this.now() + pauseMs, timer };
  }

  private async act(): Promise<void> {
    if (!this.wish || this.isBusy) return;
    const idleMs = restMs(this.stored, this.now());
    if (idleMs > 0) {
      this.wakeAfter(idleMs);
      // Without advice the planned time holds.
      await this.takeAdvice(this.wish).catch(
        tolerate(this.parts.host, "asking when to renew a certificate"),
      );
      return;
    }
    this.isBusy = true;
    this.next = undefined;
    // Only the store can fail here, or the term is over.
    const pauseMs = await this.advance(this.wish).catch(
      tolerate(this.parts.host, "getting a certificate"),
    );
    this.isBusy = false;
    this.wakeAfter(pauseMs ?? storeAgainMs);
  }

  /** Resolves to the pause before the next step. */
  private async advance(wish: Wish): Promise<number> {
    const account = await this.parts.accounts.at(this.stored.directory);
    // Whoever placed the order has checked the domains.
    const problem = this.stored.ordered?.url ? undefined : await this.check(wish, account);
    if (problem === "too early") return instanceAgainMs;
    this.hindrance = problem?.why;
    this.checkFailures = problem ? this.checkFailures + 1 : 0;
    const mayAsk =
      !problem || (problem.isDoubtful && mayDoubt(this.stored, this.checkFailures, this.now()));
    if (!mayAsk) return checkAgainMs(this.checkFailures);
    // The next order waits for its own instances.
    this.waitedForInstancesMs = 0;
    await this.parts.orders.run(() => this.order(wish, account, problem));
    return 0;
  }

  private async check(
    { services }: Wish,
    { thumbprint }: Account,
  ): Promise<DomainProblem | "too early" | undefined> {
    const { dns } = this.parts;
    const byHttp = this.stored.domains.filter((one) => !this.byDns()?.domains.includes(one));
    const places = this.placesOf(services);
    const service = services.join("' and '");
    if (places.length === 0 || this.waitsForInstances(services)) return "too early";
    const [zone] = this.stored.domains.filter(isWildcard).map((one) => dns.zoneOf(one));
    if (zone?.isUntried === true || byHttp.some((one) => dns.isComing(one))) return "too early";
    const failure = zone?.failure;
    if (failure !== undefined)
      return { why: `a wildcard is proven by a DNS record, but ${failure}`, isDoubtful: false };
    const answerers: Answerers = { service, places, thumbprint };
    const checks = byHttp.map((domain) => checkDomain(this.parts, domain, answerers));
    const problems = (await Promise.all(checks)).flatMap((one) => one ?? []);
    const [first] = problems;
    return first && { ...first, isDoubtful: problems.every(({ isDoubtful }) => isDoubtful) };
  }

  /** The addresses of the nodes with a ready instance, the public ones first. */
  private placesOf(services: readonly string[]): string[] {
    const { host, instances, dns } = this.parts;
    const nodes = services.flatMap((service) => instances.readyOn(service));
    const own = nodes.flatMap((node) => host.addressOf(node) ?? []);
    return [...new Set([...nodes.flatMap((node) => dns.publicAddressesOf(node)), ...own])];
  }

  /** A certificate with a wildcard depends on the zone anyway, so all its names there use it. */
  private byDns(): ProofByDns | undefined {
    const { dns } = this.parts;
    const wildcard = this.stored.domains.find(isWildcard);
    if (wildcard === undefined) return undefined;
    const domains = this.stored.domains.filter((one) => isWildcard(one) || dns.zoneOf(one));
    return { domains, publish: (proofs) => dns.prove(wildcard, proofs) };
  }

  /** A domain may lead to every instance, and check and authority each pick any of them. */
  private waitsForInstances(services: readonly string[]): boolean {
    const hasUnready = services.some((service) => this.parts.instances.hasUnready(service));
    this.waitedForInstancesMs = hasUnready ? this.waitedForInstancesMs + instanceAgainMs : 0;
    return hasUnready && this.waitedForInstancesMs < allInstancesWithinMs;
  }

  private async order(
    { emails, directoryCa }: Wish,
    { key: accountKey }: Account,
    doubt: DomainProblem | undefined,
  ): Promise<void> {
    const { authority, host } = this.parts;
    const { directory, domains } = this.stored;
    const certificateKey = this.stored.ordered?.key ?? (await authority.newKey());
    const url = this.stored.ordered?.url;
    const place = (placed: string | undefined): Promise<void> =>
      this.save({
        ...this.stored,
        ordered: { key: certificateKey, url: placed },
        // An order without a URL cannot be continued, so the next master must be free to ask.
        ...(doubt && placed !== undefined && { doubtedMs: this.now() }),
      });
    await place(url);
    try {
      const { notBeforeMs, notAfterMs, ...issued } = await authority.order({
        directory,
        directoryCa,
        domains,
        emails,
        accountKey,
        certificateKey,
        replaces: this.stored.issued?.chain,
        url,
        placed: place,
        byDns: this.byDns(),
      });
      const renewMs = renewalMs({ notBeforeMs, notAfterMs }, this.now(), host.random.next());
      await this.save({
        directory,
        domains,
        issued: { ...issued, key: certificateKey, notAfterMs, renewMs },
      });
      this.hindrance = undefined;
      this.checkFailures = 0;
      this.adviceMs = this.now() + adviceAgainMs();
      this.parts.issued();
    } catch (error) {
      // The store has failed, not the authority.
      if (error instanceof ControlError) throw error;
      const refusal =
        error instanceof AuthorityError ? error : new AuthorityError(errorMessage(error));
      await this.noteRefusal(refusal, doubt !== undefined);
    }
  }

  private async noteRefusal(refusal: AuthorityError, wasDoubted: boolean): Promise<void> {
    const [objection] = refusal.objections;
    const isByHttp =
      objection && !this.byDns()?.domains.some((one) => one.endsWith(objection.domain));
    const places = this.placesOf(this.wish?.services ?? []);
    const hint = isByHttp ? await ipv6Hint(this.parts, objection.domain, places) : undefined;
    const times = this.stored.refused?.times ?? 0;
    const refused = refusedBy(refusal, { times, wasDoubted, wallMs: this.now() });
    await this.save({
      ...this.stored,
      ...(wasDoubted && { doubtedMs: this.now() }),
      ordered: refusal.endsOrder ? undefined : this.stored.ordered,
      refused: hint === undefined ? refused : { ...refused, why: `${hint}; ${refused.why}` },
    });
  }

  private async save(next: StoredCertificate): Promise<void> {
    await this.parts.records.putCertificate(this.id, next);
    this.stored = next;
  }

  /** Calendar time. */
  private now(): number {
    return this.parts.host.clock.wallMs();
  }
}

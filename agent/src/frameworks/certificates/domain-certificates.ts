import type { CertificateView } from "../../contract/index";
import { isWildcard, wildcardFor } from "../../model/dns";
import type { ServiceSpec } from "../../model/service";
import { hostsOf } from "../../model/site";
import type { Authority } from "../../ports/authority";
import { ControlError } from "../../ports/control";
import { broughtUntilMs, isBrought } from "./brought";
import type { Certificate } from "./certificate";
import { secretOf } from "./own-secrets";
import { type Asked, certificateKey, directoryOf } from "./wishes";

/** false: it is the load balancer's certificate, whose wildcard covers the domain. */
function isOwn({ terms }: Asked): boolean {
  return !terms.domains.some(isWildcard);
}

interface Stock {
  /** Whether the stored certificates have been read. */
  isRead(): boolean;
  /** By `certificateKey`. */
  find(key: string): Certificate | undefined;
  /** Any certificate that is good for the domain. */
  nearest(domain: string): Certificate | undefined;
}

/**
 * The certificates of services' `domains`. Each domain has its own, so one that fails holds up no
 * other, and one that returns finds it again. Only those below a load balancer's wildcard share one.
 */
export class DomainCertificates {
  private balancers: readonly ServiceSpec[] = [];
  private domains: readonly string[] = [];

  constructor(
    private readonly authority: Pick<Authority, "namesOf" | "expiryOf">,
    private readonly stock: Stock,
  ) {}

  take(services: readonly ServiceSpec[]): void {
    this.balancers = services.filter(({ servesDomains }) => servesDomains?.https);
    this.domains = [...new Set(services.flatMap(hostsOf))];
  }

  asked(): Asked[] {
    return this.domains.flatMap((domain) => this.askedFor(domain)).filter(isOwn);
  }

  knows({ servesDomains }: ServiceSpec): boolean {
    return !servesDomains?.https || this.stock.isRead();
  }

  /** A domain that was among a load balancer's own has that certificate until it gets another. */
  servedBy(balancer: ServiceSpec, domain: string): ReturnType<typeof secretOf> | undefined {
    const [asked] = this.askedFor(domain, [balancer]);
    const issued = asked && (this.find(asked)?.issued ?? this.stock.nearest(domain)?.issued);
    return issued && secretOf(issued);
  }

  /** Sums up the certificates of these domains. undefined: the cluster gets none for them. */
  viewOf(domains: readonly string[]): CertificateView | undefined {
    const asked = domains.flatMap((domain) => this.askedFor(domain));
    if (asked.length === 0) return undefined;
    const views = asked.map((one) => ({ ...one.terms, ...this.find(one)?.view() }));
    const firstEndMs = Math.min(...views.map(({ notAfterMs = 0 }) => notAfterMs));
    const failing = views.filter(({ problem }) => problem !== undefined);
    // The problem is about the certificate that ends first, or that is missing.
    const [worst] = failing.sort((a, b) => (a.notAfterMs ?? 0) - (b.notAfterMs ?? 0));
    const more = failing.length > 1 ? "; 'covey domains' lists further domains that fail" : "";
    return {
      domains: [...new Set([...failing, ...views].flatMap((one) => one.domains))],
      notAfterMs: worst ? worst.notAfterMs : firstEndMs || undefined,
      delivered: firstEndMs > 0 || worst !== undefined,
      problem: worst && `${worst.problem}${more}`,
      nextMs: worst?.nextMs,
      ...(worst?.expired && { expired: true }),
    };
  }

  /** The state of the load balancer's own certificate, if that is for this domain. */
  ownOf(
    { name: service, certificate: terms }: ServiceSpec,
    domain: string,
  ): Partial<Pick<CertificateView, "notAfterMs" | "problem">> {
    if (!terms?.domains.includes(domain)) return {};
    const { notAfterMs, problem } = this.find({ service, terms })?.view() ?? {};
    return { notAfterMs, problem };
  }

  broughtUntilMs(balancer: ServiceSpec, domain: string): number | undefined {
    return broughtUntilMs(balancer, domain, this.authority);
  }

  /** Only the failing ones if there are any, because authorities limit how often they renew. */
  toRenew(spec: ServiceSpec): Certificate[] {
    const asked = hostsOf(spec).flatMap((domain) => this.askedFor(domain));
    const [first] = asked;
    if (first && !asked.some(isOwn))
      throw new ControlError(
        "conflict",
        `its domains share the wildcard certificate of load balancer '${first.service}': run 'covey renew ${first.service}'`,
      );
    const all = asked.filter(isOwn).flatMap((one) => this.find(one) ?? []);
    const failing = all.filter((one) => one.view().problem !== undefined);
    return failing.length > 0 ? failing : all;
  }

  private askedFor(domain: string, balancers = this.balancers): Asked[] {
    return balancers.flatMap((balancer) => {
      const { name: service, servesDomains, certificate } = balancer;
      if (!servesDomains?.https || isBrought(balancer, domain, this.authority)) return [];
      if (certificate?.domains.includes(wildcardFor(domain)))
        return { service, terms: certificate };
      return { service, terms: { ...servesDomains, domains: [domain] } };
    });
  }

  private find({ terms }: Asked): Certificate | undefined {
    return this.stock.find(certificateKey(directoryOf(terms), terms.domains));
  }
}

import type { CertificateView, RaisedProblem } from "../../contract/index";
import type { DesiredState } from "../../model/desired-state";
import { Semaphore } from "../../model/semaphore";
import { authorityOf, type ServiceSpec } from "../../model/service";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { hostsOf } from "../../model/site";
import { ControlError, seenBy } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import { RetryLoop } from "../kit/retry-loop";
import { tolerate } from "../kit/unexpected";
import { Accounts } from "./accounts";
import { broughtProblems } from "./brought";
import { Certificate, type CertificateParts, type Instances } from "./certificate";
import { Deliveries } from "./deliveries";
import { DomainCertificates } from "./domain-certificates";
import { certificateMetrics, type CertificatesCommands } from "./metrics";
import {
  type Equipment,
  equipmentOf,
  equipmentText,
  secretIn,
  secretOf,
  withoutOwn,
  withOwn,
} from "./own-secrets";
import { CertificateRecords, type StoredCertificate } from "./records";
import { certificateKey, directoryOf, wishesOf } from "./wishes";

const ordersAtOnce = 4;
const readAgainMs = 2000;

/** Users see and renew a certificate through its service, with the rights of that service. */
export const certificatesFramework: BuiltInFramework<CertificatesCommands> = {
  name: "certificates",
  rules: {
    certificates: { right: "read", doing: () => "see certificates" },
    certificateProblems: {
      right: "read",
      only: seenBy(({ name }: RaisedProblem) => name),
      role: "services",
      doing: () => "see certificates",
      unseen: () => [],
    },
  },
  routes: [],
  metrics: certificateMetrics,
  problems: (commands) => commands.certificateProblems(),
};

/** The framework whose services get the certificates. */
interface Services extends Instances {
  wanted(state: DesiredState): readonly ServiceSpec[];
  /** The service needs other secrets: `equip` it again and store the result. */
  equipAgain(service: string): Promise<void>;
}

interface Others {
  readonly services: () => Services;
  /** The certificates of domains may have changed. */
  readonly changed: () => void;
  readonly dns: CertificateParts["dns"];
}

/**
 * Gets the certificates of services from authorities and renews them. Keys and certificates are in
 * the records, so they outlive services and masters. Services with the same domains share one.
 */
export class CertificatesFramework implements Framework<CertificatesCommands> {
  readonly commands: CertificatesCommands = {
    certificates: () => this.list(),
    certificateProblems: () =>
      broughtProblems(
        Object.values(this.host.desired().services),
        this.world.authority,
        this.host.clock.wallMs(),
      ),
  };
  readonly shown = withoutOwn;
  readonly ofDomains: DomainCertificates;
  private readonly records: CertificateRecords;
  private readonly accounts: Accounts;
  private readonly deliveries: Deliveries;
  private readonly orders = new Semaphore(ordersAtOnce);
  /** By `certificateKey`. */
  private readonly certificates = new Map<string, Certificate>();
  private wanted: readonly ServiceSpec[] = [];
  /** A certificate's record could not be read in this term. */
  private lacksCertificate = false;
  private isRead = false;
  private readonly arranging: RetryLoop;
  private loading: Promise<void> | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: Pick<CertificateParts, "authority" | "resolver">,
    private readonly others: Others,
  ) {
    this.ofDomains = new DomainCertificates(world.authority, {
      isRead: () => this.isRead,
      find: (key) => this.certificates.get(key),
      nearest: (domain) => this.nearest([domain]),
    });
    this.records = new CertificateRecords(host, world.authority);
    this.accounts = new Accounts(host, world.authority, this.records);
    this.arranging = new RetryLoop(host, {
      name: "arranging the certificates",
      pauseMs: readAgainMs,
      attempt: () => this.arrange(),
    });
    this.deliveries = new Deliveries(host, (name) => {
      // If it fails, it is asked again.
      others.services().equipAgain(name).catch(tolerate(host, "giving a service its certificate"));
    });
  }

  /**
   * The definition with the cluster's secrets for its certificate. Throws ControlError
   * `store-unavailable`.
   */
  async equip(spec: ServiceSpec): Promise<ServiceSpec> {
    const terms = authorityOf(spec);
    if (!terms) return spec;
    await this.load();
    await this.accounts.at(directoryOf(terms));
    return this.equipNow(spec);
  }

  /** As `equip`, with what is known by now: for plans, which store nothing. */
  equipNow(spec: ServiceSpec): ServiceSpec {
    const equipment = this.equipmentFor(spec);
    return equipment ? withOwn(spec, equipment) : spec;
  }

  desired(state: DesiredState): SchedulerCall[] {
    const wanted = this.others.services().wanted(state).filter(authorityOf);
    // A cluster without certificates reads nothing.
    if (wanted.length === 0 && this.wanted.length === 0) return [];
    this.wanted = wanted;
    this.ofDomains.take(Object.values(state.services));
    this.arranging.now();
    return [];
  }

  /** Orders a new certificate for the service now. Throws ControlError. */
  async renew(spec: ServiceSpec): Promise<void> {
    const { name, certificate } = spec;
    if (!this.view(spec))
      throw new ControlError(
        "conflict",
        `the cluster gets no certificate for service '${name}': name a service that 'covey domains' lists, give this one domains, or replace your own certificate by a deploy`,
      );
    await this.load();
    // A certificate that is not known yet is ordered as soon as it is.
    const due = certificate
      ? [this.certificates.get(certificateKey(directoryOf(certificate), certificate.domains))]
      : this.ofDomains.toRenew(spec);
    for (const one of due) await one?.renew();
  }

  view(spec: ServiceSpec): CertificateView | undefined {
    const { certificate } = spec;
    if (!certificate) return this.ofDomains.viewOf(hostsOf(spec));
    const { domains } = certificate;
    const found = this.certificates.get(certificateKey(directoryOf(certificate), domains));
    const needs = found?.issued && this.equipmentFor(spec);
    return {
      domains,
      delivered: needs !== undefined && equipmentText(needs) === equipmentOf(spec),
      ...(found?.view() ?? { notAfterMs: undefined, problem: undefined }),
    };
  }

  private list(): ReturnType<CertificatesCommands["certificates"]> {
    if (this.host.unread()) return [];
    return Object.values(this.host.desired().services).flatMap((spec) => {
      const view = this.view(spec);
      return view ? { service: spec.name, ...view } : [];
    });
  }

  private async arrange(): Promise<void> {
    await this.load();
    for (const terms of this.wanted.flatMap((spec) => authorityOf(spec) ?? []))
      await this.accounts.at(directoryOf(terms));
    // Others may be wanted by now.
    const asked = this.wanted.flatMap(({ name: service, certificate: terms }) =>
      terms ? { service, terms } : [],
    );
    const wishes = wishesOf([...asked, ...this.ofDomains.asked()]);
    for (const [key, certificate] of this.certificates) {
      certificate.want(wishes.get(key));
      if (certificate.forgetIfSpent()) this.certificates.delete(key);
    }
    for (const [key, wish] of wishes) {
      if (this.certificates.has(key)) continue;
      const { directory, domains } = wish;
      this.add(this.host.random.hex(8), { directory, domains }).want(wish);
    }
    this.deliver();
  }

  private deliver(): void {
    this.others.changed();
    const services = new Set(this.wanted.map(({ name }) => name));
    this.deliveries.forget((service) => services.has(service));
    for (const spec of this.wanted) {
      const needs = this.equipmentFor(spec);
      if (needs) this.deliveries.compare(spec.name, equipmentOf(spec), equipmentText(needs));
    }
  }

  private equipmentFor(spec: ServiceSpec): Equipment | undefined {
    const [{ name, certificate: terms }, authority] = [spec, authorityOf(spec)];
    if (!authority) return undefined;
    const directory = directoryOf(authority);
    const account = this.accounts.known(directory);
    if (!account || !terms) return account && { thumbprint: account.thumbprint, issued: undefined };
    const own = this.certificates.get(certificateKey(directory, terms.domains));
    const { issued } = own?.issued ? own : (this.nearest(terms.domains) ?? {});
    // The service may have the last readable copy, and must not lose HTTPS.
    const kept = this.lacksCertificate ? secretIn(this.host.desired().services[name]) : undefined;
    return { thumbprint: account.thumbprint, issued: issued ? secretOf(issued) : kept };
  }

  /**
   * The certificate that covers most of these domains: whoever adds one must not lose HTTPS for the
   * others until the new certificate is there.
   */
  private nearest(domains: readonly string[]): Certificate | undefined {
    const all = [...this.certificates.values()];
    const best = Math.max(0, ...all.map((one) => one.covers(domains)));
    return best === 0 ? undefined : all.find((one) => one.covers(domains) === best);
  }

  private load(): Promise<void> {
    this.loading ??= this.read().catch((error: unknown) => {
      this.loading = undefined;
      throw error;
    });
    return this.loading;
  }

  private async read(): Promise<void> {
    const { accounts, certificates, lacksCertificate } = await this.records.read();
    this.lacksCertificate = lacksCertificate;
    this.accounts.take(accounts);
    for (const [id, stored] of certificates) this.add(id, stored);
    this.isRead = true;
  }

  private add(id: string, stored: StoredCertificate): Certificate {
    const { host, records, orders, accounts } = this;
    const parts = {
      ...this.world,
      host,
      records,
      orders,
      accounts,
      instances: this.others.services(),
      dns: this.others.dns,
    };
    const added = new Certificate({ ...parts, issued: () => this.deliver() }, id, stored);
    this.certificates.set(certificateKey(stored.directory, stored.domains), added);
    return added;
  }
}

/** Keeps the records of domains on the nodes with a ready load balancer, and watches all others. */
import type { DomainAddress } from "../../contract/domain";
import type { DnsView, RaisedProblem } from "../../contract/index";
import type { DesiredState } from "../../model/desired-state";
import { isWildcard, isWithin, type ZoneTerms } from "../../model/dns";
import { grouped } from "../../model/groups";
import type { ServiceSpec } from "../../model/service";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { places } from "../../model/stored/places";
import type { Proof } from "../../ports/authority";
import { seenBy } from "../../ports/control";
import type { OpenZone } from "../../ports/dns-zone";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import type { Resolver } from "../../ports/resolver";
import { RetryLoop } from "../kit/retry-loop";
import { Lookups } from "./lookups";
import { NodeAddresses } from "./node-addresses";
import { type DeadAddress, deadAddressProblem, troubleOf } from "./problems";
import { servedNames } from "./served-names";
import { type Served, ZoneKeeper } from "./zone-keeper";

const keepEveryMs = 1000;
const watchEveryMs = 5000;

export interface DnsCommands {
  problems(): RaisedProblem[];
}

export const dnsFramework: BuiltInFramework<DnsCommands> = {
  name: "dns",
  rules: {
    problems: {
      right: "read",
      only: seenBy(({ name }: RaisedProblem) => name),
      role: "services",
      doing: () => "see domains",
      unseen: () => [],
    },
  },
  routes: [],
  problems: (commands) => commands.problems(),
};

export interface DnsWorld {
  /** Tells this cluster from all others, also from those of the same name. It never changes. */
  readonly cluster: string;
  readonly openZone: OpenZone;
}

interface Arrangement {
  readonly state: DesiredState;
  readonly names: ReadonlyMap<string, readonly ServiceSpec[]>;
  /** By `zoneKey`. Load balancers with the same zone share its keeper. */
  readonly keepers: ReadonlyMap<string, ZoneKeeper>;
}

export class DnsFramework implements Framework<DnsCommands> {
  readonly commands: DnsCommands = { problems: () => this.problems() };
  private readonly addresses: NodeAddresses;
  private readonly lookups: Lookups;
  private readonly loops: readonly RetryLoop[];
  private arranged: Arrangement | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: { readonly dns: DnsWorld; readonly resolver: Resolver },
    private readonly services: () => { readyOn(service: string): readonly string[] },
  ) {
    this.addresses = new NodeAddresses(host);
    this.lookups = new Lookups(host, world.resolver);
    this.loops = [
      new RetryLoop(host, {
        name: "keeping DNS records",
        pauseMs: keepEveryMs,
        attempt: () => this.keep(),
        isLeft: () => this.now().keepers.size > 0,
      }),
      new RetryLoop(host, {
        name: "resolving domains",
        pauseMs: watchEveryMs,
        attempt: () => this.watch(),
        isLeft: () => this.now().names.size > 0,
      }),
    ];
  }

  desired(): SchedulerCall[] {
    for (const loop of this.loops) loop.soon();
    return [];
  }

  /** undefined: the service has no `dns`. */
  view(spec: ServiceSpec): DnsView | undefined {
    const keeper = this.keeperOf(spec);
    if (!keeper) return undefined;
    const bare = this.readyOn(spec.name).filter(
      (node) => this.host.master?.infoOf(node)?.publicAddresses === undefined,
    );
    const problem = troubleOf(keeper, bare);
    return { leaving: this.leaving(spec), ...(problem && { problem }) };
  }

  /** The draining nodes to which visitors may still come, although they could go to others. */
  leaving(spec: ServiceSpec): string[] {
    const keeper = this.keeperOf(spec);
    if (!keeper) return [];
    const staying = this.livingAddresses([spec]);
    const isLeaving = (address: string): boolean =>
      !staying.includes(address) && keeper.mayLeadTo(address);
    return this.readyOn(spec.name).filter(
      (node) => this.isDraining(node) && this.addresses.of(node).some(isLeaving),
    );
  }

  /** undefined: the master has no answer yet. */
  addressesOf(domain: string): DomainAddress[] | undefined {
    const found = this.lookups.of(domain);
    if (!found) return undefined;
    const owners = this.addresses.owners();
    const ready = (this.now().names.get(domain) ?? []).flatMap(({ name }) => this.readyOn(name));
    return found.map((address) => {
      const living = owners.get(address)?.find((node) => ready.includes(node));
      const node = living ?? owners.get(address)?.[0];
      return { address, ...(node && { node }), isLiving: living !== undefined };
    });
  }

  publicAddressesOf(node: string): readonly string[] {
    return this.addresses.of(node);
  }

  /** The domain's first records are on their way, so nobody should resolve it yet. */
  isComing(domain: string): boolean {
    return this.keepersOf(domain).some((keeper) => keeper.isComing(domain));
  }

  /** undefined: `prove` has no zone for the domain. */
  zoneOf(domain: string): Pick<ZoneKeeper, "isUntried" | "failure"> | undefined {
    return this.keepersOf(domain)[0];
  }

  /** As `CertificateOrder.byDns.publish`. */
  async prove(domain: string, proofs: readonly Proof[]): Promise<() => void> {
    const [keeper] = this.keepersOf(domain);
    if (!keeper) throw new Error(`no load balancer has 'dns' for the zone of ${domain}`);
    return keeper.prove(proofs);
  }

  private now(): Arrangement {
    const state = this.host.desired();
    if (this.arranged?.state.services === state.services) return this.arranged;
    const services = Object.values(state.services);
    const keepers = new Map<string, ZoneKeeper>();
    // The settings of a load balancer that a deploy has removed count last.
    for (const spec of services.toSorted((a, b) => Number(!b.retired) - Number(!a.retired))) {
      const { dns: terms, dnsSecret: secret = "" } = spec;
      if (!terms || keepers.has(zoneKey(terms))) continue;
      const [key, access] = [zoneKey(terms), { terms, secret }];
      const keeper =
        this.arranged?.keepers.get(key) ??
        new ZoneKeeper(this.host, this.world.dns, access, () => this.servedIn(key));
      keeper.use(access);
      keepers.set(key, keeper);
    }
    return (this.arranged = { state, names: servedNames(services), keepers });
  }

  private readyOn(service: string): readonly string[] {
    return this.services().readyOn(service);
  }

  private keeperOf({ dns }: ServiceSpec): ZoneKeeper | undefined {
    return dns && this.now().keepers.get(zoneKey(dns));
  }

  private keepersOf(name: string): ZoneKeeper[] {
    const keepers =
      this.now()
        .names.get(name)
        ?.flatMap((one) => this.keeperOf(one) ?? []) ?? [];
    return keepers.filter(({ terms }) => isWithin(name, terms.zone));
  }

  private isKept(name: string): boolean {
    return this.keepersOf(name).some((keeper) => keeper.keeps(name));
  }

  /** A new master would take every load balancer that it has not heard of for dead. */
  private get isSure(): boolean {
    return !this.host.recovering() && !this.host.unread();
  }

  /** It waits for no zone, so one that hangs holds up no other. */
  private keep(): Promise<void> {
    if (this.isSure) for (const keeper of this.now().keepers.values()) keeper.keep();
    return Promise.resolve();
  }

  private servedIn(key: string): Served {
    const { services, unread = {} } = this.host.desired();
    const all = Object.values(services).filter(({ dns }) => dns && zoneKey(dns) === key);
    const known = new Map<string, string[]>();
    const names = [...this.now().names].flatMap(([name, balancers]) => {
      const own = balancers.filter(
        (one) => all.includes(one) && isWithin(name, one.dns?.zone ?? ""),
      );
      const id = own.map((one) => one.name).join();
      const living = () => this.livingAddresses(own);
      return own.length === 0 ? [] : [[name, known.getOrInsertComputed(id, living)] as const];
    });
    // A pass that has outlived its load balancer removes nothing.
    const isWhole =
      all.length > 0 && !Object.keys(unread).some((one) => one.startsWith(places.service("")));
    return { names: new Map(names), addresses: this.livingAddresses(all), isWhole };
  }

  /** A draining node counts only while no other is left. */
  private livingAddresses(balancers: readonly ServiceSpec[]): string[] {
    const ready = [...new Set(balancers.flatMap(({ name }) => this.readyOn(name)))].sort();
    const of = (nodes: readonly string[]): string[] => [
      ...new Set(nodes.flatMap((node) => this.addresses.of(node))),
    ];
    const staying = of(ready.filter((node) => !this.isDraining(node)));
    return staying.length > 0 ? staying : of(ready);
  }

  private isDraining(node: string): boolean {
    return this.host.desired().nodes[node]?.draining === true;
  }

  private async watch(): Promise<void> {
    if (!this.isSure) return;
    const domains = [...this.now().names.keys()].filter((name) => !isWildcard(name));
    const owners = this.addresses.owners();
    const isUrgent = (domain: string): boolean => {
      const found = this.lookups.of(domain) ?? [];
      if (!this.isKept(domain))
        return found.some((address) => owners.get(address)?.every((node) => this.isDead(node)));
      const living = this.livingAddresses(this.now().names.get(domain) ?? []);
      // With a proxy in front, the domain has none of the nodes' addresses.
      const own = found.filter((address) => owners.has(address));
      return own.length > 0 && own.toSorted().join() !== living.sort().join();
    };
    const asked = domains.filter((domain) => !this.isComing(domain));
    await this.lookups.refresh(asked, isUrgent);
    await this.addresses.store((address) => this.lookups.mayHave(domains, address));
  }

  private isDead(node: string): boolean {
    return !this.host.desired().nodes[node] || this.host.master?.isLost(node) === true;
  }

  /** The addresses of dead nodes in records that no load balancer keeps. */
  private deadAddresses(): DeadAddress[] {
    const owners = this.addresses.owners();
    const { nodes } = this.host.desired();
    return [...this.now().names].flatMap(([domain, [balancer]]) => {
      if (!balancer || this.isKept(domain)) return [];
      const found = this.lookups.of(domain) ?? [];
      // A forgotten node's address may have become that of a proxy.
      if (!found.some((address) => owners.get(address)?.some((node) => nodes[node]))) return [];
      return found.flatMap((address) => {
        const [node, ...others] = owners.get(address) ?? [];
        const isDead = node !== undefined && [node, ...others].every((one) => this.isDead(one));
        return isDead ? { balancer: balancer.name, node, address, domain } : [];
      });
    });
  }

  private problems(): RaisedProblem[] {
    if (!this.isSure) return [];
    const ofZones = Object.values(this.host.desired().services).flatMap((spec) => {
      const message = this.view(spec)?.problem;
      if (message === undefined) return [];
      return {
        kind: "service",
        name: spec.name,
        cause: "dns",
        severity: "error",
        message,
      } as const;
    });
    const dead = grouped(this.deadAddresses(), ({ balancer }) => balancer);
    return [...ofZones, ...[...dead].map((one) => deadAddressProblem(...one))];
  }
}

/** A public and a private zone may have the same name. */
function zoneKey({ provider, zone, server, hostedZoneId }: ZoneTerms): string {
  return JSON.stringify([provider, zone, server, hostedZoneId]);
}

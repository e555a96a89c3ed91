/** The master's part of services' domains: it tells the nodes of load balancers what to serve. */
import {
  type Claim,
  claimsOf,
  clashes,
  placeOf,
  type DomainView,
  type RoutesView,
} from "../../contract/domain";
import type { RaisedProblem } from "../../contract/index";
import type { OwnersView } from "../../contract/owner";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { fingerprint } from "../../model/fingerprint";
import type { StopAnswer, StopQuestion } from "../../model/open-requests";
import { everyRole } from "../../model/principal";
import { balancerOf } from "../../model/balancer/balancer";
import type { Route, RouteAnswer, RouteQuestion, RouteTable } from "../../model/routes";
import { hostsIn, routeKey, routeWaitMs } from "../../model/routes";
import type { ServiceSpec } from "../../model/service";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { TaskSpec } from "../../model/task/task";
import { workloadOf } from "../../model/task/task-labels";
import { withinMs } from "../../ports/clock";
import { ControlError, seenBy } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import { Claims } from "./claims";
import { listDomains, type ListSources } from "./listing";
import { type NodeReport, NodeReports } from "./node-reports";
import { Successions } from "./successions";
import { holdersOf, routesOf } from "./tables";

/** Changes that come within this time reach the nodes together. */
const gatherMs = 20;
/** Nothing tells a framework that a new master has heard of all tasks. */
const partialAgainMs = 250;

export interface DomainsCommands {
  /** Resolves when there is a table that the node lacks, or after a while. Throws ControlError. */
  routes(node: string, question: RouteQuestion): Promise<RouteAnswer>;
  /** Tells the node of an instance that stops which nodes may have requests open to it. */
  balancers(question: StopQuestion): StopAnswer;
  domains(): DomainView[];
  problems(): RaisedProblem[];
}

export const domainsFramework: BuiltInFramework<DomainsCommands> = {
  name: "domains",
  rules: {
    routes: { right: "operate", role: everyRole, doing: () => "read the keys of domains" },
    balancers: { right: "read", role: "services", doing: () => "see load balancers" },
    domains: {
      right: "read",
      only: seenBy(({ service }: DomainView) => service),
      role: "services",
      doing: () => "see domains",
    },
    problems: {
      right: "read",
      only: seenBy(({ name }: RaisedProblem) => name),
      role: "services",
      doing: () => "see domains",
      unseen: () => [],
    },
  },
  routes: [serve(api.domains, (commands) => commands.domains())],
  problems: (commands) => commands.problems(),
};

/** The frameworks that this one asks. */
type Others = ListSources & {
  /** `ADDRESS:PORT` of the instances that shall get requests. */
  readonly services: { serversOf(service: string): readonly string[] };
  readonly certificates: {
    /** false: the stored certificates have not been read yet. */
    knows(balancer: ServiceSpec): boolean;
    servedBy(balancer: ServiceSpec, domain: string): { value: string; digest: string } | undefined;
  };
  readonly owners: () => Promise<OwnersView>;
};

interface Offer {
  readonly table: RouteTable;
  readonly digest: string;
  readonly pems: ReadonlyMap<string, string>;
}

interface Known {
  /** By load balancer. */
  readonly offers: ReadonlyMap<string, Offer>;
  readonly holders: ReadonlyMap<string, readonly Claim[]>;
}

export class DomainsFramework implements Framework<DomainsCommands> {
  readonly commands: DomainsCommands = {
    routes: (...asked) => this.answer(...asked),
    balancers: (question) => this.balancersFor(question),
    domains: () => this.list(),
    problems: () => this.problems(),
  };
  readonly claims: Claims;
  readonly successions: Successions;
  /** undefined: something has changed since it was worked out. */
  private known: Known | undefined;
  private readonly reports: NodeReports;
  /** The tasks of load balancers, also those that were replaced or removed and still have requests. */
  private readonly balancerTasks = new Set<string>();
  private readonly waiting = new Set<() => void>();
  private willWake = false;

  constructor(
    private readonly host: FrameworkHost,
    private readonly others: Others,
  ) {
    this.claims = new Claims(host, others.owners);
    this.reports = new NodeReports(host);
    const serversOf = (name: string): readonly string[] => others.services.serversOf(name);
    this.successions = new Successions(host, serversOf, () => this.changed());
  }

  desired(): SchedulerCall[] {
    this.changed();
    return [];
  }

  task(task: TaskSpec): void {
    const { id, labels } = task;
    if (balancerOf(task)) this.balancerTasks.add(id);
    if (this.host.desired().services[workloadOf(labels)]?.domains) this.changed();
  }

  /** Something has changed that a table may show. */
  changed(afterMs = gatherMs): void {
    this.known = undefined;
    if (this.willWake || this.waiting.size === 0) return;
    this.willWake = true;
    this.host.after(afterMs, () => {
      // The services hear of a task only after this framework.
      [this.known, this.willWake] = [undefined, false];
      for (const wake of [...this.waiting]) wake();
    });
  }

  /** undefined: the service has no domains. */
  view(spec: ServiceSpec): RoutesView | undefined {
    if (!spec.domains) return undefined;
    const problem = claimsOf(spec)
      .map((claim) => this.problemOf(claim))
      .find(Boolean);
    const balancers = [...this.now().offers.keys()];
    const isServed = balancers.every((name) => this.isServedBy(name)) && problem === undefined;
    // A deploy that moves a domain is about to remove its other holder.
    const clash = balancers.length > 0 ? problem : undefined;
    const lag = clash ?? balancers.map((name) => this.lagOf(name)).find(Boolean);
    return { isServed, ...(problem && { problem }), ...(lag && { lag }) };
  }

  private isServed(claim: Claim): boolean {
    const offers = [...this.now().offers];
    const leadsThere = ({ service, domains, redirects = [] }: Route): boolean =>
      service === claim.service && [...domains, ...redirects].includes(routeKey(claim));
    return (
      offers.length > 0 &&
      offers.every(([name, { table }]) => this.isServedBy(name) && table.routes.some(leadsThere))
    );
  }

  private isServedBy(balancer: string): boolean {
    const { digest } = this.now().offers.get(balancer) ?? {};
    const reports = this.reportsOf(balancer);
    return reports.length > 0 && reports.every((said) => said?.isServed && said.has === digest);
  }

  private lagOf(balancer: string): string | undefined {
    const { digest } = this.now().offers.get(balancer) ?? {};
    const { node } =
      this.reports.silent(balancer).find((one) => one.isOrphan && one.has !== digest) ?? {};
    return (
      node &&
      `the agent of node '${node}' is silent, so its instance of '${balancer}' serves older routes: restart that agent, or switch the machine off`
    );
  }

  private balancersFor({ service, servers }: StopQuestion): StopAnswer {
    const { host, others } = this;
    const nodes = new Set<string>();
    for (const id of this.balancerTasks) {
      const node = host.master?.task(id)?.node;
      if (node === undefined) this.balancerTasks.delete(id);
      else nodes.add(node);
    }
    if (host.recovering()) return { isLast: false };
    const isDeclared = Object.hasOwn(host.desired().services, service);
    const serving = isDeclared ? others.services.serversOf(service) : [];
    const isLast = serving.length > 0 && serving.every((one) => servers.includes(one));
    return { nodes: [...nodes], isLast };
  }

  private async answer(node: string, question: RouteQuestion): Promise<RouteAnswer> {
    const { certificates, ...report } = question;
    const { balancer, has } = report;
    // The answer has private keys.
    const tasks = this.host.master?.tasksOn(node);
    const task = tasks?.findLast(({ labels }) => workloadOf(labels) === balancer);
    if (!task)
      throw new ControlError("conflict", `it knows no instance of '${balancer}' on '${node}'`);
    this.reports.take({ ...report, node }, task);
    await this.newsFor(question);
    const offer = this.now().offers.get(balancer);
    if (!offer) throw new ControlError("not-found", `'${balancer}' serves no domains`);
    const { table, digest } = offer;
    if (digest === has) return { digest, pems: {} };
    const had = new Set(certificates);
    const pems = Object.fromEntries([...offer.pems].filter(([id]) => !had.has(id)));
    return { digest, table, pems };
  }

  private async newsFor({ balancer, has, isServed }: RouteQuestion): Promise<void> {
    let look = (): void => undefined;
    const news = new Promise<void>((resolve) => {
      look = () => {
        const offer = this.now().offers.get(balancer);
        if (!offer || offer.digest !== has) resolve();
        if (offer?.table.isPartial) this.changed(partialAgainMs);
      };
    });
    this.waiting.add(look);
    look();
    await withinMs(this.host.clock, routeWaitMs({ isServed }), news);
    this.waiting.delete(look);
  }

  private now(): Known {
    if (this.known) return this.known;
    const all = Object.values(this.host.desired().services);
    const routed = all.filter(({ domains }) => domains);
    const ended = this.successions.ended();
    const routes = routesOf([...routed, ...ended], (name) =>
      ended.some((one) => one.name === name) ? [] : this.others.services.serversOf(name),
    );
    const balancers = all.filter(({ servesDomains }) => servesDomains);
    const offers = new Map(balancers.map((one) => [one.name, this.offerFor(one, routes)]));
    return (this.known = { offers, holders: holdersOf(routed) });
  }

  private offerFor(balancer: ServiceSpec, routing: ReturnType<typeof routesOf>): Offer {
    const { host, others } = this;
    const issued = [...hostsIn(routing.routes)].flatMap((domain) => {
      const { value, digest } = others.certificates.servedBy(balancer, domain) ?? {};
      return value ? { domain, pem: value, id: fingerprint([domain, digest]) } : [];
    });
    const isKnown = !host.recovering() && !host.unread() && others.certificates.knows(balancer);
    const certificates = Object.fromEntries(issued.map(({ domain, id }) => [domain, id]));
    const table = { ...routing, certificates, isPartial: !isKnown };
    const pems = new Map(issued.map(({ id, pem }) => [id, pem]));
    return { table, pems, digest: fingerprint(table) };
  }

  /** undefined stands for a node that has not asked yet. */
  private reportsOf(balancer: string): (NodeReport | undefined)[] {
    const nodes = this.others.services.readyOn(balancer);
    return [
      ...nodes.map((node) => this.reports.from(balancer, node)),
      ...this.reports.silent(balancer),
    ];
  }

  private problemOf(claim: Claim): string | undefined {
    const { offers, holders } = this.now();
    if (offers.size === 0)
      return "no load balancer serves its domains: add 'cluster.addLoadBalancer(\"front\")' to the program";
    const all = holders.get(claim.domain) ?? [];
    const isDeclared = all.some(({ service }) => service === claim.service);
    const other = isDeclared ? all.find((one) => clashes(one, claim)) : undefined;
    return (
      other &&
      `service '${other.service}' has its domain ${placeOf(claim)} too: deploy one of the two without it`
    );
  }

  private list(): DomainView[] {
    const reason = this.host.unread();
    if (reason) throw reason;
    return listDomains(Object.values(this.host.desired().services), {
      ...this.others,
      routesOf: (spec) => this.view(spec),
      problemOf: (claim) => this.problemOf(claim),
      isServed: (claim) => this.isServed(claim),
    });
  }

  /** Lists the problems of load balancers. Each service reports the problems of its own domains. */
  private problems(): RaisedProblem[] {
    return [...this.now().offers.keys()].flatMap((name) => {
      const said = this.reportsOf(name).find((one) => one?.problem);
      const message =
        this.lagOf(name) ??
        (said && `its instance on node '${said.node}' does not serve all domains: ${said.problem}`);
      if (message === undefined) return [];
      return { kind: "service", name, cause: "routes", severity: "error", message } as const;
    });
  }
}

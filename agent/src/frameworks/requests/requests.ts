/** Watches the requests at load balancers with `errorAlert`. Without one, it asks nobody. */
import type { RaisedProblem, ServiceVersionView } from "../../contract/index";
import { grouped } from "../../model/groups";
import { serviceBehind } from "../../model/leads-to";
import { type ErrorAlert, errorAlertOf } from "../../model/balancer/balancer";
import { addedLists, recent } from "../../model/requests";
import { servicesRole } from "../../model/sharing/role";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { withinMs } from "../../ports/clock";
import { seenBy } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import type { AskRecentCounts, RecentCounts } from "../../ports/history";
import { tolerate } from "../kit/unexpected";
import { lastingErrors } from "./lasting-errors";
import { type Finding, problemOf } from "./problem";

interface RequestsCommands {
  problems(): RaisedProblem[];
}

export const requestsFramework: BuiltInFramework<RequestsCommands> = {
  name: "requests",
  rules: {
    problems: {
      right: "read",
      only: seenBy(({ name }: RaisedProblem) => name),
      role: servicesRole,
      doing: () => "see failed requests",
      unseen: () => [],
    },
  },
  routes: [],
  problems: (commands) => commands.problems(),
};

interface Others {
  readonly recentCounts: AskRecentCounts;
  /** The nodes with a ready instance of the service. */
  readonly readyOn: (service: string) => readonly string[];
  /** The newest first. */
  readonly versionsOf: (service: string) => Promise<readonly ServiceVersionView[]>;
}

interface Standing {
  readonly found: Finding;
  /** It stays while the problem stands, because later deploys try to mend it. */
  deploy: ServiceVersionView | undefined;
}

const lookEveryMs = 10_000;
/** A store that is down must not hold the problem back. */
const storeWithinMs = 2000;

export class RequestsFramework implements Framework<RequestsCommands> {
  readonly commands: RequestsCommands = {
    problems: () => Array.from(this.standing.values(), (one) => problemOf(one.found, one.deploy)),
  };
  /** By service. */
  private standing = new Map<string, Standing>();
  private isDue = false;

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "log" | "after" | "desired">,
    private readonly others: Others,
  ) {}

  desired(): SchedulerCall[] {
    this.lookLater();
    return [];
  }

  private lookLater(): void {
    if (this.isDue) return;
    this.isDue = true;
    this.host.after(lookEveryMs, () => {
      this.isDue = false;
      this.look().catch(tolerate(this.host, "watching requests"));
    });
  }

  private async look(): Promise<void> {
    const { services } = this.host.desired();
    const alerts = new Map<string, ErrorAlert>();
    for (const spec of Object.values(services)) {
      const alert = errorAlertOf(spec);
      if (alert) alerts.set(spec.name, alert);
    }
    if (alerts.size === 0) {
      this.standing.clear();
      return;
    }
    this.lookLater();
    const nodes = new Set([...alerts.keys()].flatMap((name) => this.others.readyOn(name)));
    const counts = await this.others.recentCounts([...nodes]);
    const all = findingsIn(counts, alerts).map((found) => {
      const service =
        serviceBehind(found.service, (name) => Object.hasOwn(services, name)) ?? found.service;
      return { found: { ...found, service }, deploy: this.standing.get(service)?.deploy };
    });
    await withinMs(
      this.host.clock,
      storeWithinMs,
      Promise.all(all.map((one) => this.findDeploy(one))),
    );
    this.standing = new Map(all.map((one) => [one.found.service, one]));
  }

  /** A change that replaced no container, such as more instances, is an unlikely cause. */
  private async findDeploy(one: Standing): Promise<void> {
    if (one.deploy) return;
    const read = this.others.versionsOf(one.found.service);
    const versions = (await read.catch(tolerate(this.host, "reading a history"))) ?? [];
    const lastMs = one.found.failures[0]?.atMs ?? Infinity;
    one.deploy = versions.find(
      ({ version, atMs }, at) => atMs <= lastMs && version !== versions[at + 1]?.version,
    );
  }
}

function findingsIn(counts: readonly RecentCounts[], alerts: Map<string, ErrorAlert>): Finding[] {
  return [...alerts].flatMap(([balancer, alert]) => {
    const own = counts.filter((one) => one.balancer === balancer);
    return [...grouped(own, ({ service }) => service)].flatMap(([service, parts]) => {
      const requests = addedLists(parts.map((one) => one.requests));
      const errors = addedLists(parts.map((one) => one.errors));
      const failing = lastingErrors({ requests, errors }, alert);
      if (!failing) return [];
      const failures = parts.flatMap((one) => one.failures).sort((a, b) => b.atMs - a.atMs);
      return { ...failing, balancer, service, failures: failures.slice(0, recent.failures) };
    });
  });
}

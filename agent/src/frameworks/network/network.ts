/** The master's part of the cluster network: it gives out the subnets, tells the scopes, and explains the isolation. */
import type { RaisedProblem } from "../../contract/index";
import type { ClusterNetworkView, NotIsolatedView } from "../../contract/network";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { grouped } from "../../model/groups";
import type { JobSpec } from "../../model/job";
import { networkRange, type SubnetClaim } from "../../model/node/cluster-network";
import type { NodeInfo } from "../../model/node/node-info";
import type { ScopeAnswer, ScopeQuestion } from "../../model/node/scope-table";
import { mainScope, scopeKeyOf } from "../../model/node/scope-table";
import { isRecord } from "../../model/option-readers";
import { everyRole } from "../../model/principal";
import { Semaphore } from "../../model/semaphore";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { serviceOfOneOff } from "../../model/task/one-off";
import type { TaskSpec } from "../../model/task/task";
import { workloadOf } from "../../model/task/task-labels";
import { isIsolated } from "../../model/task/task-network";
import { ControlError, seenBy } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import { StoredCollection } from "../kit/stored-items";
import { differingNodeProblems } from "./differing-nodes";
import { notLinkedProblems } from "./not-linked";
import { ScopeNews } from "./scope-news";
import type { ScopedNode } from "./scope-tables";
import { afterClaim, type Subnets } from "./subnets";

interface NetworkCommands {
  /**
   * Resolves to the node's subnet once that is stored. Throws ControlError.
   * @param announced the subnets that the master's own node has heard of
   */
  claim(node: string, claim: SubnetClaim, announced: Subnets["held"]): Promise<string>;
  /** Resolves when the node's table differs from the one that it has, or after a while. */
  scopes(node: string, question: ScopeQuestion): Promise<ScopeAnswer>;
  view(): ClusterNetworkView;
  problems(): RaisedProblem[];
}

export const networkFramework: BuiltInFramework<NetworkCommands> = {
  name: "network",
  rules: {
    claim: { right: "operate", role: everyRole, doing: () => "give a subnet to a node" },
    scopes: { right: "operate", role: everyRole, doing: () => "read a node's table of scopes" },
    view: { right: "read", role: everyRole, doing: () => "see the cluster network" },
    problems: {
      right: "read",
      only: seenBy(({ name }: RaisedProblem) => name),
      role: "services",
      doing: () => "see missing links",
      unseen: () => [],
    },
  },
  routes: [serve(api.network, (commands) => commands.view())],
  problems: (commands) => commands.problems(),
};

/** One item has all subnets, so a restore cannot mix those of two times. */
const item = "subnets";

function readSubnets(value: unknown): Subnets {
  const { held, last } = isRecord(value) ? value : {};
  if (!isRecord(held) || Object.values(held).some((one) => typeof one !== "string"))
    throw new Error("held is not a subnet for each node");
  return { held: held as Subnets["held"], last: typeof last === "string" ? last : undefined };
}

export class NetworkFramework implements Framework<NetworkCommands> {
  readonly commands: NetworkCommands = {
    claim: (...given) => this.claims.run(() => this.claim(...given)),
    scopes: (...asked) => this.news.answer(...asked),
    view: () => ({ subnets: this.subnets().held, notIsolated: this.notIsolated() }),
    problems: () => [...differingNodeProblems(this.attachedNodes()), ...this.notLinked()],
  };
  private readonly stored = new StoredCollection(networkFramework.name, readSubnets);
  private readonly claims = new Semaphore(1);
  private readonly news: ScopeNews;

  constructor(
    private readonly host: FrameworkHost,
    private readonly jobs: () => readonly JobSpec[],
  ) {
    this.stored.reportUnread(host, "the nodes report their subnets again within five minutes");
    this.news = new ScopeNews(host, { declared: () => this.scopes(), nodes: () => this.nodes() });
  }

  desired(): SchedulerCall[] {
    this.news.definitionsChanged();
    return [];
  }

  task(spec: TaskSpec): void {
    // No definition has its owner's name, so even the table of a single scope changes.
    if (serviceOfOneOff(spec) === undefined) this.news.taskChanged();
    else this.news.definitionsChanged();
  }

  /** A job's present definition comes first in its list, and so last here. */
  private scopes(): Map<string, string> {
    const services = Object.values(this.host.desired().services);
    return new Map([
      ...services.map((one) => [`services/${one.name}`, scopeKeyOf(one)] as const),
      ...this.jobs()
        .map((one) => [`jobs/${one.name}`, scopeKeyOf(one)] as const)
        .reverse(),
    ]);
  }

  private nodes(): ScopedNode[] {
    const { master } = this.host;
    return Object.values(this.host.desired().nodes).map(({ name, address }) => ({
      name,
      address: this.host.addressOf(name) ?? address,
      offered: master?.infoOf(name)?.resources.ports ?? [],
      tasks: master?.tasksOn(name).flatMap(({ id }) => master.task(id) ?? []) ?? [],
    }));
  }

  private subnets(): Subnets {
    return this.stored.in(this.host.desired()).items.get(item) ?? { held: {} };
  }

  private async claim(
    node: string,
    claim: SubnetClaim,
    announced: Subnets["held"],
  ): Promise<string> {
    if (!networkRange.test(claim.range))
      throw new ControlError("invalid", `the range must be ${networkRange.rule}`);
    await this.host.settled();
    const { nodes } = this.host.desired();
    const isNode = (name: string): boolean => Object.hasOwn(nodes, name);
    if (!isNode(node)) throw new ControlError("conflict", `node '${node}' has not attached yet`);
    const before = this.subnets();
    const next = afterClaim(before, node, claim, { isNode, announced });
    const subnet = next?.held[node];
    if (!next || subnet === undefined)
      throw new ControlError(
        "conflict",
        `other nodes have all subnets of ${claim.range}: remove a node that is gone for good by 'covey forget', or switch the network off, and on again with a larger range`,
      );
    if (subnet !== before.held[node]) await this.host.commit([this.stored.put(item, next)]);
    return subnet;
  }

  private notIsolated(): NotIsolatedView[] {
    const { master } = this.host;
    const open = Object.keys(this.host.desired().nodes)
      .flatMap((node) => master?.tasksOn(node) ?? [])
      .filter((spec) => !isIsolated(spec) && spec.container?.network !== "none")
      .map(({ framework, labels, network }) => ({
        framework,
        name: workloadOf(labels) || undefined,
        network,
      }));
    return [...grouped(open, (one) => JSON.stringify(one))]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([, [first, ...more]]) => (first ? [{ ...first, tasks: 1 + more.length }] : []));
  }

  /** The last report of a lost node would never end. */
  private attachedNodes(): NodeInfo[] {
    const { master } = this.host;
    return Object.keys(this.host.desired().nodes).flatMap((node) =>
      master?.isAttached(node) ? (master.infoOf(node) ?? []) : [],
    );
  }

  private notLinked(): RaisedProblem[] {
    const { services } = this.host.desired();
    const refused = this.attachedNodes().flatMap(({ refusedLinks = [] }) => refusedLinks);
    if (refused.length === 0) return [];
    const scopes = this.scopes();
    return notLinkedProblems(refused, {
      nodes: this.nodes(),
      scopeOf: (owner) => scopes.get(owner) ?? mainScope,
      clientOf: (framework, name) =>
        framework === "jobs" ? this.jobs().find((job) => job.name === name) : services[name],
    });
  }
}

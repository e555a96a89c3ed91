import { nodeInfo, resources, taskStatus } from "../samples/specs";
import type { Resources } from "../../src/model/sharing/resources";
import type { FrameworkInfo } from "../../src/model/sharing/framework";
import { noMaintenance } from "../../src/model/node/maintenance";
import type { MemberStatus } from "../../src/model/mesh/member";
import type { AdmittedNode } from "../../src/model/node/node-info";
import type {
  OfferOperation,
  SchedulerCall,
  SchedulerEvent,
} from "../../src/model/sharing/scheduler";
import type { TaskSpec } from "../../src/model/task/task";
import type { WorkerCommand } from "../../src/ports/master-link";
import type { KernelEffect, KernelEvent, Problem } from "../../src/master/kernel/events";
import { Kernel } from "../../src/master/kernel/kernel";
import { builtInInfo } from "../../src/master/kernel/framework-registry";

/** A kernel with its clock. Records its effects since the last `take`, one line each. */
export class KernelBench {
  readonly kernel = new Kernel();
  nowMs = 0;
  /** The resources in the most recent offers. */
  offered: Resources[] = [];
  private said: string[] = [];

  constructor(
    nodes: string[] = [],
    members: Record<string, MemberStatus> = {},
    frameworks = ["services"],
    storeRead = true,
  ) {
    const admitted = nodes.map(admittedNode);
    const builtIn = frameworks.map(builtInInfo);
    this.feed({
      kind: "started",
      term: 7,
      nodes: admitted,
      gone: [],
      members,
      frameworks: builtIn,
    });
    if (storeRead) this.feed(desired(admitted));
  }

  feed(event: KernelEvent): this {
    const at = { nowMs: this.nowMs, wallMs: 1e12 + this.nowMs };
    const effects = [...this.kernel.handle(event, at), ...this.kernel.offer(at)];
    this.said.push(...effects.map(lineOf));
    for (const effect of effects)
      if (effect.kind === "to-framework" && effect.event.kind === "offers")
        this.offered = effect.event.offers.map((offer) => offer.resources);
    return this;
  }

  call(call: SchedulerCall, framework = "services"): this {
    return this.feed({ kind: "call", framework, call });
  }

  attach(
    name: string,
    tasks: { spec: TaskSpec; state: "TASK_RUNNING" | "TASK_FINISHED" }[] = [],
    more: Partial<Resources> = {},
  ): this {
    const records = tasks.map(({ spec, state }) => ({
      spec,
      status: taskStatus(spec.id, name, state, { uuid: "u1" }),
    }));
    const node = nodeInfo(name, { resources: resources(more) });
    return this.feed({ kind: "attached", node, tasks: records });
  }

  launch(offerIds: string[], tasks: TaskSpec[], framework?: string): this {
    return this.accept(offerIds, [{ kind: "launch", tasks }], framework);
  }

  accept(offerIds: string[], operations: OfferOperation[], framework?: string): this {
    return this.call({ kind: "accept", offerIds, operations, refuseMs: 5000 }, framework);
  }

  /** Answers the kernel's request to store the node's reservations. */
  stored(node: string, problem?: string): this {
    const reserved = this.kernel.nodes().get(node)?.storing;
    if (!reserved) throw new Error(`nothing of node ${node} is being stored`);
    const why =
      problem === undefined ? undefined : { fault: "store-unavailable", message: problem };
    return this.feed({ kind: "reserved-stored", reserved, problem: why as Problem | undefined });
  }

  /** Feeds the store's content for the known nodes. */
  desired(more: Partial<Extract<KernelEvent, { kind: "desired" }>>): this {
    return this.feed(desired([...this.kernel.nodes().keys()].map(admittedNode), more));
  }

  /** The node's agent reports that the task runs. */
  runs(node: string, spec: TaskSpec): this {
    const status = taskStatus(spec.id, node, "TASK_RUNNING");
    return this.feed({ kind: "status", node, status, spec });
  }

  subscribe(id: string, info: Partial<FrameworkInfo> = {}, suppressedRoles: string[] = []): this {
    const framework = { id, info: frameworkInfo(info) };
    return this.feed({ kind: "subscribe", framework, suppressedRoles });
  }

  member(node: string, status: MemberStatus): this {
    return this.feed({ kind: "member", node, status });
  }

  pass(ms: number): this {
    this.nowMs += ms;
    return this.feed({ kind: "tick" });
  }

  take(): string[] {
    const said = this.said;
    this.said = [];
    return said;
  }

  why(framework = "services"): string[] {
    const at = { nowMs: this.nowMs, wallMs: 0 };
    return this.kernel.refusals(framework, at).map(({ node, rule }) => `${node} ${rule}`);
  }
}

export function frameworkInfo(info: Partial<FrameworkInfo> = {}): FrameworkInfo {
  return { ...builtInInfo("spark"), roles: ["*"], failoverTimeoutMs: 60_000, ...info };
}

export const desired = (
  nodes: readonly AdmittedNode[],
  more: Partial<Extract<KernelEvent, { kind: "desired" }>> = {},
): KernelEvent => ({
  kind: "desired",
  nodes,
  gone: [],
  frameworks: [],
  roles: [],
  reserved: [],
  kills: [],
  maintenance: noMaintenance,
  authoritative: true,
  ...more,
});

export const admittedNode = (name: string): AdmittedNode => ({
  name,
  address: nodeInfo(name).address,
  voter: true,
  draining: false,
});

function lineOf(effect: KernelEffect): string {
  switch (effect.kind) {
    case "to-agent":
      return `${effect.node} < ${messageLine(effect.message)}`;
    case "to-framework": {
      const to = effect.framework === "services" ? "" : `${effect.framework} < `;
      return `${to}${eventLine(effect.event)}`;
    }
    case "deed":
      return `deed ${effect.deed.text}`;
    case "sweep-catalog":
      return `sweep ${effect.node}`;
    default:
      return orderLine(effect);
  }
}

/** Describes an effect that changes the world or the store. */
function orderLine(
  effect: Exclude<KernelEffect, { kind: "to-agent" | "to-framework" | "sweep-catalog" | "deed" }>,
): string {
  switch (effect.kind) {
    case "admit":
    case "readmit":
      return `${effect.kind} ${effect.node.name}`;
    case "framework-removed":
      return `removed ${effect.id}`;
    case "store-reserved":
      return `store-reserved ${effect.reserved.node}`;
    case "reservations-changed":
    case "kill-answered":
      return `${effect.kind} ${effect.request} ${effect.problem?.message ?? ""}`.trim();
    case "store-kills":
      return [effect.kind, effect.request].join(" ").trim();
    case "disconnect":
      return `disconnect ${effect.node}`;
    case "note":
      return `note ${effect.message}`;
  }
}

function messageLine(message: WorkerCommand): string {
  if (message.kind === "attached") return `attached ${message.term}`;
  if (message.kind === "launch" || message.kind === "amend")
    return `${message.kind} ${message.spec.id}`;
  if (message.kind === "reserved") {
    const { version, discarded } = message.reserved;
    return ["reserved", version, ...(discarded.length > 0 ? ["without"] : []), ...discarded].join(
      " ",
    );
  }
  const grace = message.kind === "kill" && message.graceMs !== undefined;
  const within = grace ? `, in ${message.graceMs} ms` : "";
  const why = message.kind === "kill" ? ` (${message.reason}${within})` : "";
  return `${message.kind} ${message.taskId}${why}`;
}

function eventLine(event: SchedulerEvent): string {
  switch (event.kind) {
    case "offers":
      return [
        "offers",
        ...event.offers.map((one) => `${one.id}:${one.node}:${one.resources.cpus}`),
      ].join(" ");
    case "update":
      return `update ${event.status.taskId} ${event.status.state} ${event.status.reason ?? ""}`.trim();
    case "rescind":
      return `rescind ${event.offerId}`;
    case "failure":
      return `failure ${event.node}`;
    case "inverse-offers":
      return ["inverse-offers", ...event.offers.map(({ id, node }) => `${id}:${node}`)].join(" ");
    case "rescind-inverse":
      return `rescind-inverse ${event.offerId}`;
    case "operation":
      return `operation ${event.outcome.id} ${event.outcome.state} ${event.outcome.message}`.trim();
    case "subscribed":
      return `subscribed ${event.term}`;
  }
}

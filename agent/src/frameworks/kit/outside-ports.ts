/**
 * A fixed host port that no node has in its range, such as 80, is no resource, so offers say nothing
 * about it. It is free on a node if no task there holds it. A port that some node has in its range
 * stays a resource: that range tells which nodes may run the task.
 */
import type { ServicePort } from "../../model/service";
import type { TaskSpec } from "../../model/task/task";
import { sharedPortsOf, taskLabels } from "../../model/task/task-labels";
import type { Need } from "./need";
import type { NodeFacts } from "./node-facts";
import { fixedPort, isFronted } from "./ports";

interface Claim {
  readonly port: number;
  /** undefined: both, because nobody declares the protocol of a shared port. */
  readonly protocol?: ServicePort["protocol"];
}

/** The claims of one kind of task on ports outside the nodes' ranges. */
export class OutsidePorts {
  private readonly claims: readonly Claim[];
  /** Nodes that have got such a task since this object was made. */
  private readonly taken = new Set<string>();

  /** `going`: ids of tasks that end first. */
  constructor(
    private readonly need: Need,
    private readonly facts: NodeFacts,
    private readonly going: ReadonlySet<string>,
  ) {
    this.claims = need.ports.flatMap((one) => {
      const port = fixedPort(one, need.network);
      return port === undefined || facts.isInRange(port) ? [] : { port, protocol: one.protocol };
    });
  }

  readonly has = (port: number): boolean => this.claims.some((one) => one.port === port);

  take(node: string): void {
    if (this.claims.length > 0) this.taken.add(node);
  }

  /** Why a port keeps the task off the node. `placed`: the tasks that this pass has put there. */
  explain(node: string, placed: readonly TaskSpec[] = []): string | undefined {
    if (this.claims.length === 0 && this.need.sharedPorts === undefined) return undefined;
    return this.explainOwn(node) ?? this.explainHeld(node, placed);
  }

  private explainOwn(node: string): string | undefined {
    const own = this.facts.ownPortsOf(node);
    const { network } = this.need;
    const claim = this.claims.find(({ port }) => own.includes(port) && !isFronted(port, network));
    if (!claim) return undefined;
    return isFronted(claim.port, "bridge")
      ? `port ${claim.port} belongs to Covey's name server, which shares it only with network 'bridge'`
      : `port ${claim.port} belongs to Covey's agent or its Consul`;
  }

  private explainHeld(node: string, placed: readonly TaskSpec[]): string | undefined {
    const shared = (this.need.sharedPorts ?? []).map((port) => ({ port }));
    for (const task of [...this.facts.tasksOn(node), ...placed]) {
      if (this.going.has(task.id)) continue;
      const outside = outsideClaimsOf(task);
      // Shared ports among themselves have other rules, because a successor takes them over.
      const held = [...outside, ...sharedPortsOf(task.labels).map((port) => ({ port }))];
      const claim = clashOf(this.claims, held) ?? clashOf(shared, outside);
      if (claim) return `port ${textOf(claim)} is held here by ${holderOf(task)}`;
    }
    const [first] = this.claims;
    if (!first || !this.taken.has(node)) return undefined;
    return `port ${textOf(first)} is held here by another of its tasks`;
  }
}

function outsideClaimsOf({ ports }: TaskSpec): Claim[] {
  return ports.flatMap(({ outside, front, hostPort, protocol }) => {
    const port = outside ? hostPort : front;
    return port === undefined ? [] : { port, protocol };
  });
}

function clashOf(wanted: readonly Claim[], held: readonly Claim[]): Claim | undefined {
  return wanted.find(({ port, protocol }) =>
    held.some(
      (one) => one.port === port && (!protocol || !one.protocol || one.protocol === protocol),
    ),
  );
}

function textOf({ port, protocol }: Claim): string {
  return protocol === "udp" ? `${port}/udp` : String(port);
}

function holderOf({ id, labels }: TaskSpec): string {
  const { [taskLabels.service]: service, [taskLabels.job]: job } = labels;
  if (service !== undefined) return `service '${service}'`;
  return job === undefined ? `task '${id}'` : `job '${job}'`;
}

import type { FrameworkView } from "../../contract/index";
import type { FrameworkInfo, KnownFramework } from "../../model/sharing/framework";
import { plainFramework } from "../../model/sharing/framework";
import type { OfferWishes } from "../../model/sharing/offer-wishes";
import { roleProblem } from "../../model/sharing/role";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import { isTerminal } from "../../model/task/task";
import { ControlError } from "../../ports/control";
import type {
  FrameworkOperation,
  SchedulerListener,
  SubscribeRequest,
  Subscription,
} from "../../ports/control/frameworks";
import type { DesiredWriter } from "./desired-writer";
import type { KernelEvent } from "../kernel/events";
import type { Kernel } from "../kernel/kernel";

type KillCall = Extract<SchedulerCall, { kind: "kill" }>;

/** The parts of a term that the schedulers need. */
export interface SchedulersWorld {
  readonly term: number;
  readonly kernel: Kernel;
  readonly writer: DesiredWriter;
  dispatch(event: KernelEvent): void;
  /** As `Subscription.kill`. */
  kill(framework: string, call: KillCall): Promise<void>;
  wallMs(): number;
  nowMs(): number;
}

/** The most frameworks in the store. Each takes a key, and time at every change of master. */
const frameworksLimit = 5000;
/** The id is a key in the store and part of container names. */
const idRule = /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/;
const idRuleText =
  "must be 1 to 128 of A-Z, a-z, 0-9, '.', '_', '-', beginning with a letter or digit";

/** The connected schedulers of external frameworks. Each framework has one: the newest. */
export class Schedulers {
  private readonly connected = new Map<string, Connection>();
  private made = 0;
  private over: string | undefined;

  constructor(private readonly world: SchedulersWorld) {}

  async subscribe(request: SubscribeRequest, listener: SchedulerListener): Promise<Subscription> {
    const { kernel, term } = this.world;
    const id = request.frameworkId ?? this.newId();
    refuseWrongRoles(request.info);
    this.refuseOthers({ id, info: request.info });
    await this.store({ id, info: request.info });
    if (this.over !== undefined) throw new ControlError("deposed", this.over);
    if (kernel.wasRemoved(id)) throw removedError(id);
    this.connected
      .get(id)
      ?.listener.ended("failed-over", "another scheduler of this framework has subscribed");
    const connection = new Connection(id, listener, this, term);
    this.connected.set(id, connection);
    const { info, suppressedRoles, wishes } = request;
    this.world.dispatch({ kind: "subscribe", framework: { id, info }, suppressedRoles, wishes });
    return connection;
  }

  async update(connection: Connection, info: FrameworkInfo, wishes?: OfferWishes): Promise<void> {
    refuseWrongRoles(info);
    const framework = { id: connection.frameworkId, info };
    this.refuseOthers(framework);
    await this.store(framework);
    if (this.holds(connection))
      this.world.dispatch({ kind: "update-framework", framework, wishes });
  }

  async teardown(id: string): Promise<void> {
    const { kernel, writer } = this.world;
    await writer.settled();
    const known = kernel.frameworks().get(id);
    if (!known || known.builtIn) throw unknownFramework(kernel, id);
    await writer.commit([{ kind: "delete-framework", id }]);
    this.world.dispatch({ kind: "teardown", framework: id });
    this.removed(id, "the framework was torn down");
  }

  /** The kernel has removed the framework because it did not return in time. */
  expired(id: string): void {
    void this.world.writer.commit([{ kind: "delete-framework", id }]).catch(() => undefined);
    this.removed(id, "its failover timeout is over");
  }

  deliver(id: string, event: SchedulerEvent): void {
    this.connected.get(id)?.listener.event(event);
  }

  call(connection: Connection, call: SchedulerCall): void {
    const framework = connection.frameworkId;
    if (this.holds(connection)) this.world.dispatch({ kind: "call", framework, call });
  }

  async kill(connection: Connection, call: KillCall): Promise<void> {
    const message = this.over ?? "another scheduler of this framework has subscribed";
    if (!this.holds(connection)) throw new ControlError("deposed", message);
    await this.world.kill(connection.frameworkId, call);
  }

  allOperations(): readonly FrameworkOperation[] {
    const { kernel } = this.world;
    return [...kernel.frameworks().keys()].flatMap((framework) =>
      kernel.outcomesOf(framework).map((outcome) => ({ framework, outcome })),
    );
  }

  disconnect(connection: Connection): void {
    if (!this.holds(connection)) return;
    this.connected.delete(connection.frameworkId);
    this.world.dispatch({ kind: "disconnect", framework: connection.frameworkId });
  }

  /** The term is over. */
  stop(reason: string): void {
    this.over = `this agent is no longer the master (${reason}): ask again, the new master will answer`;
    const all = [...this.connected.values()];
    this.connected.clear();
    for (const { listener } of all) listener.ended("deposed", this.over);
  }

  /**
   * Throws while the frameworks are unknown. A new master knows them when the store has answered,
   * or from its copy if the store is unavailable.
   */
  refuseUnread(): void {
    const { writer } = this.world;
    const reason = writer.unread();
    if (reason && (reason.fault === "recovering" || writer.desired.term === 0)) throw reason;
  }

  /** Throws ControlError. */
  views(): FrameworkView[] {
    this.refuseUnread();
    const { kernel } = this.world;
    const aheadMs = this.world.wallMs() - this.world.nowMs();
    const live = new Map<string, number>();
    for (const { spec, status } of kernel.tasks())
      if (!isTerminal(status.state)) live.set(spec.framework, (live.get(spec.framework) ?? 0) + 1);
    return [...kernel.frameworks().values()].map((one) => ({
      id: one.id,
      info: one.info ?? plainFramework(one.id, one.roles),
      builtIn: one.builtIn,
      connected: one.connected,
      removedAtMs: one.removeAtMs === undefined ? undefined : one.removeAtMs + aheadMs,
      tasks: kernel.recovering ? undefined : (live.get(one.id) ?? 0),
      offers: one.offers.size,
    }));
  }

  /** A scheduler that returns unchanged does not need the store, which may be unavailable. */
  private async store(framework: KnownFramework): Promise<void> {
    const { writer, kernel } = this.world;
    const { id } = framework;
    const stored = writer.desired.frameworks?.[id];
    if (stored && sameInfo(stored.info, framework.info)) return;
    await writer.settled();
    const known = Object.keys(writer.desired.frameworks ?? {}).length;
    if (!stored && known >= frameworksLimit)
      throw new ControlError(
        "conflict",
        `there are already ${known} frameworks, the most allowed: tear down one that is not needed`,
      );
    if (kernel.wasRemoved(id)) throw removedError(id);
    await writer.commit([{ kind: "put-framework", framework }]);
  }

  /** An id that no framework can have chosen for itself. */
  private newId(): string {
    const { kernel, writer, term } = this.world;
    const taken = (id: string): boolean =>
      kernel.frameworks().has(id) ||
      kernel.wasRemoved(id) ||
      writer.desired.frameworks?.[id] !== undefined;
    let id = `f${term}-${++this.made}`;
    while (taken(id)) id = `f${term}-${++this.made}`;
    return id;
  }

  /**
   * An id gives control of a framework's tasks. Ids of built-in frameworks and of other principals
   * are refused.
   */
  private refuseOthers({ id, info }: KnownFramework): void {
    const { kernel, writer } = this.world;
    if (!idRule.test(id))
      throw new ControlError("invalid", `framework id '${id.slice(0, 40)}': ${idRuleText}`);
    if (kernel.wasRemoved(id)) throw removedError(id);
    const known = kernel.frameworks().get(id);
    if (known?.builtIn === true)
      throw new ControlError(
        "conflict",
        `framework '${id}' is built in: no other scheduler can subscribe for it`,
      );
    const owner = (known?.info ?? writer.desired.frameworks?.[id]?.info)?.principal;
    if (owner !== undefined && owner !== info.principal)
      throw new ControlError("conflict", `framework '${id}' belongs to another principal`);
  }

  private removed(id: string, reason: string): void {
    const connection = this.connected.get(id);
    this.connected.delete(id);
    connection?.listener.ended("removed", reason);
  }

  private holds(connection: Connection): boolean {
    return this.connected.get(connection.frameworkId) === connection;
  }
}

class Connection implements Subscription {
  constructor(
    readonly frameworkId: string,
    readonly listener: SchedulerListener,
    private readonly schedulers: Schedulers,
    readonly term: number,
  ) {}

  call(call: SchedulerCall): void {
    this.schedulers.call(this, call);
  }

  kill(call: KillCall): Promise<void> {
    return this.schedulers.kill(this, call);
  }

  update(info: FrameworkInfo, wishes?: OfferWishes): Promise<void> {
    return this.schedulers.update(this, info, wishes);
  }

  disconnect(): void {
    this.schedulers.disconnect(this);
  }
}

function refuseWrongRoles({ roles }: FrameworkInfo): void {
  if (roles.length === 0)
    throw new ControlError("invalid", "roles: a framework needs at least one");
  for (const role of roles) {
    const problem = roleProblem(role);
    if (problem !== undefined) throw new ControlError("invalid", `role '${role}': ${problem}`);
  }
}

function removedError(id: string): ControlError {
  const message = `framework '${id}' was removed: subscribe without an id to create a new one`;
  return new ControlError("gone", message);
}

function unknownFramework(kernel: Kernel, id: string): ControlError {
  const known = [...kernel.frameworks().values()].filter(({ builtIn }) => !builtIn);
  const names = known.map((one) => one.id).sort();
  const message = `there is no external framework '${id}'; the external frameworks are: ${names.join(", ") || "none"}`;
  return new ControlError("not-found", message);
}

function sameInfo(a: FrameworkInfo, b: FrameworkInfo): boolean {
  return JSON.stringify(comparable(a)) === JSON.stringify(comparable(b));
}

/**
 * With the fields in a fixed order, so that values made here and read from the store compare equal.
 */
function comparable(info: FrameworkInfo): unknown {
  const { name, user, principal, roles, capabilities, failoverTimeoutMs } = info;
  const { hostname, webuiUrl, labels } = info;
  const people = [hostname, webuiUrl, Object.entries(labels).sort()];
  return [name, user, principal, roles, [...capabilities].sort(), failoverTimeoutMs, people];
}

import { exitToNode } from "../../model/access/exits";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { TaskSpec } from "../../model/task/task";
import { ControlError, type MasterControl } from "../../ports/control";
import type {
  SchedulerListener,
  SubscribeRequest,
  Subscription,
} from "../../ports/control/frameworks";
import { demandReserving, type Access } from "./access";

/**
 * Subscribes a principal's scheduler. The principal needs the right `register` in the framework's
 * roles, for as long as the stream lasts, and `launch` where it launches.
 */
export async function guardedSubscription(
  master: Pick<MasterControl, "subscribe" | "frameworks" | "principals">,
  access: Access,
  asked: { readonly request: SubscribeRequest; readonly listener: SchedulerListener },
): Promise<Subscription> {
  const { request, listener } = asked;
  let { roles } = request.info;
  demandRoles(access, roles);
  refuseForeign(master, access, request.frameworkId);
  const guard = new ListenerGuard(listener, {
    still: () => roles.every((role) => access.may("register", role)),
    reason: `principal '${access.principal ?? ""}' may no longer register a framework there`,
  });
  const subscription = await master.subscribe(request, guard);
  guard.subscription = subscription;
  return {
    frameworkId: subscription.frameworkId,
    term: subscription.term,
    call: (call) => {
      demandOperations(access, roles, call);
      subscription.call(call);
    },
    kill: (call) => subscription.kill(call),
    update: async (info, wishes) => {
      demandRoles(access, info.roles);
      await subscription.update(info, wishes);
      ({ roles } = info);
    },
    disconnect: () => subscription.disconnect(),
  };
}

/**
 * A framework's id gives control of its tasks. A framework without a principal is therefore not
 * open to all.
 */
function refuseForeign(
  master: Pick<MasterControl, "frameworks" | "principals">,
  { principal = "" }: Access,
  id: string | undefined,
): void {
  refuseUnread(master);
  const known = master.frameworks().find((one) => one.id === id);
  if (!known || known.info.principal === principal) return;
  throw new ControlError(
    "forbidden",
    `framework '${known.id}' does not belong to principal '${principal}': subscribe without an id to create a new one`,
  );
}

/**
 * A new master must first have read who owns each framework. If the store is unavailable, its copy
 * says so.
 */
function refuseUnread(master: Pick<MasterControl, "principals">): void {
  try {
    master.principals();
  } catch (error) {
    if (!(error instanceof ControlError) || error.fault !== "store-unavailable") throw error;
  }
}

function demandRoles(access: Access, roles: readonly string[]): void {
  for (const role of roles)
    access.demand("register", role, `register a framework in role '${role}'`);
}

/**
 * The kernel ties a task to the role of its offers. A task without a role may run in any role of
 * its framework.
 */
function demandOperations(access: Access, roles: readonly string[], call: SchedulerCall): void {
  if (call.kind !== "accept") return;
  for (const operation of call.operations)
    if (operation.kind === "reserved") demandReserving(access, operation.change);
    else
      for (const task of operation.tasks)
        for (const role of task.role === undefined ? roles : [task.role])
          demandLaunch(access, role, task);
}

function demandLaunch(access: Access, role: string, task: TaskSpec): void {
  access.demand("launch", role, `launch tasks in role '${role}'`);
  const exit = exitToNode(task);
  if (exit !== undefined) access.demand("escape", role, `launch task '${task.id}' with ${exit}`);
}

/** Ends the stream of a principal that has lost its right, at the next event. */
class ListenerGuard implements SchedulerListener {
  subscription: Subscription | undefined;
  private over = false;

  constructor(
    private readonly listener: SchedulerListener,
    private readonly right: { still(): boolean; readonly reason: string },
  ) {}

  event(event: Parameters<SchedulerListener["event"]>[0]): void {
    if (this.over) return;
    if (this.right.still()) {
      this.listener.event(event);
      return;
    }
    // The kernel must not be called from inside its own event.
    queueMicrotask(() => this.subscription?.disconnect());
    this.ended("removed", this.right.reason);
  }

  ended(cause: Parameters<SchedulerListener["ended"]>[0], reason: string): void {
    if (this.over) return;
    this.over = true;
    this.listener.ended(cause, reason);
  }
}

/** A removed service runs on while something leads to it, unless a declared one needs its room. */
import type { DryRunView, ServiceInput, ServiceView } from "@covey/agent/contract";
import { ApiError, type CoveyClient, isMissing } from "../../client";
import type { OperationContext } from "../../plugin";
import { type Declared, type Place, takeBack } from "../declared";
import type { Deadline } from "../waiting";

/** Refusals that the end of another service can lift. */
const forLackOfRoom = ["resources", "port", "gpus", "quota-limit"];
/** Sums of fractions of processors are not exact. */
const rounding = 1e-6;

export async function retire(
  service: Declared<ServiceView>,
  context: OperationContext,
  state: Place,
  deadline: Deadline,
): Promise<void> {
  let users: readonly string[] = [];
  const retiring: Declared<ServiceView> = {
    ...service,
    async remove(client, name) {
      users = await usersAfterRetiring(client, name);
    },
    tasks: (client, name, call) =>
      users.length > 0 ? Promise.resolve([]) : client.tasks(name, call),
  };
  await takeBack(retiring, context, state, { deadline });
  if (users.length > 0)
    context.diagnostics.warn(
      `Service '${state.name}' runs until nothing leads to it`,
      `When this deploy removed it, it was still used by ${users.join(", ")}. The cluster removes it as soon as they have changed over, unless a program declares it again. To remove it at once, use ${service.undo(state.name)}.`,
    );
}

async function usersAfterRetiring(client: CoveyClient, name: string): Promise<readonly string[]> {
  try {
    return (await client.retireService(name)).users;
  } catch (error) {
    // An agent before 0.4.0 lacks the route.
    const isUnknownRoute =
      error instanceof ApiError && error.problem.code === "not-found" && !isMissing(error);
    if (!isUnknownRoute) throw error;
    await client.deleteService(name);
    return [];
  }
}

/** The retired services, if their end can give the service of this dry run a place. */
export async function retiredInTheWay(
  client: CoveyClient,
  { service, refusals }: Pick<DryRunView, "service" | "refusals">,
  call?: { readonly signal: AbortSignal },
): Promise<ServiceView[]> {
  const all = await client.services(call);
  const retired = all.filter((one) => one.retired && one.spec.name !== service);
  const tasks = await Promise.all(retired.map(({ spec }) => client.tasks(spec.name, call)));
  const heldOn = (node: string, amount: "cpus" | "memMiB"): number =>
    retired.reduce(
      (sum, { spec }, index) =>
        sum + spec[amount] * (tasks[index] ?? []).filter((task) => task.node === node).length,
      0,
    );
  const isLifted = ({ node, rule, needed, free }: DryRunView["refusals"][number]): boolean =>
    rule === "resources"
      ? (["cpus", "memMiB"] as const).every(
          (one) => (needed?.[one] ?? 0) <= (free?.[one] ?? 0) + heldOn(node, one) + rounding,
        )
      : forLackOfRoom.includes(rule);
  // A dry run has no refusals if a quota or kept room is in the way.
  return refusals.length === 0 || refusals.some(isLifted) ? retired : [];
}

/** Removes the retired services if this one waits for their room. Resolves to whether it did. */
export async function makeRoomFor(
  client: CoveyClient,
  input: ServiceInput,
  { diagnostics }: Pick<OperationContext, "diagnostics">,
): Promise<boolean> {
  const { name } = input;
  const { refusals } = await client.why(name);
  if (!refusals.some(({ rule }) => forLackOfRoom.includes(rule))) return false;
  // Unlike `why`, a dry run counts the room of tasks that can be preempted as free.
  const view = await client.dryRun(input);
  const retired = view.placed < view.wanted ? await retiredInTheWay(client, view) : [];
  for (const { spec } of retired) {
    await client.deleteService(spec.name);
    diagnostics.warn(
      `Service '${spec.name}' was stopped before its users had changed over`,
      `The program has removed it, and service '${name}' found no room beside it. Requests to it may have failed.`,
    );
  }
  return retired.length > 0;
}

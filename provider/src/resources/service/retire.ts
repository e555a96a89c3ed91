/** A removed service runs on while something leads to it, unless a declared one needs its room. */
import type { DryRunView, ServiceInput, ServiceView } from "@covey/agent/contract";
import { ApiError, type CoveyClient } from "../../client";
import type { OperationContext } from "../../plugin";
import { type Declared, type Place, takeBack } from "../declared";
import { type Deadline, pause } from "../waiting";
import type { ServiceModel } from "./schema";

/** Refusals that the end of another service can lift. */
const forLackOfRoom = ["resources", "port", "gpus", "quota-limit"];
/** Sums of fractions of processors are not exact. */
const rounding = 1e-6;
/** Terraform may destroy a volume at the same time as the storage that it has left in the program. */
const inUseForMs = 120_000;

export async function retire(
  service: Declared<ServiceView>,
  context: OperationContext,
  state: Place & { readonly hasHeir?: boolean },
  deadline: Deadline,
): Promise<void> {
  let users: readonly string[] = [];
  const retiring: Declared<ServiceView> = {
    ...service,
    async remove(client, name) {
      ({ users } = await onceUnused(
        () => client.retireService(name, { hasHeir: state.hasHeir }),
        deadline,
      ));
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

/** Repeats a removal for a while, as long as the cluster says that volumes need the service. */
async function onceUnused<T>(remove: () => Promise<T>, deadline: Deadline): Promise<T> {
  const untilMs = performance.now() + inUseForMs;
  for (;;) {
    try {
      return await remove();
    } catch (error) {
      const isInUse = error instanceof ApiError && error.problem.code === "conflict";
      if (!isInUse || deadline.signal.aborted || performance.now() >= untilMs) throw error;
    }
    await pause(1000, deadline);
  }
}

/**
 * Whether the service's predecessor in a renamed system still has its ports and its room. Terraform
 * destroys a system's parts one after the other, so that may take minutes.
 */
export async function awaitsPredecessor(
  client: CoveyClient,
  { name, system }: ServiceModel,
): Promise<boolean> {
  if (!system?.renamed_from) return false;
  const former = system.renamed_from + name.slice(system.name.length);
  const view = await client.findService(former);
  return view ? !view.retired : (await client.tasks(former)).some(isLeaving);
}

function isLeaving({ state }: { readonly state: string }): boolean {
  return ["TASK_RUNNING", "TASK_KILLING"].includes(state);
}

/**
 * The retired services whose end can give the service of this dry run a place. Those that are enough
 * by themselves come first.
 */
export async function retiredInTheWay(
  client: CoveyClient,
  { service, refusals }: Pick<DryRunView, "service" | "refusals">,
  call?: { readonly signal: AbortSignal },
): Promise<ServiceView[]> {
  const all = await client.services(call);
  const retired = all.filter((one) => one.retired && one.spec.name !== service);
  // A dry run has no refusals if a quota or kept room is in the way.
  if (refusals.length === 0) return retired;
  const holders = await Promise.all(
    retired.map(async (view) => ({ view, tasks: await client.tasks(view.spec.name, call) })),
  );
  const enoughAlone = holders.filter((one) => refusals.some((refusal) => lifts([one], refusal)));
  const enoughTogether = refusals
    .filter((refusal) => lifts(holders, refusal))
    .flatMap(({ node }) => holders.filter((one) => instancesOn(node, one) > 0));
  return [...new Set([...enoughAlone, ...enoughTogether])].map(({ view }) => view);
}

interface Holder {
  readonly view: ServiceView;
  readonly tasks: readonly { readonly node?: string | undefined }[];
}

function instancesOn(node: string, { tasks }: Holder): number {
  return tasks.filter((task) => task.node === node).length;
}

function lifts(
  holders: readonly Holder[],
  { node, rule, needed, free }: DryRunView["refusals"][number],
): boolean {
  if (rule === "quota-limit") return true;
  if (rule !== "resources")
    return forLackOfRoom.includes(rule) && holders.some((one) => instancesOn(node, one) > 0);
  const held = (amount: "cpus" | "memMiB"): number =>
    holders.reduce((sum, one) => sum + one.view.spec[amount] * instancesOn(node, one), 0);
  return (["cpus", "memMiB"] as const).every(
    (one) => (needed?.[one] ?? 0) <= (free?.[one] ?? 0) + held(one) + rounding,
  );
}

/**
 * Removes one retired service if this one waits for its room, and resolves to whether it did. The
 * others stay until the next call has shown that their room is needed too.
 */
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
  const [first] = view.placed < view.wanted ? await retiredInTheWay(client, view) : [];
  if (!first) return false;
  await client.deleteService(first.spec.name);
  diagnostics.warn(
    `Service '${first.spec.name}' was stopped before its users had changed over`,
    `The program has removed it, and service '${name}' found no room beside it. Requests to it may have failed.`,
  );
  return true;
}

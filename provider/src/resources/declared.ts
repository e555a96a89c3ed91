import type { CallOptions, TaskView } from "@covey/agent/contract";
import type { CoveyClient } from "../client";
import { isUnknown, PluginError, UNKNOWN } from "../plugin";
import type { OperationContext, Unknown } from "../plugin";
import {
  accessOf,
  callsUntil,
  clusterAttributeOf,
  isSameCluster,
  withCluster,
} from "./cluster-client";
import type { AccessKey } from "./keys/access-key";
import { isPassing, told } from "./problems";
import type { ProviderData } from "./provider-data";
import { deadlineIn, pause } from "./waiting";
import type { Deadline } from "./waiting";
import { withdraw, withdrawTiming } from "./withdraw";
import type { WithdrawTiming } from "./withdraw";

/** How long to look for a master with a working Consul. The request itself takes no time. */
export const declareWithinMs = 120_000;

/** The one request for all things that `find` would find. */
export interface Listed<View> {
  all(client: CoveyClient, call?: CallOptions): Promise<readonly View[]>;
  nameOf(view: View): string;
}

/** A kind of thing that a cluster keeps by name, such as services and roles. */
export interface Declared<View> {
  /** With a capital, as it begins a sentence. */
  readonly noun: string;
  /** How users remove it by hand; completes "remove it with". */
  readonly undo: (name: string) => string;
  readonly find: (
    client: CoveyClient,
    name: string,
    call?: CallOptions,
  ) => Promise<View | undefined>;
  /** Default: a refresh asks for each thing. */
  readonly listed?: Listed<View>;
  readonly remove: (client: CoveyClient, name: string) => Promise<void>;
  /** The containers that end after the removal. Default: it has none. */
  readonly tasks?: (
    client: CoveyClient,
    name: string,
    call: CallOptions,
  ) => Promise<readonly TaskView[]>;
  /** When it moves to a recreated cluster, it is not removed from the old one. */
  readonly staysInOldCluster?: true;
}

export function declaredId({ cluster }: AccessKey, name: string): string {
  return `${cluster}/${name}`;
}

export function plannedId({
  name,
  cluster,
}: Record<keyof Place, string | Unknown>): string | Unknown {
  return isUnknown(name) || isUnknown(cluster) ? UNKNOWN : declaredId(accessOf(cluster), name);
}

export interface Place {
  readonly name: string;
  /** The access key. */
  readonly cluster: string;
}

interface Withdrawal {
  readonly deadline?: Deadline;
  readonly timing?: WithdrawTiming;
}

/**
 * Removes it from its cluster and waits until its containers have ended. Warns if they do not end in
 * time, or if the cluster cannot be reached.
 * @throws PluginError if the cluster refuses
 */
export async function takeBack<View>(
  declared: Declared<View>,
  context: OperationContext,
  { name, cluster }: Place,
  {
    deadline = deadlineIn(declareWithinMs, context.signal),
    timing = withdrawTiming,
  }: Withdrawal = {},
): Promise<void> {
  const { noun, undo, remove, tasks } = declared;
  const access = accessOf(cluster);
  const { silent, left } = await withCluster(access, async (client) => {
    const silent = await withdraw(
      `${noun} '${name}'`,
      () => remove(client, name),
      deadline,
      timing,
    );
    const call = callsUntil(deadline);
    const look = (): Promise<readonly TaskView[]> =>
      tasks?.(client, name, call) ?? Promise.resolve([]);
    return { silent, left: silent ? [] : await awaitEnd(look, deadline, timing.pollMs) };
  });
  if (silent)
    context.diagnostics.warn(
      `Cluster '${access.cluster}' is gone or cannot be reached`,
      `No agent answered (${access.endpoints.join(", ")}), so ${noun.toLowerCase()} '${name}' was removed from the state only. If the cluster comes back, remove it there with ${undo(name)}.`,
    );
  if (left === undefined || left.length > 0)
    context.diagnostics.warn(
      `${noun} '${name}' is deleted, but not all its containers have ended`,
      `${left ? `Still there: ${left.join(", ")}` : "The cluster has stopped answering"}. The cluster ends them without further help.`,
    );
}

/**
 * Before an update: if the cluster was recreated, removes what the old one has, as far as it can be
 * reached.
 */
export async function followCluster<View>(
  declared: Declared<View>,
  context: OperationContext,
  {
    plan,
    state,
    deadline,
  }: { readonly plan: Place; readonly state: Place; readonly deadline: Deadline },
): Promise<void> {
  if (declared.staysInOldCluster || isSameCluster(state.cluster, plan.cluster)) return;
  const timing = { ...withdrawTiming, silenceMs: 3000 };
  await takeBack(declared, context, state, { deadline, timing });
}

/** An unreachable task cannot be waited for: it is killed when its node comes back. */
const ended: ReadonlySet<string> = new Set([
  "TASK_FINISHED",
  "TASK_FAILED",
  "TASK_KILLED",
  "TASK_ERROR",
  "TASK_LOST",
  "TASK_DROPPED",
  "TASK_GONE",
  "TASK_UNREACHABLE",
]);

/**
 * Waits until all tasks have ended. Returns those that have not ended at the deadline; undefined: the
 * cluster no longer tells.
 */
async function awaitEnd(
  look: () => Promise<readonly TaskView[]>,
  deadline: Deadline,
  pollMs: number,
): Promise<readonly string[] | undefined> {
  let left: readonly string[] | undefined;
  while (!deadline.signal.aborted) {
    try {
      const open = (await look()).filter(({ state }) => !ended.has(state));
      left = open.map(({ id, node }) => `${id} on ${node}`);
      if (left.length === 0) return left;
    } catch (error) {
      if (!isPassing(error)) return left;
    }
    await pause(pollMs, deadline);
  }
  return left;
}

/** The cluster's setting of this name, and the cluster's key; undefined: there is none. */
export async function findToImport<View>(
  { noun, find }: Declared<View>,
  { accessKey }: ProviderData,
  name: string,
): Promise<{ readonly found: View; readonly cluster: string } | undefined> {
  if (accessKey === undefined)
    throw new PluginError(
      `${noun} cannot be imported`,
      `To import ${noun.toLowerCase()} '${name}', the provider must know its cluster: set COVEY_ACCESS_KEY, or access_key in the provider block, to the cluster's access_key. The ID is the ${noun.toLowerCase()}'s name.`,
    );
  const cluster = clusterAttributeOf(accessKey);
  const found = await withCluster(accessOf(cluster), (client) =>
    told(`${noun} '${name}' cannot be imported`, () => find(client, name)),
  );
  return found === undefined ? undefined : { found, cluster };
}

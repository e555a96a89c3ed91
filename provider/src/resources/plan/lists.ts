/**
 * A refresh asks its cluster once for each kind of thing, and not once for each resource. A list
 * only confirms what exists: the cluster is asked for a missing thing by name, because a principal's
 * list may leave it out, and only that answer says why.
 */
import type { CallOptions, OwnersView } from "@covey/agent/contract";
import { ApiError, type CoveyClient } from "../../client";
import type { OperationContext } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import type { Declared, Listed, Place } from "../declared";
import { isPassing } from "../problems";
import type { ProviderData } from "../provider-data";
import { deadlineIn } from "../waiting";

type Context = OperationContext & { readonly providerData: ProviderData };

/** After this time, resources do without the list. It may be too long for a slow line. */
const listMs = 2000;

/** Like `kind.find`. Only for a refresh, because the answer may be as old as the plan. */
export async function findForRefresh<View>(
  context: Context,
  kind: Declared<View>,
  { cluster, name }: Place,
): Promise<View | undefined> {
  const known = kind.listed && (await listOf(context, cluster, kind.listed)).get(name);
  return known ?? withCluster(accessOf(cluster), (client) => kind.find(client, name));
}

/** Asks in the background for what the later resources of the plan will need. */
export function askAhead(
  context: Context,
  cluster: string,
  kinds: readonly Declared<unknown>[],
): void {
  // One after the other, so that one connection is enough.
  void withCluster(accessOf(cluster), async (client) => {
    let count = 0;
    for (const { listed } of kinds)
      if (listed) count += (await listOf(context, cluster, listed)).size;
    if (count > 0) await ownersIn(context, cluster, client);
  }).catch(() => undefined);
}

/** Empty if the cluster does not tell. */
function listOf<View>(
  { providerData: { plan }, signal, log }: Context,
  cluster: string,
  listed: Listed<View>,
): Promise<ReadonlyMap<string, View>> {
  const ask = async (): Promise<ReadonlyMap<string, View>> => {
    const views = await withCluster(accessOf(cluster), async (client) => {
      // The time for the list begins after an SSH login, which may wait for its user.
      if (!(await client.connects(listMs))) return [];
      return listed.all(client, { signal: deadlineIn(listMs, signal).signal });
    }).catch((error: unknown) => {
      log.debug("the cluster did not send a list", { error: String(error) });
      return [];
    });
    return new Map(views.map((view) => [listed.nameOf(view), view]));
  };
  const { lists } = plan.in(cluster);
  const list = lists.get(listed) ?? ask();
  lists.set(listed, list);
  return list as Promise<ReadonlyMap<string, View>>;
}

/** One answer serves all resources of a cluster. */
export function ownersIn(
  { providerData }: Context,
  cluster: string,
  client: CoveyClient,
  call?: CallOptions,
): Promise<OwnersView> {
  const plan = providerData.plan.in(cluster);
  return (plan.owners ??= client
    .owners(call)
    .catch(ignoreRefusal)
    .then(
      (owners) => owners ?? {},
      (error: unknown) => {
        plan.owners = undefined;
        throw error;
      },
    ));
}

/** A principal may lack the right to the owners. */
export function ignoreRefusal(error: unknown): undefined {
  if (error instanceof ApiError && !isPassing(error)) return undefined;
  throw error;
}

import type { ServiceView } from "@covey/agent/contract";
import { timeoutMs } from "../../plugin";
import type { OperationContext, ResourceContext } from "../../plugin";
import { callsUntil, persist, withCluster } from "../cluster-client";
import type { Declared } from "../declared";
import type { AccessKey } from "../keys/access-key";
import { orLastSeen } from "../last-seen";
import { findForRefresh } from "../plan/lists";
import { mayHaveBeenDone, sentence, told } from "../problems";
import { progressOf } from "../progress";
import type { ProviderData } from "../provider-data";
import { serviceTimeouts } from "../timeouts";
import type { Operation } from "../timeouts";
import { deadlineIn } from "../waiting";
import type { Deadline } from "../waiting";
import { awaitService, leftToDo } from "./await-service";
import { awaitOldInstances } from "./old-instances";
import { awaitsPredecessor, makeRoomFor } from "./retire";
import type { ServiceModel } from "./schema";
import { serviceInput } from "./service-input";
import { hasLostPlace, noteDeployed, noteRefresh, noteUnfinished } from "./unfinished";

/** Services of the cluster, also those that other resources consist of. */
export const service: Declared<ServiceView> = {
  noun: "Service",
  undo: (name) => `DELETE /v1/services/${name} of the cluster's API`,
  // A retired service belongs to no program, so a create takes it over.
  find: (client, name, call) =>
    client.findService(name, call).then((one) => (one?.retired ? undefined : one)),
  listed: {
    all: async (client, call) => (await client.services(call)).filter((one) => !one.retired),
    nameOf: ({ spec }) => spec.name,
  },
  remove: (client, name) => client.deleteService(name),
  tasks: (client, name, call) => client.tasks(name, call),
};

/** Parameters of `settleService`, which serves every resource that is a service in the cluster. */
export interface Settling {
  readonly access: AccessKey;
  readonly deadline: Deadline;
  /**
   * Called if the service may have been stored although the call failed: the answer was lost, or
   * Consul carried out the write after the master had given it up.
   */
  readonly doubt?: () => void;
  /** Called as soon as the service is stored, whether its instances start or not. */
  readonly wasPut: (view: ServiceView) => void;
}

/** Stores the service and waits until it runs in this version. */
export function settleService(
  context: ResourceContext,
  model: ServiceModel,
  { access, deadline, doubt, wasPut }: Settling,
): Promise<ServiceView> {
  const { diagnostics } = context;
  const { name } = model;
  return withCluster(access, async (client) => {
    const call = callsUntil(deadline);
    const put = await told(`Service '${name}' could not be saved`, () =>
      persist(deadline, () => client.putService(serviceInput(model), call)).catch(
        (error: unknown) => {
          if (mayHaveBeenDone(error)) doubt?.();
          throw error;
        },
      ),
    );
    wasPut(put);
    if (hasLostPlace(context, put)) {
      const detail = `This deploy does not change it. ${sentence(put.problem ?? put.phase)}`;
      diagnostics.warn(`Service '${name}' lacks instances`, detail);
      return put;
    }
    noteUnfinished(context);
    const tell = progressOf(context, `service '${name}' waits:`);
    // Without an answer, the wait ends with the service's own reason.
    const makeRoom = (): Promise<boolean> =>
      awaitsPredecessor(client, model)
        .then((waits) => waits || makeRoomFor(client, serviceInput(model), { diagnostics }))
        .catch(() => false);
    const view = await told(`Service '${name}' was put, but not seen running`, () =>
      awaitService(client, put, deadline, { tell, makeRoom }),
    );
    // The old instances stay beside a canary.
    if (!view.canary) await awaitOldInstances(client, put, context.signal);
    noteDeployed(context, view);
    const warning = leftToDo(view);
    if (warning) diagnostics.warn(...warning);
    return view;
  });
}

/**
 * Refreshes a resource: returns `modelOf` of the cluster's service. undefined: the cluster has no
 * service of this name.
 */
export function readService<S extends { readonly name: string; readonly cluster: string }>(
  context: ResourceContext<ProviderData>,
  state: S,
  modelOf: (view: ServiceView) => S,
): Promise<S | undefined> {
  const { name } = state;
  return orLastSeen(context, `Service '${name}'`, state, async () => {
    const view = await findForRefresh(context, service, state);
    if (view) noteRefresh(context, view);
    return view && modelOf(view);
  });
}

export function deadlineOf(
  context: OperationContext,
  model: Pick<ServiceModel, "timeouts">,
  operation: Operation,
): Deadline {
  return deadlineIn(timeoutMs(serviceTimeouts, model.timeouts, operation), context.signal);
}

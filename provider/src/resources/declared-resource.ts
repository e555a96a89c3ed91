/** The operations of a resource whose write is done when the cluster has stored it. */
import type { CallOptions } from "@covey/agent/contract";
import type { CoveyClient } from "../client";
import { attributes } from "../plugin";
import type { DeferrableContext, OperationContext, ResourceContext } from "../plugin";
import { accessOf, persist, withCluster } from "./cluster-client";
import {
  type Declared,
  declaredId,
  declareWithinMs,
  findToImport,
  followCluster,
  type Place,
  takeBack,
} from "./declared";
import { orLastSeen } from "./last-seen";
import { findForRefresh } from "./plan/lists";
import { mayHaveBeenDone, told } from "./problems";
import type { ProviderData } from "./provider-data";
import { type Deadline, deadlineIn } from "./waiting";

type InCluster = Pick<Place, "cluster">;
type Identified<Where> = Where & { readonly id: string };

/** Repeats the request until the cluster has answered it. Throws PluginError. */
type Send = <T>(request: (client: CoveyClient, call: CallOptions) => Promise<T>) => Promise<T>;

export interface DeclaredResource<View, Model, Where = Place> extends Declared<View> {
  /** Stores the plan, which has its `id`, and returns the state. */
  readonly put: (plan: Model, send: Send, context: OperationContext) => Promise<Model>;
  readonly refreshed: (found: View, state: Model, context: OperationContext) => Model;
  readonly imported: (found: View, place: Identified<Where>) => Model;
  /** The state after a create that failed but may have been stored. Default: none is saved. */
  readonly inDoubt?: (plan: Model) => Model;
}

/** A setting of which a cluster has one, so that its resource has no name. */
export type SingleResource<View, Model> = DeclaredResource<View, Model, InCluster>;

interface Operations<Model> {
  readonly create: (
    context: OperationContext & { saveState(state: Model): void },
    plan: Model,
  ) => Promise<Model>;
  readonly read: (
    context: ResourceContext<ProviderData>,
    state: Model,
  ) => Promise<Model | undefined>;
  readonly update: (context: OperationContext, plan: Model, state: Model) => Promise<Model>;
  readonly delete: (context: OperationContext, state: Model) => Promise<void>;
  readonly import: (
    context: DeferrableContext<ProviderData>,
    name: string,
  ) => Promise<Model | undefined>;
}

export function declaredOperations<View, Model extends Place>(
  kind: DeclaredResource<View, Model>,
): Operations<Model> {
  return operationsOf(kind, ({ name }) => name);
}

/** @param name stands in the setting's `id` and in messages */
export function singleOperations<View, Model extends InCluster>(
  name: string,
  kind: SingleResource<View, Model>,
): Operations<Model> {
  const imported = (found: View, { id, cluster }: Identified<Place>): Model =>
    kind.imported(found, { id, cluster });
  const operations = operationsOf({ ...kind, imported }, () => name);
  return { ...operations, import: (context) => operations.import(context, name) };
}

/** The attribute `cluster` of a single setting. */
export const clusterOfSetting = attributes.string({
  required: true,
  sensitive: true,
  description: "The cluster's `access_key`.",
});

function operationsOf<View, Model extends InCluster>(
  kind: DeclaredResource<View, Model>,
  nameOf: (model: Model) => string,
): Operations<Model> {
  const { noun, inDoubt } = kind;
  const placeOf = (model: Model): Place => ({ name: nameOf(model), cluster: model.cluster });
  const put = (
    context: OperationContext,
    plan: Model,
    deadline: Deadline,
    doubt?: (plan: Model) => void,
  ) => {
    const whole = { ...plan, id: idOf(placeOf(plan)) };
    return kind.put(
      whole,
      sender(noun, placeOf(plan), deadline, () => doubt?.(whole)),
      context,
    );
  };
  return {
    async create(context, plan) {
      const deadline = deadlineIn(declareWithinMs, context.signal);
      return put(context, plan, deadline, inDoubt && ((one) => context.saveState(inDoubt(one))));
    },

    read: (context, state) =>
      orLastSeen(context, `${noun} '${nameOf(state)}'`, state, async () => {
        const found = await findForRefresh(context, kind, placeOf(state));
        return found === undefined ? undefined : kind.refreshed(found, state, context);
      }),

    async update(context, plan, state) {
      const deadline = deadlineIn(declareWithinMs, context.signal);
      await followCluster(kind, context, { plan: placeOf(plan), state: placeOf(state), deadline });
      return put(context, plan, deadline);
    },

    delete: (context, state) => takeBack(kind, context, placeOf(state)),

    async import({ providerData }, name) {
      const there = await findToImport(kind, providerData, name);
      if (!there) return undefined;
      const place = { name, cluster: there.cluster };
      return kind.imported(there.found, { ...place, id: idOf(place) });
    },
  };
}

function idOf({ name, cluster }: Place): string {
  return declaredId(accessOf(cluster), name);
}

/** @param doubt is called if a request has failed, but may have been carried out */
function sender(
  noun: string,
  { name, cluster }: Place,
  deadline: Deadline,
  doubt: () => void,
): Send {
  const call = { signal: deadline.signal };
  return (request) =>
    withCluster(accessOf(cluster), (client) =>
      told(`${noun} '${name}' could not be saved`, () =>
        persist(deadline, () => request(client, call)).catch((error: unknown) => {
          if (mayHaveBeenDone(error)) doubt();
          throw error;
        }),
      ),
    );
}

/** The operations of a resource whose write is done when the cluster has stored it. */
import type { CallOptions } from "@covey/agent/contract";
import type { CoveyClient } from "../client";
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

type Identified = Place & { readonly id: string };

/** Repeats the request until the cluster has answered it. Throws PluginError. */
type Send = <T>(request: (client: CoveyClient, call: CallOptions) => Promise<T>) => Promise<T>;

export interface DeclaredResource<View, Model> extends Declared<View> {
  /** Stores the plan, which has its `id`, and returns the state. */
  readonly put: (plan: Model, send: Send, context: OperationContext) => Promise<Model>;
  readonly refreshed: (found: View, state: Model, context: OperationContext) => Model;
  readonly imported: (found: View, place: Identified) => Model;
  /** The state after a create that failed but may have been stored. Default: none is saved. */
  readonly inDoubt?: (plan: Model) => Model;
}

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
  const { noun, inDoubt } = kind;
  return {
    async create(context, plan) {
      const deadline = deadlineIn(declareWithinMs, context.signal);
      return put(
        kind,
        withId(plan),
        { context, deadline },
        inDoubt && ((one) => context.saveState(inDoubt(one))),
      );
    },

    read: (context, state) =>
      orLastSeen(context, `${noun} '${state.name}'`, state, async () => {
        const found = await findForRefresh(context, kind, state);
        return found === undefined ? undefined : kind.refreshed(found, state, context);
      }),

    async update(context, plan, state) {
      const deadline = deadlineIn(declareWithinMs, context.signal);
      await followCluster(kind, context, { plan, state, deadline });
      return put(kind, withId(plan), { context, deadline });
    },

    delete: (context, state) => takeBack(kind, context, state),

    async import({ providerData }, name) {
      const there = await findToImport(kind, providerData, name);
      return there && kind.imported(there.found, withId({ name, cluster: there.cluster }));
    },
  };
}

/** For a setting of which a cluster has one, so that its resource has no name. */
export function singleOperations<View, Model extends Omit<Place, "name">>(
  name: string,
  kind: DeclaredResource<View, Model & Place>,
): Operations<Model> {
  const operations = declaredOperations(kind);
  const named = (model: Model): Model & Place => ({ ...model, name });
  const unnamed = ({ name: _name, ...model }: Model & Place): Model => model as unknown as Model;
  return {
    create: async (context, plan) => unnamed(await operations.create(context, named(plan))),
    update: async (context, plan, state) =>
      unnamed(await operations.update(context, named(plan), named(state))),
    async read(context, state) {
      const found = await operations.read(context, named(state));
      return found && unnamed(found);
    },
    delete: (context, state) => operations.delete(context, named(state)),
    async import(context) {
      const found = await operations.import(context, name);
      return found && unnamed(found);
    },
  };
}

function withId<T extends Place>(place: T): T & Identified {
  return { ...place, id: declaredId(accessOf(place.cluster), place.name) };
}

function put<View, Model extends Place>(
  kind: DeclaredResource<View, Model>,
  plan: Model,
  { context, deadline }: { readonly context: OperationContext; readonly deadline: Deadline },
  doubt?: (plan: Model) => void,
): Promise<Model> {
  const call = { signal: deadline.signal };
  return kind.put(
    plan,
    (request) =>
      withCluster(accessOf(plan.cluster), (client) =>
        told(`${kind.noun} '${plan.name}' could not be saved`, () =>
          persist(deadline, () => request(client, call)).catch((error: unknown) => {
            if (mayHaveBeenDone(error)) doubt?.(plan);
            throw error;
          }),
        ),
      ),
    context,
  );
}

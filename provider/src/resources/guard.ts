/**
 * A guard acts around the operations of several resources. It sees a resource as one of three kinds:
 * the cluster, a node, or a thing that a cluster keeps. `guarded-resources.ts` lists the guards.
 */
import {
  type DeferrableContext,
  isUnknown,
  type Resource,
  type ResourceContext,
  type ResourceDefinition,
  type Schema,
  type Unknown,
  type WriteContext,
} from "../plugin";
import type { ClusterModel, ClusterPlan } from "./cluster/schema";
import type { NodeModel, NodePlan } from "./node/schema/schema";
import type { ProviderData } from "./provider-data";

export type AnyModel = Readonly<Record<string, unknown>>;

/** A resource that a cluster keeps. A setting, of which the cluster has one, has no name. */
export interface ThingModel extends AnyModel {
  readonly cluster: string;
  readonly name?: string;
}

export interface ThingPlan extends AnyModel {
  readonly cluster: string | Unknown;
  readonly name?: string | Unknown;
}

/** Whether the thing's cluster and name are known. */
export function isPlaced(thing: Partial<ThingPlan>): thing is ThingModel {
  return typeof thing.cluster === "string" && !isUnknown(thing.name);
}

type Write = WriteContext<Schema, ProviderData>;
type Deferrable = DeferrableContext<ProviderData>;

/** The methods of `ResourceDefinition`, with their models and the provider's data. */
export interface Operations<State, Plan> extends Pick<ResourceDefinition, "type" | "schema"> {
  readonly create: (context: Write, plan: State) => Promise<State>;
  readonly read: (context: Deferrable, state: State) => Promise<State | undefined>;
  readonly update: (context: Write, plan: State, state: State) => Promise<State>;
  readonly delete: (context: ResourceContext<ProviderData>, state: State) => Promise<void>;
  readonly import: (context: Deferrable, id: string) => Promise<Partial<State> | undefined>;
  readonly modifyPlan: (
    context: Deferrable,
    request: { readonly config: Plan; readonly planned: Plan; readonly prior: State | undefined },
  ) => Promise<Plan> | Plan;
  readonly planDestroy: (context: Deferrable, state: State) => Promise<void> | void;
}

export type ClusterOperations = Operations<ClusterModel, ClusterPlan>;
export type NodeOperations = Operations<NodeModel, NodePlan>;
export type ThingOperations = Operations<ThingModel, ThingPlan>;

/** Each method gets the operations of the later guards and the resource, and returns those that it changes. */
export interface Guard {
  cluster?(inner: ClusterOperations): Partial<ClusterOperations>;
  node?(inner: NodeOperations): Partial<NodeOperations>;
  thing?(inner: ThingOperations): Partial<ThingOperations>;
}

/** @param guards the first is the first to see a call, and the last to see its result */
export function guarded(
  { definition }: Resource<ProviderData>,
  guards: readonly Guard[],
): Resource<ProviderData> {
  if (!("update" in definition && "import" in definition))
    throw new Error(`${definition.type} needs 'update' and 'import', because the guards call them`);
  const around = <State, Plan>(
    changes: (guard: Guard, inner: Operations<State, Plan>) => Partial<typeof inner> | undefined,
  ): Resource<ProviderData> => {
    const whole = guards.reduceRight(
      (inner, guard) => ({ ...inner, ...changes(guard, inner) }),
      // A `Resource` has lost the types of its models and its context.
      { ...withoutRules, ...definition } as Operations<State, Plan>,
    );
    return { definition: whole as ResourceDefinition };
  };
  if (definition.type === "covey_cluster")
    return around<ClusterModel, ClusterPlan>((guard, inner) => guard.cluster?.(inner));
  if (definition.type === "covey_node")
    return around<NodeModel, NodePlan>((guard, inner) => guard.node?.(inner));
  return around<ThingModel, ThingPlan>((guard, inner) => guard.thing?.(inner));
}

/** For a resource that accepts Terraform's plan as it is. */
const withoutRules: Pick<ResourceDefinition, "modifyPlan" | "planDestroy"> = {
  modifyPlan: (_context, { planned }) => planned,
  planDestroy: () => undefined,
};

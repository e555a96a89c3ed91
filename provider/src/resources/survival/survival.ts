import {
  breachSentence,
  type Breach,
  leastServers,
  type PlannedChangesInput,
  survivalFields,
  thingKey,
} from "@covey/agent/contract";
import { attributes, isUnknown, PluginError, types, withProviderData } from "../../plugin";
import type { DeferrableContext, Model, PlanModel } from "../../plugin";
import { accessOf } from "../cluster-client";
import { plannedId } from "../declared";
import { clusterOfSetting, singleOperations, type SingleResource } from "../declared-resource";
import { attributesOf } from "../defined/attributes";
import { allKnown } from "../known";
import { askBriefly } from "../plan/ask-briefly";
import { sentence } from "../problems";
import type { ProviderData } from "../provider-data";
import { addsNodes, changesOfPlan } from "./planned-changes";

/** A cluster has one such setting. */
const name = "survival";
const judgedWithinMs = 15_000;

const schema = {
  description:
    "How many servers the cluster must survive. A cluster has one such setting. Let it depend on all nodes, services, jobs and volumes, because its plan judges only the changes that were planned before it. Import it with the ID `survival`; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: attributes.string({ computed: true, description: "`CLUSTER/survival`." }),
    cluster: clusterOfSetting,
    ...attributesOf(survivalFields),
    nodes: attributes.list(types.string, {
      optional: true,
      description:
        "The names of all nodes. The plan judges the cluster without those that leave this list. If a plan adds nodes, their room is not known yet, and the end of the apply judges instead.",
    }),
  },
} as const;

type SurvivalModel = Model<typeof schema>;

const setting: SingleResource<number, SurvivalModel> = {
  noun: "Setting",
  undo: () => "DELETE /v1/survival",
  find: async (client, _name, call) => (await client.survival(call)).servers,
  remove: (client) => client.deleteSurvival(),
  async put(plan, send) {
    const { servers } = plan;
    if (servers > 0) {
      const { breaches } = await send((client, call) => client.judgeSurvival({}, call));
      refuse(plan.cluster, breaches, "All other changes are deployed.");
    }
    await send((client, call) => client.putSurvival({ servers }, call));
    return plan;
  },
  refreshed: (servers, state) => ({ ...state, servers }),
  imported: (servers, place) => ({ ...place, servers, nodes: null }),
};

/** The resource `covey_survival`. It is no part of `covey_cluster`, which is planned before all else. */
export const survivalResource = withProviderData<ProviderData>().resource({
  type: "covey_survival",
  schema,
  validate({ diagnostics }, { servers, nodes }) {
    if (servers !== 1 || !nodes || isUnknown(nodes) || nodes.length >= leastServers) return;
    diagnostics.error(
      "Too few nodes for 'survives: 1'",
      `The cluster has ${nodes.length}, but only ${leastServers} or more keep a majority after the death of one. Add ${leastServers - nodes.length} more, or remove 'survives' from the cluster.`,
    );
  },
  async modifyPlan(context, { planned, prior }) {
    if (planned.servers === 1) await refuseBreaking(context, planned, prior);
    return { ...planned, id: plannedId({ ...planned, name }) };
  },
  ...singleOperations(name, setting),
});

async function refuseBreaking(
  context: DeferrableContext<ProviderData>,
  { cluster: key, nodes }: PlanModel<typeof schema>,
  prior: SurvivalModel | undefined,
): Promise<void> {
  // The key is unknown while the voters change.
  const cluster = isUnknown(key) ? prior?.cluster : key;
  const { plan } = context.providerData;
  if (cluster === undefined || addsNodes(plan, cluster) || !allKnown(nodes)) return;
  const { nodes: former, servers } = prior ?? {};
  const leaving = former?.filter((node) => nodes?.includes(node) === false) ?? [];
  const changes = changesOfPlan(plan.in(cluster), leaving);
  const wasPromised = servers === 1;
  if (wasPromised && !changes) return;
  const breaches = await breachesOf(context, cluster, { changes, wasPromised });
  refuse(cluster, breaches, "Nothing was changed.");
}

/** A breach that stands already refuses nothing, so that a cluster which has drifted can still be deployed. */
async function breachesOf(
  context: DeferrableContext<ProviderData>,
  cluster: string,
  asked: { readonly changes: PlannedChangesInput | undefined; readonly wasPromised: boolean },
): Promise<Breach[]> {
  const judge = (changes: PlannedChangesInput = {}) =>
    askBriefly(context, cluster, (one, call) => one.judgeSurvival(changes, call), judgedWithinMs);
  const [before, after] = await Promise.all([judge(), judge(asked.changes)]);
  if (before && after && before.unjudged === undefined) {
    const standing = new Set(asked.wasPromised ? before.breaches.map(thingKey) : []);
    return after.breaches.filter((one) => !standing.has(thingKey(one)));
  }
  context.diagnostics.warn(
    "The plan cannot check 'survives: 1'",
    `${sentence(before?.unjudged ?? "the cluster does not answer")} Run 'covey what-if' after the deploy.`,
  );
  return [];
}

function refuse(cluster: string, breaches: readonly Breach[], state: string): void {
  if (breaches.length === 0) return;
  const lines = breaches.map((one) => sentence(breachSentence(one)));
  throw new PluginError(
    `Cluster '${accessOf(cluster).cluster}' has 'survives: 1', but would not survive one server`,
    [...lines, state].join("\n\n"),
  );
}

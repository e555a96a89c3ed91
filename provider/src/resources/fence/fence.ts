import {
  digestedFenceSecret,
  fenceFields,
  fenceProblem,
  type FenceView,
} from "@covey/agent/contract";
import { attributes, type Model, withProviderData } from "../../plugin";
import { plannedId } from "../declared";
import { clusterOfSetting, singleOperations, type SingleResource } from "../declared-resource";
import { attributesOf } from "../defined/attributes";
import { inputOf } from "../defined/convert";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import { digestOf } from "../service/provision-input";

/** A cluster has one such setting. */
const name = "fence";

const schema = {
  description:
    "Lets the master have a silent node's server powered off by its cloud, and then forget the node, so that standby copies take over. A cluster has one such setting. Let it depend on all nodes, so that a destroy powers nothing off. Import it with the ID `fence`; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: attributes.string({ computed: true, description: "`CLUSTER/fence`." }),
    cluster: clusterOfSetting,
    ...attributesOf(fenceFields),
  },
} as const;

type FenceModel = Model<typeof schema>;
type Found = NonNullable<FenceView["settings"]>;

const setting: SingleResource<Found, FenceModel> = {
  noun: "Setting",
  undo: () => "DELETE /v1/fence",
  find: async (client, _name, call) => (await client.fence(call)).settings,
  remove: (client) => client.deleteFence(),
  async put(plan, send) {
    await send((client, call) => client.putFence(inputOf(fenceFields, plan), call));
    return plan;
  },
  refreshed: (found, state) => ({ ...state, ...modelOf(found, state) }),
  imported: (found, place) => ({ ...place, ...modelOf(found, { ...place, secret: "" }) }),
};

/** The resource `covey_fence`. It is no part of `covey_cluster`, which exists before any agent does. */
export const fenceResource = withProviderData<ProviderData>().resource({
  type: "covey_fence",
  schema,
  validate({ diagnostics }, { cloud, region, access_key_id, servers }) {
    const given = { cloud, region, accessKeyId: access_key_id, servers };
    const problem = allKnown(given) ? fenceProblem(given) : undefined;
    if (problem !== undefined) diagnostics.error("Invalid fence", `In the fence, ${problem}.`);
  },
  modifyPlan: (_context, { planned }) => ({ ...planned, id: plannedId({ ...planned, name }) }),
  ...singleOperations(name, setting),
});

/** The state's secret stays if the cluster has its digest. Otherwise the plan must show a change. */
function modelOf(
  { cloud, afterMs, region, accessKeyId, endpoint, servers, digest }: Found,
  { cluster, secret }: Pick<FenceModel, "cluster" | "secret">,
): Omit<FenceModel, "id" | "cluster"> {
  const isSame = digestOf(cluster, digestedFenceSecret(secret)) === digest;
  return {
    ...{ cloud, after_ms: afterMs, servers: [...servers] },
    ...{ region: region ?? null, access_key_id: accessKeyId ?? null, endpoint: endpoint ?? null },
    secret: isSame ? secret : `(another value, with the digest ${digest})`,
  };
}

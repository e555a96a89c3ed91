import { digestedUrl, notifyFields, notifyProblem, type NotifyView } from "@covey/agent/contract";
import { attributes, type Model, withProviderData } from "../../plugin";
import { plannedId } from "../declared";
import { clusterOfSetting, singleOperations, type SingleResource } from "../declared-resource";
import { attributesOf } from "../defined/attributes";
import { inputOf } from "../defined/convert";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import { digestOf } from "../service/provision-input";

/** A cluster has one such setting. */
const name = "notify";

const schema = {
  description:
    "Whom the cluster tells about its standing problems, and where it sends a heartbeat. A cluster has one, so only one stack can declare it. Let it depend on all nodes, so that a destroy raises no alert. Import it with the ID `notify`; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: attributes.string({ computed: true, description: "`CLUSTER/notify`." }),
    cluster: clusterOfSetting,
    ...attributesOf(notifyFields),
  },
} as const;

type NotifyModel = Model<typeof schema>;

export const notify: SingleResource<NotifyView, NotifyModel> = {
  noun: "Setting",
  undo: () => "DELETE /v1/notify",
  async find(client, _name, call) {
    const view = await client.notify(call);
    return view.receivers.length > 0 || view.heartbeat ? view : undefined;
  },
  remove: (client) => client.deleteNotify(),
  staysInOldCluster: true,
  async put(plan, send) {
    await send((client, call) => client.putNotify(inputOf(notifyFields, plan), call));
    return plan;
  },
  refreshed,
  imported: (found, place) => refreshed(found, { ...place, receivers: [], heartbeat: null }),
};

/** The resource `covey_notify`. It is no part of `covey_cluster`, which exists before any agent does. */
export const notifyResource = withProviderData<ProviderData>().resource({
  type: "covey_notify",
  schema,
  validate({ diagnostics }, { receivers, heartbeat }) {
    const given = { receivers, heartbeat };
    if (!allKnown(given)) return;
    const problem = notifyProblem(inputOf(notifyFields, given));
    if (problem !== undefined) diagnostics.error("Invalid 'notify'", `In 'notify', ${problem}.`);
  },
  modifyPlan: (_context, { planned }) => ({ ...planned, id: plannedId({ ...planned, name }) }),
  ...singleOperations(name, notify),
});

/** The state's URL stays if the cluster has its digest. Otherwise the plan must show a change. */
function refreshed({ receivers, heartbeat }: NotifyView, state: NotifyModel): NotifyModel {
  const { cluster } = state;
  const urlOf = (digest: string, prior = ""): string =>
    digestOf(cluster, digestedUrl(prior)) === digest
      ? prior
      : `(another value, with the digest ${digest})`;
  return {
    ...state,
    receivers: receivers.map(({ digest, format = null }, index) => ({
      url: urlOf(digest, state.receivers[index]?.url),
      format,
    })),
    heartbeat: heartbeat
      ? { url: urlOf(heartbeat.digest, state.heartbeat?.url), every_ms: heartbeat.everyMs }
      : null,
  };
}

import { digestedUrl, notifyFields, notifyProblem, type NotifyView } from "@covey/agent/contract";
import { attributes, type Model, withProviderData } from "../../plugin";
import type { OperationContext } from "../../plugin";
import { accessOf, persist, withCluster } from "../cluster-client";
import {
  type Declared,
  declaredId,
  declareWithinMs,
  findToImport,
  plannedId,
  takeBack,
} from "../declared";
import { attributesOf } from "../defined/attributes";
import { inputOf } from "../defined/convert";
import { allKnown } from "../known";
import { orLastSeen } from "../last-seen";
import { told } from "../problems";
import type { ProviderData } from "../provider-data";
import { digestOf } from "../service/provision-input";
import { deadlineIn } from "../waiting";

/** A cluster has one such setting. */
const name = "notify";

const schema = {
  description:
    "Whom the cluster tells about its standing problems, and where it sends a heartbeat. A cluster has one, so only one stack can declare it. Let it depend on all nodes, so that a destroy raises no alert. Import it with the ID `notify`; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: attributes.string({ computed: true, description: "`CLUSTER/notify`." }),
    cluster: attributes.string({
      required: true,
      sensitive: true,
      description: "The cluster's `access_key`.",
    }),
    ...attributesOf(notifyFields),
  },
} as const;

type NotifyModel = Model<typeof schema>;

export const notify: Declared<NotifyView> = {
  noun: "Setting",
  undo: () => "DELETE /v1/notify",
  async find(client, _name, call) {
    const view = await client.notify(call);
    return view.receivers.length > 0 || view.heartbeat ? view : undefined;
  },
  remove: (client) => client.deleteNotify(),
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
  create: put,
  update: put,
  read: (context, state) =>
    orLastSeen(context, `Setting '${name}'`, state, async () => {
      const found = await withCluster(accessOf(state.cluster), (one) => notify.find(one, name));
      return found && modelOf(found, state);
    }),
  delete: (context, { cluster }) => takeBack(notify, context, { name, cluster }),
  async import({ providerData }) {
    const there = await findToImport(notify, providerData, name);
    return (
      there && modelOf(there.found, { cluster: there.cluster, receivers: [], heartbeat: null })
    );
  },
});

async function put(context: OperationContext, plan: NotifyModel): Promise<NotifyModel> {
  const access = accessOf(plan.cluster);
  const deadline = deadlineIn(declareWithinMs, context.signal);
  const call = { signal: deadline.signal };
  await withCluster(access, (client) =>
    told(`Setting '${name}' could not be saved`, () =>
      persist(deadline, () => client.putNotify(inputOf(notifyFields, plan), call)),
    ),
  );
  return { ...plan, id: declaredId(access, name) };
}

/** The state's URL stays if the cluster has its digest. Otherwise the plan must show a change. */
function modelOf(
  { receivers, heartbeat }: NotifyView,
  state: Omit<NotifyModel, "id">,
): NotifyModel {
  const { cluster } = state;
  const urlOf = (digest: string, prior = ""): string =>
    digestOf(cluster, digestedUrl(prior)) === digest
      ? prior
      : `(another value, with the digest ${digest})`;
  return {
    id: declaredId(accessOf(cluster), name),
    cluster,
    receivers: receivers.map(({ digest, format = null }, index) => ({
      url: urlOf(digest, state.receivers[index]?.url),
      format,
    })),
    heartbeat: heartbeat
      ? { url: urlOf(heartbeat.digest, state.heartbeat?.url), every_ms: heartbeat.everyMs }
      : null,
  };
}

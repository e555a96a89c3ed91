import { volumeInputFields } from "@covey/agent/contract";
import type { VolumeView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { withProviderData } from "../../plugin";
import { accessOf, persist, withCluster } from "../cluster-client";
import {
  type Declared,
  declaredId,
  declareWithinMs,
  findToImport,
  followCluster,
  refuseTakingOver,
  takeBack,
} from "../declared";
import { inputOf, modelOf } from "../defined/convert";
import { orLastSeen } from "../last-seen";
import { told } from "../problems";
import type { ProviderData } from "../provider-data";
import { type Deadline, deadlineIn, pause } from "../waiting";
import { fateOf, planDestroy, planVolume } from "./plan";
import { type VolumeModel, volumeSchema } from "./schema";

/** The nodes may be destroyed next, so a delete waits this long for them to unmount or remove the data. */
const closeWithinMs = 30_000;

const volume: Declared<VolumeView> = {
  noun: "Volume",
  undo: (name) => `DELETE /v1/volumes/${name} of the cluster's API`,
  find: (client, name) =>
    client.findVolume(name).then((view) => (view?.declared ? view : undefined)),
  remove: (client, name) => client.deleteVolume(name),
};

/** The resource `covey_volume`. A write is done when the cluster has stored the volume. */
export const volumeResource = withProviderData<ProviderData>().resource({
  type: "covey_volume",
  schema: volumeSchema,

  // A create that may have failed saves no state: Terraform would replace the volume, and so delete data.
  async create(context, plan) {
    const deadline = deadlineIn(declareWithinMs, context.signal);
    await refuseTakingOver(volume, accessOf(plan.cluster), plan.name, deadline);
    const state = await put(plan, deadline);
    if (plan.renamed_from !== null && !state.nodes?.length)
      context.diagnostics.warn(
        `Volume '${plan.name}' found no data to take over`,
        `No available node has data of a volume '${plan.renamed_from}'. That is right for a new cluster; otherwise correct renamed_from.`,
      );
    return state;
  },

  read: (context, state) =>
    orLastSeen(context, `Volume '${state.name}'`, state, async () => {
      const view = await withCluster(accessOf(state.cluster), (client) =>
        volume.find(client, state.name),
      );
      return view && volumeModel(view, state.cluster, state);
    }),

  async update(context, plan, state) {
    const deadline = deadlineIn(declareWithinMs, context.signal);
    await followCluster(volume, context, { plan, state, deadline });
    return put(plan, deadline);
  },

  async delete(context, state) {
    await takeBack(volume, context, state);
    const deadline = deadlineIn(closeWithinMs, context.signal);
    const left = await withCluster(accessOf(state.cluster), (client) =>
      closed(client, state.name, deadline),
    );
    const nodes = left ? nodesOf(left) : [];
    if (nodes.length > 0)
      context.diagnostics.warn(
        `The data of volume '${state.name}' ${state.on_destroy === "delete" ? "will be deleted" : "is still there"}`,
        `It lies on ${nodes.join(", ")}. ${fateOf(state)} If its node is destroyed too, the node's warning names the folder to delete by hand.`,
      );
  },

  async import(context, name) {
    const imported = await findToImport(volume, context.providerData, name);
    return imported && volumeModel(imported.found, imported.cluster, null);
  },

  modifyPlan: planVolume,
  planDestroy,
});

async function put(plan: VolumeModel, deadline: Deadline): Promise<VolumeModel> {
  const view = await withCluster(accessOf(plan.cluster), (client) =>
    told(`Volume '${plan.name}' could not be saved`, () =>
      persist(deadline, () =>
        client.putVolume(inputOf(volumeInputFields, plan), { signal: deadline.signal }),
      ),
    ),
  );
  return { ...plan, ...computedOf(view, plan.cluster) };
}

/** The cluster shows no secrets of repositories, so those come from the state. */
function volumeModel(view: VolumeView, cluster: string, state: VolumeModel | null): VolumeModel {
  const found = modelOf(volumeInputFields, view.spec, state);
  const { backup, restore_from: source } = found;
  return {
    ...found,
    cluster,
    ...computedOf(view, cluster),
    backup: backup && {
      ...backup,
      ...secretsOf(state?.backup),
      notify: state?.backup?.notify ?? null,
    },
    restore_from: source && { ...source, ...secretsOf(state?.restore_from) },
  };
}

function secretsOf(prior: VolumeModel["backup" | "restore_from"] | undefined) {
  return { password: prior?.password ?? "", credentials: prior?.credentials ?? null };
}

function computedOf(view: VolumeView, cluster: string): Pick<VolumeModel, "id" | "uid" | "nodes"> {
  return { id: declaredId(accessOf(cluster), view.spec.name), uid: view.uid, nodes: nodesOf(view) };
}

function nodesOf({ members }: VolumeView): string[] {
  return members.flatMap(({ node }) => node ?? []);
}

/** The rest of the volume, once its nodes have done all they can. */
async function closed(
  client: CoveyClient,
  name: string,
  deadline: Deadline,
): Promise<VolumeView | undefined> {
  for (;;) {
    const view = await client.findVolume(name).catch(() => undefined);
    const isOver = !view?.members.some(({ state }) =>
      ["free", "releasing", "removing"].includes(state),
    );
    if (isOver || deadline.signal.aborted) return view;
    await pause(100, deadline);
  }
}

import { volumeInputFields } from "@covey/agent/contract";
import type { VolumeView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { withProviderData } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import { declaredId, takeBack } from "../declared";
import { declaredOperations, type DeclaredResource } from "../declared-resource";
import { inputOf, modelOf } from "../defined/convert";
import type { ProviderData } from "../provider-data";
import { type Deadline, deadlineIn, pause } from "../waiting";
import { refuseEmptyStart } from "./earlier-backups";
import { putFilled } from "./fill";
import { fateOf, planDestroy, planVolume } from "./plan";
import { type VolumeModel, volumeSchema } from "./schema";

/** The nodes may be destroyed next, so a delete waits this long for them to unmount or remove the data. */
const closeWithinMs = 30_000;
/** A storage may be destroyed next too, and a mount that does not end is locked out only after a minute. */
const closeOnStorageWithinMs = 120_000;

// No `inDoubt`: Terraform would replace a volume whose create failed, and so delete data.
export const volume: DeclaredResource<VolumeView, VolumeModel> = {
  noun: "Volume",
  undo: (name) => `DELETE /v1/volumes/${name} of the cluster's API`,
  find: (client, name, call) =>
    client.findVolume(name, call).then((view) => (view?.declared ? view : undefined)),
  listed: {
    all: async (client, call) => (await client.volumes(call)).filter((one) => one.declared),
    nameOf: ({ spec }) => spec.name,
  },
  remove: (client, name) => client.deleteVolume(name),
  async put(plan, send, context) {
    const view = await send((client, call) =>
      plan.fill_from === null
        ? client.putVolume(inputOf(volumeInputFields, plan), call)
        : putFilled(client, plan, context),
    );
    return { ...plan, ...computedOf(view, plan.cluster) };
  },
  refreshed: (view, state) => volumeModel(view, state.cluster, state),
  imported: (view, { cluster }) => volumeModel(view, cluster, null),
};
const operations = declaredOperations(volume);

/** The resource `covey_volume`. A write is done when the cluster has stored the volume. */
export const volumeResource = withProviderData<ProviderData>().resource({
  type: "covey_volume",
  schema: volumeSchema,
  ...operations,

  async create(context, plan) {
    const state = await operations.create(context, plan);
    await refuseEmptyStart(context, state).catch(async (error: unknown) => {
      await takeBack(volume, context, state);
      throw error;
    });
    if (plan.renamed_from !== null && !state.nodes?.length)
      context.diagnostics.warn(
        `Volume '${plan.name}' found no data to take over`,
        `No available node has data of a volume '${plan.renamed_from}'. That is right for a new cluster; otherwise correct renamed_from.`,
      );
    return state;
  },

  async delete(context, state) {
    await takeBack(volume, context, state);
    const deadline = deadlineIn(
      state.storage ? closeOnStorageWithinMs : closeWithinMs,
      context.signal,
    );
    const left = await withCluster(accessOf(state.cluster), (client) =>
      closed(client, state.name, deadline),
    );
    const nodes = left ? nodesOf(left) : [];
    if (nodes.length > 0)
      context.diagnostics.warn(
        `The data of volume '${state.name}' ${state.on_destroy === "delete" ? "will be deleted" : "is still there"}`,
        `It is on ${nodes.join(", ")}. ${fateOf(state)} If its node is destroyed too, the node's warning names the folder to delete by hand.`,
      );
  },

  modifyPlan: planVolume,
  planDestroy,
});

/** The cluster shows no secrets of repositories, so those come from the state. */
function volumeModel(view: VolumeView, cluster: string, state: VolumeModel | null): VolumeModel {
  const found = modelOf(volumeInputFields, view.spec, state);
  const { backup, restore_from: source, refresh_from: original } = found;
  return {
    ...found,
    ...wishesOf(state),
    cluster,
    ...computedOf(view, cluster),
    backup: backup && {
      ...backup,
      ...secretsOf(state?.backup),
      notify: state?.backup?.notify ?? null,
    },
    restore_from: source && { ...source, ...secretsOf(state?.restore_from) },
    refresh_from: original && { ...original, ...secretsOf(state?.refresh_from) },
  };
}

/** The cluster does not know these. */
function wishesOf(state: VolumeModel | null) {
  const { fill_from = null, without_backup = null, start_empty = null } = state ?? {};
  return { fill_from, without_backup, start_empty };
}

function secretsOf(prior: VolumeModel["backup" | "restore_from" | "refresh_from"] | undefined) {
  return { password: prior?.password ?? "", credentials: prior?.credentials ?? null };
}

function computedOf(view: VolumeView, cluster: string): Pick<VolumeModel, "id" | "uid" | "nodes"> {
  return { id: declaredId(accessOf(cluster), view.spec.name), uid: view.uid, nodes: nodesOf(view) };
}

function nodesOf({ members }: VolumeView): string[] {
  return members.flatMap(({ node, storage }) => storage ?? node ?? []);
}

/** The rest of the volume, once its nodes have done all they can. */
async function closed(
  client: CoveyClient,
  name: string,
  deadline: Deadline,
): Promise<VolumeView | undefined> {
  for (;;) {
    // A question without an answer says nothing about the volume.
    const view = await client.findVolume(name).catch(() => null);
    const isBusy =
      view === null ||
      view?.members.some(({ state }) => ["free", "releasing", "removing"].includes(state));
    if (!isBusy || deadline.signal.aborted) return view ?? undefined;
    await pause(100, deadline);
  }
}

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { clusterBuilder, type ImageView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { isUnknown, timeoutMs, UNKNOWN, withProviderData } from "../../plugin";
import type { DeferrableContext, PlanRequest, WriteContext } from "../../plugin";
import { accessOf, isSameCluster, withCluster } from "../cluster-client";
import { type Declared, declaredId, findToImport, plannedId, takeBack } from "../declared";
import { allKnown } from "../known";
import { orLastSeen } from "../last-seen";
import { progressOf } from "../progress";
import type { ProviderData } from "../provider-data";
import { imageTimeouts } from "../timeouts";
import { type Deadline, deadlineIn } from "../waiting";
import { type ImageModel, type ImagePlan, imageSchema } from "./schema";

type Write = WriteContext<typeof imageSchema, ProviderData>;

export const image: Declared<ImageView> = {
  noun: "Image",
  undo: (name) => `DELETE /v1/images/${name} of the cluster's API`,
  find: (client, name, call) => client.findImage(name, call),
  remove: (client, name) => client.deleteImage(name),
};

/** The resource `covey_image`. Its code for hashing and building is loaded at the first use. */
export const imageResource = withProviderData<ProviderData>().resource({
  type: "covey_image",
  schema: imageSchema,

  async create(context, plan) {
    const deadline = deadlineIn(timeoutMs(imageTimeouts, plan.timeouts, "create"), context.signal);
    return build(context, plan, { deadline, isFresh: false });
  },

  read: (context, state) =>
    orLastSeen(context, `Image '${state.name}'`, state, () =>
      withCluster(accessOf(state.cluster), (client) => readImage(client, state)),
    ),

  async update(context, plan, state) {
    const deadline = deadlineIn(timeoutMs(imageTimeouts, plan.timeouts, "update"), context.signal);
    if (plan.reference === state.reference) return plan;
    const isFresh = plan.revision !== state.revision || isRebuilt(context, plan);
    return build(context, plan, { deadline, isFresh });
  },

  delete: (context, state) => takeBack(image, context, state),

  async import({ providerData }, name) {
    const there = await findToImport(image, providerData, name);
    if (!there) return undefined;
    const { cluster, found } = there;
    const unset = Object.keys(imageSchema.attributes).map((attribute) => [attribute, null]);
    const place = { name, cluster, id: declaredId(accessOf(cluster), name), folder: "" };
    return refreshed(found, { ...(Object.fromEntries(unset) as ImageModel), ...place });
  },

  modifyPlan: (context, request) => planImage(context, request),
});

/**
 * The name may stand for a version that this stack has not built: stacks that were deployed before
 * 0.5.0 can share a name. Then the state keeps its own version, or else the plan builds it again.
 */
async function readImage(client: CoveyClient, state: ImageModel): Promise<ImageModel | undefined> {
  const named = await image.find(client, state.name);
  const { reference, source_hash: source } = state;
  if (!named || !reference || named.reference === reference)
    return named && refreshed(named, state);
  const own = (await client.images()).find((one) => one.reference === reference);
  return own ? refreshed({ ...own, source: source ?? "" }, state) : { ...state, source_hash: "" };
}

/** Without its hash, the next plan builds the image again. */
function refreshed(found: ImageView, state: ImageModel): ImageModel {
  const lacksPlatform = !state.platforms?.length && found.lacks.length > 0;
  const source = found.isLost || lacksPlatform ? "" : (found.source ?? "");
  return { ...state, reference: found.reference, source_hash: source };
}

async function planImage(
  context: DeferrableContext<ProviderData>,
  { planned, prior }: PlanRequest<typeof imageSchema>,
): Promise<ImagePlan> {
  const { name, folder, dockerfile, target, args, platforms, revision } = planned;
  const source = { name, folder, dockerfile, target, args, platforms, revision };
  const open = { ...planned, id: plannedId(planned), reference: UNKNOWN } as const;
  if (!allKnown(source)) return { ...open, source_hash: UNKNOWN };
  const stored = prior && mayStay(context, planned, prior) ? prior : undefined;
  const kept = stored && { ...open, reference: stored.reference, source_hash: stored.source_hash };
  if (kept?.source_hash && stored?.folder === folder && !existsSync(source.folder)) {
    context.diagnostics.warn(
      `The folder of image '${source.name}' is missing`,
      `${resolve(source.folder)} does not exist, so the cluster keeps the image that it has.`,
    );
    return kept;
  }
  const { sourceHash } = await import("./source-hash.js");
  const hash = await sourceHash(source);
  return kept?.source_hash === hash ? kept : { ...open, source_hash: hash };
}

function isRebuilt(
  { providerData }: Pick<Write, "providerData">,
  { builder }: Pick<ImagePlan, "builder">,
): boolean {
  return providerData.rebuilds === true && builder === clusterBuilder;
}

function mayStay(
  context: Pick<Write, "providerData">,
  plan: ImagePlan,
  prior: ImageModel,
): boolean {
  const { name, cluster } = plan;
  if (isUnknown(cluster) || isRebuilt(context, plan)) return false;
  return prior.name === name && isSameCluster(prior.cluster, cluster);
}

async function build(
  context: Write,
  plan: ImageModel,
  terms: { readonly deadline: Deadline; readonly isFresh: boolean },
): Promise<ImageModel> {
  const access = accessOf(plan.cluster);
  const { ship } = await import("./ship.js");
  const tell = progressOf(context, `image '${plan.name}'`);
  const { reference } = await withCluster(access, (client) =>
    ship(client, { ...terms, image: plan, tell }),
  );
  return { ...plan, id: declaredId(access, plan.name), reference };
}

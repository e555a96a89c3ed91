import { nothingRestarts } from "@covey/agent/contract";
import { isUnknown, UNKNOWN, withProviderData } from "../../plugin";
import type { DeferrableContext, PlanRequest, WriteContext } from "../../plugin";
import { accessOf } from "../cluster-client";
import { declaredId, findToImport, followCluster } from "../declared";
import type { ProviderData } from "../provider-data";
import { refuseIfUnfit } from "./ask-instance";
import { warnOfOtherProcessors } from "./default-images";
import { handOverDomains, hasHeir, removeAfterHandOver } from "./domains";
import { plannedEffect } from "./effect";
import { warnWhereNoPlace } from "./foresee";
import { warnOfInterruptions } from "./interruptions";
import { refuseStackWithoutNetwork, warnOfLostIsolation } from "./isolation";
import { warnOfEarlierData, withKeptImage } from "./kept-image";
import { deadlineOf, readService, service, type Settling, settleService } from "./operations";
import { retire } from "./retire";
import { serviceSchema } from "./schema";
import type { ServiceModel, ServicePlan } from "./schema";
import { checkScopePorts } from "./scope-ports";
import { emptyService, serviceModel } from "./service-input";
import { isUnfinished } from "./unfinished";

type Write = WriteContext<typeof serviceSchema, ProviderData>;
type Terms = Omit<Settling, "wasPut">;

const continues = "an unfinished update goes on";

/** The resource `covey_service`. A write waits until the service runs. */
export const serviceResource = withProviderData<ProviderData>().resource({
  type: "covey_service",
  schema: serviceSchema,

  async create(context, plan) {
    const deadline = deadlineOf(context, plan, "create");
    const access = accessOf(plan.cluster);
    const doubt = (): void =>
      context.saveState({ ...plan, id: declaredId(access, plan.name), version: "", healthy: 0 });
    return settle(context, plan, { access, deadline, doubt });
  },

  async read(context, state) {
    const found = await readService(context, state, (view) => serviceModel(view, state));
    // Terraform hides an unchanged attribute, so a plan would not show the same effect twice.
    return found && { ...found, effect: null };
  },

  async update(context, plan, state) {
    const deadline = deadlineOf(context, plan, "update");
    await handOverDomains(context, state, plan, deadline);
    await followCluster(service, context, { plan, state, deadline });
    return settle(context, plan, { access: accessOf(plan.cluster), deadline });
  },

  delete: (context, state) =>
    removeAfterHandOver(context, state, deadlineOf(context, state, "delete"), () =>
      retire(
        service,
        context,
        { ...state, hasHeir: hasHeir(context, state) },
        deadlineOf(context, state, "delete"),
      ),
    ),

  async import(context, name) {
    const imported = await findToImport(service, context.providerData, name);
    if (!imported) return undefined;
    const { found, cluster } = imported;
    const id = declaredId(accessOf(cluster), name);
    return serviceModel(found, { ...emptyService, id, name, cluster });
  },

  modifyPlan: (context, request) => planService(context, request),
});

async function planService(
  context: DeferrableContext<ProviderData>,
  request: PlanRequest<typeof serviceSchema>,
): Promise<ServicePlan> {
  const { planned: proposed, prior } = request;
  await refuseStackWithoutNetwork(context, proposed);
  const planned = await withKeptImage(context, proposed, prior);
  await refuseIfUnfit(context, planned, prior);
  const { name, cluster } = planned;
  const id = isUnknown(name) || isUnknown(cluster) ? UNKNOWN : declaredId(accessOf(cluster), name);
  await warnOfEarlierData(context, planned, prior);
  await warnOfOtherProcessors(context, planned);
  await checkScopePorts(context, planned, prior);
  await warnWhereNoPlace(context, planned, prior);
  const plan = { ...planned, id, effect: plannedEffect(planned, prior) };
  await warnOfInterruptions(context, plan, prior);
  await warnOfLostIsolation(context, plan, prior);
  if (!prior || !isUnfinished(context)) return plan;
  const effect = plan.effect === null || plan.effect === nothingRestarts ? continues : plan.effect;
  return { ...plan, version: UNKNOWN, healthy: UNKNOWN, effect };
}

async function settle(context: Write, plan: ServiceModel, terms: Terms): Promise<ServiceModel> {
  const id = declaredId(terms.access, plan.name);
  const withView = ({ version, healthy }: { version: string; healthy: number }): ServiceModel => ({
    ...plan,
    id,
    version,
    healthy,
  });
  const { jobWaits } = context.providerData;
  if (plan.before_update !== null && plan.effect !== nothingRestarts)
    await jobWaits.refuseAfterFailure(terms.access, plan.name, plan.before_update);
  const view = await settleService(context, plan, {
    ...terms,
    wasPut: (put) => {
      jobWaits.note(terms.access, put);
      context.saveState(withView(put));
    },
  });
  return withView(view);
}

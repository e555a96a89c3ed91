/**
 * Fills the record of the plan, and runs the checks that need several resources. A check is a function
 * from the record to findings. Resources come in any order, so the later one of a pair reports it.
 */
import { type DeferrableContext, PluginError } from "../../plugin";
import type { AnyModel, Guard, Operations } from "../guard";
import { ofJobCycle } from "../job/cycles";
import { ofLostServers } from "../node/lost-servers";
import { ofUnlikeNodes } from "../node/unlike-nodes";
import type { ProviderData } from "../provider-data";
import { ofContents } from "../replacements/contents";
import { type Planned, plannedOf } from "../replacements/planned";
import { type AddressOf, refusalOf } from "../replacements/refusals";
import { ofStoragesInUse, usedElsewhere } from "../replacements/storage-in-use";
import { ofDestroyedData, ofKeptSystem } from "../replacements/systems";
import { ofSuccessors } from "../replacements/warnings";
import { ofClosedPorts } from "../service/interruptions";
import { ofInstancesOnOneDisk } from "../survival/shared-volumes";
import { ofDatabase, ofUnsavedData } from "../volume/plan";
import { ofEmptyVolumes, ofLeftBackups, ofTakeOvers } from "../volume/renames";
import type { Finding } from "./finding";
import type { Declared, PlanRecord } from "./record";

type Context = DeferrableContext<ProviderData>;
type Check<Latest> = (latest: Latest, plan: PlanRecord) => readonly Finding[];

/** These run after each resource, whether the plan destroys or declares it. */
const ofAny: readonly Check<Planned>[] = [
  ofTakeOvers,
  ofStoragesInUse,
  ofDestroyedData,
  ofContents,
  ofLeftBackups,
  ofLostServers,
];
const ofDeclared: readonly Check<Declared>[] = [
  ofUnsavedData,
  ofDatabase,
  ofInstancesOnOneDisk,
  ofEmptyVolumes,
  ofClosedPorts,
  ofJobCycle,
  ofKeptSystem,
  ofUnlikeNodes,
  ...ofAny,
];

/** @param addressOf finds a resource's address in the state, which Terraform does not tell */
export function planChecks(addressOf: AddressOf): Guard {
  const checked = <State extends AnyModel, Plan extends AnyModel>(
    inner: Operations<State, Plan>,
  ): Partial<Operations<State, Plan>> => ({
    async planDestroy(context, state) {
      await inner.planDestroy(context, state);
      await destroys(context, plannedOf(inner.type, state), addressOf);
    },
    async modifyPlan(context, request) {
      const model = await inner.modifyPlan(context, request);
      const next = plannedOf(inner.type, model);
      const prior = request.prior && plannedOf(inner.type, request.prior);
      // Terraform plans a replacement twice: with the prior state, and then without.
      if (prior && next.name !== undefined && next.name !== prior.name) {
        report(context, prior, ofEmptyVolumes({ ...next, prior }, context.providerData.plan));
        await destroys(context, { ...prior, isRenamed: true }, addressOf);
      } else await declares(context, { ...next, prior }, addressOf);
      return model;
    },
  });
  return { cluster: checked, node: checked, thing: checked };
}

async function destroys(context: Context, former: Planned, addressOf: AddressOf): Promise<void> {
  const { plan } = context.providerData;
  plan.destroy(former);
  for (const next of plan.declared.filter(({ prior }) => !prior))
    await checkPair(context, former, next, addressOf);
  report(context, former, await usedElsewhere(context, former, addressOf));
  for (const check of ofAny) report(context, former, check(former, plan));
}

async function declares(context: Context, next: Declared, addressOf: AddressOf): Promise<void> {
  const { plan } = context.providerData;
  plan.declare(next);
  for (const former of next.prior ? [] : [...plan.destroyed])
    await checkPair(context, former, next, addressOf);
  for (const check of ofDeclared) report(context, next, check(next, plan));
}

/** Checks a resource that the plan destroys against one that it creates. */
async function checkPair(
  context: Context,
  former: Planned,
  next: Planned,
  addressOf: AddressOf,
): Promise<void> {
  const { plan } = context.providerData;
  if (plan.isRefused) return;
  const refused = await refusalOf(former, next, addressOf);
  if (refused) report(context, former, [refused]);
  // A plan does not say which new resource is the successor, so only the first candidate is named.
  const { said } = plan.around(former);
  const findings = said.has(former.title) ? [] : ofSuccessors(former, next, plan);
  if (findings.length > 0) said.add(former.title);
  report(context, former, findings);
}

function report(context: Context, about: Planned, findings: readonly Finding[]): void {
  const { plan } = context.providerData;
  for (const { refuses, summary, detail, path } of findings) {
    const { said } = plan.home(about);
    if (plan.isRefused || said.has(summary)) continue;
    said.add(summary);
    plan.isRefused = refuses;
    if (refuses) throw new PluginError(summary, detail, path);
    context.diagnostics.warn(summary, detail);
  }
}

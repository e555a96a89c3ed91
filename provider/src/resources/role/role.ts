import { type CallOptions, isMissing, type RoleView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { isUnknown, withProviderData } from "../../plugin";
import type { OperationContext, Unknown } from "../../plugin";
import { type Listed, plannedId } from "../declared";
import { declaredOperations, type DeclaredResource } from "../declared-resource";
import { inputOf, modelOf } from "../defined/convert";
import type { ProviderData } from "../provider-data";
import { quotaFields, roleSchema } from "./schema";
import type { RoleModel, RolePlan } from "./schema";

const listed: Listed<RoleView> = {
  // A role without settings exists only because a framework is in it.
  all: async (client, call) => (await client.roles(call)).filter((one) => one.stated),
  nameOf: ({ name }) => name,
};

export const role: DeclaredResource<RoleView, RoleModel> = {
  noun: "Role",
  undo: (name) => `'covey roles unset ${name}'`,
  find: findRole,
  listed,
  remove: (client, name) => client.deleteRole(name),
  staysInOldCluster: true,
  async put(plan, send) {
    const input = { name: plan.name, weight: plan.weight, ...inputOf(quotaFields, plan) };
    await send((client, call) => client.putRole(input, call));
    return plan;
  },
  refreshed: roleModel,
  imported: (found, place) =>
    roleModel(found, { ...place, weight: 1, guarantee: null, limit: null }),
};

/** The resource `covey_role`. Each write sends all settings of the role. */
export const roleResource = withProviderData<ProviderData>().resource({
  type: "covey_role",
  schema: roleSchema,
  ...declaredOperations(role),
  validate: (context, config) => refuseLimitBelowGuarantee(context, config),
  modifyPlan: (_context, { planned }) => ({ ...planned, id: plannedId(planned) }),
});

/**
 * The list leaves out the roles that the caller may not see, so only a question by name proves a
 * deletion.
 */
async function findRole(
  client: CoveyClient,
  name: string,
  call?: CallOptions,
): Promise<RoleView | undefined> {
  try {
    const found = await client.role(name, call);
    return found.stated ? found : undefined;
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

/** Refuses a limit below the guarantee, as the cluster would, before anything is sent. */
function refuseLimitBelowGuarantee({ diagnostics }: OperationContext, config: RolePlan): void {
  const { guarantee, limit } = config;
  if (!isGiven(guarantee) || !isGiven(limit)) return;
  for (const kind of ["cpus", "memory_mib", "disk_mib", "gpus"] as const) {
    const [least, most] = [guarantee[kind], limit[kind]];
    if (isGiven(least) && isGiven(most) && least > most)
      diagnostics.error(
        "Limit below the guarantee",
        `limit.${kind} is ${most}, but guarantee.${kind} is ${least}: raise the limit or lower the guarantee.`,
        ["limit", kind],
      );
  }
}

function isGiven<T>(value: T | null | Unknown): value is T {
  return value !== null && !isUnknown(value);
}

function roleModel(found: RoleView, prior: RoleModel): RoleModel {
  return { ...prior, weight: found.weight, ...modelOf(quotaFields, found, prior) };
}

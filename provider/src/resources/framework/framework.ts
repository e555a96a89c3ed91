import { randomBytes } from "node:crypto";
import type { Principal, PrincipalInput } from "@covey/agent/contract";
import { isMissing } from "../../client";
import type { CoveyClient } from "../../client";
import { digestOf } from "../../connection";
import { UNKNOWN, withProviderData } from "../../plugin";
import type { PlanRequest } from "../../plugin";
import { plannedId } from "../declared";
import { declaredOperations, type DeclaredResource } from "../declared-resource";
import { inputOf, modelOf } from "../defined/convert";
import type { ProviderData } from "../provider-data";
import { frameworkSchema, principalFields } from "./schema";
import type { FrameworkModel, FrameworkPlan } from "./schema";
import { seal, unseal } from "./sealed-token";

export const framework: DeclaredResource<Principal, FrameworkModel> = {
  noun: "Framework",
  undo: (name) => `'covey principals remove ${name}'`,
  find: async (client, name, call) =>
    (await client.principals(call)).find((one) => one.name === name),
  listed: { all: (client, call) => client.principals(call), nameOf: ({ name }) => name },
  remove: removeWithFrameworks,
  staysInOldCluster: true,
  async put(plan, send) {
    const token = plan.token ?? randomBytes(32).toString("base64url");
    const principal = principalOf(plan, token);
    const sealedToken = seal(token, plan.cluster);
    await send((client, call) => client.putPrincipal({ ...principal, sealedToken }, call));
    return { ...plan, token };
  },
  refreshed: frameworkModel,
  imported(found, place) {
    const unset = { token: null, rate: null, command_image: null };
    return frameworkModel(found, {
      ...place,
      ...unset,
      token_version: 1,
      roles: [],
      may_escape: false,
    });
  },
};

/**
 * Removes the principal and ends the tasks of its frameworks: nobody could control them any longer,
 * and their nodes would wait for them.
 */
async function removeWithFrameworks(client: CoveyClient, name: string): Promise<void> {
  await unlessMissing(client.deletePrincipal(name));
  for (const { id, info } of await client.frameworks())
    if (info.principal === name) await unlessMissing(client.teardown(id));
}

async function unlessMissing(removal: Promise<void>): Promise<void> {
  try {
    await removal;
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

/** The rights that a framework gets in each of its roles. */
const rights = ["read", "register", "launch", "reserve"] as const;

/**
 * The principal of an external framework. The token is made here; the cluster gets its digest and a
 * sealed copy.
 */
export const frameworkResource = withProviderData<ProviderData>().resource({
  type: "covey_framework",
  schema: frameworkSchema,
  ...declaredOperations(framework),
  modifyPlan: (_context, request) => planFramework(request),
});

function planFramework({ planned, prior }: PlanRequest<typeof frameworkSchema>): FrameworkPlan {
  const kept = prior?.token_version === planned.token_version ? prior.token : null;
  return { ...planned, id: plannedId(planned), token: kept ?? UNKNOWN };
}

function principalOf(model: FrameworkModel, token: string): PrincipalInput {
  const { name, roles } = model;
  const given = model.may_escape ? [...rights, "escape"] : rights;
  return {
    name,
    rights: Object.fromEntries(given.map((right) => [right, [...roles]])),
    tokens: [digestOf(token)],
    ...inputOf(principalFields, model),
  };
}

/**
 * The model of the principal that was found. A role counts only if the principal has all rights in
 * it, and the token only if the cluster still accepts it.
 */
function frameworkModel(found: Principal, prior: FrameworkModel): FrameworkModel {
  const roles = (found.rights.register ?? []).filter((role) =>
    rights.every((right) => found.rights[right]?.includes(role)),
  );
  const token = prior.token ?? unseal(found.sealedToken, prior.cluster);
  const isHis = token !== null && found.tokens.includes(digestOf(token));
  return {
    ...prior,
    roles,
    may_escape: roles.length > 0 && roles.every((role) => found.rights.escape?.includes(role)),
    ...modelOf(principalFields, found, prior),
    token: isHis ? token : null,
  };
}

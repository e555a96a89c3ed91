/**
 * How roles share the cluster. In Mesos roles, weights and quotas are separate; here they belong to
 * one role.
 */
import type { RoleView } from "../../../contract/index";
import { portion } from "../../../model/sharing/portion";
import type { RoleAmounts } from "../../../model/sharing/role";
import { ControlError, type MasterControl } from "../../../ports/control";
import { toMesosResources } from "../portions";
import { CallRefused, clip } from "../refusal";
import type { OperatorParts, Quantities } from "./messages";

const kinds = { cpus: "cpus", mem: "memMiB", disk: "diskMiB", gpus: "gpus" } as const;

/**
 * Throws ControlError `recovering` while the roles' usage is unknown, because Mesos' message cannot
 * express that.
 */
export function rolesOf(master: MasterControl): object {
  return {
    roles: master.roles().map(({ name, weight, frameworks, consumed }) => {
      if (!consumed)
        throw new ControlError("recovering", "agents are still reporting the usage of the roles");
      return {
        name,
        weight,
        frameworks: frameworks.map((value) => ({ value })),
        resources: toMesosResources([portion(consumed)], { role: name, refined: true }),
      };
    }),
  };
}

export function weightsOf(master: MasterControl): object {
  const said = master.roles().filter(({ weight }) => weight !== 1);
  return { weight_infos: said.map(({ name, weight }) => ({ role: name, weight })) };
}

export function quotaOf(master: MasterControl): object {
  const configs = master.roles().filter(hasQuota);
  return {
    status: {
      configs: configs.map(({ name, guarantee, limit }) => ({
        role: name,
        guarantees: toQuantities(guarantee),
        limits: toQuantities(limit),
      })),
    },
  };
}

/** Changes all weights or none; quotas too. */
export async function updateWeights(
  master: MasterControl,
  { weight_infos: infos = [] }: OperatorParts["update_weights"],
): Promise<void> {
  const changes = infos.map(({ role = "*", weight }) => {
    if (weight > 0) return { name: role, weight };
    throw new CallRefused(400, `weight of role '${clip(role)}' is ${weight}: it must be above 0`);
  });
  await master.changeRoles(changes);
}

export async function updateQuota(
  master: MasterControl,
  { quota_configs: configs = [], force = false }: OperatorParts["update_quota"],
): Promise<void> {
  const changes = configs.map(({ role, guarantees = {}, limits = {} }) => ({
    name: role,
    guarantee: fromQuantities(role, guarantees),
    limit: fromQuantities(role, limits),
  }));
  await master.changeRoles(changes, { force });
}

/**
 * As in Mesos (src/master/quota.cpp), the guarantee is also the limit, and a role that already has
 * a quota is refused.
 */
export async function setQuota(
  master: MasterControl,
  { quota_request: { role = "*", guarantee = [], force = false } }: OperatorParts["set_quota"],
): Promise<void> {
  const known = master.roles().find(({ name }) => name === role);
  if (known && hasQuota(known))
    throw new CallRefused(
      400,
      `Cannot set quota for role '${clip(role)}' which already has quota: call UPDATE_QUOTA, or REMOVE_QUOTA first`,
    );
  const amounts = Object.fromEntries(
    guarantee.map(({ name, scalar }) => [name, { value: scalar?.value ?? Number.NaN }]),
  );
  const config = { role, guarantees: amounts, limits: amounts };
  await updateQuota(master, { quota_configs: [config], force });
}

function hasQuota({ guarantee, limit }: RoleView): boolean {
  return Object.keys(guarantee).length + Object.keys(limit).length > 0;
}

function toQuantities(amounts: RoleAmounts): Quantities {
  const said = Object.entries(kinds).flatMap(([name, kind]) => {
    const value = amounts[kind];
    return value === undefined ? [] : [[name, { value }] as const];
  });
  return Object.fromEntries(said);
}

function fromQuantities(role: string, quantities: Quantities): RoleAmounts {
  const said = Object.entries(quantities).map(([name, { value }]) => {
    if (!Object.hasOwn(kinds, name))
      throw new CallRefused(
        400,
        `quota of role '${clip(role)}': '${clip(name)}' is not one of ${Object.keys(kinds).join(", ")}`,
      );
    if (!(value >= 0))
      throw new CallRefused(400, `quota of role '${clip(role)}': ${name} must be 0 or more`);
    return [kinds[name as keyof typeof kinds], value];
  });
  return Object.fromEntries(said) as RoleAmounts;
}

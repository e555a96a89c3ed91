import type { Supply } from "../../contract/index";
import type { Portion } from "../../model/sharing/portion";
import type { RoleAmounts } from "../../model/sharing/role";

const kinds = ["cpus", "memMiB", "diskMiB", "gpus"] as const;

/** Why a role may have no more. */
export type QuotaRule = "limit" | "guarantee";

/**
 * The resources that quotas leave for the tasks of a dry run. Resources reserved for their role
 * count as used already.
 */
export class QuotaRoom {
  private readonly left: Readonly<Record<QuotaRule, Record<string, number>>>;

  constructor({ underLimits, besideGuarantees }: Supply) {
    this.left = { limit: { ...underLimits }, guarantee: { ...besideGuarantees } };
  }

  /** A task ends. `offered`: its node is offered, so others can use what the task leaves. */
  giveBack(portions: readonly Portion[], offered: boolean): void {
    this.change("limit", unreservedOf(portions), 1);
    if (offered) this.change("guarantee", unreservedOf(portions), 1);
  }

  /** Takes the portions, or returns the rule that forbids it. */
  take(portions: readonly Portion[]): QuotaRule | undefined {
    const need = unreservedOf(portions);
    for (const rule of ["limit", "guarantee"] as const)
      for (const kind of kinds)
        // Amounts are in thousandths; their sums have a rounding error far below that.
        if ((need[kind] ?? 0) > (this.left[rule][kind] ?? Infinity) + 1e-6) return rule;
    this.change("limit", need, -1);
    this.change("guarantee", need, -1);
    return undefined;
  }

  /** So much less is free beside the guarantees of other roles. */
  owe(amounts: RoleAmounts): void {
    this.change("guarantee", amounts, -1);
  }

  rest(): Pick<Supply, "underLimits" | "besideGuarantees"> {
    return { underLimits: { ...this.left.limit }, besideGuarantees: { ...this.left.guarantee } };
  }

  private change(rule: QuotaRule, by: RoleAmounts, times: 1 | -1): void {
    const left = this.left[rule];
    for (const kind of kinds) if (left[kind] !== undefined) left[kind] += times * (by[kind] ?? 0);
  }
}

function unreservedOf(portions: readonly Portion[]): RoleAmounts {
  return portions.find(({ reservations }) => reservations.length === 0) ?? {};
}

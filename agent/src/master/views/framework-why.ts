import type { FrameworkWhyView, Supply } from "../../contract/index";
import type { Refusal } from "../../model/sharing/scheduler";
import { ControlError } from "../../ports/control";
import type { Instant } from "../../ports/framework";
import type { Kernel } from "../kernel/kernel";
import type { KernelFramework } from "../kernel/state";

/** Why a framework is not offered more, as of now: node by node in each of its roles. */
export function frameworkWhy(kernel: Kernel, id: string, at: Instant): FrameworkWhyView {
  const framework = known(kernel, id);
  const { offers, connected } = framework;
  const roles = framework.roles.map((role) => ({
    role,
    refusals: kernel.refusals(id, at, role),
  }));
  const refusals = roles.flatMap((one) => one.refusals);
  const summary = connected
    ? summaryOf(offers.size, refusals)
    : "its scheduler is not connected: nothing is offered to it";
  const errors = [...framework.errors.latest];
  return {
    framework: id,
    summary,
    offers: offers.size,
    roles,
    ...(errors.length > 0 && { errors }),
  };
}

/**
 * The resources that the framework could have in one of its roles. `role` undefined: its first
 * role. Throws ControlError.
 */
export function frameworkSupply(kernel: Kernel, id: string, at: Instant, role?: string): Supply {
  const { roles } = known(kernel, id);
  if (role === undefined || roles.includes(role)) return kernel.supply(id, at, role);
  const message = `framework '${id}' is not in role '${role}': ask for one of ${roles.join(", ")}`;
  throw new ControlError("invalid", message);
}

function known(kernel: Kernel, id: string): Readonly<KernelFramework> {
  const framework = kernel.frameworks().get(id);
  if (framework) return framework;
  const others = [...kernel.frameworks().keys()].sort().join(", ") || "none";
  throw new ControlError("not-found", `there is no framework '${id}'; known are: ${others}`);
}

function summaryOf(offers: number, refusals: readonly Refusal[]): string {
  if (offers > 0) return `it holds ${offers} offers that it has not answered`;
  if (refusals.length === 0) return "all that is free is about to be offered to it";
  const counts = new Map<string, number>();
  for (const { rule } of refusals) counts.set(rule, (counts.get(rule) ?? 0) + 1);
  const most = [...counts].sort(([, a], [, b]) => b - a).slice(0, 3);
  return `it is offered nothing: ${most.map(([rule, count]) => `${rule} (${count})`).join(", ")}`;
}

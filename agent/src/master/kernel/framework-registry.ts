import type { FrameworkTerms, Holder } from "../allocation/index";
import type { FrameworkInfo } from "../../model/sharing/framework";
import type { OfferWishes } from "../../model/sharing/offer-wishes";
import { plainFramework } from "../../model/sharing/framework";
import { EndedTaskCounts } from "./task-history";
import type { KernelFramework, KernelState } from "./state";
import { remember } from "./state";

/** Creates a record for a framework that is known only from an agent's tasks. */
export function frameworkOf(state: KernelState, id: string, role: string): KernelFramework {
  return state.frameworks.get(id) ?? addRecovered(state, id, role);
}

/** The framework receives no offers until its scheduler connects. */
export function add(state: KernelState, id: string, roles: readonly string[]): KernelFramework {
  const framework = newFramework(id, roles, false);
  state.frameworks.set(id, framework);
  state.allocator.addFramework(id, termsOf(roles, undefined));
  state.allocator.deactivateFramework(id);
  return framework;
}

/**
 * Resources stay accounted to the role in which they were taken, even if the framework has left
 * that role.
 */
export function inRole(state: KernelState, holder: Holder, hold: () => void): void {
  const framework = frameworkOf(state, holder.framework, holder.role);
  const { id, info, roles, wishes } = framework;
  if (roles.includes(holder.role)) {
    hold();
    return;
  }
  state.allocator.updateFramework(id, termsOf([...roles, holder.role], info, wishes));
  hold();
  if (info) state.allocator.updateFramework(id, termsOf(roles, info, wishes));
  else framework.roles = [...roles, holder.role];
}

export function newFramework(
  id: string,
  roles: readonly string[],
  builtIn: boolean,
): KernelFramework {
  return {
    id,
    info: undefined,
    builtIn,
    roles,
    connected: false,
    wishes: undefined,
    removeAtMs: undefined,
    tasks: new Set(),
    offers: new Set(),
    endings: new EndedTaskCounts(),
    errors: { latest: [], logged: 0, loggedSinceMs: 0 },
  };
}

export function termsOf(
  roles: readonly string[],
  info: FrameworkInfo | undefined,
  wishes?: OfferWishes,
): FrameworkTerms {
  const { capabilities = [] } = info ?? {};
  return {
    roles,
    gpus: capabilities.includes("GPU_RESOURCES"),
    regionAware: capabilities.includes("REGION_AWARE"),
    minimum: wishes?.minimum,
  };
}

function addRecovered(state: KernelState, id: string, role: string): KernelFramework {
  if (state.storeRead) remember(state.removed, id);
  return add(state, id, [role]);
}

/** A built-in framework is in the role of its own name and understands all task states. */
export function builtInInfo(name: string): FrameworkInfo {
  return {
    ...plainFramework(name, [name]),
    capabilities: ["TASK_KILLING_STATE", "PARTITION_AWARE", "REGION_AWARE", "GPU_RESOURCES"],
  };
}

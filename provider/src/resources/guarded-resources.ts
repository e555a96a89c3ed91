/** Lists the provider's resources, and the guards around them in their order. */
import type { StateRecovery } from "@covey/agent/contract";
import type { StatePlace } from "@covey/agent/files";
import type { Resource } from "../plugin";
import { backupResource } from "./backup/backup";
import { clusterResource } from "./cluster/cluster";
import { fenceResource } from "./fence/fence";
import { frameworkResource } from "./framework/framework";
import { type Guard, guarded } from "./guard";
import { imageResource } from "./image/image";
import { jobResource } from "./job/job";
import { loadBalancerResource } from "./load-balancer/load-balancer";
import { nodeResource } from "./node/node";
import { notifyResource } from "./notify/notify";
import { Owners } from "./owners/owners";
import type { Stack } from "./owners/stack";
import { planChecks } from "./plan/checks";
import type { ProviderData } from "./provider-data";
import { LostState } from "./recovery/lost-state";
import { recovering } from "./recovery/recovering";
import type { StoredResources } from "./recovery/stored-state";
import type { AddressOf } from "./replacements/refusals";
import { roleResource } from "./role/role";
import { serviceResource } from "./service/service";
import type { SshRoutes } from "./ssh-routes";
import { survivalWarning } from "./survival/end-of-deploy";
import { survivalResource } from "./survival/survival";
import { volumeResource } from "./volume/volume";

const resources = [
  clusterResource,
  nodeResource,
  serviceResource,
  volumeResource,
  backupResource,
  jobResource,
  imageResource,
  loadBalancerResource,
  roleResource,
  notifyResource,
  survivalResource,
  fenceResource,
  frameworkResource,
];

/** The facts about one run of Terraform that Terraform does not tell a provider. */
export interface Run {
  readonly stack: Stack;
  readonly place: StatePlace;
  readonly stored: StoredResources;
  readonly routes: SshRoutes;
  /** `covey recover-state` or `covey rebuild` runs Terraform. */
  readonly isRecovering: boolean;
  /** The keys for the run of a recovery that fills the state. */
  readonly recovery: StateRecovery | null;
}

export function guardedResources(run: Run): Resource<ProviderData>[] {
  const guards = guardsOf(run);
  return resources.map((resource) => guarded(resource, guards));
}

/** A call passes the guards from the first to the last, and then reaches the resource. */
function guardsOf({ stack, place, stored, routes, isRecovering, recovery }: Run): Guard[] {
  const addressOf: AddressOf = (type, id) => stored.addressOf(type, id);
  return [
    // Any later guard may call the cluster through the host that this one notes.
    routes,
    // It turns a create into a reading, so that the owners see no claim.
    recovery && recovering(recovery),
    // An owner's name explains a taken name better than the guess of a lost state.
    new Owners(stack, addressOf, isRecovering),
    // The others judge a deploy. A recovery plans only to see the program, and its state is incomplete.
    !isRecovering && new LostState(place, stored),
    // It records the plan as the resource has left it, so no later guard may change a plan.
    !isRecovering && planChecks(addressOf),
    !isRecovering && survivalWarning,
  ].flatMap((guard) => guard || []);
}

/**
 * The provider's resources: clusters, nodes, services, jobs, images, volumes, load balancers, roles and frameworks,
 * one folder each.
 */
export { backupResource } from "./backup/backup";
export { clusterResource } from "./cluster/cluster";
export { frameworkResource } from "./framework/framework";
export { imageResource } from "./image/image";
export { jobResource } from "./job/job";
export { loadBalancerResource } from "./load-balancer/load-balancer";
export { nodeResource } from "./node/node";
export { VoterTurns } from "./node/install/voter-turns";
export { engineAddress } from "./node/schema/docker-schema";
export { throughEngine } from "./node/through-engine";
export { defaultNodeTiming } from "./provider-data";
export type { AgentBundle, ProviderData } from "./provider-data";
export { recovering } from "./recovery/recovering";
export { RecoveryFiles } from "./recovery/recovery-files";
export { LostState } from "./recovery/lost-state";
export { fenceResource } from "./fence/fence";
export { notifyResource } from "./notify/notify";
export { roleResource } from "./role/role";
export { JobWaits } from "./service/job-waits";
export { serviceResource } from "./service/service";
export { withSurvivalWarning } from "./survival/end-of-deploy";
export { survivalResource } from "./survival/survival";
export { volumeResource } from "./volume/volume";
export { Contacts } from "./contacts";
export { SshRoutes } from "./ssh-routes";
export { StoredState } from "./recovery/stored-state";
export { Owners } from "./owners/owners";
export { stackAt } from "./owners/stack";
export { withPlanChecks } from "./plan/checks";
export { PlanRecord } from "./plan/record";
export { reachAgentsBy } from "./way-to-agents";
export { useOwnKey } from "./cluster-client";

/**
 * The provider's resources: clusters, nodes, services, jobs, images, volumes, load balancers, roles and frameworks,
 * one folder each.
 */
export { useOwnKey } from "./cluster-client";
export { Contacts } from "./contacts";
export { guardedResources, type Run } from "./guarded-resources";
export { VoterTurns } from "./node/install/voter-turns";
export { engineAddress } from "./node/schema/docker-schema";
export { throughEngine } from "./node/through-engine";
export { stackAt } from "./owners/stack";
export { PlanRecord } from "./plan/record";
export { defaultNodeTiming } from "./provider-data";
export type { AgentBundle, ProviderData } from "./provider-data";
export { RecoveryFiles } from "./recovery/recovery-files";
export { StoredState } from "./recovery/stored-state";
export { JobWaits } from "./service/job-waits";
export { SshRoutes } from "./ssh-routes";
export { reachAgentsBy } from "./way-to-agents";

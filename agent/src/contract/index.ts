/** The API's types, schemas and limits, which agent, CLI and provider share. */
export type { ZodType as Schema } from "zod";
export { agentConfigSchema } from "./agent-config";
export type { AgentConfig, RawAgentConfig } from "./agent-config";
export { ApiClient } from "./client/api-client";
export type { ApiClientOptions, CallOptions } from "./client/route-calls";
export { timeLimit } from "./client/time-limit";
export { Endpoints, followRedirects, redirectTarget } from "./client/endpoints";
export {
  allowedNetwork,
  firewall,
  firewallTable,
  linksFile,
  linksTable,
} from "../model/node/firewall";
export { chosenPortsOf } from "../model/node/chosen-ports";
export {
  encryptionTable,
  removeWireguard,
  wireguard,
  wireguardOwner,
} from "../model/node/wireguard";
export { clusterNetwork, isolations, networkRange } from "../model/node/cluster-network";
export { defaultIsolation, refusesPackets } from "../model/node/cluster-network";
export { scopeKeyOf } from "../model/node/scope-table";
export { setDockerOpenings } from "../model/node/docker-openings";
export { contains, overlaps } from "../model/node/ipv4-block";
export {
  type Claim,
  claimsOf,
  clashes,
  domainProblems,
  nearestTo,
  placeOf,
  type DomainView,
} from "./domain";
export { balancerSockets, boundsMs, recent, streamNiceness } from "../model/requests";
export {
  balancerEnv,
  balancerOf,
  balancerVariables,
  listenersOf,
} from "../model/balancer/balancer";
export { balancerFields, errorAlertField, httpsPortFields } from "../model/balancer/definition";
export { siteFields } from "../model/site";
export { routeNames, settingNames } from "../model/routes";
export type { ClusterNetworkView } from "./network";
export { fingerprint } from "../model/fingerprint";
export { isPublicAddress } from "../model/private-address";
export { isGlobalAddress, publicAddressesMost } from "../model/node/public-addresses";
export { dnsFields, leavingDnsMs } from "../model/dns";
export { type DnsView, dnsProblems } from "./dns";
export { aliasBridgePrefix } from "../model/node/alias-network";
export { refusalOfDriver, trialContainer } from "../model/node/log-driver";
export { isFailure, selfTestName } from "../model/node/self-test";
export {
  clearStoppedFirewalld,
  richRules,
  setFirewalldRules,
  setUfwRules,
  ufwRules,
} from "../model/node/host-firewall";
export type { RunProgram } from "../model/node/host-firewall";
export { findCycle } from "../model/cycle";
export { errorMessage } from "../model/error-message";
export {
  ApiError,
  explainFault,
  isCertificateFault,
  isMissing,
  UnreachableError,
} from "./client/errors";
export type { SshEndpoint, SshHost, SshServer } from "./ssh-host";
export type { FailedAttempt } from "./client/errors";
export { headerPatterns } from "../model/task/health";
export {
  balancerLimits,
  containerLimits,
  headerLimits,
  provisionLimits,
} from "../model/task/limits";
export { endOfOutput, lastWords } from "./client/last-words";
export { missingLinks } from "./client/missing-links";
export type { LastWords } from "./client/last-words";
export type { Exchange, ExchangeAnswer, ExchangeRequest } from "./client/exchange";
export { agentPid, agentPort } from "./agent-place";
export { containerSchema } from "./container";
export { containerParts, saysNothing } from "../model/definition/field";
export type { Field, Fields, InputOf, Pattern } from "../model/definition/field";
export { balancerStatus, plannedWaitMs } from "../model/rollout";
export { certificateSecrets, endsAtOnce, serviceInputFields } from "../model/service";
export type { OwnedKind, Owner, OwnersView } from "./owner";
export { leadsTo, serviceBehind } from "../model/leads-to";
export { servicesOfStorage, storageLabels } from "../model/volume/storage";
export { askedFields, checkFields, usualReplaceAfterMs } from "../model/task/health";
export { portReadinessOf, updatesForPort } from "../model/awaited-port";
export { templateFields } from "../model/task/task";
export { limitsOf } from "../model/task/usual-limits";
export { containerPatterns, stopSignals, ulimitNames } from "../model/task/container";
export { roleSchema, toRoleTerms } from "./frameworks";
export { roleProblem } from "../model/sharing/role";
export { principalSchema, toPrincipal } from "./principal";
export type { PrincipalInput } from "./principal";
export { type Naming, type Reference, referencesOf } from "../model/access/declared";
export { fitsAny } from "../model/access/scopes";
export { rights } from "../model/principal";
export type { Principal, Right } from "../model/principal";
export type {
  FrameworkView,
  FrameworkWhyView,
  RoleInput,
  RoleView,
  Supply,
  TaskErrorView,
} from "./frameworks";
export type { OffersQuery, OffersView, OfferView } from "./offers";
export { defaultPorts, isReachableName, limits } from "./limits";
export { chronosPath, knownPath, mesosDoorHeader, mesosLists } from "./mesos-paths";
export { marathonPath, mesosPaths, mesosReads, mesosVersion, pingPath } from "./mesos-paths";
export { causesFirst, type RaisedProblem, type StandingProblem } from "./standing-problem";
export type { FenceView } from "./fence";
export { fenceFields, fenceProblem } from "../model/fence";
export { notifySchema } from "./notify";
export type { NotifyView } from "./notify";
export { notifyFields, notifyProblem } from "../model/notify";
export { setPatterns } from "./set-patterns";
export { drainSchema, recoverSchema, revokeSchema, transferSchema, votersSchema } from "./node";
export { nameDockerApi, progressFault } from "../model/node/docker-api";
export type { ProgressLine } from "../model/node/docker-api";
export type { SecretsStep, SecretsView } from "./new-secrets";
export { digestedText, digestedFenceSecret, digestedUrl, secretPurpose } from "./secret-digest";
export {
  artifactDefaults,
  artifactPatterns,
  noDigest,
  provisionInputFields,
  secretName,
  secretPatterns,
  secretsDirectory,
} from "../model/task/provision";
export type { Problem, ProblemCode } from "./problem";
export type { ImageInput, ImageProgress, ImageView } from "./image";
export { imageLimits, sizeText } from "../model/image/blob";
export type { LayerUpload } from "../model/image/blob";
export { platformPattern, runsOn } from "../model/image/platform";
export { clusterBuilder, recipeLimits } from "../model/image/build";
export { ownImage, shortName } from "../model/image/reference";
export { explainTooOld, leastVersion, version } from "./version";
export { decodePrincipalKey, digestKeyIn } from "./principal-key";
export { type NewerPart, newestPart, olderAgents } from "./since";
export { leastOf } from "../model/scale";
export { scaleProblems, yieldingJobProblems } from "./scale";
export type { ScaleView } from "./scale";
export { everywhereProblems } from "./everywhere";
export { nameSchema, retireSchema, rollbackSchema, serviceSchema, toServiceSpec } from "./service";
export type {
  CanaryView,
  CertificateView,
  RolledBack,
  ServiceInput,
  ServicePhase,
  ServiceVersionView,
  ServiceView,
  StopRefusal,
  Report,
} from "./service";
export {
  backfillSchema,
  jobSchema,
  oneOffSchema,
  runCauses,
  runRequestSchema,
  runStates,
  toJobSpec,
} from "./job";
export type {
  AttemptView,
  BackfillRange,
  BackfillView,
  JobInput,
  JobNotice,
  JobView,
  JobWhyView,
  OneOffRequest,
  OneOffView,
  RunCause,
  RunRequest,
  RunRequestInput,
  RunState,
  RunView,
} from "./job";
export { leadingNameOf } from "../model/task/task";
export { jobInputFields } from "../model/job";
export { localTime } from "../lib/calendar/local-time";
export { next, nextTimes, progressOf, scheduleProblem } from "../lib/calendar/schedule";
export { compactTime, formatTime, parseTime } from "../lib/calendar/time";
export { otherReadings, scheduleInWords } from "../lib/calendar/words";
export { readZonedTime } from "../lib/calendar/zoned-time";
export type { Schedule, ScheduleProblem } from "../lib/calendar/schedule";
export { execControlSchema, execMessageBytesMax, execSchema } from "./exec";
export { execStreams } from "./exec-streams";
export type { ExecControl, ExecEnd, ExecInput, TerminalSize } from "./exec";
export { logsSchema, runOutputSchema, statsSchema } from "./task";
export type { LogsQuery, RunOutputQuery, TaskStatsView } from "./task";
export type {
  AgentView,
  KeysView,
  MasterTerm,
  MasterView,
  MemberView,
  NodeView,
  ConsulRecoveryView,
  RecoveryView,
  StatusView,
  TaskView,
  VotersView,
  VoterView,
  DryRunView,
  WhyView,
} from "./views";
export { formatDuration } from "./text/durations";
export { listingEnv, parseBackups } from "./text/backup-list";
export { runVariables } from "../model/volume/run-variables";
export { fillingOffered, jobsOf, volumeInputFields } from "../model/volume/volume";
export type { VolumeInput } from "../model/volume/volume";
export { volumeActionSchema, volumeSchema } from "./volume";
export type {
  DrillView,
  ParsedVolume,
  StandbyView,
  VolumeAction,
  VolumeMemberView,
  VolumeState,
  VolumeView,
} from "./volume";
export { backupJob, clusterBackupInputFields } from "../model/backup/backup";
export type { RepositoryView } from "./backup";
export { backupProblems, fillProblems, volumeProblems } from "./volume-rules";
export { joinKeyIn, recoveryFileName, recoveryText, recoveryVariable } from "./state-recovery";
export { rebuildFileName } from "./state-recovery";
export type { StateRecovery } from "./state-recovery";
export { mayBelongTo, noteIn, recoveringVariable, recoverStateCommand } from "./state-recovery";
export { leastServers, survivalFields } from "../model/survival";
export { breachSentence, thingKey, thingTitle } from "./text/effect-words";
export { attributeName, inputOfAttributes, type SnakeCase, snakeCase } from "./attributes";
export { oneOnEachNode, plannedChanges } from "./planned-changes";
export { endsFirst, howReplaced, nothingRestarts } from "./text/replacement-words";
export type { Breach, PlannedChangesInput } from "./what-if";

/**
 * The routes of Covey's own API. The server answers them, `ApiClient` has a method for each, and
 * `scripts/generate-openapi.ts` writes them and their comments to `docs/openapi.json`.
 */
import { imageLimits, type LayerUpload } from "../model/image/blob";
import { importLimits } from "../model/volume/import";
import type { CallBackView, SelfTestView } from "../model/node/self-test";
import type { Principal } from "../model/principal";
import type * as backups from "./backup";
import type { AuditView } from "./audit";
import type { ActivityView, IdentityView, TicketView } from "./console";
import type { FrameworkView, FrameworkWhyView, RoleView, Supply } from "./frameworks";
import type { EndedView, RequestsView, UsageView } from "./history";
import type { ImageProgress, ImageView } from "./image";
import type { BackfillView, JobView, JobWhyView, OneOffView, RunView } from "./job";
import type { LogPage } from "./log-search";
import type { Objection, ShutdownView } from "./maintenance";
import type { DomainView } from "./domain";
import type { ClusterNetworkView } from "./network";
import type { SecretsView } from "./new-secrets";
import type { FenceView } from "./fence";
import type { NotifyView } from "./notify";
import type { OffersView } from "./offers";
import type { OwnersView } from "./owner";
import { get, post, put, remove } from "./route";
import type { ServiceVersionView, ServiceView } from "./service";
import type { StandingProblem } from "./standing-problem";
import type { TaskStatsView } from "./task";
import type * as views from "./views";
import type { ImportView, VolumeView } from "./volume";
import type { PromiseView, SurvivalSetting, WhatIfView } from "./what-if";

const agent = { of: "agent" } as const;
const once = { once: true } as const;
const events = { of: "agent", stream: "events" } as const;
const text = { of: "task", stream: "text" } as const;
const usage = { of: "agent", query: "usageSchema" } as const;
const service = { body: "serviceSchema", named: true } as const;

export const api = {
  /** Whether the agent answers. */
  health: get("/v1/health", { ...agent, open: true }).answers<{ ok: boolean; node: string }>(),
  /** The cluster as this agent sees it. */
  status: get("/v1/status", agent).answers<views.StatusView>(),
  /** The agent that answers. */
  agent: get("/v1/agent", agent).answers<views.AgentView>(),
  /** The mesh as this agent sees it. */
  members: get("/v1/members", agent).answers<views.MemberView[]>(),
  /** The caller and its rights. */
  identity: get("/v1/identity", agent).answers<IdentityView>(),
  /** Makes a ticket that signs a browser in at this agent. */
  consoleTicket: post("/v1/console/tickets", agent).answers<TicketView>(),
  /** Names new voters after a majority is lost. This agent must be one of them. */
  recover: post("/v1/agent/recover", {
    ...agent,
    ...once,
    body: "recoverSchema",
  }).answers<views.RecoveryView>(),
  /** Recovers Consul alone: its other servers are lost or damaged, but their agents are alive. */
  recoverConsul: post("/v1/agent/recover-consul", {
    ...agent,
    ...once,
  }).answers<views.ConsulRecoveryView>(),
  /** How far this agent is in a rotation of the cluster's secrets. */
  secrets: get("/v1/agent/secrets", agent).answers<SecretsView>(),
  /** A deploy takes this agent one step towards new secrets. Needs the cluster's token. */
  putSecrets: put("/v1/agent/secrets", { ...agent, body: "secretsStepSchema" }).answers<{
    stage: SecretsView["stage"];
  }>(),
  /** Agents renew with it: a voter certifies a new key for the names of the client's certificate. */
  signRenewal: post("/v1/agent/renewals", { ...agent, body: "renewalSchema" }).answers<{
    certificate: string;
  }>(),
  /** The result of this node's self-test. It tests first if the machine has changed. */
  selfTest: get("/v1/agent/self-test", agent).answers<SelfTestView>(),
  /** Begins a self-test of this node. */
  runSelfTest: post("/v1/agent/self-test", agent).answers<SelfTestView>(),
  /** Agents test their ports with it: this agent connects to those of the named node. */
  callBack: post("/v1/agent/call-back", {
    ...agent,
    body: "callBackSchema",
  }).answers<CallBackView>(),
  /** Makes this agent leave the mesh and exit. */
  leave: post("/v1/agent/leave", { ...agent, ...once, body: "leaveSchema", status: 202 }).answers<{
    leaving: string;
    stopTasks: boolean;
  }>(),

  /** The standing problems that the caller may see. */
  problems: get("/v1/problems").answers<StandingProblem[]>(),
  /** Lists the cluster's changes with their authors, the newest first. */
  activity: get("/v1/activity").answers<ActivityView[]>(),
  /** One page of the audit log, the oldest entry first. */
  audit: get("/v1/audit", { query: "auditQuerySchema" }).answers<AuditView>(),
  /** Agents report what was done on their nodes. Answers when the entries are stored. */
  reportAudit: post("/v1/audit", { body: "auditReportsSchema" }).answers(),
  /** The state of the cluster, and then its changes. */
  events: get("/v1/events", { ...events, query: "serviceFilterSchema" }).answers(),

  /** The receivers of alerts, without their URLs. */
  notify: get("/v1/notify").answers<NotifyView>(),
  /** Replaces the receivers of alerts and the heartbeat. */
  putNotify: put("/v1/notify", { body: "notifySchema" }).answers<NotifyView>(),
  deleteNotify: remove("/v1/notify").answers(),
  /** Sends a test to each URL, and answers with the refusals. */
  testNotify: post("/v1/notify/test", once).answers<NotifyView>(),

  /** Predicts the cost of the death of `nodes` together, or else of each node in turn. Nothing is changed. */
  whatIf: get("/v1/what-if", { query: "whatIfSchema" }).answers<WhatIfView>(),
  /** Tells whether the cluster would survive any one server after these changes. Nothing is changed. */
  judgeSurvival: post("/v1/survival/dry-run", {
    body: "plannedChangesSchema",
  }).answers<PromiseView>(),
  /** How many servers the program says that the cluster survives. */
  survival: get("/v1/survival").answers<SurvivalSetting>(),
  /** With 0, a cluster that would not survive a server has no standing problem. */
  putSurvival: put("/v1/survival", { body: "survivalSchema" }).answers(),
  deleteSurvival: remove("/v1/survival").answers(),

  /** The settings of the cloud's fence, without its secret. */
  fence: get("/v1/fence").answers<FenceView>(),
  /** Lets the master have silent servers powered off, and then forget their nodes. */
  putFence: put("/v1/fence", { body: "fenceSchema" }).answers(),
  deleteFence: remove("/v1/fence").answers(),

  nodes: get("/v1/nodes").answers<views.NodeView[]>(),
  node: get("/v1/nodes/:name").answers<views.NodeView>(),
  /** The machine's use of processors and memory over time, and what its tasks reserved. */
  nodeUsage: get("/v1/nodes/:name/usage", usage).answers<UsageView>(),
  /** Moves the node's tasks away. Those that remain after `deadlineMs` are killed. */
  drainNode: post("/v1/nodes/:name/drain", { body: "drainSchema" }).answers(),
  /** Lets the node take tasks again. */
  undrain: remove("/v1/nodes/:name/drain").answers(),
  /** Forgets a node that is gone for good. */
  forget: remove("/v1/nodes/:name").answers(),
  /** Keeps the agent of a removed node from joining again. A new node may have its name. */
  revokeNode: post("/v1/nodes/:name/revoke", { body: "revokeSchema" }).answers(),
  /** Runs `mayStop` and the checks in `problems` of all instances, and lists those that fail. */
  objections: get("/v1/objections").answers<Objection[]>(),
  /** How far the shutdown of nodes is. */
  shutdown: get("/v1/shutdown").answers<ShutdownView>(),
  /** Stops the nodes' tasks, users before their storage, for two minutes or until their agents restart. */
  putShutdown: put("/v1/shutdown", { body: "shutdownSchema" }).answers(),
  /** Lets the nodes that have not gone down take tasks again. */
  cancelShutdown: remove("/v1/shutdown").answers(),
  /** Moves leadership to the named voter, or to any suitable one. Answers when that is master. */
  transferMaster: post("/v1/master/transfer", {
    ...once,
    body: "transferSchema",
  }).answers<views.MasterTerm>(),
  voters: get("/v1/voters").answers<views.VotersView>(),
  /** Stores the request for 1, 3, 5 or 7 voters. They change afterwards, one at a time. */
  putVoters: put("/v1/voters", { body: "votersSchema" }).answers<views.VotersView>(),
  /** Which node has which key of the mesh, without the keys. */
  keys: get("/v1/keys").answers<views.KeysView>(),
  /** Gives the mesh a new key. Answers when the key is stored. */
  rotateKeys: post("/v1/keys/rotate", once).answers<views.KeysView>(),

  listTasks: get("/v1/tasks", { query: "serviceFilterSchema" }).answers<views.TaskView[]>(),
  /** The output of a task as it arrives. A followed output ends with the task. */
  logs: get("/v1/tasks/:id/logs", { ...text, query: "logsSchema" }).answers<
    AsyncIterable<Uint8Array>
  >(),
  /** The lines of a task, each with its stream and time. */
  taskLines: get("/v1/tasks/:id/lines", {
    ...events,
    of: "task",
    query: "taskLinesSchema",
  }).answers(),
  /** One page of a search in the last week's output of services and jobs, merged by time. */
  searchLogs: get("/v1/logs", { ...agent, query: "logSearchSchema" }).answers<LogPage>(),
  /** The present use of all tasks, or of a service's. Takes a second, however many they are. */
  listStats: get("/v1/stats", { ...agent, query: "serviceFilterSchema" }).answers<
    TaskStatsView[]
  >(),
  /** Takes two seconds, because the engine measures twice. */
  readStats: get("/v1/tasks/:id/stats", {
    of: "task",
    query: "statsSchema",
  }).answers<TaskStatsView>(),

  services: get("/v1/services").answers<ServiceView[]>(),
  service: get("/v1/services/:name").answers<ServiceView>(),
  /** Answers when the service is stored. Its instances follow. */
  putService: put("/v1/services/:name", service).answers<ServiceView>(),
  /** Its tasks end afterwards. */
  deleteService: remove("/v1/services/:name").answers(),
  /** Deletes the service once nothing leads to it. The answer lists what does; empty: it is deleted. */
  retireService: post("/v1/services/:name/retire", { body: "retireSchema" }).answers<{
    readonly users: readonly string[];
  }>(),
  /** Replaces all instances, one after the other. */
  restartService: post("/v1/services/:name/restart", once).answers<ServiceView>(),
  /** Stops one instance at once, without `mayStop` and `beforeStop`. Another takes its place. */
  killInstance: post("/v1/services/:name/tasks/:task/kill", once).answers(),
  /** Ends the trial of a canary: the other instances follow it. Refused if there is none. */
  promoteService: post("/v1/services/:name/promote", once).answers<ServiceView>(),
  /** Brings an earlier version back: `to`, or the good one before the present one. */
  rollBack: post("/v1/services/:name/rollback", {
    ...once,
    body: "rollbackSchema",
  }).answers<ServiceView>(),
  /** The service's domains show its `unavailablePage`, until `endMaintenance`. Its instances run on. */
  beginMaintenance: put("/v1/services/:name/maintenance").answers<ServiceView>(),
  /** The service's domains lead to its instances again. */
  endMaintenance: remove("/v1/services/:name/maintenance").answers<ServiceView>(),
  /** Lets the master order a new certificate now. */
  renewCertificate: post("/v1/services/:name/renew", once).answers<ServiceView>(),
  /** The last versions, the newest first. */
  serviceHistory: get("/v1/services/:name/history").answers<ServiceVersionView[]>(),
  /** Where the service would run. Nothing is changed. */
  dryRun: post("/v1/services/:name/dry-run", service).answers<views.DryRunView>(),
  /** Why not all instances run. */
  why: get("/v1/services/:name/why").answers<views.WhyView>(),
  /** The use of processors and memory by all instances over time, and what they reserved. */
  serviceUsage: get("/v1/services/:name/usage", usage).answers<UsageView>(),
  /** The rate, errors and response time of each service's requests in the last minute. */
  requests: get("/v1/requests", agent).answers<RequestsView>(),
  /** The ended instances whose last output is kept. */
  endedInstances: get("/v1/services/:name/ended", agent).answers<EndedView>(),
  /** The merged lines of the service's instances. */
  serviceLines: get("/v1/services/:name/lines", {
    ...events,
    query: "serviceLinesSchema",
  }).answers(),

  /** All versions of the images that the cluster keeps. */
  images: get("/v1/images").answers<ImageView[]>(),
  /** The version that the name stands for. */
  image: get("/v1/images/:name").answers<ImageView>(),
  /** Names the layers that are missing, or else stores the image once two nodes have it. */
  putImage: put("/v1/images/:name", { body: "imageSchema", named: true }).answers<ImageProgress>(),
  /** Lets nodes build the image from a few small files. It answers as a `PUT` of the image does. */
  buildImage: post("/v1/images/:name/build", { body: "recipeSchema" }).answers<ImageProgress>(),
  /** Removes the name. Its versions stay while somebody needs them. */
  deleteImage: remove("/v1/images/:name").answers(),
  /** Takes up to 4 MiB of a layer's tar file, as a gzip file of their own. */
  putPiece: put("/v1/layers/:layer", {
    query: "pieceSchema",
    // Gzip makes random data a little larger.
    bytes: imageLimits.pieceBytes + 65_536,
  }).answers<LayerUpload>(),

  /** When the cluster last backed itself up. */
  backup: get("/v1/backup").answers<backups.BackupView>(),
  /** Sets the repository for the cluster's backups. A change starts a backup. */
  putRepository: put("/v1/backup/repository", { body: "clusterBackupSchema" }).answers(),
  /** Ends the backups to the repository. Those that it has stay. */
  deleteRepository: remove("/v1/backup/repository").answers(),
  /** The cluster's backups on the available voters, oldest first. */
  backups: get("/v1/backups").answers<backups.KeptBackupView[]>(),
  /** Backs the cluster up to its voters. */
  backUp: post("/v1/backups", once).answers<backups.NewBackupView>(),
  /** A piece of a backup on the voters, or of an image's file. It holds secrets. */
  downloadBackup: get("/v1/backups/pieces", {
    query: "downloadSchema",
  }).answers<backups.DownloadView>(),
  /** Takes a piece of a backup or of an image's file, and answers where the next begins. */
  uploadBackup: put("/v1/restore/pieces", {
    query: "uploadSchema",
    bytes: imageLimits.pieceBytes,
  }).answers<{ offset: number }>(),
  /** Lists what a restore would change. */
  planRestore: post("/v1/restore/plan", {
    body: "restorePlanSchema",
  }).answers<backups.RestorePlanView>(),
  /** Decides a restore. It is written when `GET /v1/backup` shows its key. */
  restore: post("/v1/restore", { body: "restoreSchema" }).answers(),
  /** Resumes the jobs that restores have paused, and names them. */
  resumeRestoredJobs: post("/v1/restore/resume-jobs").answers<string[]>(),

  volumes: get("/v1/volumes").answers<VolumeView[]>(),
  volume: get("/v1/volumes/:name").answers<VolumeView>(),
  putVolume: put("/v1/volumes/:name", { body: "volumeSchema", named: true }).answers<VolumeView>(),
  /** Its `onDestroy` decides about the data. */
  deleteVolume: remove("/v1/volumes/:name").answers(),
  /** Answers when the request is stored. */
  actOnVolume: post("/v1/volumes/:name/actions", {
    ...once,
    body: "volumeActionSchema",
  }).answers<VolumeView>(),
  /** Begins to fill a new copy, which replaces the present one once it is compared with its source. */
  beginImport: post("/v1/volumes/:name/imports", {
    ...once,
    body: "importSchema",
  }).answers<ImportView>(),
  /** Takes a piece of the archive, which may be empty. An import is given up after 30 s without this call. */
  continueImport: put("/v1/volumes/:name/imports/:id", {
    query: "importPieceSchema",
    bytes: importLimits.pieceBytes,
  }).answers<ImportView>(),
  /** Gives an import up, unless it is over. */
  cancelImport: remove("/v1/volumes/:name/imports/:id").answers<ImportView>(),

  jobs: get("/v1/jobs").answers<JobView[]>(),
  job: get("/v1/jobs/:name").answers<JobView>(),
  /** A change applies from the next run. */
  putJob: put("/v1/jobs/:name", { body: "jobSchema", named: true }).answers<JobView>(),
  /** Stops its runs, too. */
  deleteJob: remove("/v1/jobs/:name").answers(),
  /** Why the job does not run. */
  whyJob: get("/v1/jobs/:name/why").answers<JobWhyView>(),
  pauseJob: post("/v1/jobs/:name/pause").answers<JobView>(),
  resumeJob: post("/v1/jobs/:name/resume").answers<JobView>(),
  /** Runs the job for each time of its schedule in the range that has not succeeded yet. */
  backfill: post("/v1/jobs/:name/backfill", { body: "backfillSchema" }).answers<BackfillView>(),
  /** The newest first. */
  runs: get("/v1/jobs/:name/runs").answers<RunView[]>(),
  /** Runs the job now. The same `key` always names the same run. */
  requestRun: post("/v1/jobs/:name/runs", { body: "runRequestSchema" }).answers<RunView>(),
  run: get("/v1/jobs/:name/runs/:run").answers<RunView>(),
  stopRun: post("/v1/jobs/:name/runs/:run/stop").answers<RunView>(),
  /** Repeats what has failed of the run. */
  retryRun: post("/v1/jobs/:name/runs/:run/retry").answers<RunView>(),
  /** The output of the run's newest attempt, or of the one that the query names. */
  runOutput: get("/v1/jobs/:name/runs/:run/output", { ...text, query: "runOutputSchema" }).answers<
    AsyncIterable<Uint8Array>
  >(),
  /** Prepares a command in a container of its own, which is no run. It starts when a client attaches. */
  startOneOff: post("/v1/jobs/:name/one-offs", { body: "oneOffSchema" }).answers<OneOffView>(),
  /** The same with a service's definition. It is then followed like that of a job with this name. */
  startServiceOneOff: post("/v1/services/:name/one-offs", {
    body: "oneOffSchema",
  }).answers<OneOffView>(),
  /** A one-off that has not started is given up after 30 s without this call. */
  oneOff: get("/v1/jobs/:name/one-offs/:key").answers<OneOffView>(),

  frameworks: get("/v1/frameworks").answers<FrameworkView[]>(),
  /** Why the framework gets no more offers. */
  whyFramework: get("/v1/frameworks/:name/why").answers<FrameworkWhyView>(),
  /** The resources that the framework could get in one of its roles, by default the first. */
  supply: get("/v1/frameworks/:name/supply", { query: "supplySchema" }).answers<Supply>(),
  /** Kills the framework's tasks and forgets the framework. */
  teardown: remove("/v1/frameworks/:name").answers(),
  /** The open offers, the oldest first; 1000 of them without a `limit`. */
  listOffers: get("/v1/offers", { query: "offersSchema" }).answers<OffersView>(),
  roles: get("/v1/roles").answers<RoleView[]>(),
  /** Unlike the list, it refuses a caller who may not see the role. */
  role: get("/v1/roles/:name").answers<RoleView>(),
  /** Replaces all settings of the role. */
  putRole: put("/v1/roles/:name", { body: "roleSchema", named: true }).answers<RoleView>(),
  /** Resets the role to weight 1 and no quota. */
  deleteRole: remove("/v1/roles/:name").answers(),
  principals: get("/v1/principals").answers<Principal[]>(),
  /** The key for digests of secrets that `covey principals key` puts into each token. */
  digestKey: get("/v1/digest-key", agent).answers<{ key: string }>(),
  /** Replaces all settings of the principal. */
  putPrincipal: put("/v1/principals/:name", {
    body: "principalSchema",
    named: true,
  }).answers<Principal>(),
  deletePrincipal: remove("/v1/principals/:name").answers(),

  /** Which stack has created which thing, by `KIND/NAME`. */
  owners: get("/v1/owners").answers<OwnersView>(),
  /** The nodes' subnets of the cluster network, and the tasks that its isolation does not restrict. */
  network: get("/v1/network").answers<ClusterNetworkView>(),
  /** The `domains` of all services, and the hosts that the load balancers which serve them name. */
  domains: get("/v1/domains").answers<DomainView[]>(),
  /** A deploy enters its stack before it creates the thing. Needs the right to change things of this kind. */
  putOwner: put("/v1/owners/:kind/:name", { body: "ownerSchema" }).answers(),
  /** The thing then belongs to every stack that has it in its state. */
  deleteOwner: remove("/v1/owners/:kind/:name").answers(),
};

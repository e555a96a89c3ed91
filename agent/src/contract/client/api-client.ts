import type { StandingProblem } from "../standing-problem";
import type { TicketView } from "../console";
import type { FrameworkView, FrameworkWhyView, RoleInput, RoleView, Supply } from "../frameworks";
import type {
  BackfillRange,
  BackfillView,
  JobInput,
  JobView,
  JobWhyView,
  RunRequestInput,
  RunView,
} from "../job";
import type { OffersQuery, OffersView } from "../offers";
import type { Principal } from "../../model/principal";
import type { PrincipalInput } from "../principal";
import type { ServiceInput, ServiceVersionView, ServiceView } from "../service";
import type {
  AgentView,
  ConsulRecoveryView,
  MasterTerm,
  MemberView,
  NodeView,
  RecoveryView,
} from "../views";
import type { VolumeInput } from "../../model/volume/volume";
import type { VolumeAction, VolumeView } from "../volume";
import type { LogsQuery, RunOutputQuery, TaskStatsView } from "../task";
import type { DryRunView, KeysView, StatusView, TaskView, VotersView, WhyView } from "../views";
import type { Call } from "./attempt";
import { isMissing } from "./errors";
import type { Exchange } from "./exchange";
import { queryOf } from "./query";
import { Rounds } from "./rounds";

export interface ApiClientOptions {
  /** `https://ADDRESS:PORT` of one or more agents; any agents will do. */
  readonly endpoints: readonly string[];
  readonly token: string;
  readonly exchange: Exchange;
  /** For one request to one agent. */
  readonly timeoutMs: number;
}

export interface CallOptions {
  /**
   * The caller's deadline. With it, a call is retried with growing pauses while no agent answers or
   * there is no master; without it, every endpoint is asked once.
   */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The agent's HTTP API as typed calls. Every method throws ApiError (the cluster refused) or
 * UnreachableError (no agent answered); `find...` return undefined if the thing does not exist.
 * All are idempotent except `leave`, `transfer`, `rotateKeys`, `restartService`, `promoteService`,
 * `rollbackService` and `renewCertificate`, which are sent only once.
 */
export class ApiClient {
  readonly #rounds: Rounds;
  readonly #endpoints: number;

  /** Throws TypeError for an endpoint that is not an https URL. */
  constructor(options: ApiClientOptions) {
    this.#rounds = new Rounds(options);
    this.#endpoints = options.endpoints.length;
  }

  /** Needs no token. */
  health(call?: CallOptions): Promise<{ readonly ok: boolean; readonly node: string }> {
    return this.#get("/v1/health", call, "agent");
  }

  status(call?: CallOptions): Promise<StatusView> {
    return this.#get("/v1/status", call, "agent");
  }

  /**
   * Answered by the first endpoint that responds; to ask a certain agent, use a client with one
   * endpoint.
   */
  agent(call?: CallOptions): Promise<AgentView> {
    return this.#get("/v1/agent", call, "agent");
  }

  /** Signs a browser in at the agent that made it, so the client must have one endpoint. */
  consoleTicket(call?: CallOptions): Promise<TicketView> {
    this.#onlyOne("a ticket for the console");
    const path = "/v1/console/tickets";
    const request = { method: "POST", path, body: undefined, of: "agent", once: false } as const;
    return this.#rounds.call(request, call?.signal) as Promise<TicketView>;
  }

  members(call?: CallOptions): Promise<MemberView[]> {
    return this.#get("/v1/members", call, "agent");
  }

  problems(call?: CallOptions): Promise<StandingProblem[]> {
    return this.#get("/v1/problems", call, "master");
  }

  nodes(call?: CallOptions): Promise<NodeView[]> {
    return this.#get("/v1/nodes", call, "master");
  }

  findNode(name: string, call?: CallOptions): Promise<NodeView | undefined> {
    return orUndefined(
      this.#get<NodeView>(`/v1/nodes/${encodeURIComponent(name)}`, call, "master"),
    );
  }

  /**
   * After `deadlineMs` the node's remaining tasks are killed. `untilRestart` ends the drain when
   * the node's agent restarts.
   */
  async drain(
    node: string,
    deadlineMs: number,
    { untilRestart, ...call }: CallOptions & { readonly untilRestart?: boolean } = {},
  ): Promise<void> {
    const body = { deadlineMs, untilRestart };
    await this.#change("POST", `/v1/nodes/${encodeURIComponent(node)}/drain`, body, call);
  }

  async undrain(node: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", `/v1/nodes/${encodeURIComponent(node)}/drain`, undefined, call);
  }

  /** For a node that is gone for good. */
  async forget(node: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", `/v1/nodes/${encodeURIComponent(node)}`, undefined, call);
  }

  /**
   * Moves leadership to the named voter, or to any suitable one; answers when that is master. Sent
   * only once: a second call would move it on.
   */
  transfer(to?: string, call?: CallOptions): Promise<MasterTerm> {
    const body = to === undefined ? {} : { to };
    const path = "/v1/master/transfer";
    const request = { method: "POST", path, body, of: "master", once: true } as const;
    return this.#rounds.call(request, call?.signal) as Promise<MasterTerm>;
  }

  voters(call?: CallOptions): Promise<VotersView> {
    return this.#get("/v1/voters", call, "master");
  }

  /**
   * 1, 3, 5 or 7 nodes. Answers when the wish is stored; the voters change afterwards, one at a
   * time. With `awaitUnknown`, unknown nodes are waited for instead of refused.
   */
  setVoters(
    names: readonly string[],
    { awaitUnknown, ...call }: CallOptions & { readonly awaitUnknown?: boolean } = {},
  ): Promise<VotersView> {
    return this.#change<VotersView>("PUT", "/v1/voters", { names, awaitUnknown }, call);
  }

  /**
   * Sent to the agent at this client's one endpoint, which must be one of these voters. Throws
   * Error where the client has several endpoints.
   */
  async recover(
    body: { readonly voters: readonly string[]; readonly lost: readonly string[] },
    call?: CallOptions,
  ): Promise<RecoveryView> {
    this.#onlyOne("recover");
    const request = { method: "POST", path: "/v1/agent/recover", body, of: "agent" } as const;
    return this.#rounds.call({ ...request, once: true }, call?.signal) as Promise<RecoveryView>;
  }

  /**
   * The same for Consul alone: its other servers are lost or damaged, but their agents are alive.
   */
  async recoverConsul(call?: CallOptions): Promise<ConsulRecoveryView> {
    this.#onlyOne("recover");
    const path = "/v1/agent/recover-consul";
    const request = { method: "POST", path, body: {}, of: "agent", once: true } as const;
    return this.#rounds.call(request, call?.signal) as Promise<ConsulRecoveryView>;
  }

  keys(call?: CallOptions): Promise<KeysView> {
    return this.#get("/v1/keys", call, "master");
  }

  /**
   * Gives the mesh a new key. Answers when the key is stored. Sent only once: a second call would
   * be refused or create another key.
   */
  rotateKeys(call?: CallOptions): Promise<KeysView> {
    const request = { method: "POST", path: "/v1/keys/rotate", body: {}, of: "master" } as const;
    return this.#rounds.call({ ...request, once: true }, call?.signal) as Promise<KeysView>;
  }

  tasks(service?: string, call?: CallOptions): Promise<TaskView[]> {
    const query = service === undefined ? "" : `?service=${encodeURIComponent(service)}`;
    return this.#get(`/v1/tasks${query}`, call, "master");
  }

  /** The output of a task as it arrives; ends with a followed task, or when the reader stops. */
  logs(task: string, query: LogsQuery, call?: CallOptions): Promise<AsyncIterable<Uint8Array>> {
    const path = `/v1/tasks/${encodeURIComponent(task)}/logs${queryOf(query)}`;
    const request = { ...get, path, of: "task", stream: true } as const;
    return this.#rounds.call(request, call?.signal) as Promise<AsyncIterable<Uint8Array>>;
  }

  /** The output of a run's newest attempt, or of the one that the query names, as from `logs`. */
  runOutput(
    job: string,
    run: string,
    query: RunOutputQuery,
    call?: CallOptions,
  ): Promise<AsyncIterable<Uint8Array>> {
    const path = `${runPath(job, run)}/output${queryOf(query)}`;
    const request = { ...get, path, of: "task", stream: true } as const;
    return this.#rounds.call(request, call?.signal) as Promise<AsyncIterable<Uint8Array>>;
  }

  /** Takes two seconds, because the engine measures twice. */
  taskStats(task: string, call?: CallOptions): Promise<TaskStatsView> {
    return this.#get(`/v1/tasks/${encodeURIComponent(task)}/stats`, call, "task");
  }

  services(call?: CallOptions): Promise<ServiceView[]> {
    return this.#get("/v1/services", call, "master");
  }

  findService(name: string, call?: CallOptions): Promise<ServiceView | undefined> {
    return orUndefined(
      this.#get<ServiceView>(`/v1/services/${encodeURIComponent(name)}`, call, "master"),
    );
  }

  putService(service: ServiceInput, call?: CallOptions): Promise<ServiceView> {
    const path = `/v1/services/${encodeURIComponent(service.name)}`;
    return this.#change<ServiceView>("PUT", path, service, call);
  }

  async deleteService(name: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", `/v1/services/${encodeURIComponent(name)}`, undefined, call);
  }

  /**
   * Replaces all instances, one after the other. Sent only once: a second call would start over.
   */
  restartService(name: string, call?: CallOptions): Promise<ServiceView> {
    return this.#changeOnce(name, "restart", {}, call);
  }

  /**
   * Ends the trial of a canary: the other instances follow it. Refused if there is none. Sent only
   * once: a second call would be refused.
   */
  promoteService(name: string, call?: CallOptions): Promise<ServiceView> {
    return this.#changeOnce(name, "promote", {}, call);
  }

  /**
   * Brings an earlier version back: `to`, or the good one before the present one. Sent only once: a
   * second call would go back further.
   */
  rollbackService(
    name: string,
    { to, ...call }: CallOptions & { readonly to?: string | undefined } = {},
  ): Promise<ServiceView> {
    return this.#changeOnce(name, "rollback", { to }, call);
  }

  /** Lets the master order a new certificate now. Sent only once: a second call might order another. */
  renewCertificate(name: string, call?: CallOptions): Promise<ServiceView> {
    return this.#changeOnce(name, "renew", {}, call);
  }

  /** The last versions, the newest first. */
  serviceHistory(name: string, call?: CallOptions): Promise<ServiceVersionView[]> {
    return this.#get(`/v1/services/${encodeURIComponent(name)}/history`, call, "master");
  }

  why(service: string, call?: CallOptions): Promise<WhyView> {
    return this.#get(`/v1/services/${encodeURIComponent(service)}/why`, call, "master");
  }

  /** Where the service would run; nothing is changed. */
  dryRun(service: ServiceInput, call?: CallOptions): Promise<DryRunView> {
    const path = `/v1/services/${encodeURIComponent(service.name)}/dry-run`;
    return this.#change<DryRunView>("POST", path, service, call);
  }

  volumes(call?: CallOptions): Promise<VolumeView[]> {
    return this.#get("/v1/volumes", call, "master");
  }

  volume(name: string, call?: CallOptions): Promise<VolumeView> {
    return this.#get(volumePath(name), call, "master");
  }

  findVolume(name: string, call?: CallOptions): Promise<VolumeView | undefined> {
    return orUndefined(this.volume(name, call));
  }

  putVolume(volume: VolumeInput, call?: CallOptions): Promise<VolumeView> {
    return this.#change("PUT", volumePath(volume.name), volume, call);
  }

  /** Its `onDestroy` decides about the data. */
  async deleteVolume(name: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", volumePath(name), undefined, call);
  }

  /** Resolves when the wish is stored. */
  actOnVolume(name: string, body: VolumeAction, call?: CallOptions): Promise<VolumeView> {
    const request = {
      method: "POST",
      path: `${volumePath(name)}/actions`,
      body,
      of: "master",
      once: true,
    } as const;
    return this.#rounds.call(request, call?.signal) as Promise<VolumeView>;
  }

  jobs(call?: CallOptions): Promise<JobView[]> {
    return this.#get("/v1/jobs", call, "master");
  }

  findJob(name: string, call?: CallOptions): Promise<JobView | undefined> {
    return orUndefined(this.#get<JobView>(jobPath(name), call, "master"));
  }

  putJob(job: JobInput, call?: CallOptions): Promise<JobView> {
    return this.#change<JobView>("PUT", jobPath(job.name), job, call);
  }

  /** Stops its runs, too. */
  async deleteJob(name: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", jobPath(name), undefined, call);
  }

  whyJob(name: string, call?: CallOptions): Promise<JobWhyView> {
    return this.#get(`${jobPath(name)}/why`, call, "master");
  }

  pauseJob(name: string, call?: CallOptions): Promise<JobView> {
    return this.#change<JobView>("POST", `${jobPath(name)}/pause`, {}, call);
  }

  resumeJob(name: string, call?: CallOptions): Promise<JobView> {
    return this.#change<JobView>("POST", `${jobPath(name)}/resume`, {}, call);
  }

  /** Runs the job for each time of its schedule in the range that has not succeeded yet. */
  backfill(job: string, range: BackfillRange, call?: CallOptions): Promise<BackfillView> {
    return this.#change<BackfillView>("POST", `${jobPath(job)}/backfill`, range, call);
  }

  /** Newest first. */
  runs(job: string, call?: CallOptions): Promise<RunView[]> {
    return this.#get(`${jobPath(job)}/runs`, call, "master");
  }

  findRun(job: string, run: string, call?: CallOptions): Promise<RunView | undefined> {
    return orUndefined(this.#get<RunView>(runPath(job, run), call, "master"));
  }

  /** Runs the job now. Give a `key` to make a repeated call name the same run. */
  startRun(
    job: string,
    request: RunRequestInput & { readonly key: string },
    call?: CallOptions,
  ): Promise<RunView> {
    return this.#change<RunView>("POST", `${jobPath(job)}/runs`, request, call);
  }

  stopRun(job: string, run: string, call?: CallOptions): Promise<RunView> {
    return this.#change<RunView>("POST", `${runPath(job, run)}/stop`, {}, call);
  }

  /** Repeats what has failed of the run. */
  retryRun(job: string, run: string, call?: CallOptions): Promise<RunView> {
    return this.#change<RunView>("POST", `${runPath(job, run)}/retry`, {}, call);
  }

  frameworks(call?: CallOptions): Promise<FrameworkView[]> {
    return this.#get("/v1/frameworks", call, "master");
  }

  /** The oldest offers first; 1000 of them without a `limit`. */
  offers(query: OffersQuery = {}, call?: CallOptions): Promise<OffersView> {
    return this.#get(`/v1/offers${queryOf(query)}`, call, "master");
  }

  whyFramework(id: string, call?: CallOptions): Promise<FrameworkWhyView> {
    return this.#get(`/v1/frameworks/${encodeURIComponent(id)}/why`, call, "master");
  }

  /**
   * The resources that the framework could get in one of its roles. `role` undefined: the first
   * one.
   */
  supplyOf(id: string, role?: string, call?: CallOptions): Promise<Supply> {
    const path = `/v1/frameworks/${encodeURIComponent(id)}/supply${queryOf({ role })}`;
    return this.#get(path, call, "master");
  }

  /** Kills the framework's tasks and forgets the framework. */
  async teardown(id: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", `/v1/frameworks/${encodeURIComponent(id)}`, undefined, call);
  }

  roles(call?: CallOptions): Promise<RoleView[]> {
    return this.#get("/v1/roles", call, "master");
  }

  putRole(role: RoleInput, call?: CallOptions): Promise<RoleView> {
    return this.#change<RoleView>("PUT", `/v1/roles/${encodeURIComponent(role.name)}`, role, call);
  }

  /** Resets the role to weight 1 and no quota. */
  async deleteRole(name: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", `/v1/roles/${encodeURIComponent(name)}`, undefined, call);
  }

  principals(call?: CallOptions): Promise<Principal[]> {
    return this.#get("/v1/principals", call, "master");
  }

  putPrincipal(principal: PrincipalInput, call?: CallOptions): Promise<Principal> {
    const path = `/v1/principals/${encodeURIComponent(principal.name)}`;
    return this.#change<Principal>("PUT", path, principal, call);
  }

  async deletePrincipal(name: string, call?: CallOptions): Promise<void> {
    await this.#change("DELETE", `/v1/principals/${encodeURIComponent(name)}`, undefined, call);
  }

  /**
   * Makes the agent at this client's one endpoint leave the mesh and exit. Throws Error if the
   * client has several endpoints.
   */
  async leave(options: { readonly stopTasks: boolean }, call?: CallOptions): Promise<void> {
    this.#onlyOne("leave");
    await this.#rounds.call(
      { method: "POST", path: "/v1/agent/leave", body: options, of: "agent", once: true },
      call?.signal,
    );
  }

  close(): void {
    this.#rounds.close();
  }

  #changeOnce(
    service: string,
    what: string,
    body: object,
    call: CallOptions | undefined,
  ): Promise<ServiceView> {
    const path = `/v1/services/${encodeURIComponent(service)}/${what}`;
    const request = { method: "POST", path, body, of: "master", once: true } as const;
    return this.#rounds.call(request, call?.signal) as Promise<ServiceView>;
  }

  #onlyOne(what: string): void {
    if (this.#endpoints !== 1)
      throw new Error(
        `${what} needs a client with exactly one endpoint, but this one has ${this.#endpoints}`,
      );
  }

  // Answers are typed but not checked: the certificate proves that the sender is an agent of this
  // cluster.
  #get<T>(path: string, call: CallOptions | undefined, of: Call["of"]): Promise<T> {
    const request = { ...get, path, of } as const;
    return this.#rounds.call(request, call?.signal) as Promise<T>;
  }

  #change<T>(
    method: "PUT" | "POST" | "DELETE",
    path: string,
    body: unknown,
    call: CallOptions | undefined,
  ): Promise<T> {
    const request = { method, path, body, of: "master", once: false } as const;
    return this.#rounds.call(request, call?.signal) as Promise<T>;
  }
}

function volumePath(name: string): string {
  return `/v1/volumes/${encodeURIComponent(name)}`;
}

function jobPath(name: string): string {
  return `/v1/jobs/${encodeURIComponent(name)}`;
}

function runPath(job: string, run: string): string {
  return `${jobPath(job)}/runs/${encodeURIComponent(run)}`;
}

const get = { method: "GET", body: undefined, once: false } as const;

async function orUndefined<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

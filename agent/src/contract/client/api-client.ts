import type { Supply } from "../frameworks";
import type { ImageView } from "../image";
import type { JobView, RunRequestInput, RunView } from "../job";
import type { OffersQuery, OffersView } from "../offers";
import type { ServiceView } from "../service";
import type { TaskStatsView } from "../task";
import type { MasterTerm, NodeView, TaskView, VotersView } from "../views";
import type { VolumeView } from "../volume";
import { isMissing } from "./errors";
import { type CallOptions, RouteCalls } from "./route-calls";

/**
 * The agent's HTTP API as typed calls: a method for each route in `routes.ts`, and the shorter forms
 * here. Every method throws ApiError (the cluster refused) or UnreachableError (no agent answered);
 * `find...` return undefined if the thing does not exist. Routes marked `once` are not retried. To
 * ask a certain agent, use a client with one endpoint.
 */
export class ApiClient extends RouteCalls {
  findNode(name: string, call?: CallOptions): Promise<NodeView | undefined> {
    return orUndefined(this.node(name, call));
  }

  findService(name: string, call?: CallOptions): Promise<ServiceView | undefined> {
    return orUndefined(this.service(name, call));
  }

  findVolume(name: string, call?: CallOptions): Promise<VolumeView | undefined> {
    return orUndefined(this.volume(name, call));
  }

  findImage(name: string, call?: CallOptions): Promise<ImageView | undefined> {
    return orUndefined(this.image(name, call));
  }

  findJob(name: string, call?: CallOptions): Promise<JobView | undefined> {
    return orUndefined(this.job(name, call));
  }

  findRun(job: string, run: string, call?: CallOptions): Promise<RunView | undefined> {
    return orUndefined(this.run(job, run, call));
  }

  /** `untilRestart` ends the drain when the node's agent restarts. */
  drain(
    node: string,
    deadlineMs: number,
    { untilRestart, ...call }: CallOptions & { readonly untilRestart?: boolean } = {},
  ): Promise<void> {
    return this.drainNode(node, { deadlineMs, untilRestart }, call);
  }

  transfer(to?: string, call?: CallOptions): Promise<MasterTerm> {
    return this.transferMaster({ to }, call);
  }

  /** With `awaitUnknown`, unknown nodes are waited for instead of refused. */
  setVoters(
    names: readonly string[],
    { awaitUnknown, ...call }: CallOptions & { readonly awaitUnknown?: boolean } = {},
  ): Promise<VotersView> {
    return this.putVoters({ names, awaitUnknown }, call);
  }

  tasks(service?: string, call?: CallOptions): Promise<TaskView[]> {
    return this.listTasks({ service }, call);
  }

  taskStats(task: string, call?: CallOptions): Promise<TaskStatsView> {
    return this.readStats(task, {}, call);
  }

  rollbackService(
    name: string,
    { to, ...call }: CallOptions & { readonly to?: string | undefined } = {},
  ): Promise<ServiceView> {
    return this.rollBack(name, { to }, call);
  }

  /** Demands a `key`, so that a retry names the same run. */
  startRun(
    job: string,
    request: RunRequestInput & { readonly key: string },
    call?: CallOptions,
  ): Promise<RunView> {
    return this.requestRun(job, request, call);
  }

  offers(query: OffersQuery = {}, call?: CallOptions): Promise<OffersView> {
    return this.listOffers(query, call);
  }

  supplyOf(id: string, role?: string, call?: CallOptions): Promise<Supply> {
    return this.supply(id, { role }, call);
  }
}

async function orUndefined<T>(answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

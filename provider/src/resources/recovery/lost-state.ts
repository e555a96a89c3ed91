/** Refuses a plan that would create again what a lost state had. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { rebuildFileName, recoverStateCommand, recoveryFileName } from "@covey/agent/contract";
import type { StatePlace } from "@covey/agent/files";
import {
  type Connection,
  InstallError,
  installedOwner,
  nodePaths,
  stopByHand,
} from "../../connection";
import { type DeferrableContext, isUnknown, PluginError, type ResourceContext } from "../../plugin";
import type { ClusterPlan } from "../cluster/schema";
import {
  type ClusterOperations,
  type Guard,
  isPlaced,
  type NodeOperations,
  type Operations,
  type ThingOperations,
  type ThingPlan,
} from "../guard";
import { allKnown } from "../known";
import { operationOf } from "../node/explained";
import { exists } from "../node/machine-needs";
import { defaultDataDir } from "../node/node-plan";
import type { NodePlan } from "../node/schema/schema";
import { targetOf } from "../node/target";
import { thingTypes } from "../owners/thing";
import { askBriefly } from "../plan/ask-briefly";
import type { ProviderData } from "../provider-data";
import { RecoveryFiles } from "./recovery-files";
import type { StoredResources } from "./stored-state";

type Context = DeferrableContext<ProviderData>;

interface Watch<State, Plan> {
  /** Finds the sign that the new resource exists already. */
  readonly refusalOf: (
    context: Context,
    planned: Plan,
    config: Plan,
  ) => Promise<PluginError | undefined>;
  readonly clusterNameOf?: (state: State) => string;
}

/**
 * To Terraform, an empty state is a first deploy. Three things tell them apart: the recovery file, a
 * machine that runs the node already, and a cluster that has the resource already.
 */
export class LostState implements Guard {
  readonly #command: string;

  constructor(
    private readonly place: StatePlace,
    private readonly stored: StoredResources,
  ) {
    this.#command = recoverStateCommand(place.stack);
  }

  cluster(inner: ClusterOperations): Partial<ClusterOperations> {
    return this.#watching(inner, {
      refusalOf: (context, planned) => this.#ofCluster(context, planned),
      clusterNameOf: ({ name }) => name,
    });
  }

  node(inner: NodeOperations): Partial<NodeOperations> {
    return this.#watching(inner, {
      // The plan has the defaults, and only the configuration tells that `data_dir` is not set.
      refusalOf: (context, planned, { data_dir }) =>
        this.#ofNode(context, { ...planned, data_dir }),
    });
  }

  thing(inner: ThingOperations): Partial<ThingOperations> {
    return this.#watching(inner, {
      refusalOf: (context, planned) => this.#ofThing(context, inner.type, planned),
    });
  }

  #watching<State, Plan>(
    inner: Operations<State, Plan>,
    { refusalOf, clusterNameOf }: Watch<State, Plan>,
  ): Partial<Operations<State, Plan>> {
    const seen = (
      { providerData: { plan } }: ResourceContext<ProviderData>,
      state: State,
    ): State => {
      plan.state.hasResources = true;
      if (clusterNameOf) plan.state.storedClusters.add(clusterNameOf(state));
      return state;
    };
    return {
      create: (context, plan) => this.#withWholeCommand(() => inner.create(context, plan)),
      read: (context, state) => inner.read(context, seen(context, state)),
      delete: (context, state) => inner.delete(context, seen(context, state)),
      modifyPlan: async (context, request) => {
        const { prior, planned, config } = request;
        if (prior) seen(context, prior);
        else
          refuseOnce(
            context,
            this.#ofRebuild(context) ?? (await refusalOf(context, planned, config)),
          );
        return inner.modifyPlan(context, request);
      },
    };
  }

  /** A resource that finds itself in the cluster does not know its stack. */
  async #withWholeCommand<T>(act: () => Promise<T>): Promise<T> {
    try {
      return await act();
    } catch (error) {
      if (!(error instanceof PluginError)) throw error;
      const detail = error.detail.replace(recoverStateCommand(undefined), () => this.#command);
      throw new PluginError(error.summary, detail, error.path, { cause: error.cause });
    }
  }

  /** The nodes of an interrupted rebuild run, and have none of the cluster's data. */
  #ofRebuild({ providerData: { plan } }: Context): PluginError | undefined {
    const file = [...plan.state.storedClusters]
      .map((name) => join(this.place.folder, rebuildFileName(name)))
      .find((one) => existsSync(one));
    if (file === undefined) return undefined;
    return new PluginError(
      "The rebuild of the cluster has not finished",
      `A deploy would start the services without their data. Nothing was changed. Run 'covey rebuild' again, and deploy afterwards. If you do not want the backup's data, delete ${file}.`,
    );
  }

  async #ofCluster(
    context: Context,
    { name, voters }: ClusterPlan,
  ): Promise<PluginError | undefined> {
    const { storedClusters, newClusters } = context.providerData.plan.state;
    if (isUnknown(name) || storedClusters.has(name)) return undefined;
    if ((await this.stored.addressOf("covey_cluster", name)) !== undefined) return undefined;
    newClusters.add(name);
    const found = new RecoveryFiles(this.place).find(name);
    if (!found) return undefined;
    const { file, key } = found;
    const former = Object.values(key.voters);
    if (allKnown(voters) && !Object.values(voters).some((one) => former.includes(one)))
      return undefined;
    if (await this.stored.isInAnyStack(key.authority.certificate)) return undefined;
    return this.#lost(
      `The state lacks cluster '${name}', but the cluster has been deployed: its recovery file exists. An interrupted deploy can leave an empty state.`,
      `To start anew on the same servers, recover the state and destroy the cluster first. If its servers are gone or wiped and you want a new, empty cluster, delete ${file}.`,
    );
  }

  /** A node of a new cluster has no key yet. Terraform has planned that cluster before it. */
  async #ofNode(context: Context, node: NodePlan): Promise<PluginError | undefined> {
    const { name, data_dir, ssh } = node;
    const { newClusters } = context.providerData.plan.state;
    if (!isUnknown(node.cluster) || node.docker !== null) return undefined;
    if (isUnknown(name) || isUnknown(data_dir) || !allKnown(ssh)) return undefined;
    const look = async (connection: Connection): Promise<PluginError | undefined> => {
      if (ssh !== null && !(await exists(connection, ssh))) return undefined;
      for (const cluster of newClusters) {
        const paths = nodePaths(data_dir ?? defaultDataDir(`${cluster}/${name}`));
        const owner = await installedOwner(connection, paths);
        if (owner?.cluster !== cluster || owner.node !== name) continue;
        return this.#lost(
          `The state lacks cluster '${cluster}', but ${connection.description} already has its node '${name}'. If a colleague or another stack has the state, deploy from there. A recovery needs the cluster's keys: put your copy of ${recoveryFileName(cluster)} into ${this.place.folder}, unless the program has a repository for the cluster's backups.`,
          `To start anew on the same servers, recover the state and destroy the cluster first. If the keys are lost too, stop the agent on each server (on this one, ${stopByHand(owner, paths)}) and delete its directory (${paths.directory}).`,
        );
      }
      return undefined;
    };
    if (newClusters.size === 0) return undefined;
    return context.providerData.machines
      .use(targetOf({ ssh }), operationOf(context), look)
      .catch((error: unknown) => {
        // The apply reports a machine that it cannot use.
        if (error instanceof InstallError) return undefined;
        throw error;
      });
  }

  /** For a stack that deploys to the cluster of another. An image that a killed deploy has left needs no recovery. */
  async #ofThing(
    context: Context,
    type: string,
    planned: ThingPlan,
  ): Promise<PluginError | undefined> {
    const kind = type === "covey_image" ? undefined : thingTypes[type]?.declared;
    if (!kind || !isPlaced(planned) || planned.name === undefined) return undefined;
    const { hasResources, newClusters } = context.providerData.plan.state;
    if (hasResources || newClusters.size > 0 || (await this.stored.hasResources()))
      return undefined;
    const { name, cluster } = planned;
    // The apply reports a cluster that it cannot ask.
    const found = await askBriefly(context, cluster, (client, call) =>
      kind.find(client, name, call),
    );
    if (found === undefined) return undefined;
    const noun = type.replace("covey_", "").replaceAll("_", " ");
    return new PluginError(
      `Terraform's state is empty, but ${noun} '${name}' exists already`,
      `If this stack has deployed it, its state is lost. An interrupted deploy can leave an empty state.\n\n${this.#remedy()}\n\nIf another stack has deployed it, give this ${noun} another name.`,
      ["name"],
    );
  }

  #lost(sign: string, anew: string): PluginError {
    return new PluginError("Terraform's state is lost", `${sign}\n\n${this.#remedy()}\n\n${anew}`);
  }

  /** Terraform does not wrap an indented line, so it can be copied. */
  #remedy(): string {
    return `To bring the state back, without any change in the cluster,\n  run ${this.#command}`;
  }
}

/** One refusal is enough, because each resource of the stack would have one. */
function refuseOnce({ providerData: { plan } }: Context, refusal: PluginError | undefined): void {
  if (!refusal || plan.state.isRefused) return;
  plan.state.isRefused = true;
  throw refusal;
}

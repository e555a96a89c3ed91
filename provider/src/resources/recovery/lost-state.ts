/** Refuses a plan that would create again what a lost state had. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { rebuildFileName, recoverStateCommand, recoveryFileName } from "@covey/agent/contract";
import type { StatePlace } from "@covey/agent/files";
import { UnreachableError } from "../../client";
import {
  type Connection,
  InstallError,
  installedOwner,
  nodePaths,
  stopByHand,
} from "../../connection";
import { type DeferrableContext, isUnknown, PluginError, type Resource } from "../../plugin";
import type { ClusterPlan } from "../cluster/schema";
import { allKnown } from "../known";
import { operationOf } from "../node/explained";
import { exists } from "../node/machine-needs";
import { defaultDataDir } from "../node/node-plan";
import type { NodePlan } from "../node/schema/schema";
import { targetOf } from "../node/target";
import type { ProviderData } from "../provider-data";
import { RecoveryFiles } from "./recovery-files";
import type { StoredState } from "./stored-state";

type Context = DeferrableContext<ProviderData>;
type Definition = Resource<ProviderData>["definition"];
type Model = Readonly<Record<string, unknown>>;

/**
 * To Terraform, an empty state is a first deploy. Three things tell them apart: the recovery file, a
 * machine that runs the node already, and a cluster that has the resource already.
 */
export class LostState {
  /** The clusters that Terraform has shown with a state. A replacement is planned like a creation. */
  readonly #storedClusters = new Set<unknown>();
  readonly #newClusters = new Set<string>();
  /** The keys of the clusters that have not answered. Otherwise each new resource would wait for them. */
  readonly #silentClusters = new Set<string>();
  #hasSeenState = false;
  #hasRefused = false;
  readonly #command: string;

  constructor(
    private readonly place: StatePlace,
    private readonly stored: Pick<StoredState, "addressOf" | "hasResources" | "isInAnyStack">,
  ) {
    this.#command = recoverStateCommand(place.stack);
  }

  watching({ definition }: Resource<ProviderData>): Resource<ProviderData> {
    const seen = <State extends Model>(state: State): State => {
      this.#hasSeenState = true;
      if (definition.type === "covey_cluster") this.#storedClusters.add(state["name"]);
      return state;
    };
    return {
      definition: {
        ...definition,
        create: (context, plan) => this.#withWholeCommand(() => definition.create(context, plan)),
        read: (context, state) => definition.read(context, seen(state)),
        delete: (context, state) => definition.delete(context, seen(state)),
        modifyPlan: async (context, request) => {
          const { prior, planned, config } = request;
          if (prior) seen(prior);
          // The plan has the defaults, and only the configuration tells that `data_dir` is not set.
          else
            await this.#refuseCreating(context as Context, definition, {
              ...planned,
              data_dir: config["data_dir"],
            });
          return (await definition.modifyPlan?.(context, request)) ?? planned;
        },
      },
    };
  }

  /** A resource that finds itself in the cluster does not know its stack. */
  async #withWholeCommand<T>(act: () => Promise<T> | T): Promise<T> {
    try {
      return await act();
    } catch (error) {
      if (!(error instanceof PluginError)) throw error;
      const detail = error.detail.replace(recoverStateCommand(undefined), () => this.#command);
      throw new PluginError(error.summary, detail, error.path, { cause: error.cause });
    }
  }

  async #refuseCreating(context: Context, definition: Definition, plan: Model): Promise<void> {
    const refusal =
      this.#ofRebuild() ??
      (definition.type === "covey_cluster"
        ? await this.#ofCluster(plan as ClusterPlan)
        : definition.type === "covey_node"
          ? await this.#ofNode(context, plan as NodePlan)
          : await this.#ofWork(context, definition, plan));
    // One refusal is enough, because each resource of the stack would have one.
    if (!refusal || this.#hasRefused) return;
    this.#hasRefused = true;
    throw refusal;
  }

  /** The nodes of an interrupted rebuild run, and have none of the cluster's data. */
  #ofRebuild(): PluginError | undefined {
    const file = [...this.#storedClusters]
      .map((name) => join(this.place.folder, rebuildFileName(String(name))))
      .find((one) => existsSync(one));
    if (file === undefined) return undefined;
    return new PluginError(
      "The rebuild of the cluster has not finished",
      `A deploy would start the services without their data. Nothing was changed. Run 'covey rebuild' again, and deploy afterwards. If you do not want the backup's data, delete ${file}.`,
    );
  }

  async #ofCluster({ name, voters }: ClusterPlan): Promise<PluginError | undefined> {
    if (isUnknown(name) || this.#storedClusters.has(name)) return undefined;
    if ((await this.stored.addressOf("covey_cluster", name)) !== undefined) return undefined;
    this.#newClusters.add(name);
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
    if (!isUnknown(node.cluster) || node.docker !== null) return undefined;
    if (isUnknown(name) || isUnknown(data_dir) || !allKnown(ssh)) return undefined;
    const look = async (connection: Connection): Promise<PluginError | undefined> => {
      if (ssh !== null && !(await exists(connection, ssh))) return undefined;
      for (const cluster of this.#newClusters) {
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
    if (this.#newClusters.size === 0) return undefined;
    return context.providerData.machines
      .use(targetOf({ ssh }), operationOf(context), look)
      .catch((error: unknown) => {
        // The apply reports a machine that it cannot use.
        if (error instanceof InstallError) return undefined;
        throw error;
      });
  }

  /** For a stack that deploys to the cluster of another. An image that a killed deploy has left needs no recovery. */
  async #ofWork(
    context: Context,
    definition: Definition,
    { name, cluster }: Model,
  ): Promise<PluginError | undefined> {
    if (typeof name !== "string" || typeof cluster !== "string") return undefined;
    if (this.#hasSeenState || this.#newClusters.size > 0 || definition.type === "covey_image")
      return undefined;
    if (this.#silentClusters.has(cluster)) return undefined;
    if (await this.stored.hasResources()) return undefined;
    const providerData = { ...context.providerData, accessKey: cluster };
    const find = (): unknown => definition.import?.({ ...context, providerData }, name);
    if (!(await this.#orNothing(cluster, find))) return undefined;
    const noun = definition.type.replace("covey_", "").replaceAll("_", " ");
    return new PluginError(
      `Terraform's state is empty, but ${noun} '${name}' exists already`,
      `If this stack has deployed it, its state is lost. An interrupted deploy can leave an empty state.\n\n${this.#remedy()}\n\nIf another stack has deployed it, give this ${noun} another name.`,
      ["name"],
    );
  }

  /** The apply reports a cluster that it cannot ask. */
  async #orNothing(cluster: string, find: () => unknown): Promise<unknown> {
    try {
      return await find();
    } catch (error) {
      if (error instanceof PluginError && error.cause instanceof UnreachableError)
        this.#silentClusters.add(cluster);
      return undefined;
    }
  }

  #lost(sign: string, anew: string): PluginError {
    return new PluginError("Terraform's state is lost", `${sign}\n\n${this.#remedy()}\n\n${anew}`);
  }

  /** Terraform does not wrap an indented line, so it can be copied. */
  #remedy(): string {
    return `To bring the state back, without any change in the cluster,\n  run ${this.#command}`;
  }
}

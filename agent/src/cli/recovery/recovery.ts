/** The steps of `covey recover-state` and `covey rebuild`. The state alone says which are done. */
import { rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { hostOfNode } from "../../client/index";
import { type ApiClient, type StateRecovery, recoveryFileName } from "../../contract/index";
import { rebuildFileName } from "../../contract/state-recovery";
import { replaceFileSync } from "../../lib/files/index";
import { errorMessage } from "../../model/error-message";
import { withBackupFolder } from "../backup/file";
import { restoreFolder, type RestoreOptions } from "../backup/restore";
import { clientOf, routeOf } from "../connection";
import { clustersIn } from "../project-clusters";
import { Interrupted } from "../terraform/command";
import { type Stack, stacksOfProject, type VariableOptions } from "../terraform/project";
import { Terraform, withScratch } from "../terraform/terraform";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { decoded, type Key, keyOfBackup, readKey } from "./keys";
import { type Change, RecoveryPlans, type Resource } from "./plans";
import { beyondRecovery, emptyIfCutOff, placeOf, recoveryFileOf, stateBefore } from "./remains";
import { fetchBackup, type Repository } from "./repository";
import {
  changes,
  isCluster,
  isNew,
  isNode,
  isOfCovey,
  listed,
  moveAside,
  strayClusters,
  takeOver,
} from "./take-over";

export interface RecoveryOptions extends VariableOptions, RestoreOptions {
  readonly stack?: string;
  /** The id of a backup in the program's repository. */
  readonly backup?: string;
}

const isMachine = (one: Resource): boolean => isCluster(one) || isNode(one);

const requestMs = 130_000;
/** They travel in one variable of the environment, which holds 128 KiB, and may have keys. */
const hostsMax = 16;
const answerMs = 20_000;

export async function recover(
  files: readonly string[],
  options: RecoveryOptions,
  world: World,
): Promise<void> {
  if (files.length > 0 && options.backup !== undefined)
    throw new UsageError("name either a file, or by --backup a backup in the repository");
  if (options.isRebuild && !options.yes && !world.screen.hasKeyboard)
    throw new UsageError("there is no terminal on which to confirm the restore: add --yes");
  const paths = files.map((file) => resolve(world.terminal.folder, file));
  const start = async (scratch: string): Promise<Recovery> => {
    const { terminal } = world;
    terminal.error("covey: running the program\n");
    const project = namedStack(await stacksOfProject(terminal, options), options.stack);
    const aside = await emptyIfCutOff(project, placeOf(project, terminal));
    if (aside !== undefined)
      terminal.error(`covey: the state was cut off, and is kept as ${aside}\n`);
    return new Recovery(world, options, project, scratch).withPlan();
  };
  await withScratch(async (scratch) => {
    const [path] = paths;
    if (!options.isRebuild) {
      const keys = await Promise.all(paths.map((one) => readKey(one, world)));
      await (await start(scratch)).recoverState(keys);
    } else if (path === undefined) await (await start(scratch)).rebuild();
    else
      await withBackupFolder(path, world, async (folder) => (await start(scratch)).rebuild(folder));
  });
}

function namedStack(stacks: readonly Stack[], name: string | undefined): Stack {
  const [one, other] = stacks.filter((stack) => stack.name === (name ?? stack.name));
  if (one && !other) return one;
  const names = stacks.map((stack) => stack.name).join(", ");
  throw new UsageError(`name one of the program's stacks by --stack: ${names}`);
}

class Recovery {
  readonly #project: Stack;
  readonly #terraform: Terraform;
  readonly #plans: RecoveryPlans;
  /** The program's resources with their values, and what the state had of them at the start. */
  #plan: readonly Change[] = [];

  constructor(
    private readonly world: World,
    private readonly options: RecoveryOptions,
    project: Stack,
    private readonly scratch: string,
  ) {
    this.#project = project;
    this.#terraform = new Terraform(this.#project, world.terminal, scratch);
    this.#plans = new RecoveryPlans(this.#terraform);
  }

  async withPlan(): Promise<this> {
    this.#plan = await this.#plans.plan();
    return this;
  }

  async recoverState(given: readonly Key[]): Promise<void> {
    const former = stateBefore(placeOf(this.#project, this.world.terminal));
    const keys = given.length > 0 ? given : await this.#findKeys(former);
    await this.#dropStrays(keys);
    if (former !== undefined) await this.#keepFrom(former);
    try {
      await this.#finish(keys);
    } catch (error) {
      if (error instanceof UsageError || error instanceof Interrupted) throw error;
      if (!keys.some((one) => one.isUnfinished)) throw error;
      this.#tell(errorMessage(error).replace(/^.*\n/, ""));
      this.#tell(
        "the first deploy has not finished, so the next deploy creates the cluster's work",
      );
      await this.#finish(keys, true);
    }
  }

  async rebuild(folder = this.#fetch()): Promise<void> {
    const key = keyOfBackup(folder);
    if (this.#clusters().join() !== key.cluster)
      throw new UsageError(
        `the backup is of cluster '${key.cluster}', so the stack must have that cluster and no other`,
      );
    await this.#dropStrays([key]);
    const { folder: home } = placeOf(this.#project, this.world.terminal);
    const unfinished = join(home, rebuildFileName(key.cluster));
    if (this.#plan.some((one) => isOfCovey(one) && !isMachine(one) && !isNew(one))) {
      await this.#withCluster(refuseSilent);
      this.#tell("the cluster runs and the state knows its work, so nothing is restored");
    } else {
      this.#tell("installing the nodes");
      replaceFileSync(unfinished, "'covey rebuild' has not finished: run it again.\n");
      this.#tell(...(await takeOver(this.#plans, this.#recovery([key], true), isMachine)));
      await this.#withCluster((client) => restoreFolder(client, this.world, folder, this.options));
    }
    await this.#finish([key]);
    rmSync(unfinished, { force: true });
  }

  async #keepFrom(former: string): Promise<void> {
    const kept = beyondRecovery(former, this.#plan);
    if (kept === undefined) return;
    this.#tell("taking what the cluster cannot tell from the state's backup");
    await this.#terraform.push(kept);
    await this.withPlan();
  }

  async #finish(keys: readonly Key[], isUnfinished = false): Promise<void> {
    this.#tell(`reading the program's ${isUnfinished ? "nodes" : "resources from the cluster"}`);
    const recovery = { ...this.#recovery(keys, false), isUnfinished };
    const warnings = await takeOver(this.#plans, recovery, isUnfinished ? isMachine : isOfCovey);
    this.#tell(...new Set([...warnings, ...(await this.#plans.refresh())]));
    this.world.terminal.out(verdict(await this.#plans.plan()));
  }

  #recovery(keys: readonly Key[], isRebuild: boolean): StateRecovery {
    const hosts = this.#plan.filter(isNode).flatMap(({ values }) => hostOfNode(values) ?? []);
    return { joinKeys: keys.map(({ text }) => text), isRebuild, hosts: hosts.slice(0, hostsMax) };
  }

  async #dropStrays(keys: readonly Key[]): Promise<void> {
    for (const { address } of strayClusters(this.#plan, keys)) {
      this.#tell(`dropping the keys that a refused deploy made for ${address}; no node has them`);
      await this.#terraform.forget(address);
    }
  }

  #clusters(): string[] {
    return this.#plan.filter(isCluster).map(({ values }) => String(values["name"]));
  }

  /** @param former the state before an interrupted run, which has the keys too */
  async #findKeys(former: string | undefined): Promise<readonly Key[]> {
    if (this.options.backup !== undefined) return [keyOfBackup(this.#fetch())];
    const place = placeOf(this.#project, this.world.terminal);
    const stored = clustersIn(former, "the state's backup");
    const keys: Key[] = [];
    for (const name of this.#clusters()) {
      const file = recoveryFileOf(name, this.#project, place);
      const { joinKey, source = "" } = stored.find((one) => one.name === name) ?? {};
      if (file !== undefined) keys.push(await readKey(file, this.world));
      else if (joinKey !== undefined) keys.push(decoded(joinKey, source));
      else return [keyOfBackup(this.#fetch())];
    }
    return keys;
  }

  #fetch(): string {
    const [cluster = "NAME", other] = this.#clusters();
    const { values = {} } = this.#plan.find(({ type }) => type === "covey_backup") ?? {};
    const { isRebuild, backup = "latest" } = this.options;
    if (other !== undefined || !values["repository"] || !values["password"])
      throw new UsageError(
        `name ${isRebuild ? "" : `your copy of ${recoveryFileName(cluster)}, or `}a backup's file or folder. Without one, the stack must have one cluster, with a 'backup' whose repository and password a plan knows`,
      );
    this.#tell("reading the backup from the repository");
    return fetchBackup(values as unknown as Repository, { cluster, backup }, this.scratch);
  }

  async #withCluster(use: (client: ApiClient) => Promise<void>): Promise<void> {
    const [place] = clustersIn(await this.#terraform.state(), this.#project.root);
    if (!place) throw new UsageError(`a state exists, but has no cluster. ${moveAside}`);
    const client = clientOf({
      ...place,
      ...routeOf(place.ssh, this.world.terminal),
      timeoutMs: requestMs,
    });
    await use(client).finally(() => client.close());
  }

  #tell(...sentences: readonly string[]): void {
    for (const one of sentences) this.world.terminal.error(`covey: ${one}\n`);
  }
}

async function refuseSilent(client: ApiClient): Promise<void> {
  await client.agent({ signal: AbortSignal.timeout(answerMs) }).catch((cause: unknown) => {
    throw new UsageError(`a state exists, and its cluster does not answer. ${moveAside}`, {
      cause,
    });
  });
}

function verdict(plan: readonly Change[]): string {
  const open = plan.filter(changes);
  const declared = plan.filter(({ action }) => action !== "delete");
  const has = `The state has ${declared.filter((one) => !isNew(one)).length} of the program's ${declared.length} resources`;
  if (open.length === 0) return `${has}, and the plan is empty.\n`;
  const others = open.some((one) => isNew(one) && !isOfCovey(one))
    ? "Covey recovers only its own resources: import those of other providers before you deploy.\n"
    : "";
  return `${has}. The next deploy would:\n${listed(open)}\n${others}`;
}

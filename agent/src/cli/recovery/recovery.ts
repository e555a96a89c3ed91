/** The steps of `covey recover-state` and `covey rebuild`. The state alone says which are done. */
import { existsSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { hostOfNode } from "../../client/index";
import { type ApiClient, type StateRecovery, recoveryFileName } from "../../contract/index";
import { removing, withBackupFolder } from "../backup/file";
import { restoreFolder, type RestoreOptions } from "../backup/restore";
import { clientOf, routeOf } from "../connection";
import { clustersIn } from "../project-clusters";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import { type Key, keyOfBackup, readKey } from "./keys";
import { openProject, type Project, type ProjectOptions } from "./project";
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
import { type Change, type Resource, Terraform } from "./terraform";

export interface RecoveryOptions extends ProjectOptions, RestoreOptions {
  /** The id of a backup in the program's repository. */
  readonly backup?: string;
}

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
  if (options.isRebuild && !options.yes && !world.screen.terminal)
    throw new UsageError("there is no terminal on which to confirm the restore: add --yes");
  const paths = files.map((file) => resolve(world.terminal.folder, file));
  const scratch = mkdtempSync(join(tmpdir(), "covey-recovery-"));
  const start = (): Recovery => new Recovery(world, options, scratch);
  await removing(scratch, async () => {
    const [path] = paths;
    if (!options.isRebuild) {
      const keys = await Promise.all(paths.map((one) => readKey(one, world)));
      await start().recoverState(keys);
    } else if (path === undefined) await start().rebuild();
    else await withBackupFolder(path, world, (folder) => start().rebuild(folder));
  });
}

class Recovery {
  readonly #project: Project;
  readonly #terraform: Terraform;
  /** The program's resources with their values, and what the state had of them at the start. */
  readonly #plan: readonly Change[];

  constructor(
    private readonly world: World,
    private readonly options: RecoveryOptions,
    private readonly scratch: string,
  ) {
    this.#project = openProject(world.terminal, options);
    this.#terraform = new Terraform(this.#project, world.terminal.env, scratch);
    this.#terraform.init();
    this.#plan = this.#terraform.plan();
  }

  async recoverState(given: readonly Key[]): Promise<void> {
    const keys = given.length > 0 ? given : await this.#findKeys();
    this.#dropStrays(keys);
    this.#finish(keys);
  }

  async rebuild(folder = this.#fetch()): Promise<void> {
    const key = keyOfBackup(folder);
    if (this.#clusters().join() !== key.cluster)
      throw new UsageError(
        `the backup is of cluster '${key.cluster}', so the stack must have that cluster and no other`,
      );
    this.#dropStrays([key]);
    const isMachine = (one: Resource): boolean => isCluster(one) || isNode(one);
    if (this.#plan.some((one) => isOfCovey(one) && !isMachine(one) && !isNew(one))) {
      await this.#withCluster(refuseSilent);
      this.#tell("the cluster runs and the state knows its work, so nothing is restored");
    } else {
      this.#tell("installing the nodes");
      this.#tell(...takeOver(this.#terraform, this.#recovery([key], true), isMachine));
      await this.#withCluster((client) => restoreFolder(client, this.world, folder, this.options));
    }
    this.#finish([key]);
  }

  #finish(keys: readonly Key[]): void {
    this.#tell("reading the program's resources from the cluster");
    const recovery = this.#recovery(keys, false);
    const warnings = takeOver(this.#terraform, recovery, isOfCovey);
    this.#tell(...new Set([...warnings, ...this.#terraform.refresh()]));
    this.world.terminal.out(verdict(this.#terraform.plan()));
  }

  #recovery(keys: readonly Key[], isRebuild: boolean): StateRecovery {
    const hosts = this.#plan.filter(isNode).flatMap(({ values }) => hostOfNode(values) ?? []);
    return { joinKeys: keys.map(({ text }) => text), isRebuild, hosts: hosts.slice(0, hostsMax) };
  }

  #dropStrays(keys: readonly Key[]): void {
    for (const { address } of strayClusters(this.#plan, keys)) {
      this.#tell(`dropping the keys that a refused deploy made for ${address}; no node has them`);
      this.#terraform.forget(address);
    }
  }

  #clusters(): string[] {
    return this.#plan.filter(isCluster).map(({ values }) => String(values["name"]));
  }

  async #findKeys(): Promise<readonly Key[]> {
    const files = this.#clusters().map((name) =>
      join(this.#project.folder, recoveryFileName(name)),
    );
    return this.options.backup === undefined && files.every((file) => existsSync(file))
      ? Promise.all(files.map((file) => readKey(file, this.world)))
      : [keyOfBackup(this.#fetch())];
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
    const [place] = clustersIn(this.#terraform.state(), this.#project.root);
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
  const has = `The state has ${plan.filter((one) => !isNew(one)).length} of the program's ${plan.length} resources`;
  if (open.length === 0) return `${has}, and the plan is empty.\n`;
  const others = open.some((one) => isNew(one) && !isOfCovey(one))
    ? "Covey recovers only its own resources: import those of other providers before you deploy.\n"
    : "";
  return `${has}. The next deploy would:\n${listed(open)}\n${others}`;
}

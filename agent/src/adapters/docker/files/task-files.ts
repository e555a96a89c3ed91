import { dirname, join } from "node:path";
import type Docker from "dockerode";
import type { ContainerInspectInfo } from "dockerode";
import { secretsDirectory } from "../../../model/task/provision";
import type { SecretFile, TextFile } from "../../../model/task/provision";
import type { TaskSpec } from "../../../model/task/task";
import type { Mount } from "../../../ports/containers";
import type { Log } from "../../../ports/log";
import type { EngineCalls } from "../engine/engine-calls";
import { label } from "../spec-label";
import { uidOf } from "./container-user";
import { secretsRoot } from "./secrets-root";
import { TaskDirectories } from "./task-directories";
import type { Entry } from "./task-directories";

interface Holder {
  readonly taskId: string;
  /** The user of its process. */
  readonly user: string;
  /** undefined: it has no secrets. An empty owner or mode is the default. */
  readonly secrets: { readonly owner: string; readonly mode: string } | undefined;
  readonly hasFiles: boolean;
}

/**
 * Creates and removes the secrets and files of tasks with their containers. Tasks without them cost
 * nothing.
 */
export class TaskFiles {
  private readonly secrets: TaskDirectories;
  /** On the disk, because many machines forbid running a program from /run or /dev/shm. */
  private readonly files: TaskDirectories;
  private readonly filesRoot: string;
  /** Containers with secrets or files, by id. */
  private readonly holders = new Map<string, Holder>();

  constructor(
    private readonly docker: Docker,
    private readonly engine: EngineCalls,
    private readonly options: {
      readonly cluster: string;
      readonly node: string;
      readonly artifactsDir: string;
      readonly log: Log;
    },
  ) {
    this.filesRoot = join(options.artifactsDir, "files");
    this.secrets = new TaskDirectories(secretsRoot(options.cluster, options.node));
    this.files = new TaskDirectories({ located: () => Promise.resolve(this.filesRoot) });
  }

  /** Runs `create` with the mounts of the task's secrets and files. */
  with<T>({ id, provision }: TaskSpec, create: (mounts: Mount[]) => Promise<T>): Promise<T> {
    const { secrets = [], files = [] } = provision ?? {};
    return this.secrets.with(id, secrets.map(secretEntry), (inMemory) =>
      this.files.with(id, files.map(fileEntry), (onDisk = "") =>
        create([
          ...(inMemory === undefined ? [] : [readOnly(inMemory, secretsDirectory)]),
          ...files.map(({ path }, index) => readOnly(join(onDisk, String(index)), path)),
        ]),
      ),
    );
  }

  /**
   * Remembers an inspected container. The worker inspects each container before it starts or
   * removes it, an adopted one too.
   */
  saw({ Id: id, Config: config, Mounts: mounts }: ContainerInspectInfo): void {
    const taskId = config.Labels[label.task] ?? "";
    const { cluster, node } = this.options;
    const inMemory = join("/covey/secrets", cluster, node, taskId);
    const hasSecrets = mounts.some(
      ({ Source: source, Destination: target }) =>
        target === secretsDirectory && source.endsWith(inMemory),
    );
    const onDisk = join(this.filesRoot, taskId);
    const hasFiles = mounts.some(({ Source: source }) => dirname(source) === onDisk);
    if (!hasSecrets && !hasFiles) return;
    const [owner = "", mode = ""] = (config.Labels[label.secretAccess] ?? "").split(":");
    const secrets = hasSecrets ? { owner, mode } : undefined;
    this.holders.set(id, { taskId, user: config.User, secrets, hasFiles });
  }

  /** The owner is known only now, because the user's name may be defined in the image. */
  async beforeStart(id: string): Promise<void> {
    const holder = this.holders.get(id);
    if (!holder) return;
    const { taskId, user, secrets, hasFiles } = holder;
    if (hasFiles) await this.files.give(taskId, await this.uidOf(id, user));
    if (!secrets) return;
    const uid = await this.uidOf(id, secrets.owner || user);
    // A container that starts as root often serves as another user, whom only its image knows.
    const mode = secrets.mode || (uid === 0 ? "444" : "400");
    await this.secrets.give(taskId, uid, Number.parseInt(mode, 8));
  }

  async removed(id: string): Promise<void> {
    const holder = this.holders.get(id);
    if (!holder) return;
    this.holders.delete(id);
    if (holder.secrets) await this.secrets.remove(holder.taskId);
    if (holder.hasFiles) await this.files.remove(holder.taskId);
  }

  /**
   * Call this before the containers are listed. The returned function takes the tasks that have
   * one.
   */
  async sweeping(): Promise<(tasks: readonly string[]) => Promise<void>> {
    const sweeps = await Promise.all([this.secrets.sweeping(), this.files.sweeping()]);
    return async (tasks) => {
      const owners = new Set(tasks);
      for (const sweep of sweeps)
        await sweep(owners).catch((error: unknown) => {
          this.options.log.warn("the secrets or files of ended tasks could not be removed", {
            error: String(error),
          });
        });
    };
  }

  private uidOf(id: string, user: string): Promise<number> {
    return this.engine.call(`looking for user '${user}'`, (signal) =>
      uidOf(this.docker, id, user, signal),
    );
  }
}

function secretEntry({ name, value }: SecretFile): Entry {
  return { name, content: value, mode: 0o400 };
}

function fileEntry({ text, base64, mode }: TextFile, index: number): Entry {
  const content = Buffer.from(text, base64 ? "base64" : "utf8");
  return { name: String(index), content, mode: Number.parseInt(mode, 8) };
}

function readOnly(source: string, target: string): Mount {
  return { source, target, readOnly: true };
}

/** Joins the cluster's backups with the node's disk, its tasks, the store and the other voters. */
import { createHmac } from "node:crypto";
import { resolve } from "node:path";
import type { NodeImages } from "../../adapters/backups/outgoing";
import { systemClock } from "../../adapters/system/clock";
import { backupService } from "../../api/grpc/backup-service";
import { serve } from "../../api/grpc/peer-server";
import { version } from "../../contract/version";
import { savesCluster } from "../../model/backup/backup";
import { errorMessage } from "../../model/error-message";
import { isTerminal, type TaskSpec, type TaskRecord } from "../../model/task/task";
import type { BackupHolder, BackupsWorld } from "../../ports/backups";
import { ContainerError } from "../../ports/containers";
import type { TaskVolumes } from "../../ports/volumes";
import type { NodeWorks } from "./backup-works";
import type { NodePart, PartContext } from "../part";

export class NodeBackups implements NodePart, BackupsWorld {
  readonly self: string;
  readonly identity: BackupsWorld["identity"];
  readonly services = [
    serve(backupService, {
      List: async (_request, from) => (await this.filesFor(from)).list(),
      Fetch: async ({ id }, from) => (await this.filesFor(from)).fetch(id, from),
      Read: async ({ id, offset }, from) => (await this.filesFor(from)).read(id, offset),
    }),
  ];
  private readonly client;
  private loaded: Promise<NodeWorks> | undefined;

  constructor(
    private readonly context: PartContext,
    private readonly images: NodeImages,
  ) {
    const { config, peers } = context;
    const { cluster, token, seed = token } = config;
    const passwords = createHmac("sha256", seed).update("covey backup").digest("hex").slice(0, 16);
    this.self = config.node;
    this.identity = { cluster, version, passwords };
    this.client = peers.client(backupService);
  }

  voters(): readonly string[] {
    return this.context.peers.voters();
  }

  holderOn(node: string): BackupHolder {
    return {
      list: () => this.client.call(node, "List", {}),
      fetch: async (id) => {
        await this.client.call(node, "Fetch", { id });
      },
      read: (id, offset) => this.client.call(node, "Read", { id, offset }),
    };
  }

  works(): Promise<NodeWorks> {
    const { store, config } = this.context;
    const root = resolve(config.dataDir, "backups");
    return (this.loaded ??= import("./backup-works.js").then(({ openWorks }) =>
      openWorks(root, store, this.images, (node) => this.holderOn(node)),
    ));
  }

  /** The task that runs restic mounts a fresh backup, as another task mounts a volume's snapshot. */
  around(volumes: TaskVolumes): TaskVolumes {
    return {
      isPaused: (container) => volumes.isPaused(container),
      prepare: (task, ...rest) =>
        savesCluster(task) ? this.prepare(task) : volumes.prepare(task, ...rest),
      mounts: async (task) =>
        savesCluster(task) ? (await this.works()).outgoing.mounts(task.id) : volumes.mounts(task),
    };
  }

  taskChanged({ spec: task, status }: TaskRecord): void {
    if (!isTerminal(status.state) || !savesCluster(task)) return;
    this.works()
      .then(({ outgoing }) => outgoing.remove(task.id))
      .catch((error: unknown) =>
        this.context.log.warn("cannot remove the files of a backup", {
          error: errorMessage(error),
        }),
      );
  }

  private async filesFor(caller: string): Promise<BackupHolder> {
    if (this.voters().includes(caller)) return (await this.works()).files;
    throw new Error(`it does not know '${caller}' as a voter`);
  }

  private async prepare({ id, env }: TaskSpec): Promise<void> {
    const works = await this.works();
    const header = {
      ...this.identity,
      atMs: Math.floor(systemClock.wallMs()),
      line: env["COVEY_DATA"] ?? "",
    };
    try {
      await works.outgoing.fill(id, { ...header, ...(await works.readContents()) });
    } catch (cause) {
      throw new ContainerError("refused", `the node made no backup: ${errorMessage(cause)}`, {
        cause,
      });
    }
  }
}

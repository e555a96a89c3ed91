/** Joins the cluster's backups with the node's disk, its tasks, the store and the other voters. */
import { createHmac } from "node:crypto";
import { resolve } from "node:path";
import type { NodeImages } from "../adapters/backups/outgoing";
import type { ConsulStoreOptions } from "../adapters/consul/store/store";
import { systemClock } from "../adapters/system/clock";
import { BackupClient, type BackupDoor } from "../api/grpc/backup-service";
import type { AgentConfig } from "../contract/index";
import { version } from "../contract/version";
import { savesCluster } from "../model/backup/backup";
import { errorMessage } from "../model/error-message";
import { isTerminal, type TaskSpec, type TaskStatus } from "../model/task/task";
import type { BackupHolder, BackupsWorld } from "../ports/backups";
import { ContainerError } from "../ports/containers";
import type { TaskVolumes } from "../ports/volumes";
import type { NodeWorks } from "./backup-works";
import type { Peers } from "./peers";

interface Parts {
  readonly door: BackupDoor;
  readonly peers: Peers;
  readonly store: ConsulStoreOptions;
  readonly images: NodeImages;
}

export class NodeBackups implements BackupsWorld {
  readonly self: string;
  readonly identity: BackupsWorld["identity"];
  private readonly client: BackupClient;
  private loaded: Promise<NodeWorks> | undefined;

  constructor(
    private readonly config: AgentConfig,
    private readonly parts: Parts,
  ) {
    const { cluster, tls, token, seed = token } = config;
    const passwords = createHmac("sha256", seed).update("covey backup").digest("hex").slice(0, 16);
    this.self = config.node;
    this.identity = { cluster, version, passwords };
    this.client = new BackupClient({ tls, log: parts.store.log });
    parts.door.serve(async (caller) => {
      if (this.voters().includes(caller)) return (await this.works()).files;
      throw new Error(`it does not know '${caller}' as a voter`);
    });
  }

  voters(): readonly string[] {
    return this.parts.peers.voters();
  }

  holderOn(node: string): BackupHolder {
    return this.client.holder(() => this.parts.peers.endpointOf(node));
  }

  works(): Promise<NodeWorks> {
    const { store, images } = this.parts;
    const root = resolve(this.config.dataDir, "backups");
    return (this.loaded ??= import("./backup-works.js").then(({ openWorks }) =>
      openWorks(root, store, images, (node) => this.holderOn(node)),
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

  heard({ spec: task, status }: { readonly spec: TaskSpec; readonly status: TaskStatus }): void {
    if (!isTerminal(status.state) || !savesCluster(task)) return;
    this.works()
      .then(({ outgoing }) => outgoing.remove(task.id))
      .catch((error: unknown) =>
        this.parts.store.log.warn("cannot remove the files of a backup", {
          error: errorMessage(error),
        }),
      );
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

import type Docker from "dockerode";
import { taskLabels } from "../../../model/task/task-labels";
import type { Containers } from "../../../ports/containers";
import type { MountState, MountWish, StorageServices } from "../../../ports/storage-services";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineCalls, type EngineOptions } from "../engine/engine-calls";
import { label } from "../spec-label";

const program = "/program/storage";
/**
 * When Docker itself stops, it kills tasks after 10 s. A mount can write its last data and end its
 * session only after them.
 */
const stopWithinSeconds = 20;

/** Runs the program of a storage's service: commands in its task, and each mount beside it. */
export class StorageContainers implements StorageServices {
  private readonly docker: Docker;
  private readonly engine: EngineCalls;

  constructor(
    private readonly options: EngineOptions & { readonly cluster: string },
    private readonly containers: Pick<Containers, "list" | "exec">,
  ) {
    ({ docker: this.docker, engine: this.engine } = connectEngine(options));
  }

  async run(storage: string, words: readonly string[], deadlineMs: number): Promise<string> {
    const id = await this.taskOf(storage);
    const { exitCode, output } = await this.containers.exec(id, [program, ...words], deadlineMs);
    if (exitCode === 0) return output;
    const silent = `it has not answered '${words[0] ?? ""}' within ${deadlineMs / 1000} s`;
    throw new Error(`storage '${storage}': ${exitCode === undefined ? silent : output}`);
  }

  async startMount(id: string, { storage, words, folder }: MountWish): Promise<void> {
    const { cluster, node } = this.options;
    const task = await this.taskOf(storage);
    await this.engine.call(`mounting copy ${id}`, async (abortSignal) => {
      const model = await this.docker.getContainer(task).inspect({ abortSignal });
      const container = await this.docker.createContainer({
        name: this.nameOf(id),
        Image: model.Image,
        Entrypoint: [program, ...words],
        Env: model.Config.Env,
        StopTimeout: stopWithinSeconds,
        Labels: { [label.cluster]: cluster, [label.node]: node, [label.mount]: id },
        HostConfig: {
          ...mountRights,
          Dns: model.HostConfig.Dns,
          LogConfig: { Type: "json-file", Config: { "max-size": "1m", "max-file": "2" } },
          // The task's files and secrets.
          VolumesFrom: [task],
          Binds: [`${folder}:/mnt/copy:rshared`],
        },
        abortSignal,
      });
      await container.start({ abortSignal });
    });
  }

  mountOf(id: string): Promise<MountState | undefined> {
    const container = this.docker.getContainer(this.nameOf(id));
    return this.engine.call(`inspecting the mount of copy ${id}`, async (abortSignal) => {
      const found = await container.inspect({ abortSignal }).catch(fine(404));
      if (!found) return undefined;
      if (found.State.Running) return { kind: "running" };
      const log = await container.logs({ stdout: true, tail: 1, abortSignal });
      // The line follows the header of its frame.
      const lastWords = log.subarray(8).toString().trim();
      return { kind: "ended", exitCode: found.State.ExitCode, lastWords };
    });
  }

  async stopMount(id: string): Promise<void> {
    const container = this.docker.getContainer(this.nameOf(id));
    await this.engine.call(`ending the mount of copy ${id}`, (abortSignal) =>
      container.kill({ signal: "TERM", abortSignal }).catch(fine(404, 409)),
    );
  }

  async removeMount(id: string): Promise<void> {
    const container = this.docker.getContainer(this.nameOf(id));
    await this.engine.call(`removing the mount of copy ${id}`, (abortSignal) =>
      container.remove({ force: true, abortSignal }).catch(fine(404)),
    );
  }

  /** Several nodes may share one engine. */
  private nameOf(id: string): string {
    return `covey-mount-${this.options.node}-${id}`;
  }

  private async taskOf(storage: string): Promise<string> {
    const [newest] = (await this.containers.list())
      .filter(
        ({ spec, state }) => spec.labels[taskLabels.service] === storage && state === "running",
      )
      .sort((a, b) => (b.startedAtMs ?? 0) - (a.startedAtMs ?? 0));
    if (newest) return newest.id;
    throw new Error(`no task of service '${storage}' runs there: see 'covey why ${storage}'`);
  }
}

/** Docker's profiles for AppArmor and SELinux forbid every mount. */
const mountRights = {
  Init: true,
  NetworkMode: "host",
  CapAdd: ["SYS_ADMIN"],
  SecurityOpt: ["apparmor=unconfined", "label=disable"],
  Devices: [{ PathOnHost: "/dev/fuse", PathInContainer: "/dev/fuse", CgroupPermissions: "rwm" }],
};

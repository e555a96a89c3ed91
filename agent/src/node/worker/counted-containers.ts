import { ContainerError, type ContainerEvent, type Containers } from "../../ports/containers";
import type {
  ExecOutcome,
  FoundContainer,
  ImageWant,
  Mount,
  PulledImage,
  Stock,
} from "../../ports/containers";
import type { ContainerFailures, ContainerOperation } from "../../ports/control/figures";
import type { Artifact } from "../../model/task/provision";
import type { TaskSpec } from "../../model/task/task";

/** A container engine that counts its failures. */
export class CountedContainers implements Containers {
  private readonly counts = new Map<string, ContainerFailures>();

  constructor(private readonly engine: Containers) {}

  /** Since this object was made. There is one entry for each pair of operation and fault. */
  failures(): ContainerFailures[] {
    return [...this.counts.values()];
  }

  list(): Promise<FoundContainer[]> {
    return this.counted("list", this.engine.list());
  }

  look(taskId: string): Promise<FoundContainer | undefined> {
    return this.counted("look", this.engine.look(taskId));
  }

  ensureImage(want: ImageWant, told?: (progress: string) => void): Promise<string | undefined> {
    return this.counted("image", this.engine.ensureImage(want, told));
  }

  ensureArtifacts(
    artifacts: readonly Artifact[],
    told?: (progress: string) => void,
  ): Promise<PulledImage[]> {
    return this.counted("artifact", this.engine.ensureArtifacts(artifacts, told));
  }

  create(spec: TaskSpec, mounts?: readonly Mount[]): Promise<string> {
    return this.counted("create", this.engine.create(spec, mounts));
  }

  start(id: string, mounts?: readonly Mount[]): Promise<void> {
    return this.counted("start", this.engine.start(id, mounts));
  }

  pause(id: string, paused: boolean): Promise<void> {
    return this.engine.pause(id, paused);
  }

  stop(id: string, graceMs: number): Promise<void> {
    return this.counted("stop", this.engine.stop(id, graceMs));
  }

  remove(id: string): Promise<void> {
    return this.counted("remove", this.engine.remove(id));
  }

  retire(id: string): Promise<void> {
    return this.counted("retire", this.engine.retire(id));
  }

  stock(pulled: readonly PulledImage[], wanted: readonly string[]): Promise<Stock> {
    return this.counted("stock", this.engine.stock(pulled, wanted));
  }

  removeImage(image: PulledImage): Promise<void> {
    return this.counted("remove-image", this.engine.removeImage(image));
  }

  discard(directories: readonly string[]): Promise<void> {
    return this.engine.discard(directories);
  }

  exec(...command: Parameters<Containers["exec"]>): Promise<ExecOutcome> {
    return this.counted("exec", this.engine.exec(...command));
  }

  cpuMs(id: string): Promise<number | undefined> {
    return this.engine.cpuMs(id);
  }

  watch(listener: (event: ContainerEvent) => void, signal: AbortSignal): void {
    this.engine.watch(listener, signal);
  }

  ping(): Promise<string | undefined> {
    return this.engine.ping();
  }

  private async counted<T>(operation: ContainerOperation, work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      if (error instanceof ContainerError) this.count(operation, error.fault);
      throw error;
    }
  }

  private count(operation: ContainerOperation, fault: ContainerError["fault"]): void {
    const key = `${operation} ${fault}`;
    const count = (this.counts.get(key)?.count ?? 0) + 1;
    this.counts.set(key, { operation, fault, count });
  }
}

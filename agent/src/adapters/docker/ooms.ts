import type { ContainerEnd, ContainerEvent } from "../../ports/containers";
import type { EngineEvent } from "./engine/event-stream";
import type { CountKills } from "./kernel-ooms";

/**
 * A container that fails so soon after the kernel killed one of its processes failed because of
 * that.
 */
const consequenceMs = 10_000;
const containersKept = 1024;
/** The exit code after signal KILL. */
const killed = 137;

/**
 * Records the containers in which the kernel killed a process for lack of memory, the main one or a
 * child, and when it last did.
 */
export class Ooms {
  /** The engine's events by container id; the oldest are dropped. */
  private readonly reported = new Map<string, { readonly atMs: number; readonly count: number }>();

  constructor(private readonly kernelKills: CountKills) {}

  note({ containerId, taskId, atMs }: EngineEvent): ContainerEvent {
    const count = (this.reported.get(containerId)?.count ?? 0) + 1;
    this.reported.delete(containerId);
    this.reported.set(containerId, { atMs, count });
    const [oldest] = this.reported.keys();
    if (this.reported.size > containersKept && oldest !== undefined) this.reported.delete(oldest);
    return { kind: "starved", taskId };
  }

  /**
   * Translates an event of the engine: whether the container changed or ended, and whether it ended
   * for lack of memory.
   */
  changeOf({ action, containerId, taskId, exitCode, atMs }: EngineEvent): ContainerEvent {
    if (action !== "die" || exitCode === undefined) return { kind: "changed", taskId };
    const oomKilled = this.explain(containerId, { exitCode, atMs, flagged: false });
    return { kind: "changed", taskId, ended: { containerId, exitCode, oomKilled } };
  }

  /**
   * Whether a container ended for lack of memory. `flagged` is the engine's own `OOMKilled`, which
   * stays set when the container recovers. It counts only where the agent missed the event, for
   * example because it was restarting.
   */
  explain(
    containerId: string,
    end: { readonly exitCode: number; readonly atMs: number; readonly flagged: boolean },
  ): boolean {
    if (end.exitCode === 0) return false;
    if (end.exitCode === killed && this.hasUnreportedKill(containerId)) return true;
    const last = this.reported.get(containerId);
    return last === undefined ? end.flagged : end.atMs - last.atMs < consequenceMs;
  }

  /** Whether an end that containerd reports may be for lack of memory, and must wait for Docker's events. */
  mayExplain({ containerId, exitCode }: ContainerEnd): boolean {
    return exitCode === killed && this.kernelKills(containerId) !== 0;
  }

  /** The engine may report a kill late or never if it ends the container (containerd/containerd#12372). */
  private hasUnreportedKill(containerId: string): boolean {
    return (this.kernelKills(containerId) ?? 0) > (this.reported.get(containerId)?.count ?? 0);
  }
}

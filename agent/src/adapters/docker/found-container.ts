import { uptime } from "node:os";
import type { ContainerInspectInfo } from "dockerode";
import type { FoundContainer, ImageCheck } from "../../ports/containers";
import type { Ooms } from "./ooms";
import { decodeSpec, label } from "./spec-label";

/** Reads a container from `docker inspect`. Throws if its labels are not a task's. */
export function foundContainer(info: ContainerInspectInfo, ooms: Ooms): FoundContainer {
  const { State: state, Config: config } = info;
  const ended = stateOf(state.Status) === "exited";
  const rebooted = ended && endedWithMachine(state);
  const imageCheck = imageCheckOf(info);
  return {
    id: info.Id,
    spec: decodeSpec(config.Labels[label.spec] ?? "", config.Env),
    state: stateOf(state.Status),
    exitCode: ended ? state.ExitCode : undefined,
    oomKilled:
      ended &&
      !rebooted &&
      ooms.explain(info.Id, {
        exitCode: state.ExitCode,
        atMs: Date.parse(state.FinishedAt),
        flagged: state.OOMKilled,
      }),
    ...(rebooted && { rebooted }),
    startedAtMs: startedAt(state.StartedAt),
    ...(state.Pid > 0 && sharesKernel(info) && { pid: state.Pid }),
    ...(imageCheck && { imageCheck }),
    error: state.Error,
  };
}

/** Docker's default for `HEALTHCHECK --timeout`. */
const checkTimeoutMs = 30_000;

function imageCheckOf({ Config: config }: ContainerInspectInfo): ImageCheck | undefined {
  const { Test: [kind, ...words] = [], Timeout: timeoutNs = 0 } = config.Healthcheck ?? {};
  if (kind !== "CMD" && kind !== "CMD-SHELL") return undefined;
  const { Shell: shell = ["/bin/sh", "-c"] } = config as { readonly Shell?: readonly string[] };
  return {
    command: kind === "CMD" ? words : [...shell, ...words],
    timeoutMs: timeoutNs > 0 ? Math.ceil(timeoutNs / 1e6) : checkTimeoutMs,
  };
}

/** gVisor and Kata keep a container's sockets in a kernel of their own. */
function sharesKernel({ HostConfig }: ContainerInspectInfo): boolean {
  return /runc|crun|nvidia|^$/.test(HostConfig.Runtime ?? "");
}

/** When Docker starts, it gives each container that has vanished exit code 255 and the present time. */
function endedWithMachine({
  ExitCode,
  StartedAt,
  FinishedAt,
}: ContainerInspectInfo["State"]): boolean {
  const bootMs = Date.now() - uptime() * 1000;
  return ExitCode === 255 && Date.parse(StartedAt) < bootMs && bootMs < Date.parse(FinishedAt);
}

/** A paused or restarting container counts as running, one that is being removed as ended. */
function stateOf(status: string): FoundContainer["state"] {
  if (status === "created") return "created";
  return ["running", "paused", "restarting"].includes(status) ? "running" : "exited";
}

/** Docker gives the year 1 for a container that never started. */
function startedAt(text: string): number | undefined {
  const atMs = Date.parse(text);
  return Number.isFinite(atMs) && atMs > 0 ? atMs : undefined;
}

export function isRunning({ state }: FoundContainer): boolean {
  return state === "running";
}

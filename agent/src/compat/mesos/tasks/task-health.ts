import type { HealthCheck } from "../../../model/task/health";
import type { TaskPort } from "../../../model/task/task";
import type { CommandInfo, HealthCheckInfo } from "../messages";
import { TaskRefused } from "../refusal";
import { commandWords, type Containerizer } from "./task-command";

/** Uses Mesos' defaults (mesos.proto, HealthCheck). Throws TaskRefused. */
export function taskHealth(
  check: HealthCheckInfo,
  ports: readonly TaskPort[],
  containerizer: Containerizer,
): HealthCheck {
  const delayMs = milliseconds("delay_seconds", check.delay_seconds ?? 15, 0);
  const graceMs = milliseconds("grace_period_seconds", check.grace_period_seconds ?? 10, 0);
  const failures = check.consecutive_failures ?? 3;
  if (!Number.isInteger(failures) || failures < 1)
    throw new TaskRefused(`health_check.consecutive_failures is ${failures}: must be 1 or more`);
  if ([check.http, check.tcp].some((asked) => asked?.protocol === "IPv6"))
    throw new TaskRefused("health_check: protocol IPv6 is not supported; use IPv4");
  return {
    ...askedOf(check, ports, containerizer),
    intervalMs: milliseconds("interval_seconds", check.interval_seconds ?? 10, 0.1),
    timeoutMs: milliseconds("timeout_seconds", check.timeout_seconds ?? 20, 0.05),
    ...(delayMs > 0 && { delayMs }),
    // Both periods begin with the task (src/checks/health_checker.cpp).
    graceMs: Math.max(delayMs, graceMs),
    maxFailures: failures,
  };
}

type Asked = Pick<HealthCheck, "kind" | "port" | "path" | "command">;

function askedOf(
  check: HealthCheckInfo,
  ports: readonly TaskPort[],
  containerizer: Containerizer,
): Asked {
  const { type, http, tcp, command } = check;
  const kind = (type === "UNKNOWN" ? undefined : type) ?? (http ? "HTTP" : tcp ? "TCP" : "COMMAND");
  if (kind === "COMMAND" && command) return ofCommand(command, containerizer);
  if (kind === "HTTP" && http) return ofHttp(http, ports);
  if (kind === "TCP" && tcp) return { kind: "tcp", port: portName(tcp.port, ports), path: "" };
  throw new TaskRefused(`health_check of type ${kind} lacks the settings of that type`);
}

function ofCommand(command: CommandInfo, containerizer: Containerizer): Asked {
  if ((command.environment?.variables ?? []).length > 0)
    throw new TaskRefused(
      "health_check.command.environment is not supported: use the task's environment",
    );
  return { kind: "command", port: "", path: "", command: commandWords(command, containerizer) };
}

function ofHttp(
  { scheme = "http", port, path = "/" }: NonNullable<HealthCheckInfo["http"]>,
  ports: readonly TaskPort[],
): Asked {
  if (scheme !== "http" && scheme !== "")
    throw new TaskRefused("health_check.http.scheme must be http: https is not supported");
  return { kind: "http", port: portName(port, ports), path: path === "" ? "/" : path };
}

/**
 * Finds a port by its number in the container, which is Mesos' meaning, or on the node, which
 * clients for host networking send.
 */
function portName(port: number, ports: readonly TaskPort[]): string {
  const asked = ports.filter(({ protocol }) => protocol === "tcp");
  const found =
    asked.find(({ containerPort }) => containerPort === port) ??
    asked.find(({ hostPort }) => hostPort === port);
  if (found) return found.name;
  throw new TaskRefused(
    `health_check: port ${port} is not one of the task's TCP ports; a check comes from outside the container, through a port in the task's resources`,
  );
}

function milliseconds(field: string, seconds: number, least: number): number {
  if (Number.isFinite(seconds) && least <= seconds && seconds <= 3600)
    return Math.round(seconds * 1000);
  throw new TaskRefused(`health_check.${field} is ${seconds}: must be from ${least} to 3600`);
}

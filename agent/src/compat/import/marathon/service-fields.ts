/** The props of `addService` that follow from a translated app alone. */
import type { ServiceInput } from "../../../contract/index";
import { call, type Fields, filled, size, type Value } from "../../../contract/text/typescript";
import { portReadinessOf } from "../../../model/awaited-port";
import { maskedCommand } from "../masked-command";
import type { Program } from "../program";
import { constraintOf } from "./addresses";
import type { ImportedApp } from "./apps";

type Check = NonNullable<ServiceInput["health"]>;

export function resourceFields({
  instances,
  cpus,
  memMiB,
  memLimitMiB,
  gpus,
}: ServiceInput): Fields {
  return {
    instances: instances === 1 ? undefined : instances,
    cpus,
    memory: memMiB === undefined ? undefined : size(memMiB),
    memoryLimit: memLimitMiB === undefined ? undefined : size(memLimitMiB),
    gpus,
  };
}

export function networkFields({ network, ports = [] }: ServiceInput): Fields {
  const all = ports.map(({ name, containerPort: port, hostPort, protocol, public: isPublic }) => ({
    name,
    port,
    hostPort,
    protocol,
    public: isPublic,
  }));
  const [first] = all;
  const isPlain = all.length === 1 && first?.name === "p0" && !first.hostPort && !first.protocol;
  return {
    network: network === "host" ? network : undefined,
    ports: isPlain ? undefined : filled(all),
    port: isPlain ? first.port : undefined,
  };
}

export function checkFields({ service }: ImportedApp, program: Program): Fields {
  const { name, health, readiness, ports = [] } = service;
  const checkOf = (check: Check | undefined): Value => {
    if (!check) return undefined;
    const { intervalMs, timeoutMs, graceMs, maxFailures } = check;
    const pace = { intervalMs, timeoutMs, graceMs, maxFailures };
    if (check.kind === "command")
      return call(
        "Health.command",
        maskedCommand({ program, owner: name, key: "health" }, check.command ?? []),
        pace,
      );
    const options = { port: check.port === ports[0]?.name ? undefined : check.port, ...pace };
    return check.kind === "http"
      ? call("Health.http", program.masked(name, check.path ?? "/", "health"), options)
      : call("Health.tcp", options);
  };
  // Marathon gives an app a port even if it listens on none.
  const isUnchecked = portReadinessOf(service) !== undefined;
  return { health: checkOf(health), readiness: isUnchecked ? false : checkOf(readiness) };
}

export function policyFields(service: ServiceInput, pin: Value): Fields {
  const { constraints = [], update, exclusive, killGraceMs } = service;
  return {
    constraints: filled([...(pin ? [pin] : []), ...constraints.map(constraintOf)]),
    update,
    exclusive,
    killGraceMs,
  };
}

export function containerFields(
  { name, container, ports = [] }: Pick<ServiceInput, "name" | "container" | "ports">,
  program: Program,
): Fields {
  const { shmMiB, tmpfs, logs, logDriver, extraHosts, marathonVariables, ...same } =
    container ?? {};
  return {
    ...(same as Fields),
    cpuHardLimit: same.cpuHardLimit === true ? true : undefined,
    shm: shmMiB === undefined ? undefined : size(shmMiB),
    tmpfs: tmpfs && Object.fromEntries(tmpfs.map(({ path, sizeMiB }) => [path, size(sizeMiB)])),
    extraHosts: filled(byName(extraHosts, "address")),
    logs: logs && { maxSize: size(logs.maxSizeMiB), maxFiles: logs.maxFiles },
    logDriver: logDriver && {
      name: logDriver.name,
      options: filled(program.maskedFields(name, byName(logDriver.options, "value"))),
    },
    marathonVariables: ports.length > 0 ? marathonVariables : undefined,
  };
}

function byName<K extends string>(
  pairs: readonly Readonly<Record<K | "name", string>>[] | undefined,
  value: K,
): Record<string, string> {
  return Object.fromEntries((pairs ?? []).map((pair) => [pair.name, pair[value]]));
}

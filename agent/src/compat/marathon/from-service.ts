/** Shows a service that Marathon's API did not make, as far as an app can express it. */
import { shellWord } from "../../contract/text/shell-word";
import type { ServiceView } from "../../contract/index";
import { appSchema, type PostedApp } from "./app-schema";

type Spec = ServiceView["spec"];
type Check = NonNullable<Spec["health"]>;

export function fromService(spec: Spec, id: string): PostedApp {
  const { container = {}, ports, network, health, readiness } = spec;
  const docker = { image: spec.image, forcePullImage: spec.provision?.pull === "always" };
  const volumes = (container.volumes ?? [])
    .filter(({ source }) => source.startsWith("/"))
    .map(({ source, target, readOnly }) => ({
      hostPath: source,
      containerPath: target,
      mode: readOnly ? "RO" : "RW",
    }));
  const app = appSchema.parse({
    id,
    ...processOf(spec),
    user: container.user,
    env: spec.env,
    labels: spec.containerLabels,
    instances: spec.instances,
    cpus: spec.cpus,
    mem: spec.memMiB,
    gpus: spec.gpus,
    constraints: spec.constraints.map(({ attribute, operator, value }) => [
      attribute === "node" ? "hostname" : attribute,
      operator,
      ...(value === undefined ? [] : [value]),
    ]),
    fetch: [],
    networks: [{ mode: network === "host" ? "host" : "container/bridge" }],
    container: { docker, volumes, ...(network !== "host" && { portMappings: ports }) },
    ...(network === "host" && definedPorts(spec)),
    healthChecks: [
      ...(health ? [{ ...checkOf(health, spec), maxConsecutiveFailures: health.maxFailures }] : []),
      ...(readiness ? [{ ...checkOf(readiness, spec), maxConsecutiveFailures: 0 }] : []),
    ],
    taskKillGracePeriodSeconds: Math.ceil(spec.killGraceMs / 1000),
  });
  return JSON.parse(JSON.stringify(app)) as PostedApp;
}

function processOf({ container, command = [] }: Spec): Pick<PostedApp, "cmd" | "args"> {
  const isShell = container?.entrypoint?.join(" ") === "/bin/sh -c" && command.length === 1;
  if (isShell) return { cmd: command[0] };
  return command.length > 0 ? { args: [...command] } : {};
}

function definedPorts({ ports }: Spec): object {
  const portDefinitions = ports.map(({ name, protocol, containerPort, hostPort }) => ({
    name,
    protocol,
    port: hostPort ?? containerPort,
  }));
  return { portDefinitions, requirePorts: portDefinitions.some(({ port }) => port > 0) };
}

/** Clients take whole seconds. Marathon has no gRPC check, and TCP comes closest. */
function checkOf(check: Check, { ports }: Spec): object {
  const { kind, path, command = [] } = check;
  const portIndex = ports.findIndex(({ name }) => name === check.port);
  const isShell = command.length === 3 && command[1] === "-c";
  const value = isShell ? command[2] : command.map(shellWord).join(" ");
  return {
    ...(kind === "command" ? { protocol: "COMMAND", command: { value } } : { portIndex }),
    ...(kind === "http" && { protocol: "HTTP", path }),
    ...((kind === "tcp" || kind === "grpc") && { protocol: "TCP" }),
    gracePeriodSeconds: Math.ceil(check.graceMs / 1000),
    intervalSeconds: Math.ceil(check.intervalMs / 1000),
    timeoutSeconds: Math.ceil(check.timeoutMs / 1000),
  };
}

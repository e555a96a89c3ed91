/** An app's ports and checks, as those of a service. */
import type { ServiceInput } from "../../contract/index";
import type { AppDefinition, AppPort } from "./definition";
import type { Findings } from "./findings";

type Port = NonNullable<ServiceInput["ports"]>[number];
type Check = NonNullable<ServiceInput["health"]>;
type HealthCheck = AppDefinition["healthChecks"][number];

const longestName = 15;

/** The ports keep the app's order. The UDP halves of `udp,tcp` follow them. */
export function toPorts(
  app: AppDefinition,
  findings: Findings,
): { readonly network: "host" | "bridge"; readonly ports: readonly Port[] } {
  const network = networkOf(app, findings);
  const taken = new Set<string>();
  const free = (wanted: string, index: number): string => {
    let name = wanted;
    for (let next = index; name === "" || taken.has(name); next++) name = `p${next}`;
    taken.add(name);
    return name;
  };
  const ports = app.ports.map((port, index): Port => {
    const name = free(wantedName(port, network), index);
    noteNames(port, name, findings);
    return {
      name,
      containerPort: port.containerPort || port.hostPort,
      ...(port.hostPort > 0 && { hostPort: port.hostPort }),
      ...(port.protocol === "udp" && { protocol: "udp" }),
    };
  });
  const halves = app.ports.flatMap(({ protocol, hostPort, path }, index): Port[] => {
    const port = ports[index];
    if (!port || !protocol.includes(",")) return [];
    if (hostPort === 0)
      findings.refused(`${path}.protocol`, "UDP and TCP share only a fixed host port: set one");
    return [{ ...port, name: free("", ports.length), protocol: "udp" }];
  });
  return { network, ports: [...ports, ...halves] };
}

function noteNames({ name: old, path, labels }: AppPort, name: string, findings: Findings): void {
  const variable = (one: string): string => `PORT_${one.toUpperCase().replaceAll("-", "_")}`;
  if (old !== undefined && variable(old) !== variable(name))
    findings.unmet(
      `${path}.name`,
      `the port is named '${name}': let the app read ${variable(name)}`,
    );
  else if (old !== undefined && old !== name)
    findings.changed(`${path}.name`, `the port is named '${name}'`);
  const vips = Object.entries(labels).filter(([label]) => /^VIP_?\d+$/.test(label));
  if (vips.some(([, address]) => /^(?:\w+:\/\/)?[\d.]+:/.test(address)))
    findings.unmet(`${path}.labels`, "there are no virtual addresses: use DNS or a link");
  else if (vips.length > 0) findings.changed(`${path}.labels`, "links take the place of the VIP");
}

/** On the host's network, a port without a name is named by its number, for `PORT_10000`. */
function wantedName({ name, servicePort }: AppPort, network: string): string {
  if (name === undefined) return network === "host" && servicePort > 0 ? String(servicePort) : "";
  const label = name.toLowerCase().replaceAll(/[^a-z0-9]/g, "-");
  return label.slice(0, longestName).replaceAll(/^-+|-+$/g, "");
}

/** The container port 0 means the number of the host's port, which only the host's network offers. */
function networkOf(app: AppDefinition, findings: Findings): "host" | "bridge" {
  if (app.network === "host") {
    const { portMappings = [], docker } = app.container ?? {};
    if (portMappings.length > 0 || docker?.portMappings?.length)
      findings.harmless("container.portMappings", "the host's network has no mappings");
    return "host";
  }
  const drawn = app.ports.filter((port) => port.containerPort + port.hostPort === 0);
  const isAll = drawn.length > 0 && drawn.length === app.ports.length;
  for (const { path } of drawn)
    if (isAll)
      findings.changed(`${path}.containerPort`, "0 makes the app run on the host's network");
    else
      findings.refused(
        `${path}.containerPort`,
        "0 cannot be mixed with other container ports: say where the process listens",
      );
  return isAll ? "host" : "bridge";
}

/** A service has one check that replaces an instance, and one that only keeps traffic away. */
export function toChecks(
  app: AppDefinition,
  ports: readonly Port[],
  findings: Findings,
): Pick<ServiceInput, "health" | "readiness"> {
  const checks: { health?: Check; readiness?: Check } = {};
  const tooMany = "a service has one health check and one readiness check: combine them";
  for (const [index, check] of app.healthChecks.entries()) {
    const path = `healthChecks[${index}]`;
    const asked = healthQuestion(check, { app, ports, findings, path });
    const { maxConsecutiveFailures: failures, gracePeriodSeconds: grace } = check;
    if (!asked) continue;
    if (failures > 0 && !checks.health)
      checks.health = { ...asked, graceMs: ms(grace, 0), maxFailures: Math.min(failures, 100) };
    else if (checks.readiness) findings.refused(path, tooMany);
    else {
      checks.readiness = asked;
      if (failures > 0)
        findings.unmet(path, "a second check replaces no instance: combine the two");
    }
  }
  for (const [index, check] of app.readinessChecks.entries()) {
    const path = `readinessChecks[${index}]`;
    if (checks.readiness) findings.refused(path, tooMany);
    const asked = readinessQuestion(check, { app, ports, findings, path });
    if (asked) checks.readiness ??= asked;
  }
  return checks;
}

interface Place {
  readonly app: AppDefinition;
  readonly ports: readonly Port[];
  readonly findings: Findings;
  readonly path: string;
}

function healthQuestion(check: HealthCheck, place: Place): Check | undefined {
  const { protocol, command, path = "/" } = check;
  if (protocol !== "COMMAND")
    return portQuestion({ ...check, path }, portIndexOf(check, place), place);
  if (command)
    return { kind: "command", command: ["/bin/sh", "-c", command.value], ...pace(check) };
  place.findings.refused(`${place.path}.command`, "a COMMAND check needs command.value");
  return undefined;
}

function portIndexOf({ port, portName, portIndex }: HealthCheck, { app }: Place): number {
  if (portIndex !== undefined) return portIndex;
  if (port !== undefined)
    return app.ports.findIndex((one) => one.hostPort === port || one.containerPort === port);
  return portName === undefined ? 0 : app.ports.findIndex(({ name }) => name === portName);
}

function readinessQuestion(
  check: AppDefinition["readinessChecks"][number],
  place: Place,
): Check | undefined {
  const { app, findings, path } = place;
  if (check.httpStatusCodesForReady.some((status) => status < 200 || status > 399))
    findings.refused(`${path}.httpStatusCodesForReady`, "only 200 to 399 can mean ready");
  findings.changed(path, "it runs all the time, and 200 to 399 pass");
  const index = app.ports.findIndex(({ name }) => name === check.portName);
  return portQuestion(check, index, place);
}

type Paced = Pick<HealthCheck, "intervalSeconds" | "timeoutSeconds">;

function portQuestion(
  check: Paced & { readonly protocol: string; readonly path: string },
  index: number,
  { app, ports, findings, path }: Place,
): Check | undefined {
  const port = app.ports[index] && ports[index]?.name;
  if (port === undefined) {
    findings.refused(path, "it asks none of the app's ports: declare the port, and name that one");
    return undefined;
  }
  if (check.protocol.endsWith("HTTPS"))
    findings.refused(`${path}.protocol`, "checks do not speak HTTPS: use TCP, HTTP or COMMAND");
  if (!check.protocol.endsWith("HTTP")) return { kind: "tcp", port, ...pace(check) };
  return { kind: "http", port, path: check.path.replace(/^\/?/, "/"), ...pace(check) };
}

function pace({ intervalSeconds, timeoutSeconds }: Paced): Pick<Check, "intervalMs" | "timeoutMs"> {
  return { intervalMs: ms(intervalSeconds, 100), timeoutMs: ms(timeoutSeconds, 50, 60_000) };
}

function ms(seconds: number, least: number, most = 3_600_000): number {
  return Math.min(most, Math.max(least, Math.round(seconds * 1000)));
}

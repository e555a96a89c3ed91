/** Mesos had no firewall. Covey's closes each port of a task that is not public. */
import type { Finding } from "../../marathon/findings";
import type { ImportedApp } from "./apps";
import { type Balancers, isRestricted, nameServer } from "./balancers";

const closed = "the firewall closes this port: if outsiders use it, set public or add a listener";

/** `balancers` must have the app already. */
export function withPublicPorts(
  imported: ImportedApp,
  balancers: Balancers,
): Pick<ImportedApp, "service" | "findings"> {
  const { app, service } = imported;
  const open = new Set<number | undefined>();
  const isDirect = isReachedDirectly(imported);
  const findings = app.ports.flatMap(({ path, hostPort, servicePort }, index): Finding[] => {
    if (servicePort === nameServer.port && hostPort === 0)
      return [{ path, why: nameServer.advice, kind: "refused" }];
    if (hostPort > 0 && !isRestricted(app.labels, index)) {
      open.add(hostPort);
      return [{ path, why: `port ${hostPort} is public`, kind: "harmless" }];
    }
    const isLost = hostPort > 0 || (isDirect && !balancers.serves(app.id, index));
    return isLost ? [{ path, why: closed, kind: "unmet" }] : [];
  });
  const ports = (service.ports ?? []).map((port) =>
    open.has(port.hostPort) ? { ...port, public: true } : port,
  );
  return { service: { ...service, ports }, findings };
}

/** Whether clients may have looked up a port that Mesos chose. */
function isReachedDirectly({ app, service }: ImportedApp): boolean {
  if (app.acceptedResourceRoles?.includes("slave_public")) return true;
  if (service.network !== "host") return false;
  // Marathon gives a port also to a worker that asks for none.
  const { ports, portDefinitions } = app.posted;
  return (
    app.network !== "host" ||
    (ports ?? portDefinitions ?? service.health?.port) !== undefined ||
    /\$\{?PORT/.test(JSON.stringify([service.command, service.env]))
  );
}

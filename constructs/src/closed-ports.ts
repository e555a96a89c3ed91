import { Annotations } from "./engine";
import { isLate } from "./late";
import type { Service } from "./service";

/**
 * People fix a host port for clients that know its number, and those are often outside. The firewall
 * gives them no answer at all, so nothing else would lead to the cause.
 */
export function warnOfClosedPorts(service: Service, hasFirewall: () => boolean): void {
  const validate = (): string[] => {
    const ports = hasFirewall() && !isLate(service.ports) ? service.ports : [];
    for (const { name, hostPort, public: isPublic } of ports)
      if (hostPort !== undefined && isPublic === undefined)
        Annotations.of(service).addWarning(
          `service '${service.name}': port '${name}' has a hostPort, which the firewall closes to machines outside the cluster; add 'public: true' to the port to open it, or 'public: false' to keep it closed`,
        );
    return [];
  };
  service.node.addValidation({ validate });
}

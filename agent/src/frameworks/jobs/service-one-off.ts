/** Decides whether a one-off may have a service's definition. */
import type { OneOffRequest } from "../../contract/index";
import { olderAgents } from "../../contract/since";
import { balancerOf } from "../../model/balancer/balancer";
import { jobLike } from "../../model/job";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";
import type { OneOffWish } from "./task";

/** An older agent would let everybody who may launch jobs enter the container, which has the service's secrets. */
const firstVersion = { part: "a one-off of a service", since: "0.6.0" };

/** @param hasJob a job has the service's name. Throws ControlError. */
export function wishOfService(
  host: Pick<FrameworkHost, "desired" | "agents">,
  { name, hasJob }: { readonly name: string; readonly hasJob: boolean },
  request: OneOffRequest,
): OneOffWish {
  const { services } = host.desired();
  const service = Object.hasOwn(services, name) ? services[name] : undefined;
  if (!service)
    throw new ControlError(
      "not-found",
      `there is no service '${name}': 'covey services' lists them`,
    );
  const instead = `'covey exec -it ${name} -- COMMAND' runs a command in one of its instances`;
  // The nodes would take the one-off for that job's task, or for a further load balancer.
  if (hasJob)
    throw new ControlError("conflict", `a job has the name of service '${name}': ${instead}`);
  if (balancerOf(service))
    throw new ControlError("invalid", `service '${name}' is a load balancer: ${instead}`);
  const agents = [...(host.agents?.() ?? [])].map(([node, version]) => ({ name: node, version }));
  const older = olderAgents(firstVersion, agents);
  if (older !== undefined) throw new ControlError("conflict", older);
  return { spec: jobLike(service), request, service };
}

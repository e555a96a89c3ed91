import { balancerFields, type ServiceInput } from "../../../agent/src/contract/index";
import { asService } from "../../../provider/src/resources/load-balancer/as-service";
import { modelOf } from "../../../provider/src/resources/defined/convert";
import type { LoadBalancerModel } from "../../../provider/src/resources/load-balancer/schema";
import { serviceInput } from "../../../provider/src/resources/service/service-input";
import { haproxyImage } from "../../paths";

/** A load balancer in front of the service `web`, with the defaults of `covey_load_balancer`. */
export function balancerService(port: number, more: Partial<LoadBalancerModel> = {}): ServiceInput {
  const model: LoadBalancerModel = {
    ...modelOf(balancerFields, { listeners: [{ port, service: "web" }] }, null),
    error_alert: null,
    dns: null,
    dns_secret: null,
    id: null,
    name: "front",
    cluster: "",
    image: haproxyImage,
    instances: 1,
    everywhere: null,
    shared_with: null,
    survives: null,
    cpus: 0.5,
    memory_mib: 128,
    https: null,
    stats_password: null,
    constraints: null,
    timeouts: null,
    haproxy_config: null,
    program_digest: null,
    version: null,
    healthy: null,
    ...more,
  };
  return serviceInput(asService(model, "bench"));
}

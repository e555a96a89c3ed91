import type { ServiceInput } from "../../../agent/src/contract/index";
import { asService } from "../../../provider/src/resources/load-balancer/as-service";
import {
  noListenerOptions,
  noOptions,
} from "../../../provider/src/resources/load-balancer/kept-attributes";
import type { LoadBalancerModel } from "../../../provider/src/resources/load-balancer/schema";
import { serviceInput } from "../../../provider/src/resources/service/service-input";
import { haproxyImage } from "../../paths";

/** A load balancer in front of the service `web`, with the defaults of `covey_load_balancer`. */
export function balancerService(port: number, more: Partial<LoadBalancerModel> = {}): ServiceInput {
  const model: LoadBalancerModel = {
    ...noOptions,
    id: null,
    name: "front",
    cluster: "",
    image: haproxyImage,
    instances: 1,
    everywhere: null,
    shared_with: null,
    cpus: 0.5,
    memory_mib: 128,
    address: "node",
    check: true,
    https: null,
    listeners: [
      {
        port,
        mode: "http",
        service: "web",
        rules: null,
        balance: "roundrobin",
        sticky: false,
        ...noListenerOptions,
      },
    ],
    max_servers: 32,
    max_connections: 2000,
    drain_ms: 30_000,
    connect_timeout_ms: 3500,
    client_timeout_ms: 60_000,
    server_timeout_ms: 60_000,
    keep_alive_timeout_ms: 10_000,
    stats: null,
    stats_password: null,
    constraints: null,
    timeouts: null,
    haproxy_config: null,
    version: null,
    healthy: null,
    ...more,
  };
  return serviceInput(asService(model, "bench"));
}

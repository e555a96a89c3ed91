/** Joins the trial of Consul with this node's Consul agent and name server. */
import { Resolver } from "node:dns/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { failedAssumption } from "../../adapters/consul/assumptions";
import { createConsulCall } from "../../adapters/consul/http";
import { layoutOf } from "../../adapters/consul/store/layout";
import { hashOf } from "../../model/hash";
import { ConsulTrial } from "../../node/self-test/consul-trial";
import type { PartContext } from "../part";

/** In the first deploy, Consul gets its leader at about the time when the node is asked. */
const startsWithinMs = 10_000;
const dnsWithinMs = 5000;
const lookEveryMs = 50;

/** undefined: the node is no voter. A large cluster would gain nothing from a trial on each node. */
export function consulTrialOf({
  config,
  store,
  docker,
  node,
}: PartContext): ConsulTrial | undefined {
  if (!(config.node in config.voters)) return undefined;
  const { dns } = docker;
  return new ConsulTrial(async () => {
    const fault = (): string | undefined => node().control().agent.status().consul;
    if (!(await comesTrue(() => fault() === undefined, startsWithinMs))) throw new Error(fault());
    return failedAssumption({
      call: createConsulCall(store),
      address: store.address,
      datacenter: store.datacenter === undefined ? {} : { dc: store.datacenter },
      prefix: `${layoutOf(config.cluster).records}.trial/${config.node}/`,
      service: `covey-trial--${hashOf(`${config.cluster} ${config.node}`).toString(16)}`,
      comesTo:
        dns === undefined
          ? undefined
          : (name, wanted) =>
              comesTrue(async () => (await hasAddress(name, dns)) === wanted, dnsWithinMs),
    });
  });
}

async function comesTrue(holds: () => boolean | Promise<boolean>, withinMs: number) {
  const endMs = performance.now() + withinMs;
  while (!(await holds())) {
    if (performance.now() > endMs) return false;
    await sleep(lookEveryMs);
  }
  return true;
}

/** Throws if the name server does not answer, which the check `dns` reports. */
function hasAddress(name: string, server: string): Promise<boolean> {
  // A resolver remembers its answers.
  const resolver = new Resolver({ timeout: 1000, tries: 2 });
  resolver.setServers([server]);
  return resolver.resolve4(name).then(
    () => true,
    (error: unknown) => {
      if (["ENOTFOUND", "ENODATA"].includes((error as { code?: string }).code ?? "")) return false;
      throw error;
    },
  );
}

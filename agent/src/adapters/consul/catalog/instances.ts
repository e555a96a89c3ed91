import { addressInMeta, portsInMeta } from "../../../model/link-ports";
import type { LinkInstance, WatchInstances } from "../../../ports/links";
import { type ConsulAnswer, createConsulCall, parseAnswer } from "../http";
import type { ConsulStoreOptions } from "../store/store";
import { watchPrefix } from "../store/watch";

/** An element of Consul's `/v1/health/service`: the fields that are read. */
interface Entry {
  readonly Service: {
    readonly Address: string;
    readonly Meta: Readonly<Record<string, string>> | null;
  };
  readonly Checks: readonly { readonly CheckID: string; readonly Status: string }[];
}

/**
 * From version 1.10 on, any server answers such a query by streaming, unless it has `near`. Unlike
 * `use_streaming_backend`, this also holds for an external Consul. No node has this name, so the
 * order of the answer stays the same.
 */
const withoutStreaming = { near: "covey--nowhere" };

/**
 * Follows a service by one blocking query. Only Consul's leader answers it: a server that lags
 * could bring back an instance that has ended.
 */
export function instanceWatcher(options: ConsulStoreOptions): WatchInstances {
  const { address, cluster, log } = options;
  const call = createConsulCall(options);
  return (service, listener) => {
    const over = new AbortController();
    const path = `/v1/health/service/${encodeURIComponent(service)}`;
    const onAnswer = (answer: ConsulAnswer): void => listener(instancesIn(answer, cluster));
    void watchPrefix(
      { call, address, path, query: () => withoutStreaming },
      { onAnswer, log, signal: over.signal },
    );
    return () => over.abort();
  };
}

export function instancesIn(answer: ConsulAnswer, cluster: string): LinkInstance[] {
  return (parseAnswer(answer) as readonly Entry[]).flatMap(({ Service, Checks }) => {
    const failing = Checks.filter(({ Status }) => Status !== "passing");
    if (Service.Meta?.["cluster"] !== cluster) return [];
    if (failing.some(({ CheckID }) => CheckID !== "serfHealth")) return [];
    const ports = portsInMeta(Service.Meta);
    const taskAddress = addressInMeta(Service.Meta);
    return [{ address: Service.Address, taskAddress, ports, isNodeSeen: failing.length === 0 }];
  });
}

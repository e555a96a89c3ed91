import { hashOf } from "../../../model/hash";
import { aliasBridgePrefix, aliasNetwork } from "../../../model/node/alias-network";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { label } from "../spec-label";

export const mtuOption = "com.docker.network.driver.mtu";

/**
 * Returns a function that makes the node's network for aliases if it is missing, as it is after a
 * `docker network prune`. That function throws ContainerError.
 */
export function aliasNetworkMaker(
  options: EngineOptions & { readonly cluster: string },
): () => Promise<void> {
  const { docker, engine } = connectEngine(options);
  const name = aliasNetwork(options);
  const make = async (abortSignal: AbortSignal): Promise<void> => {
    const networks = await docker.listNetworks({ abortSignal });
    if (networks.some(({ Name }) => Name === name)) return;
    // The daemon's setting `mtu` holds only for its default bridge.
    const mtu = networks.find(({ Name }) => Name === "bridge")?.Options?.[mtuOption];
    const post = {
      Name: name,
      CheckDuplicate: true,
      Labels: { [label.cluster]: options.cluster, [label.node]: options.node },
      Options: {
        "com.docker.network.bridge.name": aliasBridgePrefix + hashOf(name).toString(36).slice(0, 7),
        ...(mtu !== undefined && { [mtuOption]: mtu }),
      },
    };
    await engine.dial("/networks/create", abortSignal, { post }).catch(fine(409));
  };
  // Before version 25, Docker makes two networks of one name if it is asked twice at once.
  let making: Promise<void> | undefined;
  return () =>
    (making ??= engine.call(`creating network ${name}`, make).finally(() => (making = undefined)));
}

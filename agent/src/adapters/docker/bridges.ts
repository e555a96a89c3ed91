import { readdirSync } from "node:fs";
import type { Bridge } from "../../ports/firewall";
import { connectEngine } from "./engine/engine-calls";

interface Network {
  readonly Name: string;
  readonly Id: string;
  readonly Driver: string;
  readonly Options?: Readonly<Record<string, string>> | null;
}

/** Returns a function that lists the engine's bridge networks. */
export function bridgesOf(options: {
  readonly socket: string;
  readonly node: string;
}): () => Promise<Bridge[]> {
  const { engine } = connectEngine(options);
  return async () => {
    const networks = (await engine.call("listing networks", (signal) =>
      engine.dial("/networks", signal),
    )) as readonly Network[];
    return networks
      .filter(({ Driver }) => Driver === "bridge")
      .map(({ Name, Id, Options }) => ({
        network: Name,
        id: Id,
        device: Options?.["com.docker.network.bridge.name"] ?? `br-${Id.slice(0, 12)}`,
      }))
      .filter(({ device }) => !leadsOutside(device));
  };
}

/** Docker can be told to use the bridge of the machine's LAN, over which strangers arrive. */
function leadsOutside(device: string): boolean {
  try {
    return readdirSync(`/sys/class/net/${device}/brif`).some((port) => !port.startsWith("veth"));
  } catch {
    return false;
  }
}

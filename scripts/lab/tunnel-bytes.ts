import { wireguard } from "../../agent/src/model/node/wireguard";
import type { LabHost } from "./lab-host";

/** The bytes that a machine's WireGuard has received from all its peers. */
export async function receivedInTunnel(
  machine: Pick<LabHost, "shell">,
  device: string = wireguard.device,
): Promise<number> {
  const peers = (await machine.shell(`wg show ${device} transfer`)).trim().split("\n");
  return peers.reduce((sum, line) => sum + Number(line.split("\t")[1] ?? 0), 0);
}

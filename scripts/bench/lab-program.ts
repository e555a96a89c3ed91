/** For the programs of benches. It imports nothing of the lab, because they are timed. */
import { Cluster, Host, Size } from "@covey/constructs";
import { type App, TerraformStack } from "cdktf";
import type { Lab } from "../lab/lab";

/** A node on each host of the lab that `deployOnLab` names. */
export function clusterOfLab(app: App, stack: string): Cluster {
  const { hosts, keyFile: privateKeyFile } = JSON.parse(process.env["LAB"] ?? "") as Lab["state"];
  // Ports of this machine that lead to the hosts' sshd.
  const ports = JSON.parse(process.env["SSH_PORTS"] ?? "[]") as readonly number[];
  const cluster = new Cluster(new TerraformStack(app, stack), "lab", { voters: 3, backup: false });
  cluster.addNodes(
    "node",
    hosts.map(({ address, hostKey }, index) => {
      const port = ports[index];
      return port === undefined
        ? Host.ssh(`root@${address}`, { privateKeyFile, hostKey })
        : Host.ssh(`root@127.0.0.1:${port}`, { privateKeyFile, hostKey, address });
    }),
    { resources: { cpus: 16, memory: Size.gibibytes(2) } },
  );
  return cluster;
}

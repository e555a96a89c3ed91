import type { LabHost } from "./lab-host";

interface RaftServers {
  readonly Servers: readonly { readonly Voter: boolean; readonly Healthy: boolean }[];
}

/**
 * Counts Consul's servers that vote and have the leader's data. A server that returns may get that
 * only after ten seconds. If another died before, writes would wait and DNS would keep its old answers.
 */
export async function consulVoters(server: LabHost): Promise<number> {
  const { stdout } = await server.exec(["sh", "-c", "cat /var/lib/covey/lab/*/consul/consul.json"]);
  const { acl } = JSON.parse(stdout) as { acl: { tokens: Readonly<Record<string, string>> } };
  const [token = ""] = Object.values(acl.tokens);
  const url = `http://${server.address}:8500/v1/operator/autopilot/health`;
  // From the host itself, because a firewall closes the port to this machine.
  const answer = await server.exec([
    "curl",
    "-sS",
    "--noproxy",
    "*",
    "-m",
    "3",
    "-H",
    `x-consul-token: ${token}`,
    url,
  ]);
  const { Servers } = JSON.parse(answer.stdout) as RaftServers;
  return Servers.filter(({ Voter, Healthy }) => Voter && Healthy).length;
}

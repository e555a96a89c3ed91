/** A wrong token must not wait for the night on which a server dies, so the master tries the fence. */
import { errorMessage } from "../../model/error-message";
import type { FencedServer } from "../../model/fence";
import type { Cloud, CloudServer } from "../../ports/cloud";
import type { FrameworkHost } from "../../ports/framework";

const passedForMs = 3_600_000;
const failedForMs = 60_000;

/** Rejects unless the server has the node's address. With a wrong id, the fence would hit another machine. */
export async function serverOf(
  host: Pick<FrameworkHost, "desired">,
  cloud: Cloud,
  { node, id }: FencedServer,
): Promise<CloudServer> {
  const server = await cloud.find(id);
  const { address = "" } = host.desired().nodes[node] ?? {};
  if (server.addresses.includes(address)) return server;
  throw new Error(`server ${id} is ${server.state}, and lacks the node's address ${address}`);
}

export class Trial {
  /** By node: why the fence would not work. */
  readonly failures = new Map<string, string>();
  private dueMs = -Infinity;

  constructor(
    private readonly host: FrameworkHost,
    private readonly cloud: Cloud,
  ) {}

  async repeatIfDue(servers: readonly FencedServer[]): Promise<void> {
    const { host, cloud, failures } = this;
    if (host.clock.nowMs() < this.dueMs) return;
    this.dueMs = Infinity;
    for (const node of failures.keys())
      if (!servers.some((one) => one.node === node)) failures.delete(node);
    for (const one of servers)
      try {
        await serverOf(host, cloud, one);
        await cloud.tryPowerOff(one.id);
        failures.delete(one.node);
      } catch (error) {
        failures.set(one.node, errorMessage(error));
      }
    this.dueMs = host.clock.nowMs() + (failures.size > 0 ? failedForMs : passedForMs);
  }
}

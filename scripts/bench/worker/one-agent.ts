import { buildTestImage } from "../../../agent/test/docker/engine";
import type { ServiceInput } from "../../../agent/src/contract/index";
import { seeContainers, type ContainerSeen } from "../../containers";
import { engine } from "../../engine";
import { LocalAgents, type LocalAgentsOptions } from "../../lab/local-agents";
import { waitFor, type Patience } from "../../wait";
import { withScratch } from "../scratch";

/** An image that contains only Busybox. */
export const benchImage = "covey-test-busybox:1";
/** Ports that no test uses, below those that the system gives to clients. */
const ports = { begin: 29_000, end: 29_199 };
const settledWithinMs = 120_000;

/**
 * A cluster of one real agent with Consul on this machine's engine, without Terraform. It claims
 * more resources than the machine has, because its tasks only sleep.
 */
export class OneAgent {
  readonly address: string;

  constructor(
    readonly agents: LocalAgents,
    readonly signal: AbortSignal,
  ) {
    this.address = agents.agent("n1").address;
  }

  pid(): number {
    return this.agents.pid("n1");
  }

  /** Calls the agent's engine. */
  readonly engine: typeof engine = (method, path, call) => {
    const socketPath = this.agents.options.docker?.socket;
    return engine(method, path, { ...call, ...(socketPath && { socketPath }) });
  };

  /** Returns when all instances are healthy. */
  async run(service: ServiceInput): Promise<void> {
    await this.put(service);
    await this.running(service.name, service.instances ?? 1);
  }

  async put(service: ServiceInput): Promise<void> {
    await this.agents.withClient((client) => client.putService(service));
  }

  running(name: string, instances: number, everyMs = 20): Promise<true> {
    return this.agents.withClient((client) =>
      waitFor(`${instances} of ${name} to run`, this.every(everyMs), async () => {
        const service = await client.findService(name);
        return service?.healthy === instances;
      }),
    );
  }

  /**
   * Returns when the service's containers are removed, including those that the agent would keep
   * for their logs, because they would slow down the next round.
   */
  async remove(name: string): Promise<void> {
    await this.agents.withClient((client) => client.deleteService(name));
    const ended = await waitFor(`${name} to have ended`, this.every(100), async () => {
      const all = await this.containers(true);
      return all.every(({ Name }) => Name.startsWith("/ended-")) ? all : undefined;
    });
    await Promise.all(ended.map(({ Id }) => this.engine("DELETE", `/containers/${Id}?v=true`)));
  }

  containers(all = false): Promise<readonly ContainerSeen[]> {
    return seeContainers(this.engine, { label: `covey.cluster=${this.agents.cluster}`, all });
  }

  every(everyMs: number): Patience {
    return { deadlineMs: settledWithinMs, everyMs, signal: this.signal };
  }
}

/** Leaves nothing behind, whatever happens. */
export function withOneAgent<T>(
  title: string,
  use: (node: OneAgent) => Promise<T>,
  more: Pick<LocalAgentsOptions, "dnsPort" | "docker"> = {},
): Promise<T> {
  return withScratch(async (signal) => {
    buildTestImage();
    const net = `127.89.${100 + (process.pid % 100)}`;
    const resources = { cpus: 64, memMiB: 16_384, ports: [ports] };
    const agents = new LocalAgents({ title, net, count: 1, resources, logLevel: "info", ...more });
    try {
      await agents.startAll();
      const node = new OneAgent(agents, signal);
      await firstWrite(node);
      return await use(node);
    } finally {
      await agents.close();
    }
  });
}

/** A new Consul may refuse the first write, because it does not know the cluster's token yet. */
async function firstWrite(node: OneAgent): Promise<void> {
  const nothing = { name: "first", image: benchImage, instances: 0, cpus: 0.1, memMiB: 16 };
  await waitFor("the first write", node.every(100), async () => {
    await node.put(nothing);
    return true;
  });
  await node.remove("first");
}

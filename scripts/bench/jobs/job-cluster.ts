import { createConsulCall } from "../../../agent/src/adapters/consul/http";
import { encodeChange, layoutOf } from "../../../agent/src/adapters/consul/store/layout";
import { defaultPorts } from "../../../agent/src/contract/limits";
import { jobsRole, type JobSpec } from "../../../agent/src/model/job";
import type { LocalAgents } from "../../lab/local-agents";
import { waitFor, type Patience } from "../../wait";
import { LinkAgents } from "../link-agents";
import { ShortRuns } from "./short-runs";
import { simulatedCount, simulatedNodes } from "./simulated-nodes";

const readyWithinMs = 60_000;
/** Of Consul's 64 operations in a transaction. */
const writesAtOnce = 60;
const storeDeadlineMs = 20_000;
const consulPort = 8500;

/** Three real agents, one of them the master, and simulated ones that run what it launches. */
export class JobCluster {
  readonly work = new ShortRuns();

  private constructor(
    private readonly agents: LocalAgents,
    private readonly others: LinkAgents,
    private readonly signal: AbortSignal,
  ) {}

  static async join(agents: LocalAgents, signal: AbortSignal): Promise<JobCluster> {
    const nodes = simulatedNodes(agents.options.net);
    const others = await LinkAgents.make(nodes, new Map(), agents.authority);
    const cluster = new JobCluster(agents, others, signal);
    await cluster.followMaster();
    return cluster;
  }

  /**
   * Writes the jobs to the store in transactions, and makes another agent the master, which reads
   * them. By the API each would be a write of its own.
   */
  async define(jobs: readonly JobSpec[]): Promise<void> {
    const { agents } = this;
    const layout = layoutOf(agents.cluster);
    const address = `http://${agents.agent("n1").address}:${consulPort}`;
    const call = createConsulCall({ address, token: agents.consulToken });
    const writes = jobs.map((item) => {
      const change = { kind: "put-item", framework: jobsRole, name: item.name, item } as const;
      const { key, value = "" } = encodeChange(layout, change);
      return { KV: { Verb: "set", Key: key, Value: Buffer.from(value).toString("base64") } };
    });
    for (let from = 0; from < writes.length; from += writesAtOnce) {
      this.signal.throwIfAborted();
      const body = writes.slice(from, from + writesAtOnce);
      const deadlineMs = storeDeadlineMs;
      const { status, text } = await call({ method: "PUT", path: "/v1/txn", body, deadlineMs });
      if (status !== 200) throw new Error(`Consul refused the jobs (${status}): ${text}`);
    }
    const last = jobs.at(-1)?.name ?? "";
    await agents.withClient((client) =>
      waitFor("another master to know the jobs", this.patience(readyWithinMs), async () => {
        // Refused until the master has read the store.
        const found = await client.findJob(last);
        if (!found) await client.transfer();
        return found;
      }),
    );
    await this.followMaster();
  }

  patience(deadlineMs: number): Patience {
    return { deadlineMs, everyMs: 500, signal: this.signal };
  }

  hangUp(): void {
    this.others.hangUp();
  }

  /** On a busy machine the master may change more than once. */
  private async followMaster(): Promise<void> {
    const { agents, others, work } = this;
    let followed = 0;
    await agents.withClient((client) =>
      waitFor("all agents to be attached", this.patience(readyWithinMs), async () => {
        const { term, master } = await client.status();
        if (!master) return undefined;
        if (term !== followed) {
          others.hangUp();
          const { name, address } = master;
          const ports = { apiPort: defaultPorts.api, grpcPort: defaultPorts.grpc };
          others.follow({ term, name, address, ...ports }, (...heard) => work.obey(...heard));
          followed = term;
        }
        const attached = (await client.nodes()).filter((node) => node.attached);
        const all = agents.agents.length + simulatedCount;
        return attached.length === all;
      }),
    );
  }
}

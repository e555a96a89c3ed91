import { balancerStatus } from "../../model/rollout";
import type { RouteQuestion } from "../../model/routes";
import type { TaskSpec } from "../../model/task/task";
import type { FrameworkHost } from "../../ports/framework";
import { tolerate } from "../kit/unexpected";

const lookEveryMs = 2000;

export interface NodeReport extends Omit<RouteQuestion, "certificates"> {
  readonly node: string;
  /** Its agent is silent, but its load balancer answers visitors. */
  readonly isOrphan?: boolean;
}

interface Entry {
  readonly said: NodeReport;
  readonly statusUrl: string;
}

/**
 * The last word of each node about its load balancer. HAProxy serves on while its agent hangs, so
 * the word of a silent node counts until HAProxy is silent too.
 */
export class NodeReports {
  /** By `BALANCER NODE`. */
  private readonly entries = new Map<string, Entry>();
  private isDue = false;

  constructor(
    private readonly host: Pick<
      FrameworkHost,
      "after" | "master" | "addressOf" | "readUrl" | "log"
    >,
  ) {}

  take(said: NodeReport, { ports }: TaskSpec): void {
    const port = ports.find(({ name }) => name === balancerStatus.port)?.hostPort;
    const statusUrl = `http://${this.host.addressOf(said.node)}:${port}${balancerStatus.healthPath}`;
    this.entries.set(`${said.balancer} ${said.node}`, { said, statusUrl });
    this.lookLater();
  }

  from(balancer: string, node: string): NodeReport | undefined {
    return this.entries.get(`${balancer} ${node}`)?.said;
  }

  /** The reports of the silent nodes whose load balancer may still serve. */
  silent(balancer: string): NodeReport[] {
    return Array.from(this.entries.values(), ({ said }) => said).filter(
      (said) => said.balancer === balancer && this.isSilent(said),
    );
  }

  private isSilent({ node }: NodeReport): boolean {
    return this.host.master?.isAttached(node) === false;
  }

  private lookLater(): void {
    if (this.isDue || this.entries.size === 0) return;
    this.isDue = true;
    this.host.after(lookEveryMs, () => {
      const silent = [...this.entries].filter(([, { said }]) => this.isSilent(said));
      void Promise.all(silent.map((one) => this.probe(...one))).then(() => {
        this.isDue = false;
        this.lookLater();
      });
    });
  }

  private async probe(key: string, entry: Entry): Promise<void> {
    const answer = await this.host
      .readUrl(entry.statusUrl)
      .catch(tolerate(this.host, "asking a load balancer without an agent"));
    if (this.entries.get(key) !== entry) return;
    if (answer !== undefined)
      this.entries.set(key, { ...entry, said: { ...entry.said, isOrphan: true } });
    else this.entries.delete(key);
  }
}

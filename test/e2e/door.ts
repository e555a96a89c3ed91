import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { LocalAgents } from "../../scripts/lab/local-agents";
import { agentBundle } from "../../scripts/paths";

/** The process of `covey mesos-door`. */
export class Door {
  #process: ChildProcess | undefined;

  /** @param listen `ADDRESS:PORT` */
  constructor(
    private readonly cluster: LocalAgents,
    private readonly listen: string,
  ) {}

  /**
   * Resolves when the door listens.
   * @param first the agent that the door asks for the master first
   */
  async open(first: string): Promise<void> {
    const names = new Set([first, ...this.cluster.agents.map(({ name }) => name)]);
    const config = join(this.cluster.agent(first).dataDir, "agent.json");
    const args = ["--config", config, "--listen", this.listen];
    const started = spawn(process.execPath, [agentBundle, "mesos-door", ...args], {
      env: {
        ...process.env,
        COVEY_API: [...names].map((name) => this.cluster.apiOf(name)).join(),
      },
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#process = started;
    await once(started.stdout, "data");
  }

  /** Resolves to its exit code. */
  async close(): Promise<number | null> {
    const running = this.#process;
    if (running?.exitCode === null) {
      running.kill("SIGTERM");
      await once(running, "exit");
    }
    return running?.exitCode ?? null;
  }
}

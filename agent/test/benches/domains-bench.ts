import { type DomainsCommands, domainsFramework } from "../../src/frameworks/domains/domains";
import { balancerEnv } from "../../src/model/balancer/balancer";
import type { ServiceSpec } from "../../src/model/service";
import { Routes } from "../../src/node/routes/routes";
import { MemoryHaproxy } from "../fakes/memory-haproxy";
import { silentLog } from "../fakes/silent-log";
import { serviceSpec } from "../samples/specs";
import { DeployBench } from "./deploy-bench";

const ports = [{ name: "main", containerPort: 80, protocol: "tcp" }] as const;

/** Real masters, a load balancer `front` on n3 with the real core of its agent, and HAProxy in memory. */
export class DomainsBench {
  /** Domains that do not lead to the load balancer. */
  readonly astray = new Set<string>();
  /** One for each instance, the oldest first. */
  readonly haproxies = new Map<string, MemoryHaproxy>();
  private routes: Routes | undefined;
  private masters = 0;

  private constructor(readonly bench: DeployBench) {
    bench.cluster.notifier.read = (text) => {
      const { host, pathname } = new URL(text);
      return this.astray.has(host)
        ? Promise.reject(new Error(`${host} answered 404`))
        : Promise.resolve(`${pathname.split("/").at(-1)}.thumbprint-1`);
    };
  }

  static async make(): Promise<DomainsBench> {
    return new DomainsBench(await DeployBench.with("n1", "n2", "n3", "n4"));
  }

  get cluster(): DeployBench["cluster"] {
    return this.bench.cluster;
  }

  get commands(): DomainsCommands {
    return this.cluster.control.commandsOf(domainsFramework);
  }

  get haproxy(): MemoryHaproxy {
    return [...this.haproxies.values()].at(-1)!;
  }

  async addBalancer(changes: Partial<ServiceSpec> = {}): Promise<void> {
    await this.put("front", {
      env: balancerEnv({}, { routeOptions: "check" }),
      ports: [...ports, { name: "status", containerPort: 81, protocol: "tcp" }],
      servesDomains: { https: true },
      constraints: [{ attribute: "node", operator: "LIKE", value: "n3" }],
      ...changes,
    });
    await this.bench.pass(5000);
    if (this.routes) this.routes.look();
    else this.restartAgent();
    await this.bench.pass(2000);
  }

  stopAgent(): void {
    this.routes?.stop();
  }

  restartAgent(): void {
    this.stopAgent();
    this.routes = new Routes({
      clock: this.cluster.clock,
      log: silentLog,
      open: (id) => this.haproxies.get(id) ?? this.haproxies.set(id, new MemoryHaproxy()).get(id)!,
      master: () => `master ${this.masters}`,
      ask: async (_, question) => this.commands.routes("n3", question),
      tasks: () => [...this.cluster.agent("n3").tasks.values()],
    });
    this.routes.look();
  }

  async changeMaster(early?: () => Promise<unknown>): Promise<void> {
    await this.cluster.changeMaster(0, () => {
      this.masters++;
      return early?.() ?? Promise.resolve();
    });
  }

  async put(name: string, changes: Partial<ServiceSpec>): Promise<void> {
    await this.cluster.settled(
      this.bench.services.putService(serviceSpec(name, { ports, ...changes })),
    );
    await this.bench.pass(1000);
  }

  async remove(name: string): Promise<void> {
    await this.cluster.settled(this.bench.services.deleteService(name));
    await this.bench.pass(1000);
  }
}

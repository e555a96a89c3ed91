/**
 * Finds the SSH hosts through which the provider reaches a cluster. They are in no access key,
 * because a changed host would then change every resource.
 */
import type { SshHost, StateRecovery } from "@covey/agent/contract";
import { hostOfNode, Route, routeChoice, Tunnels, withSettings } from "../client";
import type { RouteChoice, SshConnections } from "../client";
import { reasonOf } from "../connection";
import { PluginError } from "../plugin";
import type { Guard, NodeOperations } from "./guard";
import type { NodeModel } from "./node/schema/schema";
import type { WantedCluster } from "./way-to-agents";

interface Sources {
  readonly connections: SshConnections;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** @param mayTakeLong whether it is worth asking a remote backend */
  readonly stored: (cluster: WantedCluster, mayTakeLong: boolean) => Promise<readonly SshHost[]>;
  readonly recovery: StateRecovery | null;
}

export class SshRoutes implements Guard {
  readonly #routes = new Map<string, Route>();
  /** Hosts of the nodes that this process works on, by `CLUSTER/ADDRESS`. The state lags behind. */
  readonly #seen = new Map<string, SshHost>();

  constructor(private readonly sources: Sources) {}

  /** @throws PluginError if a variable of the environment is malformed */
  check(): RouteChoice {
    try {
      withSettings([], this.sources.env);
      return routeChoice(this.sources.env["COVEY_ROUTE"]);
    } catch (error) {
      throw new PluginError("Invalid setting for SSH", `${reasonOf(error)}.`);
    }
  }

  to(cluster: WantedCluster): Route {
    const hosts = (address?: string): Promise<readonly SshHost[]> => this.#hosts(cluster, address);
    const route =
      this.#routes.get(cluster.ca) ??
      new Route(new Tunnels(hosts, this.sources.connections), this.check());
    this.#routes.set(cluster.ca, route);
    return route;
  }

  /** A node's operations first note its host. */
  node(inner: NodeOperations): Partial<NodeOperations> {
    const seen = (node: NodeModel): NodeModel => {
      const host = hostOfNode(node);
      if (host) this.#seen.set([node.id?.split("/")[0], host.address].join("/"), host);
      return node;
    };
    return {
      create: (context, plan) => inner.create(context, seen(plan)),
      read: (context, state) => inner.read(context, seen(state)),
      update: (context, plan, state) => inner.update(context, seen(plan), state),
      delete: (context, state) => inner.delete(context, seen(state)),
    };
  }

  async #hosts(wanted: WantedCluster, address: string | undefined): Promise<readonly SshHost[]> {
    const { env, stored, recovery } = this.sources;
    const known = [
      ...[...this.#seen]
        .filter(([id]) => id.startsWith(`${wanted.cluster}/`))
        .map(([, host]) => host),
      ...(wanted.ssh ?? recovery?.hosts ?? []),
    ];
    const isKnown = (one?: string): boolean => known.some((host) => host.address === one);
    const more = wanted.ssh ? [] : await stored(wanted, !isKnown(address));
    return withSettings([...known, ...more.filter((host) => !isKnown(host.address))], env);
  }
}

/** Runs the one member of a system on the cluster network, so that it needs no right to leave its container. */
import type { ServiceProps } from "../service";

export interface IsolatedProps {
  /**
   * One member runs in a network of its own, like a service. A key without the right `escape` can
   * deploy it, and clients reach it by `uses` or `links`.
   * @default false
   */
  readonly isolated?: boolean;
}

/** The first that needs no root. It is far from the systems' own ports. */
const firstPort = 1025;

/** The member's programs read the same variables as on the host's network. */
export function inOwnNetwork(service: ServiceProps): ServiceProps {
  const { network: _network, sharedPorts = [], ports = [], env, ...rest } = service;
  const own = ports.map((one, index) => ({ ...one, port: firstPort + index }));
  const variables = own.map(({ name, port }) => [`PORT_${name.toUpperCase()}`, `${port}`] as const);
  return {
    ...rest,
    // Without a cluster network, a link carries only the declared ports.
    ports: [...own, ...sharedPorts.slice(0, 1).map((port) => ({ name: "clients", port }))],
    env: { ...env, HOST: "0.0.0.0", ...Object.fromEntries(variables) },
  };
}

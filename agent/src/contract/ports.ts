import type { ServicePort } from "../model/service";
import type { RuleProblem } from "./rule";

interface Published {
  readonly ports: readonly ServicePort[];
  readonly network: "bridge" | "host" | "cluster";
  readonly sharedPorts?: readonly number[] | undefined;
  readonly publicSharedPorts?: readonly number[] | undefined;
  readonly container?: { readonly network?: string | undefined } | undefined;
}

/**
 * Each port has its own name. One number may serve both UDP and TCP, as for DNS, but each only
 * once.
 */
export function portProblems({ ports }: Pick<Published, "ports">): RuleProblem[] {
  const names = ports.map((port) => port.name);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  return [
    ...(twice === undefined
      ? []
      : [{ path: ["ports"], message: `two ports are named '${twice}'` }]),
    ...ports.flatMap(({ hostPort, protocol, name }, index) => {
      const before = ports
        .slice(0, index)
        .find((port) => port.hostPort === hostPort && port.protocol === protocol);
      if (hostPort === undefined || !before) return [];
      const message = `'${before.name}' has ${hostPort}/${protocol} already: choose another for '${name}'`;
      return [{ path: ["ports", index, "hostPort"], message }];
    }),
  ];
}

/** Some options belong to containers on the host's network, others to all but those. */
export function networkProblems({
  sharedPorts = [],
  publicSharedPorts = [],
  container,
  network,
  ports,
}: Published): RuleProblem[] {
  if (network !== "bridge" && container?.network !== undefined)
    return [
      {
        path: ["container", "network"],
        message: `'${container.network}' contradicts network '${network}': leave out one of the two`,
      },
    ];
  const twice = sharedPorts.find((port, index) => sharedPorts.indexOf(port) !== index);
  if (twice !== undefined)
    return [{ path: ["sharedPorts"], message: `${twice} is named twice: name each port once` }];
  const stray = publicSharedPorts.find((port) => !sharedPorts.includes(port));
  if (stray !== undefined) {
    const message = `${stray} is not among sharedPorts: add it there, or mark one of the ports as public`;
    return [{ path: ["publicSharedPorts"], message }];
  }
  if (network === "host") return [];
  const chosen = ports.findIndex(({ containerPort }) => containerPort === 0);
  return [
    ...(chosen === -1
      ? []
      : [
          {
            path: ["ports", chosen, "containerPort"],
            message:
              "0 asks for one of the node's own, which there is only on network 'host': say where the process listens, or set network to 'host'",
          },
        ]),
    ...(sharedPorts.length === 0
      ? []
      : [
          {
            path: ["sharedPorts"],
            message: `${sharedPorts.join(", ")} can be shared on network 'host' only, not '${network}': set network to 'host', or use ports`,
          },
        ]),
  ];
}

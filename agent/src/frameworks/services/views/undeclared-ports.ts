import type { NodeView, RaisedProblem, ServiceView } from "../../../contract/index";
import { serviceBehind } from "../../../model/leads-to";
import type { RefusedLink } from "../../../model/node/refused-link";

type Target = Pick<ServiceView["spec"], "name" | "ports" | "sharedPorts" | "network">;

const mostListed = 5;

/** One problem for each service at which links were refused because it does not declare the port. */
export function undeclaredPortProblems(
  services: readonly { readonly spec: Target }[],
  nodes: readonly Pick<NodeView, "attached" | "refusedLinks">[],
): RaisedProblem[] {
  const names = new Set(services.map(({ spec }) => spec.name));
  const byService = new Map<string, RefusedLink[]>();
  // The last report of a lost node would never end.
  for (const one of nodes.flatMap((node) => (node.attached ? (node.refusedLinks ?? []) : []))) {
    const name = serviceBehind(one.target, (name) => names.has(name));
    if (name === undefined || one.isolation !== undefined) continue;
    const refused = byService.get(name) ?? [];
    byService.set(name, refused);
    refused.push(one);
  }
  const bridged = new Set(
    services.flatMap(({ spec }) => (spec.network === "bridge" ? spec.name : [])),
  );
  return services.flatMap(({ spec }) => {
    // Other clients reach all ports on the cluster network, so no instance was healthy for them.
    const needsPort = ({ client = "" }: RefusedLink): boolean =>
      spec.network !== "cluster" || bridged.has(client);
    const refused =
      byService.get(spec.name)?.filter((one) => needsPort(one) && !declares(spec, one)) ?? [];
    return refused.length === 0
      ? []
      : [
          problemOf(
            spec.name,
            refused.sort((a, b) => a.port - b.port),
          ),
        ];
  });
}

function declares({ ports, sharedPorts = [] }: Target, { port, protocol }: RefusedLink): boolean {
  return (
    (protocol === "tcp" && sharedPorts.includes(port)) ||
    ports.some((one) => one.protocol === protocol && (one.containerPort || one.hostPort) === port)
  );
}

function problemOf(name: string, refused: readonly RefusedLink[]): RaisedProblem {
  const ports = listed(refused.map(({ port, protocol }) => `${port}/${protocol}`));
  const clients = listed(refused.flatMap(({ client }) => client ?? []).sort());
  return {
    kind: "service",
    name,
    cause: "undeclared-port",
    severity: "warning",
    message: `connections through a link${clients && ` from ${clients}`} are refused at ${ports}, which '${name}' does not declare: add the port to its prop 'ports', or correct the client`,
    brief: "a link is used with a port that it does not declare",
  };
}

function listed(words: readonly string[]): string {
  const all = [...new Set(words)];
  return all.slice(0, mostListed).join(", ") + (all.length > mostListed ? " and more" : "");
}

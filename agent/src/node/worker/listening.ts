/** Finds out whether a task listens on its port, without a connection to it. */
import type { TaskPort, TaskSpec } from "../../model/task/task";
import type { Containers, FoundContainer } from "../../ports/containers";
import type { Listener, ProbeFault, Prober } from "../../ports/prober";

type Probe = () => Promise<ProbeFault | undefined>;

interface World {
  readonly prober: Prober;
  readonly containers: Containers;
  readonly address: string;
}

/** Docker's DNS server listens there in containers on a network of their own. */
const dockerDns = "127.0.0.11";
const portsNamed = 5;

/** `connects` is asked where the agent cannot see the container's sockets. */
export function listeningProbe(
  spec: TaskSpec,
  { containerPort: port }: TaskPort,
  { prober, containers, address }: World,
  connects: Probe,
): Probe {
  const { listeners } = prober;
  if (!listeners) return connects;
  const nodeAddress = spec.network === "host" ? address : undefined;
  const serves = (one: Listener): boolean => one.port === port && isReached(one, nodeAddress);
  let container: FoundContainer | undefined;
  return async () => {
    container ??= await containers.look(spec.id);
    const { id = "", pid } = container ?? {};
    const found = pid === undefined ? undefined : await listeners({ id, pid }, serves);
    if (!found) return connects();
    return found.some(serves) ? undefined : explain(found, port, nodeAddress !== undefined);
  };
}

/** Clients come by IPv4, to the node's address or else to one of the container's own. */
function isReached({ address }: Listener, nodeAddress: string | undefined): boolean {
  if (address === "0.0.0.0") return true;
  return nodeAddress === undefined ? /^(?!127\.)\d/.test(address) : address === nodeAddress;
}

/** On the host's network the other sockets belong to other programs. */
function explain(found: readonly Listener[], port: number, isOnHost: boolean): string {
  const bound = found.find((one) => one.port === port);
  if (bound)
    return `the program listens on port ${port} only at ${bound.address}, which clients do not reach: let it listen at 0.0.0.0`;
  const others = isOnHost ? [] : found.filter(({ address }) => address !== dockerDns);
  const ports = [...new Set(others.map((one) => one.port))].sort((a, b) => a - b);
  const instead = ports.length > 0 ? `, only on ${ports.slice(0, portsNamed).join(", ")}` : "";
  return `nothing listens on port ${port}${instead}`;
}

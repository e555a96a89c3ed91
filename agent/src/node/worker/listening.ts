/** Finds out whether a task listens on its port. After its start, that needs no connection to it. */
import type { TaskPort, TaskSpec } from "../../model/task/task";
import type { Clock } from "../../ports/clock";
import type { Containers, FoundContainer, ImageCheck } from "../../ports/containers";
import type { Listener, ProbeFault, Prober } from "../../ports/prober";
import { queueWatch } from "./queue-watch";
import { startTrial } from "./start-trial";

type Probe = () => Promise<ProbeFault | undefined>;

interface World {
  readonly prober: Prober;
  readonly containers: Containers;
  readonly clock: Clock;
  readonly address: string;
}

/** One reading of a container's listeners. */
interface Reading {
  readonly fault: string | undefined;
  readonly listeners: number;
  /** All its sockets at that time. undefined: the kernel does not count them. */
  readonly count: number | undefined;
  readonly atMs: number;
}

/** A reading is costly, so it stands for this long unless the number of sockets speaks against it. */
const standsMs = { listening: 60_000, silent: 1000 };

/** Docker's DNS server listens there in containers on a network of their own. */
const dockerDns = "127.0.0.11";
const portsNamed = 5;

interface Ways {
  /** It is asked where the agent cannot see the container's sockets. */
  readonly connects: Probe;
  readonly knock: Probe;
  readonly run: (check: ImageCheck) => Promise<ProbeFault | undefined>;
}

export function listeningProbe(
  spec: TaskSpec,
  { containerPort: port }: TaskPort,
  { prober: { sockets }, containers, clock, address }: World,
  { connects, knock, run }: Ways,
): Probe {
  if (!sockets) return connects;
  const nodeAddress = spec.network === "host" ? address : undefined;
  const serves = (one: Listener): boolean => one.port === port && isReached(one, nodeAddress);
  let container: FoundContainer | undefined;
  let last: Reading | undefined;
  let trial: Probe | undefined;
  const stalls = queueWatch();
  const hasWaiting = async (): Promise<boolean> => {
    const { id = "", pid } = container ?? {};
    const found = pid === undefined ? undefined : await sockets.listeners({ id, pid }, serves);
    return found?.some((one) => serves(one) && one.waiting !== undefined) ?? false;
  };
  const listens: Probe = async () => {
    const { id = "", pid } = container ?? {};
    if (pid === undefined) return connects();
    const [count, atMs] = [sockets.count(pid), clock.nowMs()];
    if (last && stands(last, count, atMs)) return last.fault;
    const found = await sockets.listeners({ id, pid }, serves);
    if (!found) return connects();
    const served = found.find(serves);
    const fault = served
      ? stalls({ waiting: served.waiting ?? 0, arrivals: sockets.arrivals(pid), atMs })
      : explain(found, port, nodeAddress !== undefined);
    last = { fault, listeners: found.length, count, atMs };
    return fault;
  };
  return async () => {
    if (!container) {
      container = await containers.look(spec.id);
      trial = container && startTrial(container, { clock, knock, hasWaiting, run });
    }
    return (await listens()) ?? trial?.();
  };
}

function stands(last: Reading, count: number | undefined, nowMs: number): boolean {
  const ageMs = nowMs - last.atMs;
  if (count === undefined) return false;
  if (last.fault === undefined) return count >= last.listeners && ageMs < standsMs.listening;
  return count === last.count && (count === 0 || ageMs < standsMs.silent);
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

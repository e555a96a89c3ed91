import { ContainerError } from "../../../ports/containers";
import type { ContainerFault } from "../../../ports/containers";

/** The operation that failed, for the error message. */
export interface Operation {
  /** `starting container covey-x`, ... */
  readonly doing: string;
  readonly image?: string | undefined;
  readonly socket: string;
  readonly node: string;
  readonly deadlineMs: number;
}

interface Rule {
  readonly when: RegExp;
  readonly fault: ContainerFault;
  readonly wayOut: (operation: Operation) => string;
}

/**
 * The engine says what is wrong in text only (moby: daemon/*, libnetwork/portallocator); the first
 * match counts.
 */
const rules: readonly Rule[] = [
  {
    when: /ECONNREFUSED|ENOENT|ECONNRESET|EPIPE|socket hang up|EAGAIN/,
    fault: "unavailable",
    wayOut: ({ socket }) =>
      `Docker does not answer on ${socket}: start it (\`systemctl start docker\`, or \`dockerd\`)`,
  },
  {
    when: /EACCES|EPERM/,
    fault: "unavailable",
    wayOut: ({ socket }) =>
      `the agent may not use ${socket}: run it as root or as a member of the group docker`,
  },
  {
    when: /port is already allocated|address already in use/i,
    fault: "port-taken",
    wayOut: ({ node }) =>
      `another process on node ${node} has the port (\`ss -ltnp\` shows which): stop it, or take the port out of the node's resources`,
  },
  {
    when: /cannot assign requested address/i,
    fault: "refused",
    wayOut: ({ node }) => `node ${node}'s address is not an address of this machine: correct it`,
  },
  {
    when: /No such image|manifest unknown|pull access denied|repository does not exist|invalid reference format/i,
    fault: "image-not-found",
    wayOut: ({ image = "" }) =>
      `correct the name '${image}', push it to the registry, or load it into the node's Docker (\`docker load\`)`,
  },
  {
    when: /is already in use by container/i,
    fault: "name-taken",
    wayOut: () => "a container of that name already exists",
  },
  {
    when: /bind source path does not exist/i,
    fault: "refused",
    wayOut: ({ node }) =>
      `make that path on node ${node}, or keep the service on the nodes that have it by a constraint`,
  },
  {
    when: /network \S+ not found/i,
    fault: "refused",
    wayOut: ({ node }) =>
      `make it on node ${node} (\`docker network create\`), or leave container.network out`,
  },
  {
    when: /could not select device driver/i,
    fault: "refused",
    wayOut: ({ node }) =>
      `install Nvidia's container toolkit on node ${node}, and restart its Docker`,
  },
  {
    when: /error setting rlimit/i,
    fault: "refused",
    wayOut: ({ node }) =>
      `the engine of node ${node} has lower limits itself: lower container.ulimits, or raise the engine's (LimitNOFILE and the like of docker.service)`,
  },
  {
    when: /logging (driver|plugin)|log opt/i,
    fault: "refused",
    wayOut: () => "start the log driver's receiver, or correct the driver's name and options",
  },
  {
    when: /No such container/i,
    fault: "not-found",
    wayOut: () => "the container was removed meanwhile",
  },
];

/** Turns the engine's refusal, or its silence, into a ContainerError that says what to do. */
export function containerErrorOf(error: unknown, operation: Operation): ContainerError {
  if (error instanceof ContainerError) return error;
  const said = wordsOf(error);
  const rule = rules.find(({ when }) => when.test(said));
  const wayOut = rule ? `; ${rule.wayOut(operation)}` : "";
  return new ContainerError(
    rule?.fault ?? "refused",
    `node ${operation.node}, ${operation.doing}: ${said}${wayOut}`,
    { cause: error },
  );
}

export function deadlineError(operation: Operation, cause: Error): ContainerError {
  return new ContainerError(
    "unavailable",
    `node ${operation.node}, ${operation.doing}: Docker did not answer within ` +
      `${operation.deadlineMs / 1000} s; if that persists, restart Docker (\`systemctl restart docker\`)`,
    { cause },
  );
}

/** The engine's own message, without what the client adds to it. */
function wordsOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const json = "json" in error ? error.json : undefined;
  if (typeof json === "object" && json !== null && "message" in json)
    return String(json.message).trim();
  return error.message.trim();
}

/** Ignores answers with these status codes: there was nothing left to do. */
export function fine(...codes: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (!codes.includes(statusCodeOf(error) ?? 0)) throw error;
    return undefined;
  };
}

export function statusCodeOf(error: unknown): number | undefined {
  if (!(error instanceof Error) || !("statusCode" in error)) return undefined;
  return typeof error.statusCode === "number" ? error.statusCode : undefined;
}

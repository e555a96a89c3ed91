import type { IncomingMessage } from "node:http";
import { WebSocket } from "ws";
import { ApiError, explainFault, followRedirects, UnreachableError } from "../contract/index";
import type { FailedAttempt, Problem } from "../contract/index";
import { Route } from "./route";
import { type Dial, Sender } from "./sender";

/** The cluster's address and the credentials for it. */
export interface Reach {
  readonly endpoints: readonly string[];
  readonly token: string;
  /** PEM; the only trusted authority. */
  readonly ca: string;
  /** How long one agent may take to answer. */
  readonly timeoutMs: number;
  /** undefined: the cluster has no SSH hosts. */
  readonly route?: Route | undefined;
}

/** The provider reaches a node in a container by a `Dial`. */
export type AnyReach = Omit<Reach, "route"> & { readonly route?: Route | Dial | undefined };

const problemBytesMax = 64 * 1024;
const direct = new Route();

/**
 * Opens a WebSocket at the agent that has to answer. It is paused, so that no message is lost:
 * listen, then `resume`. Throws ApiError if the cluster refuses, UnreachableError if no agent answers.
 */
export async function openWebSocket(reach: AnyReach, path: string): Promise<WebSocket> {
  const { ca, route = direct, timeoutMs } = reach;
  const sender = new Sender({ trust: { ca }, route, connectMs: timeoutMs });
  const origins = reach.endpoints.map((endpoint) => new URL(endpoint).origin);
  const failed: FailedAttempt[] = [];
  try {
    for (const endpoint of await sender.order(origins, timeoutMs))
      try {
        return await follow(new URL(path, endpoint), reach, sender);
      } catch (error) {
        if (error instanceof ApiError) throw error;
        failed.push({ endpoint, reason: explainFault(error) });
      }
    throw new UnreachableError(failed);
  } finally {
    sender.close();
  }
}

async function follow(start: URL, reach: AnyReach, sender: Sender): Promise<WebSocket> {
  const found = await followRedirects(start, (url) => dial(url, reach, sender));
  if (!(found instanceof URL)) return found;
  throw new Error("the agents redirect in a cycle: try again in a few seconds");
}

/** Returns the open connection, or the URL to which the agent redirects. */
function dial(
  url: URL,
  { token, timeoutMs }: AnyReach,
  { agent }: Sender,
): Promise<WebSocket | URL> {
  const socket = new WebSocket(url.href.replace(/^https:/, "wss:"), {
    agent,
    headers: { authorization: `Bearer ${token}` },
    handshakeTimeout: timeoutMs,
    followRedirects: false,
    perMessageDeflate: false,
  });
  return new Promise((resolve, reject) => {
    socket.once("open", () => {
      socket.pause();
      resolve(socket);
    });
    socket.on("error", reject);
    socket.once("unexpected-response", (request, answer) => {
      elsewhere(url, answer)
        .then(resolve, reject)
        .finally(() => request.destroy());
    });
  });
}

/** Throws ApiError if the answer is a refusal. */
async function elsewhere(url: URL, answer: IncomingMessage): Promise<URL> {
  const { statusCode = 0, headers } = answer;
  if (statusCode === 307 && URL.canParse(headers.location ?? "")) {
    const target = new URL(headers.location ?? "");
    if (target.protocol === "https:") return target;
  }
  const problem = parseProblem(await readText(answer));
  if (problem) throw new ApiError(problem, url.origin);
  throw new Error(`answered ${statusCode} with something that is not an answer of Covey`);
}

async function readText(answer: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of answer as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > problemBytesMax) break;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}

function parseProblem(text: string): Problem | undefined {
  try {
    const json = JSON.parse(text) as Partial<Problem> | null;
    return typeof json?.code === "string" && typeof json.detail === "string"
      ? (json as Problem)
      : undefined;
  } catch {
    return undefined;
  }
}

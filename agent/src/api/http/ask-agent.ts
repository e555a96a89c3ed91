/** Requests from one agent to the API of another, or to its own. */
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";
import { Agent, request } from "node:https";
import type { Duplex } from "node:stream";
import { json } from "node:stream/consumers";
import { explainFault, followRedirects, redirectTarget } from "../../contract/index";
import type { Problem } from "../../contract/index";
import type { Tls } from "../../ports/tls";
import { ProblemError, refuse } from "./problems";

const connectWithinMs = 5000;
/** Longer than the master may take for an answer. */
const answerWithinMs = 35_000;
const keepAliveMs = 30_000;

export interface AgentRequest {
  readonly method?: string;
  readonly headers: OutgoingHttpHeaders;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** The client certificate to show. undefined: none. */
  readonly identity?: Pick<Tls, "cert" | "key">;
  readonly signal: AbortSignal;
}

export interface AgentAnswer {
  readonly message: IncomingMessage;
  /** Present if the agent has switched protocols. `head` is what it has sent since. */
  readonly upgraded?: { readonly socket: Duplex; readonly head: Buffer };
}

/** Asks agents, and trusts only the cluster's authority. */
export class AgentAsker {
  /** Keeps no connection, which might lead to a dead node, but resumes TLS sessions. */
  private readonly pool = new Agent({ minVersion: "TLSv1.2" });

  constructor(private readonly tls: Pick<Tls, "ca">) {}

  /** Follows redirects. Throws ProblemError if an agent does not answer. */
  async ask(start: URL, asked: AgentRequest): Promise<AgentAnswer> {
    const found = await followRedirects(start, (url) =>
      this.askOne(url, asked).catch((error: unknown) => {
        throw unanswered(`the agent at ${url.host} does not answer (${explainFault(error)})`);
      }),
    );
    if (found instanceof URL) throw unanswered("the agents redirect in a cycle");
    return found;
  }

  private async askOne(url: URL, asked: AgentRequest): Promise<AgentAnswer | URL> {
    const answer = await this.send(url, asked);
    const { statusCode, headers } = answer.message;
    if (statusCode !== 307) return answer;
    answer.message.resume();
    return redirectTarget(headers.location, url);
  }

  private send(url: URL, asked: AgentRequest): Promise<AgentAnswer> {
    const { method = "GET", body, signal } = asked;
    const text = body === undefined ? undefined : JSON.stringify(body);
    const headers = {
      ...asked.headers,
      ...(text !== undefined && {
        "content-type": "application/json",
        "content-length": Buffer.byteLength(text),
      }),
    };
    const tls = { ca: this.tls.ca, ...asked.identity };
    const sent = request(url, { method, headers, signal, agent: this.pool, ...tls });
    const giveUpAfter = (ms: number): NodeJS.Timeout =>
      setTimeout(() => sent.destroy(new Error(`no answer within ${ms / 1000} s`)), ms);
    const connecting = giveUpAfter(connectWithinMs);
    const answering = giveUpAfter(answerWithinMs);
    sent.once("socket", (socket) => {
      socket.once("secureConnect", () => clearTimeout(connecting));
      // An answer may be a stream that is silent for long.
      socket.setKeepAlive(true, keepAliveMs);
    });
    return new Promise<AgentAnswer>((resolve, reject) => {
      sent.on("error", reject);
      sent.once("response", (message) => resolve({ message }));
      sent.once("upgrade", (message, socket, head) => {
        resolve({ message, upgraded: { socket, head } });
      });
      sent.end(text);
    }).finally(() => {
      clearTimeout(connecting);
      clearTimeout(answering);
    });
  }
}

/** The refusal that an agent has answered with. */
export async function refusalIn(message: IncomingMessage): Promise<ProblemError> {
  const said = (await json(message).catch(() => undefined)) as Partial<Problem> | null | undefined;
  return typeof said?.detail === "string"
    ? new ProblemError(said as Problem)
    : unanswered(`an agent answered with status ${message.statusCode ?? 0}`);
}

function unanswered(why: string): ProblemError {
  return refuse(503, "unreachable", `${why}: try again in a few seconds`, {
    headers: { "retry-after": "2" },
  });
}

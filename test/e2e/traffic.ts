import { Agent, request } from "node:http";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { Agent as TlsAgent, request as tlsRequest } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";

export interface Answer {
  readonly status: number;
  readonly text: string;
  readonly headers: IncomingHttpHeaders;
}

export interface Asked {
  readonly host: string;
  readonly port: number;
  readonly path?: string;
  /** @default GET */
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly agent?: Agent;
  /** By HTTPS, to this name, trusting these certificates. */
  readonly tls?: { readonly servername: string; readonly ca: string[] };
}

/**
 * Sends one request. Rejects if the connection is refused or ends before the answer is complete.
 */
export function ask(asked: Asked): Promise<Answer> {
  const { host, port, path = "/", method, headers = {}, agent, tls } = asked;
  return new Promise((resolve, reject) => {
    const sent = (tls ? tlsRequest : request)(
      { host, port, path, method, headers, agent: agent ?? false, timeout: 20_000, ...tls },
      (answer) => void collect(answer).then(resolve, reject),
    );
    sent.on("error", reject).on("timeout", () => sent.destroy(new Error("no answer in 20 s")));
    sent.end();
  });
}

/** The server ended in the middle of its answer. No proxy can ask another server for the rest. */
class AnswerCutOff extends Error {}

async function collect(answer: IncomingMessage): Promise<Answer> {
  let text = "";
  try {
    for await (const chunk of answer.setEncoding("utf8")) text += String(chunk);
  } catch (cause) {
    throw new AnswerCutOff(`cut off after ${text.length} characters`, { cause });
  }
  return { status: answer.statusCode ?? 0, text: text.trim(), headers: answer.headers };
}

/** Clients that send requests until they are stopped, half of them on kept connections. */
export class Traffic {
  answered = 0;
  /** Answers that have begun but not ended. */
  cutOff = 0;
  readonly failures: string[] = [];
  private readonly kept: Agent;
  private readonly clients: Promise<void>[];
  private going = true;

  /** @param pauseMs leaves processor time to the servers, which run on the same machine */
  constructor(
    private readonly asked: Asked,
    private readonly pauseMs = 2,
  ) {
    this.kept = new (asked.tls ? TlsAgent : Agent)({ keepAlive: true });
    const each = [this.kept, this.kept, undefined, undefined];
    this.clients = each.map((agent) => this.client(agent));
  }

  get clientCount(): number {
    return this.clients.length;
  }

  /** Resolves after at least this many further answers. */
  async flows(more: number): Promise<void> {
    const goal = this.answered + more;
    while (this.answered < goal && this.failures.length === 0) await sleep(5);
  }

  async stop(): Promise<void> {
    this.going = false;
    await Promise.all(this.clients);
    this.kept.destroy();
  }

  private async client(agent: Agent | undefined): Promise<void> {
    while (this.going) {
      try {
        const { status } = await ask({ ...this.asked, ...(agent && { agent }) });
        if (status !== 200) throw new Error(`answered ${status}`);
        this.answered++;
      } catch (error) {
        if (error instanceof AnswerCutOff) this.cutOff++;
        else this.failures.push(`${agent ? "kept" : "new"}: ${String(error)}`);
      }
      await sleep(this.pauseMs);
    }
  }
}

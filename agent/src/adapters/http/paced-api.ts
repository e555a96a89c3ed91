/** Uses node:http, because the first `fetch` makes a process about 20 MB larger for good. */
import { type IncomingMessage, type OutgoingHttpHeaders, request as plain } from "node:http";
import { request as secure } from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

const deadlineMs = 10_000;
/** Cloudflare takes 1200 requests in five minutes, and Route 53 five in a second. */
const gapMs = 260;

interface Request {
  readonly method: "GET" | "POST";
  readonly path: string;
  readonly headers: OutgoingHttpHeaders;
  readonly body?: string | undefined;
}

export interface Answer {
  readonly status: number;
  readonly text: string;
  readonly retryAfterMs: number | undefined;
}

/** A provider's API, which is asked no faster than it allows. It follows no redirect. */
export class PacedApi {
  private nextMs = 0;

  constructor(
    readonly origin: URL,
    private readonly Failure: new (message: string) => Error,
  ) {}

  /** Rejects with `Failure` if there is no answer. */
  async ask({ method, path, headers, body }: Request): Promise<Answer> {
    const waitMs = Math.max(0, this.nextMs - performance.now());
    this.nextMs = performance.now() + waitMs + gapMs;
    await sleep(waitMs);
    const send = this.origin.protocol === "https:" ? secure : plain;
    const signal = AbortSignal.timeout(deadlineMs);
    const options = { method, path, headers: { "user-agent": "Covey", ...headers }, signal };
    try {
      const answer = await new Promise<IncomingMessage>((resolve, reject) => {
        send(this.origin, options, resolve).on("error", reject).end(body);
      });
      const retryAfterMs = Number(answer.headers["retry-after"]) * 1000 || undefined;
      return { status: answer.statusCode ?? 0, text: await text(answer), retryAfterMs };
    } catch (error) {
      const why = signal.aborted ? `within ${deadlineMs / 1000} s` : `(${codeOf(error)})`;
      throw new this.Failure(`${this.origin.host} does not answer ${why}`);
    }
  }
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? "the connection broke";
}

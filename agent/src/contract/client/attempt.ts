import type { Problem } from "../problem";
import { followRedirects, redirectTarget } from "./endpoints";
import type { Exchange, ExchangeAnswer, ExchangeRequest } from "./exchange";

/** A call of the API, whichever agent answers it. */
export interface Call {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  readonly path: string;
  /** Bytes are sent as they are, all else as JSON. */
  readonly body: unknown;
  /**
   * The agent that must answer: any agent, the master, or the agent that has the task. The others
   * redirect to it.
   */
  readonly of: "agent" | "master" | "task";
  /** Must not be sent twice. */
  readonly once: boolean;
  /** A successful answer is not read: its value is the AsyncIterable of its body. */
  readonly stream?: boolean;
}

export interface AttemptOptions {
  readonly exchange: Exchange;
  readonly token: string;
  readonly timeoutMs: number;
  readonly deadline: AbortSignal | undefined;
  /** Gets the origin of each agent that is asked, so that a failure can name the last. */
  readonly asked?: string[];
}

export type Answer =
  /** `origin` is the agent that answered in the end. */
  | { readonly kind: "value"; readonly value: unknown; readonly origin: string }
  | {
      readonly kind: "problem";
      readonly problem: Problem;
      readonly origin: string;
      readonly retryAfterMs: number;
    };

const maxAnswerBytes = 64 * 1024 * 1024;

/** Asks one endpoint and follows its redirects. Throws the network's error. */
export async function requestOnce(
  endpoint: string,
  call: Call,
  options: AttemptOptions,
): Promise<Answer> {
  const late = new AbortController();
  const { signal } = late;
  const { deadline } = options;
  const timeout = AbortSignal.timeout(options.timeoutMs);
  const end = (): void => late.abort();
  // Both are removed once the answer has arrived, because a stream may last as long as its reader
  // wants.
  for (const one of [timeout, deadline]) one?.addEventListener("abort", end);
  if (deadline?.aborted === true) end();
  try {
    return await follow(new URL(call.path, endpoint), call, { ...options, signal });
  } catch (error) {
    if (deadline?.aborted === true) throw new Error("the deadline passed", { cause: error });
    if (signal.aborted)
      throw new Error(`no answer within ${options.timeoutMs} ms`, { cause: error });
    throw error;
  } finally {
    for (const one of [timeout, deadline]) one?.removeEventListener("abort", end);
  }
}

async function follow(
  start: URL,
  call: Call,
  options: AttemptOptions & { readonly signal: AbortSignal },
): Promise<Answer> {
  const { body: given } = call;
  const body = given === undefined || given instanceof Uint8Array ? given : JSON.stringify(given);
  const headers = headersOf(options.token, body);
  const { method } = call;
  const found = await followRedirects(start, async (url): Promise<Answer | URL> => {
    options.asked?.push(url.origin);
    const request = { method, url, headers, body, signal: options.signal };
    const answer = await options.exchange.send(request);
    if (call.stream === true && answer.status === 200)
      return { kind: "value", value: answer.body, origin: url.origin };
    const text = await readText(answer);
    return answer.status === 307
      ? redirectTarget(answer.location, url)
      : judge(answer, text, url.origin);
  });
  if (!(found instanceof URL)) return found;
  const { origin } = found;
  return { kind: "problem", problem: cycle(origin), origin, retryAfterMs: 0 };
}

function headersOf(token: string, body: ExchangeRequest["body"]): Record<string, string> {
  return {
    accept: "application/json",
    authorization: `Bearer ${token}`,
    ...(body === undefined
      ? {}
      : {
          "content-type":
            typeof body === "string" ? "application/json" : "application/octet-stream",
          "content-length": String(Buffer.byteLength(body)),
        }),
  };
}

async function readText(answer: ExchangeAnswer): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of answer.body) {
    bytes += chunk.length;
    if (bytes > maxAnswerBytes)
      throw new Error(`its answer is larger than ${maxAnswerBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}

function judge(answer: ExchangeAnswer, text: string, origin: string): Answer {
  const json = parse(text);
  const good = answer.status >= 200 && answer.status < 300;
  if (good && (text === "" || json !== undefined)) return { kind: "value", value: json, origin };
  const problem = !good && isProblem(json) ? json : foreignProblem(answer.status, origin);
  return { kind: "problem", problem, origin, retryAfterMs: retryAfterMs(answer.retryAfter) };
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isProblem(json: unknown): json is Problem {
  return (
    typeof json === "object" &&
    json !== null &&
    "code" in json &&
    typeof json.code === "string" &&
    "detail" in json &&
    typeof json.detail === "string"
  );
}

function retryAfterMs(header: string | undefined): number {
  return header !== undefined && /^\d{1,4}$/.test(header) ? Number(header) * 1000 : 0;
}

function foreignProblem(status: number, origin: string): Problem {
  return {
    type: "about:blank#internal",
    title: "Not an answer of Covey",
    status,
    detail: `${origin} answered ${status} with something that is not an answer of Covey: is this the API of an agent, in this version?`,
    code: "internal",
  };
}

function cycle(origin: string): Problem {
  return {
    type: "about:blank#no-master",
    title: "No settled master",
    status: 503,
    detail: `the agents redirect in a cycle, last to ${origin}: a master is just being elected; try again in a few seconds`,
    code: "no-master",
  };
}

import http from "node:http";
import https from "node:https";
import { LongList } from "./long-list";

/**
 * Calls Consul's HTTP API, where the npm client has no good way: blocking queries with their index
 * and an abort, transactions with Consul's own reasons, answers of bounded size.
 */
interface ConsulRequest {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  /** `/v1/...`, with each part encoded. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** For the whole call, including connecting and reading. */
  readonly deadlineMs: number;
  /** The longest answer. Default: 32 MiB, or 512 MiB with `isLong`. */
  readonly maxBytes?: number;
  /** The answer is a list that grows with the store, and is parsed while it arrives. */
  readonly isLong?: boolean;
  readonly signal?: AbortSignal;
}

/** An answer with any status: 404 and 409 are answers, not errors. */
export interface ConsulAnswer {
  readonly status: number;
  /** X-Consul-Index; 0 where there is none. */
  readonly index: number;
  readonly text: string;
  /** With `isLong`: the first items of the list, which `text` then lacks. */
  readonly parsed?: readonly unknown[];
}

export type ConsulCall = (request: ConsulRequest) => Promise<ConsulAnswer>;

/**
 * The call got no complete answer. `message` is for people and names the address, never the token.
 */
export class ConsulError extends Error {
  constructor(
    readonly code: "unreachable" | "deadline" | "too-long" | "aborted" | "not-json",
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
    this.name = "ConsulError";
  }
}

/** A longer answer is not ours. */
const maxAnswerBytes = { usual: 32 * 1024 * 1024, long: 512 * 1024 * 1024 } as const;

/** How a Consul agent is reached. */
export interface ConsulAccess {
  /** `http://host:port` or `https://host:port`. */
  readonly address: string;
  readonly token?: string | undefined;
  /**
   * PEM texts for https. Without `ca` the system's authorities count; without `cert` no client
   * certificate is sent.
   */
  readonly tls?: ConsulTls | undefined;
}

interface ConsulTls {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

export function createConsulCall(options: ConsulAccess): ConsulCall {
  return (request) => callConsul(options, request, false);
}

/** Longer than the pause between two of an idle agent's questions. */
const keptMs = 20_000;
/** Consul accepts 200 connections from one address (`http_max_conns_per_client`). Further calls wait. */
const maxSockets = 32;

/**
 * For frequent calls that may be carried out twice. They keep their connection, because opening one
 * costs both programs more than the call. If Consul has closed it, the call is repeated on a new one.
 */
export function createRepeatableCall(options: ConsulAccess): ConsulCall {
  const { Agent } = options.address.startsWith("https:") ? https : http;
  const agent = new Agent({ keepAlive: true, timeout: keptMs, maxSockets, maxFreeSockets: 4 });
  return (request) => callConsul(options, request, agent);
}

/** Parses the answer as JSON. Throws ConsulError if it is not JSON. */
export function parseAnswer(answer: ConsulAnswer): unknown {
  try {
    return JSON.parse(answer.text) as unknown;
  } catch (cause) {
    throw new ConsulError("not-json", `Consul's answer is not JSON`, { cause });
  }
}

/** Explains Consul's answer to people, on one line. */
export function explainAnswer(answer: ConsulAnswer, address: string): string {
  const said = oneLine(answer.text, 300);
  // Consul before 1.11 starts in this mode, and looks for a leader at least every 30 s to leave it.
  if (said.includes("legacy mode"))
    return `Consul at ${address} has started and is not ready: it needs a leader, and then up to 30 s`;
  // Consul's servers know no token until their first leader has stored the tokens.
  if (answer.status === 403)
    return `Consul at ${address} refused (403${said ? `: ${said}` : ""}): check the Consul token of this agent, unless Consul has just started`;
  return `Consul at ${address} answered ${answer.status}${said ? `: ${said}` : ""}`;
}

export function oneLine(text: string, limit: number): string {
  const flat = text.replace(/\s+/g, " ").trim();
  return flat.length > limit ? `${flat.slice(0, limit)}...` : flat;
}

function callConsul(
  options: ConsulAccess,
  request: ConsulRequest,
  agent: http.Agent | false,
): Promise<ConsulAnswer> {
  const url = new URL(request.path, options.address);
  for (const [name, value] of Object.entries(request.query ?? {}))
    url.searchParams.set(name, value);
  const body = request.body === undefined ? undefined : Buffer.from(JSON.stringify(request.body));
  const headers: Record<string, string | number> = { accept: "application/json" };
  if (options.token !== undefined) headers["x-consul-token"] = options.token;
  if (body) {
    headers["content-type"] = "application/json";
    headers["content-length"] = body.length;
  }

  return new Promise((resolve, reject) => {
    if (request.signal?.aborted) {
      reject(aborted(options.address));
      return;
    }
    // Without an agent, each call has its own connection. After a restart of Consul, the first call
    // on a kept connection would fail, and nobody would know whether it was carried out.
    const send = url.protocol === "https:" ? https.request : http.request;
    const outgoing = send(url, { method: request.method, headers, agent, ...options.tls });
    let isSettled = false;
    const settle = (act: () => void): void => {
      isSettled = true;
      clearTimeout(deadline);
      request.signal?.removeEventListener("abort", onAbort);
      act();
    };
    const fail = (error: ConsulError): void => {
      settle(() => reject(error));
      outgoing.destroy();
    };
    const onAbort = (): void => fail(aborted(options.address));
    const deadline = setTimeout(() => {
      const message = `Consul at ${options.address} did not answer within ${request.deadlineMs} ms`;
      fail(new ConsulError("deadline", message));
    }, request.deadlineMs);
    request.signal?.addEventListener("abort", onAbort, { once: true });

    outgoing.on("error", (cause) => {
      if (isSettled || !outgoing.reusedSocket) fail(unreachable(options.address, cause));
      else settle(() => resolve(callConsul(options, request, false)));
    });
    outgoing.on("response", (response) => {
      readAnswer(response, options.address, request).then(
        (answer) => settle(() => resolve(answer)),
        fail,
      );
    });
    outgoing.end(body);
  });
}

function readAnswer(
  response: http.IncomingMessage,
  address: string,
  { isLong, maxBytes = maxAnswerBytes[isLong ? "long" : "usual"] }: ConsulRequest,
): Promise<ConsulAnswer> {
  return new Promise((resolve, reject) => {
    const list = isLong && response.statusCode === 200 ? new LongList() : undefined;
    let text = "";
    let bytes = 0;
    response.setEncoding("utf8").on("data", (piece: string) => {
      bytes += Buffer.byteLength(piece);
      if (bytes > maxBytes) {
        const message = `Consul at ${address} answered more than ${maxBytes} bytes`;
        reject(new ConsulError("too-long", message));
      } else if (list) list.add(piece);
      else text += piece;
    });
    response.on("error", (cause) => reject(unreachable(address, cause)));
    response.on("end", () => {
      const index = Number(response.headers["x-consul-index"] ?? 0);
      resolve({
        status: response.statusCode ?? 0,
        index: Number.isSafeInteger(index) && index > 0 ? index : 0,
        text,
        ...(list && { text: list.text, parsed: list.parsed }),
      });
    });
  });
}

function unreachable(address: string, cause: Error): ConsulError {
  const code = "code" in cause && typeof cause.code === "string" ? cause.code : cause.message;
  return new ConsulError("unreachable", `Consul at ${address} cannot be reached (${code})`, {
    cause,
  });
}

function aborted(address: string): ConsulError {
  return new ConsulError("aborted", `the call to Consul at ${address} was given up`);
}

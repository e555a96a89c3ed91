/** Uses node:http, because the first `fetch` makes a process about 20 MB larger for good. */
import { type IncomingMessage, request as httpRequest } from "node:http";
import { request as httpsRequest } from "node:https";
import { type Notifier, ThrottledError } from "../../ports/notifier";

const readBytesMost = 1024 * 1024;
const appsScriptResults = "https://script.googleusercontent.com/";
const refusalCharactersShown = 200;
const redirectsMost = 20;
/** Firewalls in front of webhooks refuse a request that names no program. */
const ownHeaders = { "user-agent": "Covey", accept: "*/*" };

export const notifier = notifierWithin(10_000);

/** Gives up when a server has not answered after `deadlineMs`. */
export function notifierWithin(deadlineMs: number): Notifier {
  const ask = async (text: string, request: Request): Promise<IncomingMessage> => {
    const { url, host, headers } = parse(text);
    const whole = { ...request, headers: { ...ownHeaders, ...request.headers, ...headers } };
    const answer = await follow(url, whole, AbortSignal.timeout(deadlineMs)).catch(
      (error: unknown) => {
        throw new Error(`${host} ${reasonOf(error, deadlineMs)}`);
      },
    );
    if (isTaken(answer)) return answer;
    const said = request.method === "POST" ? await refusalOf(answer, text, headers) : "";
    answer.destroy();
    const message = `${host} answered ${answer.statusCode ?? 0}${said && `: ${said}`}`;
    const seconds = Number(answer.headers["retry-after"]);
    throw seconds > 0 ? new ThrottledError(message, seconds * 1000) : new Error(message);
  };
  return {
    post: async (url, body) => {
      const headers = { "content-type": "application/json" };
      (await ask(url, { method: "POST", headers, body: JSON.stringify(body) })).destroy();
    },
    read: async (url, headers = {}) =>
      textOf(await ask(url, { method: "GET", headers }), parse(url).host),
  };
}

interface Request {
  readonly method: "GET" | "POST";
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** After 301 or 302, a POST would become a GET without the body, and that may well succeed. */
const followed = { GET: [301, 302, 303, 307, 308], POST: [307, 308] };

async function follow(
  url: URL,
  request: Request,
  signal: AbortSignal,
  hops = 0,
): Promise<IncomingMessage> {
  const { method, headers, body } = request;
  const send = url.protocol === "https:" ? httpsRequest : httpRequest;
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    send(url, { method, headers, signal, agent: false }, resolve).on("error", reject).end(body);
  });
  const { location } = answer.headers;
  const isMoved = followed[method].includes(answer.statusCode ?? 0);
  if (!isMoved || location === undefined || hops === redirectsMost) return answer;
  answer.destroy();
  const next = new URL(location, url);
  const kept = Object.entries(headers).filter(
    ([name]) => next.origin === url.origin || !/^(authorization|cookie|host)$/i.test(name),
  );
  return follow(next, { ...request, headers: Object.fromEntries(kept) }, signal, hops + 1);
}

/** 303 points to the result of a request. Google Apps Script says the same with 302. */
function isTaken({ statusCode: status = 0, headers: { location = "" } }: IncomingMessage): boolean {
  return (
    status < 300 || status === 303 || (status === 302 && location.startsWith(appsScriptResults))
  );
}

async function textOf(answer: IncomingMessage, host: string): Promise<string> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of answer as AsyncIterable<Uint8Array>) {
    parts.push(part);
    bytes += part.length;
    if (bytes > readBytesMost) throw new Error(`${host} answered with more than 1 MiB`);
  }
  return Buffer.concat(parts).toString();
}

/** The start of the answer on one line. Servers repeat the request in their errors, secrets too. */
async function refusalOf(
  answer: IncomingMessage,
  url: string,
  headers: Readonly<Record<string, string>>,
): Promise<string> {
  const { pathname, search, username, password } = new URL(url);
  const given = [pathname, search, username, password, ...Object.values(headers)].join(" ");
  // Words, because a server may decode or escape the characters between them.
  const secrets = given
    .split(/%[0-9a-f]{2}|[^a-z0-9]/i)
    .filter((word) => word.length >= 3)
    .sort((a, b) => b.length - a.length);
  const text = await textOf(answer, "").catch(() => "");
  const hidden = secrets.reduce((rest, word) => rest.replaceAll(word, "…"), text);
  const line = hidden.replace(/[\p{C}\s]+/gu, " ").trim();
  return line.length > refusalCharactersShown ? `${line.slice(0, refusalCharactersShown)}…` : line;
}

/** Moves the password into a header, which a redirect to another server drops. */
function parse(text: string): { url: URL; host: string; headers: Record<string, string> } {
  // The parser's own error has the whole text.
  if (!URL.canParse(text)) throw new Error("the URL has no valid host or port");
  const url = new URL(text);
  const { host, username, password } = url;
  if (username === "" && password === "") return { url, host, headers: {} };
  Object.assign(url, { username: "", password: "" });
  const pair = [username, password].map(decodeURIComponent).join(":");
  const authorization = `Basic ${Buffer.from(pair).toString("base64")}`;
  return { url, host, headers: { authorization } };
}

/** Only the error's code, because its message may have the URL. */
function reasonOf(error: unknown, deadlineMs: number): string {
  const { code, name } = error as { code?: string; name?: string };
  if (name === "AbortError") return `does not answer within ${deadlineMs / 1000} s`;
  return `cannot be reached: ${code ?? name ?? "unknown reason"}`;
}

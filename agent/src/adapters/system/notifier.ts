import type { Notifier } from "../../ports/notifier";

const readBytesMost = 1024 * 1024;
const appsScriptResults = "https://script.googleusercontent.com/";
const refusalCharactersShown = 200;

export const notifier = notifierWithin(10_000);

/** Gives up when a server has not answered after `deadlineMs`. */
export function notifierWithin(deadlineMs: number): Notifier {
  const ask = async (text: string, { headers: given, ...request }: Request): Promise<Response> => {
    const { url, host, headers } = parse(text);
    const signal = AbortSignal.timeout(deadlineMs);
    const send = (redirect: "manual" | "follow"): Promise<Response> =>
      fetch(url, { ...request, redirect, headers: { ...given, ...headers }, signal }).catch(
        (error: unknown) => {
          throw new Error(`${host} ${reasonOf(error, deadlineMs)}`);
        },
      );
    // After 301 or 302, `fetch` would send a GET without the body, and that may well succeed.
    let answer = await send(request.method === "POST" ? "manual" : "follow");
    if (answer.status === 307 || answer.status === 308) {
      await answer.body?.cancel();
      answer = await send("follow");
    }
    if (answer.ok || pointsToResult(answer)) return answer;
    const said = request.method === "POST" ? await refusalOf(answer, text, headers) : "";
    if (!answer.bodyUsed) await answer.body?.cancel();
    throw new Error(`${host} answered ${answer.status}${said && `: ${said}`}`);
  };
  return {
    post: async (url, body) => {
      const headers = { "content-type": "application/json" };
      const answer = await ask(url, { method: "POST", headers, body: JSON.stringify(body) });
      // Without this the connection stays open until the answer is collected as garbage.
      await answer.body?.cancel();
    },
    read: async (url, headers = {}) => {
      const answer = await ask(url, { headers });
      return textOf(answer, parse(url).host);
    },
  };
}

interface Request {
  readonly method?: "POST";
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** The server has taken the request. Google Apps Script says so with 302 instead of 303. */
function pointsToResult({ status, headers }: Response): boolean {
  const location = headers.get("location") ?? "";
  return status === 303 || (status === 302 && location.startsWith(appsScriptResults));
}

async function textOf({ body }: Response, host: string): Promise<string> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of (body ?? []) as AsyncIterable<Uint8Array>) {
    parts.push(part);
    bytes += part.length;
    if (bytes > readBytesMost) throw new Error(`${host} answered with more than 1 MiB`);
  }
  return Buffer.concat(parts).toString();
}

/** The start of the answer on one line. Servers repeat the request in their errors, secrets too. */
async function refusalOf(
  answer: Response,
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

/** Takes the password out of the URL, because `fetch` refuses a URL that has one. */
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
  const { cause, name } = error as { readonly cause?: { readonly code?: string }; name?: string };
  if (name === "TimeoutError") return `does not answer within ${deadlineMs / 1000} s`;
  return `cannot be reached: ${cause?.code ?? name ?? "unknown reason"}`;
}

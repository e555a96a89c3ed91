/** Reads definitions from a file, or from a running Marathon. */
import { unescape } from "node:querystring";
import { errorMessage } from "../../../model/error-message";
import { UsageError } from "../../../cli/usage-error";
import { decodeText, mostImportBytes, parseJson, readJsonFile, tooLarge } from "../read-file";

type Variables = Readonly<Record<string, string | undefined>>;

export interface Source {
  /** Messages show this name, so it has no credentials. */
  readonly name: string;
  readonly json: unknown;
}

const wholeTree = "v2/groups?embed=group.groups&embed=group.apps&embed=group.pods";
const mostRedirects = 5;

/** Throws UsageError. */
export async function readSource(
  source: string,
  variables: Variables,
  deadlineMs = 30_000,
): Promise<Source> {
  if (!/^[a-z][a-z\d+.-]*:\/\//i.test(source)) return { name: source, json: readJsonFile(source) };
  const given = URL.parse(source);
  if (!given || !["http:", "https:"].includes(given.protocol))
    throw new UsageError(
      "the URL must have the form http://HOST:PORT or https://HOST:PORT; give a password in MARATHON_PASSWORD",
    );
  const url = definitionsAt(given);
  const name = url.origin + url.pathname;
  const signal = AbortSignal.timeout(deadlineMs);
  try {
    const bytes = await bodyOf(await answerOf(url, headersOf(given, variables), signal), name);
    return { name, json: parseJson(decodeText(bytes, name), name) };
  } catch (cause) {
    if (cause instanceof UsageError) throw cause;
    const why = signal.aborted
      ? `it did not answer in full within ${deadlineMs / 1000} s`
      : errorMessage((cause as Error).cause ?? cause);
    throw new UsageError(`cannot read ${name}: ${why}`, { cause });
  }
}

/** The address of Marathon itself, or of its web page, stands for all of its groups. */
function definitionsAt({ origin, pathname, search }: URL): URL {
  if (/\/v2\/\w|\.json$/.test(pathname)) return new URL(origin + pathname + search);
  return new URL(`${origin}${pathname.replace(/(?:\/ui|\/v2)?\/?$/, "")}/${wholeTree}`);
}

function headersOf({ username, password }: URL, variables: Variables): Record<string, string> {
  const accept = "application/json";
  const token = variables["MARATHON_TOKEN"]?.trim() ?? "";
  // The error of fetch would quote such a header.
  if (/[^ -~]/.test(token))
    throw new UsageError("MARATHON_TOKEN must be one line of ASCII: set it to the token alone");
  if (token !== "") return { accept, authorization: `token=${token}` };
  const user = unescape(username) || (variables["MARATHON_USER"] ?? "");
  const secret = unescape(password) || (variables["MARATHON_PASSWORD"] ?? "");
  if (user + secret === "") return { accept };
  return { accept, authorization: `Basic ${Buffer.from(`${user}:${secret}`).toString("base64")}` };
}

/** Credentials go only to the server that the user has named. */
async function answerOf(
  first: URL,
  headers: Record<string, string>,
  signal: AbortSignal,
): Promise<Response> {
  let url = first;
  for (let count = 0; count <= mostRedirects; count++) {
    const answer = await fetch(url, { headers, signal, redirect: "manual" });
    if (answer.ok) return answer;
    await answer.body?.cancel();
    const location = answer.headers.get("location");
    if (answer.status >= 400 || location === null) throw new Error(refusalOf(answer.status));
    const { origin, pathname, search } = new URL(location, url);
    if (origin !== first.origin)
      throw new Error(`it redirects to ${origin}: name that address if you trust it`);
    url = new URL(origin + pathname + search);
  }
  throw new Error(`it redirects more than ${mostRedirects} times`);
}

function refusalOf(status: number): string {
  const said = `it answers with the status ${status}`;
  if (status === 401 || status === 403)
    return `${said}: set MARATHON_USER and MARATHON_PASSWORD, or MARATHON_TOKEN for DC/OS`;
  return status === 404 ? `${said}: in DC/OS, Marathon is below /service/marathon` : said;
}

async function bodyOf({ body }: Response, name: string): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    length += chunk.length;
    if (length > mostImportBytes) throw tooLarge(name, mostImportBytes);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

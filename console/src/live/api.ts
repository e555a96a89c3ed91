import { consolePaths, type Problem } from "../contract";

/** The agent refused a request, and its message names the cause. */
export class Refused extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }

  /** The same request may succeed later, for example when there is a master again. */
  get isPassing(): boolean {
    return this.status === 429 || this.status >= 500;
  }
}

/** Fires `unauthorized` when the agent no longer knows the session. */
export const apiEvents = new EventTarget();

interface Request {
  readonly method?: "POST" | "DELETE";
  readonly body?: object | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Builds a path of the API in which each value is one segment, whatever it contains. */
export function v1(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  const path = String.raw({ raw: parts }, ...values.map(encodeURIComponent));
  return `${consolePaths.api}/v1${path}`;
}

/** @throws Refused, or Error if the agent does not answer */
export async function send(path: string, request: Request = {}): Promise<Response> {
  const { method = "GET", body, signal = null } = request;
  const content = body && {
    body: JSON.stringify(body),
    headers: { "content-type": "application/json" },
  };
  const ask = (): Promise<Response> => fetch(path, { method, signal, ...content });
  // A browser drops the requests that are connecting when its network changes. A read may be repeated.
  const answer = method === "GET" ? ask().catch(ask) : ask();
  const response = await answer.catch((cause: unknown) => {
    throw new Error(`the agent at ${location.host} does not answer`, { cause });
  });
  if (response.ok) return response;
  if (response.status === 401) apiEvents.dispatchEvent(new Event("unauthorized"));
  const problem = (await response.json().catch(() => undefined)) as Problem | undefined;
  throw new Refused(response.status, problem?.detail ?? `the agent answered ${response.status}`);
}

export async function get<Answer>(path: string, signal?: AbortSignal): Promise<Answer> {
  return (await (await send(path, { signal })).json()) as Answer;
}

export async function post<Answer>(path: string, body: object = {}): Promise<Answer> {
  return (await (await send(path, { method: "POST", body })).json()) as Answer;
}

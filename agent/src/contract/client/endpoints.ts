/** The most redirects: an old master redirects to a new one, and that one to a newer one. */
const maxRedirects = 3;

/**
 * The agents that a client may ask, by their origins. The last one that answered is asked first.
 * For requests to the master, the last known master is asked before it.
 */
export class Endpoints {
  readonly #given: readonly string[];
  #lastGood: string | undefined;
  #lastMaster: string | undefined;

  /**
   * Throws TypeError if there is none, or one is not an https URL.
   * @param endpoints its owner may change it later
   */
  constructor(endpoints: readonly string[]) {
    if (endpoints.length === 0) throw new TypeError("no endpoint given: name at least one agent");
    endpoints.forEach(originOf);
    this.#given = endpoints;
  }

  get #all(): readonly string[] {
    return this.#given.map(originOf);
  }

  /** In the order in which they should be asked. */
  order(isForMaster: boolean): ReadonlySet<string> {
    const first = isForMaster ? [this.#lastMaster, this.#lastGood] : [this.#lastGood];
    return new Set([...first.filter((origin) => origin !== undefined), ...this.#all]);
  }

  /** `endpoint` was asked, and `origin`, to which it may have redirected, gave the answer. */
  answered(endpoint: string, origin: string, isForMaster: boolean): void {
    if (this.#all.includes(endpoint)) this.#lastGood = endpoint;
    if (isForMaster) this.#lastMaster = origin;
  }

  failed(endpoint: string): void {
    if (this.#lastGood === endpoint) this.#lastGood = undefined;
    if (this.#lastMaster === endpoint) this.#lastMaster = undefined;
  }
}

/**
 * Asks an agent and follows its redirects to the agent that has to answer.
 * @param ask returns the answer, or the URL to which the agent redirects
 * @returns a URL where the agents redirect in a cycle: the last one
 */
export async function followRedirects<Answer extends object>(
  start: URL,
  ask: (url: URL) => Promise<Answer | URL>,
): Promise<Answer | URL> {
  let url = start;
  for (let hops = 0; hops <= maxRedirects; hops++) {
    const answer = await ask(url);
    if (!(answer instanceof URL)) return answer;
    url = answer;
  }
  return url;
}

/** Throws Error if an agent redirects to anything but an https URL. */
export function redirectTarget(location: string | undefined, from: URL): URL {
  const target =
    location !== undefined && URL.canParse(location, from.href)
      ? new URL(location, from)
      : undefined;
  if (target?.protocol !== "https:")
    throw new Error(`redirects to '${location ?? ""}', which is not an https URL`);
  return target;
}

function originOf(endpoint: string): string {
  const url = URL.canParse(endpoint) ? new URL(endpoint) : undefined;
  if (url?.protocol !== "https:")
    throw new TypeError(`endpoint '${endpoint}' must be of the form https://ADDRESS:PORT`);
  return url.origin;
}

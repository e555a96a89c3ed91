/** Speaks to other systems by HTTP. */
export interface Notifier {
  /**
   * Sends JSON to a URL by POST. Resolves when the server has taken it, with a status of 2xx.
   * Rejects with an Error that names the host and the reason or answer, never the rest of the URL.
   */
  post(url: string, body: unknown): Promise<void>;
  /**
   * Reads a text of at most 1 MiB. Resolves when the server has answered with a status of 2xx, and
   * rejects as `post` does.
   */
  read(url: string, headers?: Readonly<Record<string, string>>): Promise<string>;
}

/** A refusal with `Retry-After`. */
export class ThrottledError extends Error {
  constructor(
    message: string,
    readonly retryAfterMs: number,
  ) {
    super(message);
  }
}

/** The part of Docker's API that agent and provider share. Both use dockerode. */

/**
 * The newest version that Covey was tested with: 1.45 belongs to Docker 26.1. Docker 29 accepts
 * none older than 1.44.
 */
const triedMinor = 45;
const pingPath = "/_ping";

/**
 * The version prefix of a call's path: the version that the engine offers (header Api-Version), but
 * not newer than the newest tested one. Without a prefix the engine uses its newest version, which
 * changes with each upgrade and will be refused one day (moby, api/swagger.yaml, "Versioning").
 */
export function dockerApiPath(offered: unknown): string {
  const minor = /^1\.(\d+)$/.exec(String(offered))?.[1];
  return minor === undefined ? "" : `/v1.${Math.min(Number(minor), triedMinor)}`;
}

type Answered = (error: Error | null, answer: unknown) => void;

interface DockerRequest {
  readonly path: string;
  readonly abortSignal?: AbortSignal;
}

/** The part of dockerode that makes every call. */
interface DockerModem {
  dial(request: DockerRequest, done: Answered): void;
}

/** An answer as a stream. */
interface Pong {
  readonly headers: Readonly<Record<string, unknown>>;
  on(event: "end" | "error", heard: (error?: Error) => void): this;
  resume(): void;
  destroy(): void;
}

/**
 * Makes each call of a client name the API's version. The engine is asked for its version before
 * the first call, and again after it may have been replaced.
 */
export function nameDockerApi(client: { readonly modem: unknown }): void {
  const modem = client.modem as DockerModem;
  const dial = modem.dial.bind(modem);
  let before: string | undefined;
  const ask = (
    { abortSignal }: DockerRequest,
    done: (error: Error | null, pong?: Pong) => void,
  ): void => {
    const request = { path: pingPath, method: "GET", isStream: true, statusCodes: { 200: true } };
    dial({ ...request, ...(abortSignal && { abortSignal }) }, (error, answer) => {
      if (error) {
        done(error);
        return;
      }
      const pong = answer as Pong;
      before = dockerApiPath(pong.headers["api-version"]);
      done(null, pong);
    });
  };
  const call = (request: DockerRequest, done: Answered): void => {
    dial({ ...request, path: `${before ?? ""}${request.path}` }, (error, answer) => {
      // The engine was unavailable or answered 400, as it does for an unknown version. It may have
      // been replaced.
      if (error && [undefined, 400].includes(statusOf(error))) before = undefined;
      done(error, answer);
    });
  };
  modem.dial = (request, done) => {
    if (request.path === pingPath)
      ask(request, (error, pong) => {
        if (error) done(error, null);
        pong?.on("error", (broken) => done(broken ?? null, null)).on("end", () => done(null, "OK"));
        pong?.resume();
      });
    else if (before !== undefined) call(request, done);
    else
      ask(request, (error, pong) => {
        // Only the header was needed. This stream has no deadline, so the rest is not awaited.
        pong?.on("error", () => undefined).destroy();
        // A proxy in front of the engine may block pings.
        if (error && statusOf(error) === undefined) done(error, null);
        else call(request, done);
      });
  };
}

/** undefined: there was no answer. */
function statusOf(error: Error): number | undefined {
  return (error as { readonly statusCode?: number }).statusCode;
}

/**
 * One line of the engine's answer to a pull or build. The status is always 200, even if the
 * operation fails.
 */
export interface ProgressLine {
  readonly errorDetail?: { readonly message?: string };
  /** Will be removed one day (moby, api/docs/CHANGELOG.md, v1.48). */
  readonly error?: string;
}

/** Why the operation failed. undefined: it has not failed so far. */
export function progressFault({ errorDetail, error }: ProgressLine): string | undefined {
  return errorDetail?.message ?? error;
}

/**
 * Offers the APIs of Mesos, Marathon and Chronos in plain HTTP, for clients that support neither TLS nor
 * tokens. It runs beside them, and accepts every caller that can reach it.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { isIP, isIPv6 } from "node:net";
import {
  chronosPath,
  errorMessage,
  knownPath,
  limits,
  marathonPath,
  mesosDoorHeader,
  mesosLists,
  mesosReads,
  pingPath,
  UnreachableError,
} from "../../contract/index";
import { MasterProxy, type ForwardedCall, type MasterProxyOptions } from "./master-proxy";
import { AnswerLost } from "../../client/sender";

export interface DoorOptions extends MasterProxyOptions {
  /** How long a subscribing scheduler waits for a master; default 8 s. */
  readonly patienceMs?: number;
  /**
   * Accepts requests for any host name. Otherwise only for names that nobody outside can point to
   * this machine.
   */
  readonly anyName: boolean;
}

const schedulerPath = "/api/v1/scheduler";
const redirectPath = "/redirect";
/** Paths of Mesos that agents answer, also below `/master`. */
const paths: ReadonlySet<string> = new Set([
  schedulerPath,
  "/api/v1",
  redirectPath,
  "/health",
  pingPath,
  "/metrics",
  ...mesosLists,
]);
const askedHeaders = ["content-type", "accept", "mesos-stream-id"];
/** Headers that tell where the answer comes from are never passed on. */
const answeredHeaders = [
  "content-type",
  "content-length",
  "mesos-stream-id",
  "retry-after",
  "allow",
  "cache-control",
];
/**
 * npm `mesos-framework` ends its process after 10 s without an answer, so it must get one earlier.
 */
const patienceMs = 8000;
/** Events arrive at least every 5 s. */
const silenceMs = 9000;
/** Clients reuse kept connections, so these last longer here than there. */
const idleMs = 75_000;
const closeGraceMs = 1000;
const connectionsMax = limits.mesosSubscriptions + 1024;
/** For all unanswered calls together. */
const heldBytesMax = 16 * limits.mesosCallBytes;

class Refused extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
    this.name = "Refused";
  }
}

export class MesosDoor {
  readonly #master: MasterProxy;
  readonly #server: Server;
  readonly #streams = new Set<IncomingMessage>();
  #heldBytes = 0;

  constructor(private readonly options: DoorOptions) {
    this.#master = new MasterProxy(options);
    this.#server = createServer({ keepAliveTimeout: idleMs }, (asked, answer) => {
      this.#answer(asked, answer).catch((error: unknown) => refuse(answer, error));
    });
    this.#server.maxConnections = connectionsMax;
  }

  /**
   * Resolves with the port, which the system chooses for 0. Throws Error with an explanation where
   * the address is not available.
   */
  listen(address: string, port: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.once("error", (cause) =>
        reject(
          new Error(
            `cannot listen on ${address}:${port} (${cause.message}): stop the process that uses it, or choose another address with --listen`,
            { cause },
          ),
        ),
      );
      this.#server.listen(port, address, () => {
        const taken = this.#server.address();
        resolve(typeof taken === "object" && taken ? taken.port : port);
      });
    });
  }

  /** Ends all streams, so that schedulers subscribe again where they find a master. */
  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    for (const stream of this.#streams) stream.destroy();
    const cut = setTimeout(() => this.#server.closeAllConnections(), closeGraceMs);
    await closed;
    clearTimeout(cut);
    this.#master.close();
  }

  async #answer(asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const path = pathOf(asked);
    if (!this.options.anyName) refuseForeignName(asked);
    if (!paths.has(path) && !isRest(path))
      throw new Refused(
        404,
        `${path} does not exist here: only the APIs of Mesos, Marathon and Chronos are available`,
      );
    if (path === redirectPath) {
      answer.writeHead(307, { location: `//${placeOf(asked)}/` }).end();
      return;
    }
    const gone = new AbortController();
    answer.once("close", () => {
      if (!answer.writableFinished) gone.abort();
    });
    const body = await this.#read(asked);
    try {
      const call = this.#callOf(asked, path, body);
      this.#pass(await this.#master.forward({ ...call, signal: gone.signal }), answer);
    } finally {
      this.#heldBytes -= body.length;
    }
  }

  #callOf(asked: IncomingMessage, path: string, body: Buffer): Omit<ForwardedCall, "signal"> {
    const { method = "GET", url = "/", headers } = asked;
    const ofStream = headers["mesos-stream-id"] !== undefined;
    const subscribes = method === "POST" && path === schedulerPath && !ofStream;
    return {
      method,
      path: url,
      headers: {
        ...picked(headers, askedHeaders),
        "content-length": String(body.length),
        [mesosDoorHeader]: placeOf(asked),
      },
      body,
      repeatable: subscribes || onlyReads(method, path),
      lasting: !ofStream && (!isRest(path) || path.startsWith(`${marathonPath}events`)),
      patienceMs: subscribes || isRest(path) ? (this.options.patienceMs ?? patienceFor(path)) : 0,
    };
  }

  /**
   * Reads the complete body, because after a change of master it is sent again to another agent.
   */
  async #read(asked: IncomingMessage): Promise<Buffer> {
    const chunks: Buffer[] = [];
    let bytes = 0;
    try {
      for await (const chunk of asked as AsyncIterable<Buffer>) {
        bytes += chunk.length;
        this.#heldBytes += chunk.length;
        if (bytes > limits.mesosCallBytes)
          throw new Refused(413, `A call has at most ${limits.mesosCallBytes} bytes`);
        if (this.#heldBytes > heldBytesMax)
          throw new Refused(
            503,
            "too many calls are waiting for their answers: try again in a second",
          );
        chunks.push(chunk);
      }
    } catch (error) {
      this.#heldBytes -= bytes;
      throw error;
    }
    return Buffer.concat(chunks);
  }

  /**
   * Passes the answer on chunk by chunk, because `mesos-framework` expects each event in a chunk of
   * its own, and no faster than the framework reads.
   */
  #pass(from: IncomingMessage, answer: ServerResponse): void {
    const isStream = from.headers["content-length"] === undefined;
    answer.writeHead(from.statusCode ?? 502, picked(from.headers, answeredHeaders));
    answer.flushHeaders();
    this.#streams.add(from);
    if (from.headers["mesos-stream-id"] !== undefined) endWhenSilent(from, answer);
    // A broken connection also emits `close`.
    from
      .on("error", () => undefined)
      .once("close", () => {
        this.#streams.delete(from);
        // Schedulers subscribe again after a stream that ends regularly; some never notice one that
        // is cut.
        if (from.complete || isStream) answer.end();
        else answer.destroy();
      });
    from.pipe(answer, { end: false });
  }
}

function isRest(path: string): boolean {
  return path.startsWith(chronosPath) || path.startsWith(marathonPath);
}

/** Marathon's answers also wait until a new master knows all tasks. */
function patienceFor(path: string): number {
  return path.startsWith(marathonPath) ? 20_000 : patienceMs;
}

/** The address at which schedulers find the leader, whichever agent that is. */
function placeOf({ socket: { localAddress = "", localPort = 0 } }: IncomingMessage): string {
  return `${isIPv6(localAddress) ? `[${localAddress}]` : localAddress}:${localPort}`;
}

function onlyReads(method: string, path: string): boolean {
  return method === "GET" || method === "HEAD" || mesosReads.includes(path);
}

function pathOf({ url = "/" }: IncomingMessage): string {
  return knownPath(url.split("?", 1)[0] ?? "");
}

/**
 * A page in a browser on this machine could point its own host name here and then read the answers.
 */
function refuseForeignName({ headers: { host = "" } }: IncomingMessage): void {
  const name = host.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
  if (name === "" || isIP(name) !== 0 || name === "localhost" || name.endsWith(".mesos")) return;
  throw new Refused(
    403,
    `'${name.slice(0, 253)}' is not a name of this server: use its address, localhost, or a name in .mesos`,
  );
}

function picked(
  headers: IncomingMessage["headers"],
  names: readonly string[],
): Record<string, string> {
  return Object.fromEntries(
    names.flatMap((name) => {
      const value = headers[name];
      return value === undefined ? [] : [[name, String(value)] as const];
    }),
  );
}

function endWhenSilent(from: IncomingMessage, answer: ServerResponse): void {
  const silence = setTimeout(() => {
    // Nothing is read while the framework does not read. That is not the master's silence.
    if (answer.writableNeedDrain) silence.refresh();
    else from.destroy();
  }, silenceMs);
  from.on("data", () => silence.refresh()).once("close", () => clearTimeout(silence));
}

function refuse(answer: ServerResponse, error: unknown): void {
  if (answer.headersSent || answer.destroyed) {
    answer.destroy();
    return;
  }
  const status = statusOf(error);
  const text = errorMessage(error);
  const headers = {
    "content-type": "text/plain; charset=utf-8",
    ...(status === 503 && { "retry-after": "1" }),
    // The rest of a refused body is not read.
    ...(status === 413 && { connection: "close" }),
  };
  answer.writeHead(status, headers).end(text);
}

function statusOf(error: unknown): number {
  if (error instanceof Refused) return error.status;
  if (error instanceof UnreachableError) return 503;
  return error instanceof AnswerLost ? 502 : 500;
}

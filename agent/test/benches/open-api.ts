import { systemClock } from "../../src/adapters/system/clock";
import { builtInFrameworks } from "../../src/frameworks/built-in";
import type { IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { createApi, type Api, type ApiTimeouts } from "../../src/api/http/api";
import { compatRoutes } from "../../src/compat/routes/compat-routes";
import type { ChronosDoor } from "../../src/ports/control/chronos-door";
import type { Log, LogFields } from "../../src/ports/log";
import { TestAuthority } from "../fakes/certificates";
import { FakeControl } from "../fakes/control";

export interface Asked {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
  readonly json: unknown;
}

export interface AskOptions {
  readonly token?: string | undefined;
  readonly body?: unknown;
  readonly raw?: string;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export const token = "the-token-of-this-test";

/**
 * For tests of requests that are cut off. On a busy machine a valid request takes longer than
 * usual.
 */
export const hasty = { headersMs: 300, requestMs: 2000, handshakeMs: 300, handlerMs: 500 };

/**
 * An agent's API, opened anew for each test in front of a fake cluster, and a client that sends
 * whatever it is told to.
 */
export class OpenApi {
  fake = new FakeControl();
  /** Answers the requests of Chronos' clients. */
  chronos: ChronosDoor = { answer: () => Promise.resolve([]) };
  lines: { message: string; fields: LogFields | undefined }[] = [];
  private api: Api;

  private constructor(
    readonly address: string,
    private readonly tls: Awaited<ReturnType<TestAuthority["issue"]>>,
  ) {
    this.api = this.another();
  }

  static async prepare(address: string): Promise<OpenApi> {
    return new OpenApi(address, await (await TestAuthority.make()).issue("n1", address));
  }

  get port(): number {
    return this.api.port();
  }

  get ca(): string {
    return this.tls.ca;
  }

  async open(timeouts?: Partial<ApiTimeouts>): Promise<void> {
    this.fake = new FakeControl();
    this.lines = [];
    this.api = this.another(timeouts);
    await this.api.listen(this.address, 0);
  }

  close(): Promise<void> {
    return this.api.close();
  }

  /** Another API of the same agent that does not listen yet. */
  another(timeouts: Partial<ApiTimeouts> = {}): Api {
    const { tls } = this;
    return createApi({
      clock: systemClock,
      frameworks: builtInFrameworks,
      control: () => this.fake.control(),
      extension: compatRoutes({
        chronos: () => Promise.resolve({ answer: (...asked) => this.chronos.answer(...asked) }),
      }),
      token,
      tls,
      log: this.log(),
      timeouts,
    });
  }

  ask(method: string, path: string, options: AskOptions = {}): Promise<Asked> {
    const given = "token" in options ? options.token : token;
    const input = options.body;
    const body = options.raw ?? (input === undefined ? undefined : JSON.stringify(input));
    const sent = this.request(method, path, {
      ...(given === undefined ? {} : { authorization: `Bearer ${given}` }),
      ...(body === undefined ? {} : { "content-type": options.type ?? "application/json" }),
      ...options.headers,
    });
    sent.end(body);
    return readAnswer(sent);
  }

  /** Sends `size` bytes as fast as the server takes them, until it answers or hangs up. */
  async pour(
    size: number,
    headers: Record<string, string>,
  ): Promise<Partial<Asked> & { sent: number }> {
    const piece = Buffer.alloc(64 * 1024, " ");
    const all = {
      authorization: `Bearer ${token}`,
      "content-type": "application/json",
      ...headers,
    };
    const sent = this.request("PUT", "/v1/services/web", all);
    let bytes = 0;
    let ended = false;
    const answered = readAnswer(sent)
      .catch(() => ({}))
      .finally(() => {
        ended = true;
        sent.destroy();
      });
    sent.on("error", () => undefined);
    const more = (): void => {
      while (!ended && bytes < size) {
        bytes += piece.length;
        if (!sent.write(piece)) {
          sent.once("drain", more);
          return;
        }
      }
    };
    more();
    return { ...(await answered), sent: bytes };
  }

  private request(
    method: string,
    path: string,
    headers: Record<string, string>,
  ): ReturnType<typeof httpsRequest> {
    const { address: host, port, ca } = this;
    return httpsRequest({ host, port, ca, method, path, agent: false, headers });
  }

  private log(): Log {
    const add = (message: string, fields?: LogFields): void => {
      this.lines.push({ message, fields });
    };
    const log: Log = { debug: add, info: add, warn: add, error: add, with: () => log };
    return log;
  }
}

export async function readAnswer(sent: ReturnType<typeof httpsRequest>): Promise<Asked> {
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    sent.once("response", resolve);
    sent.once("error", reject);
  });
  const chunks: Buffer[] = [];
  for await (const chunk of answer) chunks.push(chunk as Buffer);
  const text = Buffer.concat(chunks).toString();
  const json: unknown = text === "" ? undefined : JSON.parse(text);
  return { status: answer.statusCode ?? 0, headers: answer.headers, text, json };
}

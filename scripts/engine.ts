import { request } from "node:http";
import { timeLimit } from "../agent/src/contract/client/time-limit";
import { dockerSocket } from "./paths";

const deadlineMs = 30_000;

export interface EngineCall {
  /** Sent as JSON; bytes are sent unchanged, as a tar archive. */
  readonly body?: unknown;
  /** Default: the machine's own engine. */
  readonly socketPath?: string;
  readonly signal?: AbortSignal | undefined;
}

/** The engine has answered with a status of 400 or more. */
export class EngineRefusal extends Error {
  constructor(
    call: string,
    readonly status: number,
    answer: string,
  ) {
    super(`docker ${call}: ${status} ${answer}`);
  }
}

/** Calls Docker's API directly, without its command line. @throws EngineRefusal with Docker's message */
export function engine(method: string, path: string, call: EngineCall = {}): Promise<unknown> {
  const { body, socketPath = dockerSocket, signal } = call;
  const isTar = Buffer.isBuffer(body);
  return new Promise((resolve, reject) => {
    const sent = request(
      {
        socketPath,
        method,
        path,
        headers: { "content-type": isTar ? "application/x-tar" : "application/json" },
        signal: timeLimit(deadlineMs, signal),
      },
      (answer) => {
        let text = "";
        answer.setEncoding("utf8").on("data", (chunk: string) => (text += chunk));
        answer.on("error", reject);
        answer.on("end", () => {
          const status = answer.statusCode ?? 500;
          if (status < 400) resolve(text === "" ? undefined : JSON.parse(text));
          else reject(new EngineRefusal(`${method} ${path}`, status, text));
        });
      },
    );
    sent.on("error", reject);
    sent.end(isTar || body === undefined ? body : JSON.stringify(body));
  });
}

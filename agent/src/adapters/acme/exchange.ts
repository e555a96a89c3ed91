import { request } from "node:https";
import { AuthorityError } from "../../ports/authority";

const deadlineMs = 30_000;
/** A chain for a hundred domains has some 10 KiB. */
const answerBytesMost = 1024 * 1024;

export interface Question {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
}

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
}

/** The connection to one authority. */
export class Exchange {
  /** The last answer, if it was a refusal. */
  refusal: Answer | undefined;

  /** `ca`: PEM; only this authority is trusted. undefined: those that Node.js knows. */
  constructor(private readonly ca: string | undefined) {}

  /** Rejects with AuthorityError if there is no answer. */
  async ask(url: string, question: Question): Promise<Answer> {
    this.refusal = undefined;
    const answer = await this.send(url, question).catch((error: unknown) => {
      throw new AuthorityError(`${hostOf(url)} ${reasonOf(error)}`);
    });
    if (answer.status >= 400) this.refusal = answer;
    return answer;
  }

  private send(url: string, { method, headers, body }: Question): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const signal = AbortSignal.timeout(deadlineMs);
      const sent = request(url, { method, headers, signal, ca: this.ca });
      sent.on("error", reject);
      sent.on("response", (answer) => {
        const parts: Buffer[] = [];
        let bytes = 0;
        answer.on("error", reject);
        answer.on("data", (part: Buffer) => {
          parts.push(part);
          bytes += part.length;
          if (bytes > answerBytesMost) answer.destroy(new TooLong());
        });
        answer.on("end", () => {
          const text = Buffer.concat(parts).toString();
          resolve({ status: answer.statusCode ?? 0, headers: answer.headers, text });
        });
      });
      sent.end(body);
    });
  }
}

class TooLong extends Error {
  readonly code = "more than 1 MiB";
}

export function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).host : "the authority";
}

/** The errors of Node.js for a certificate that it does not trust. */
const distrust =
  /^(DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_(GET_ISSUER_CERT(_LOCALLY)?|VERIFY_LEAF_SIGNATURE))$/;

function reasonOf(error: unknown): string {
  const { code, name } = error as { readonly code?: string; readonly name?: string };
  if (name === "TimeoutError" || name === "AbortError")
    return `does not answer within ${deadlineMs / 1000} s`;
  const why = code ?? name ?? "unknown reason";
  return distrust.test(why)
    ? `has a certificate that nobody here trusts (${why}): give the certificate that signs it as directoryCa`
    : `cannot be reached (${why}): check the address of its directory`;
}

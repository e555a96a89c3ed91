import { request } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { AuthorityError } from "../../ports/authority";

const deadlineMs = 30_000;
/** A chain for a hundred domains has some 10 KiB. */
const answerBytesMost = 1024 * 1024;
/** An authority that is asked too fast names a short pause. The master keeps longer ones. */
const shortPauses = { longestMs: 10_000, most: 5 } as const;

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
  /** An answer had the status 500, and named no pause. */
  hadInternalError = false;
  /** From the last answer, and not used yet. */
  private nonce: string | undefined;

  /** `ca`: PEM; only this authority is trusted. undefined: those that Node.js knows. */
  constructor(private readonly ca: string | undefined) {}

  /**
   * Rejects with AuthorityError if there is no answer. ACME uses HEAD only to get a nonce, of which
   * Let's Encrypt gives 20 a second. Each answer brings one, too (RFC 8555, 6.5).
   */
  async ask(url: string, question: Question): Promise<Answer> {
    const { nonce } = this;
    this.refusal = undefined;
    this.nonce = undefined;
    if (question.method === "HEAD" && nonce !== undefined)
      return { status: 200, headers: { "replay-nonce": nonce }, text: "" };
    const answer = await this.sendPatiently(url, question).catch((error: unknown) => {
      throw new AuthorityError(`${hostOf(url)} ${reasonOf(error)}`);
    });
    if (answer.status >= 400) this.refusal = answer;
    if (answer.status === 500 && retryAfterMs(answer, Date.now()) === undefined)
      this.hadInternalError = true;
    if (question.method === "POST") this.nonce = answer.headers["replay-nonce"]?.toString();
    return answer;
  }

  private async sendPatiently(url: string, question: Question): Promise<Answer> {
    for (let pauses = 0; ; pauses++) {
      const answer = await this.send(url, question);
      const isTooFast = answer.status === 503 || answer.status === 429;
      const pauseMs = retryAfterMs(answer, Date.now()) ?? Infinity;
      if (!isTooFast || pauseMs > shortPauses.longestMs || pauses === shortPauses.most)
        return answer;
      await sleep(pauseMs);
    }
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

/** The header has seconds or a date (RFC 9110, 10.2.3). */
export function retryAfterMs({ headers }: Answer, wallMs: number): number | undefined {
  const header = headers["retry-after"];
  if (typeof header !== "string") return undefined;
  const afterMs = /^\d+$/.test(header) ? Number(header) * 1000 : Date.parse(header) - wallMs;
  return afterMs > 0 ? afterMs : undefined;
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

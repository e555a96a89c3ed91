import { request as httpsRequest } from "node:https";
import { text } from "node:stream/consumers";
import type { FastifyReply, FastifyRequest } from "fastify";
import { errorMessage } from "../../model/error-message";
import { refuse } from "./problems";

/** Tells an agent that the request has been forwarded, so that it never travels in a cycle. */
export const forwarded = "covey-forwarded";

interface Master {
  /** Base URL of its API. */
  readonly api: string;
  /** PEM. */
  readonly ca: string;
  readonly timeoutMs: number;
}

/**
 * Lets the master answer a request, with the sender's credentials: most clients drop a password when
 * they follow a redirect. Throws ProblemError if the master does not answer.
 */
export async function forward(
  request: FastifyRequest,
  reply: FastifyReply,
  { api, ca, timeoutMs }: Master,
): Promise<FastifyReply> {
  const { method, headers, body, raw } = request;
  if (headers[forwarded] !== undefined) throw unreachable("it has just changed");
  const { authorization = "" } = headers;
  const sent = httpsRequest(new URL(raw.url ?? "", api), {
    method,
    ca,
    agent: false,
    signal: AbortSignal.timeout(timeoutMs),
    headers: { authorization, "content-type": "application/json", [forwarded]: "1" },
  });
  try {
    const answer = await new Promise<{ status: number; type: string | undefined; said: string }>(
      (resolve, reject) => {
        sent.once("error", reject).once("response", (given) => {
          const { statusCode: status = 502, headers: shown } = given;
          const type = shown["content-type"];
          text(given).then((said) => resolve({ status, type, said }), reject);
        });
        sent.end(body === undefined ? undefined : JSON.stringify(body));
      },
    );
    if (answer.type !== undefined) void reply.type(answer.type);
    return await reply.code(answer.status).serializer(String).send(answer.said);
  } catch (cause) {
    throw unreachable(errorMessage(cause));
  }
}

function unreachable(why: string): Error {
  return refuse(503, "no-master", `the master does not answer (${why}): try again in a second`, {
    headers: { "retry-after": "1" },
  });
}
